#!/bin/sh
# Compares the readers with Jedis for Pub/Sub messages and invalidations, under RESP3 and RESP2.
# Usage: pushes.sh [REGEX [ROUNDS [JVMS]]]. REGEX selects rows, such as 'invalidate|RESP2'.
set -eu
exec "$(dirname "$0")/run-class.sh" io.clusterwire.benchmarks.replies.ComparePushes "$@"
