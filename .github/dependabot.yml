version: 2
updates:
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]

  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      netty:
        patterns: ["io.netty:*"]
      plugins:
        patterns: ["*:*-maven-plugin", "org.apache.maven.plugins:*"]
    ignore:
      # The libraries are compiled against Netty 4.2, and tested on 4.1 too. Each version stays in its line.
      - dependency-name: io.netty:*
        update-types: [version-update:semver-major, version-update:semver-minor]
      # The engine of 1.10 prints a text of its own into every log.
      - dependency-name: net.jqwik:jqwik
        versions: ["[1.10,1.11)"]
