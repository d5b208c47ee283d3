# JitPack builds a commit of the git repository on demand. The wrapper supplies a Maven that is new enough.
jdk:
  - openjdk25
# The service changes the coordinates of each POM, but not those that the BOM lists.
install:
  - ./mvnw -B -q -Dquick install -pl '!cli,!examples,!benchmarks,!integration-tests' -Dbom.group="$GROUP.$ARTIFACT" -Dbom.version="$VERSION"
