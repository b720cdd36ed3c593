#!/usr/bin/env bash
# Runs one small store in each runtime twice under crashes, and compares all bytes of the two runs.
# usage: tests/runtimes/run.sh CLIO [RUNTIME...]    by default all; the names are those of the folders here
set -euo pipefail
[[ $# -gt 0 ]] || { echo "usage: $0 CLIO [RUNTIME...]" >&2; exit 2; }
clio=$(realpath "$1")
shift
here=$(cd "$(dirname "$0")" && pwd)
tools=$(realpath -m "$here/../../build-tools/runtimes")
[[ $# -gt 0 ]] || mapfile -t all < <(cd "$here" && dirname -- */servers.json)
[[ $# -gt 0 ]] || set -- "${all[@]}"
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

# from_conda NAME PACKAGE...: installs them once, and puts them first on PATH.
from_conda() {
  [[ -d $tools/$1 ]] || micromamba create -y -q -c conda-forge -p "$tools/$1" "${@:2}"
  PATH=$tools/$1/bin:$PATH
}

from_debian() {
  local as_root=()
  [[ $(id -u) -eq 0 ]] || as_root=(sudo)
  dpkg -s "$@" >/dev/null 2>&1 || "${as_root[@]}" apt-get install -qq --no-install-recommends "$@"
}

# Installs the runtime, and compiles the server into out/NAME.
prepare() {
  mkdir -p "out/$1"
  case $1 in
    bun)
      command -v npm >/dev/null || from_debian npm
      [[ -d $tools/bun ]] || npm install --silent --prefix "$tools/bun" @oven/bun-linux-x64@1
      PATH=$tools/bun/node_modules/@oven/bun-linux-x64/bin:$PATH ;;
    deno) from_conda deno deno=2.8 ;;
    dotnet)
      from_conda dotnet dotnet=10
      PATH=$tools/dotnet/lib/dotnet:$PATH
      DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE=1 DOTNET_GENERATE_ASPNET_CERTIFICATE=false DOTNET_NOLOGO=1 \
        dotnet build dotnet -v quiet -c Release -o out/dotnet --artifacts-path out/artifacts --disable-build-servers ;;
    elixir) from_conda elixir elixir=1.19 ;;
    go) from_conda go go-nocgo=1.26 && CGO_ENABLED=0 GOTOOLCHAIN=local go build -o out/go/kv go/kv.go ;;
    java-netty)
      from_conda java openjdk=25
      from_debian libnetty-java
      cp /usr/share/java/netty-{common,buffer,transport,resolver,codec,codec-http,handler}.jar /usr/share/java/jctools-core.jar "out/$1"
      javac -cp "out/$1/*" -d "out/$1" "$1/Kv.java" java-virtual/Store.java ;;
    java-virtual) from_conda java openjdk=25 && javac -d "out/$1" "$1"/*.java ;;
    node) from_conda node nodejs=26 ;;
    python-threads) from_conda python-threads python-freethreading=3.14 ;;
    python-uvicorn) from_conda python-uvicorn uvicorn uvloop httptools ;;
    ruby-puma) from_debian puma ;;
    rust-tokio)
      command -v cargo >/dev/null || from_conda rust rust
      from_debian librust-tokio-dev
      cargo build -q --offline --manifest-path "$1/Cargo.toml" --target-dir "out/$1" \
        --config 'source.crates-io.replace-with="debian"' --config 'source.debian.directory="/usr/share/cargo/registry"' ;;
    *) echo "there is no runtime $1" >&2; return 2 ;;
  esac
}

try() {
  local run
  prepare "$1"
  for run in a b; do
    mkdir -p "$scratch/$1-$run"
    "$clio" record --server-file "$1/servers.json" --nodes 1 --clients 3 --ops 90 --think 300ms --seed 1 \
      --faults crash,restart,disk,crash_for=500ms,restart_for=500ms --folder "$scratch/$1-$run/data" -o "$scratch/$1-$run/history.jsonl"
  done
  diff -r "$scratch/$1-a" "$scratch/$1-b"
  "$clio" check -m linearizable "$scratch/$1-a/history.jsonl"
  [[ $1 == rust-tokio ]] || return 0
  # The server `racy` loses writes only with several workers.
  "$clio" gate racy.json --out "$scratch/gate" && return 1
  [[ $? -eq 1 ]]
}

cp -r "$here" "$scratch/work"
cd "$scratch/work"
failed=0
for name in "$@"; do
  # Not `try || ...`: bash ignores `set -e` inside a command whose status is tested.
  set +e
  (set -e; try "$name") >"$scratch/output" 2>&1
  status=$?
  set -e
  if [[ $status -eq 0 ]]; then echo "passed  $name"; else cat "$scratch/output"; echo "FAILED  $name"; failed=1; fi
done
exit "$failed"
