#!/bin/sh
# Builds FOLDER/raft-kv and FOLDER/raft-kvctl with Debian's libraft.
# usage: build.sh FOLDER
set -eu
mkdir -p "${1:?pass an output directory for the programs}"
cc -O1 -g -o "$1/raft-kv" "$(dirname "$0")/kv.c" -lraft -luv
cc -O1 -g -o "$1/raft-kvctl" "$(dirname "$0")/kvctl.c"
