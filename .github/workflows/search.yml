name: Long searches
on:
  schedule:
    - cron: "17 3 * * 0"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  fuzz:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      # The runner's own Maven can be too old.
      - run: ./mvnw -B -v | sed -n 's|^Maven home: \(.*\)|\1/bin|p' >> "$GITHUB_PATH"
      - run: .ci/fuzz 120
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: fuzz-findings
          path: target/fuzz

  mutation:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      # The runner's own Maven can be too old.
      - run: ./mvnw -B -v | sed -n 's|^Maven home: \(.*\)|\1/bin|p' >> "$GITHUB_PATH"
      - run: .ci/mutation
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: mutation-reports
          path: |
            **/target/pit-reports
            **/target/mutation.log

  long-run:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        server: [valkey-server, redis-server]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      # The runner's own Maven can be too old.
      - run: ./mvnw -B -v | sed -n 's|^Maven home: \(.*\)|\1/bin|p' >> "$GITHUB_PATH"
      - uses: mamba-org/setup-micromamba@v3
      - run: .ci/long-run 15 "$(.ci/programs ${{ matrix.server }})"
