#!/bin/sh
# Builds FOLDER/raft-store from store.go and Debian's sources of the library.
# usage: build.sh FOLDER
set -eu
GO111MODULE=off CGO_ENABLED=0 GOPATH=/usr/share/gocode exec go build -trimpath -o "${1:?pass an output directory for the program}/raft-store" "$(dirname "$0")/store.go"
