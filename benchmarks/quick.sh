#!/bin/sh
# Runs benchmarks with JMH and compares them. Without arguments: hashing, in about two minutes.
# Usage: quick.sh [REGEX] [PARAMETER=VALUE,...] [--keys FILE] [--main] [--json FILE] [--charts FOLDER]. README.md explains the columns.
set -eu
exec "$(dirname "$0")/run-class.sh" io.clusterwire.benchmarks.quick.QuickRun "$@"
