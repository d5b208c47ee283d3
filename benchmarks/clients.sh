#!/bin/sh
# Compares ClusterClient and the example BlockingClient with Jedis and Lettuce on loopback: CPU time, throughput and latency.
# Usage: clients.sh [--short] [--gets] [--mixed] [--waiting] [--bulk] [--parts] [--pipeline] [--connections] SERVER
# SERVER is the path of valkey-server or redis-server.
# HEAPS has the sizes of heap to measure with (default: 256m 2g).
set -eu
exec "$(dirname "$0")/each-heap.sh" io.clusterwire.benchmarks.clients.CompareClients "$@"
