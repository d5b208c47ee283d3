#!/bin/sh
# Compares stores on NettyNode with a server, for SET and GET under valkey-benchmark.
# Usage: node.sh SERVER [STORE...]
# SERVER is the path of valkey-server or redis-server. The benchmark program must be beside it.
# STORE is MapStore or EmptyStore for the CPU time, or DiskStore for the throughput with fsync (default: all).
# HEAPS has the sizes of heap to measure with (default: 256m 2g).
set -eu
exec "$(dirname "$0")/each-heap.sh" io.clusterwire.benchmarks.node.CompareNodes "$@"
