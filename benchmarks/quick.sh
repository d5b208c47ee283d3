#!/bin/sh
# Runs benchmarks with JMH and compares them. Without arguments: hashing, in nearly three minutes.
# Usage: quick.sh [REGEX] [PARAMETER=VALUE,...] [--keys FILE] [--main] [--json FILE] [--charts FOLDER]. README.md explains the columns.
set -eu
# The traffic benchmarks run in this JVM, or in copies of it, and keep all their inputs.
exec "$(dirname "$0")/run-class.sh" -Xms512m -Xmx512m -XX:+AlwaysPreTouch io.clusterwire.benchmarks.quick.QuickRun "$@"
