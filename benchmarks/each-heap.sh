#!/bin/sh
# For the other scripts: runs a class of benchmarks.jar once with each heap of HEAPS.
# Usage: each-heap.sh CLASS [ARGUMENT...]
# The default has a heap on each side of 512 MB, where Netty changes its way to allocate.
set -eu
for heap in ${HEAPS:-256m 2g}; do
    printf '\nWith -Xmx%s:\n\n' "$heap"
    "$(dirname "$0")/run-class.sh" "-Xmx$heap" "$@"
    case " $* " in *" --help "*) break ;; esac
done
