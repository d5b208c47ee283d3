# JitPack builds a commit of the git repository on demand. The wrapper supplies a Maven that is new enough.
jdk:
  - openjdk17
install:
  - ./mvnw -B -q -Dquick install -pl '!cli,!examples,!benchmarks,!integration-tests'
