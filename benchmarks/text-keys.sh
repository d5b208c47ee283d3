#!/bin/sh
# Compares hashing and writing of String keys with the peers, in JVMs that also meet other alphabets and classes.
# Usage: text-keys.sh [ROUNDS [JVMS]]
set -eu
exec "$(dirname "$0")/run-class.sh" io.clusterwire.benchmarks.CompareTextKeys "$@"
