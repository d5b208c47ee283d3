#!/bin/sh
# Prints the main tables of docs/performance.md and draws the charts in docs/charts, in about 20 minutes.
set -eu
exec "$(dirname "$0")/quick.sh" --main --charts "$(dirname "$0")/../docs/charts" "$@"
