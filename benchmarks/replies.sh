#!/bin/sh
# Compares the readers of replies with Jedis, for generated kinds of replies that arrive whole, in pieces and from a socket.
# Usage: replies.sh [REGEX [ROUNDS [JVMS]]]. REGEX selects rows, such as 'MGET|SCAN'.
set -eu
exec "$(dirname "$0")/run-class.sh" io.clusterwire.benchmarks.replies.CompareReaders "$@"
