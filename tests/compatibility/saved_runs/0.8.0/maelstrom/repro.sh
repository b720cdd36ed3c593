#!/bin/sh
# Runs seed 1 again.
# Set CLIO to use a different clio, and CLIO_PROJECT to use a different working directory.
clio=${CLIO:-/nonexistent/clio}
here=$(dirname -- "$0")
command -v "$clio" >/dev/null || { echo "$clio was not found; set CLIO to the path of clio" >&2; exit 2; }
[ "$1" = smallest ] && exec "$clio" replay -- "$here" smallest
exec "$clio" replay -- "$here"
