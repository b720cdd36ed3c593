#!/bin/sh
# exits / w / f, seed 1: the server of n0 exited with status 1 at 180 ms: cannot write k1.
# Set CLIO to use a different clio, and CLIO_PROJECT to use a different working directory.
clio=${CLIO:-/nonexistent/clio}
here=$(dirname -- "$0")
command -v "$clio" >/dev/null || { echo "$clio was not found; set CLIO to the path of clio" >&2; exit 2; }
[ "$1" = smallest ] && exec "$clio" replay -- "$here" smallest
exec "$clio" replay -- "$here"
