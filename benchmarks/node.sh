#!/bin/sh
# Compares the CPU time of the example MapStore on NettyNode with that of a server, for SET and GET under valkey-benchmark.
# Usage: node.sh SERVER, the path of valkey-server or redis-server. The benchmark program must be beside it.
set -eu
exec "$(dirname "$0")/run-class.sh" io.clusterwire.benchmarks.node.CompareNodes "$@"
