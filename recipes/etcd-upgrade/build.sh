#!/bin/sh
# Puts conda-forge's etcd 3.3 into a folder, under the name etcd-3.3: build.sh FOLDER
set -eu
mkdir -p "$1"
cd "$1"
[ -x old/bin/etcd ] || micromamba create --yes --quiet --prefix "$PWD/old" --override-channels --channel conda-forge etcd=3.3 >/dev/null
ln -sf old/bin/etcd etcd-3.3
