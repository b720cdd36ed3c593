#!/bin/sh
# echo / f, seed 1: n0 was asked to echo "Please echo 102" but replied with {:echo "Please echo 10", :in_reply_to 5, :type "echo_ok"} (line 10).
# Set CLIO to use a different clio, and CLIO_PROJECT to use a different working directory.
clio=${CLIO:-/nonexistent/clio}
here=$(dirname -- "$0")
command -v "$clio" >/dev/null || { echo "$clio was not found; set CLIO to the path of clio" >&2; exit 2; }
[ "$1" = smallest ] && exec "$clio" replay -- "$here" smallest
exec "$clio" replay -- "$here"
