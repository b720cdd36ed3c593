#!/usr/bin/env bash
# Runs every fuzzer for SECONDS (default: 60), two at a time, and fails if one finds a bug. Seed inputs come from tests/fuzz/corpus and from the malformed files of the
# adapters' tests. New inputs, including those that break a property, stay in the build directory. Failures are printed last, with the end of the fuzzer's log and the
# input as base64, so the log is enough to reproduce them. Set CLIO_FUZZ_SEED to generate the same inputs again from the same corpus; by default, each run generates
# different inputs.
# usage: scripts/fuzz.sh [SECONDS] [READER...]
set -eu
cd "$(dirname "$0")/.."
. scripts/toolchain.sh

fuzz() {
  reader=$1 seconds=$2 found=build-fuzz/corpus/$1 log=build-fuzz/logs/$1
  mkdir -p "$found" build-fuzz/crashes build-fuzz/logs
  case $reader in
    any) seeds=$(printf '%s\n' tests/fuzz/corpus/* | grep -v -e /frames -e /store_messages -e /certificate -e /maelstrom_scenario -e /api_response) ;;
    frames | store_messages | certificate | maelstrom_scenario | api_response) seeds="tests/fuzz/corpus/$reader" ;;
    *) seeds="tests/fuzz/corpus/$reader tests/adapters/malformed/$(printf %s "$reader" | tr _ -)" ;;
  esac
  status=0
  # shellcheck disable=SC2086
  build-fuzz/bin/clio_fuzz_"$reader" -max_total_time="$seconds" -timeout=25 -rss_limit_mb=2048 -seed="${CLIO_FUZZ_SEED:-0}" -print_funcs=0 -verbosity=0 \
    -artifact_prefix="build-fuzz/crashes/$reader-" "$found" $seeds >"$log" 2>&1 || status=1
  if [ $status -eq 0 ]; then
    echo "$reader, $seconds s: nothing found"
  else
    touch "build-fuzz/logs/$reader.failed"
    echo "$reader: FAILED"
  fi
  return $status
}

if [ "${1:-}" = --one ]; then
  fuzz "$2" "$3"
  exit
fi

seconds=${1:-60}
[ $# -eq 0 ] || shift
readers=${*:-native columnar schedule lecture jepsen_log recording plume awdit dbcop_json dbcop_text dbcop_bincode cobra etcd viper timekiller limo axe fastlin fptlin csv json jepsen_edn jepsen_json maelstrom porcupine_kv any frames store_messages certificate maelstrom_scenario api_response}
cmake --preset fuzz >/dev/null
cmake --build --preset fuzz --target clio_fuzzers
rm -f build-fuzz/logs/*.failed
# shellcheck disable=SC2086
printf '%s\n' $readers | xargs -P 2 -I {} scripts/fuzz.sh --one {} "$seconds" && exit
for failed in build-fuzz/logs/*.failed; do
  [ -e "$failed" ] || continue
  reader=$(basename "$failed" .failed)
  echo "== $reader found something:" >&2
  grep -v -e '^#* End of recommended' -e '# Uses: ' "build-fuzz/logs/$reader" | tail -n 60 >&2
  for input in build-fuzz/crashes/"$reader"-*; do
    [ -f "$input" ] || continue
    echo "-- $input, as base64:" >&2
    head -c 20000 "$input" | base64 >&2
  done
done
exit 1
