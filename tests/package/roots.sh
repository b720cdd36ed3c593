# shellcheck shell=bash
# What the tests of the packages share: how they run a program in a root of its own.
tests=$(realpath "$(dirname "${BASH_SOURCE[0]}")")

fail() { echo "$*" >&2; exit 1; }
skip() { echo "$*"; exit 77; }

# "${enter[@]}" ROOT COMMAND... runs the command in that root.
enter=("$(PATH=$PATH:/usr/sbin:/sbin command -v chroot)")
if [[ $(id -u) -ne 0 ]]; then
  unshare --user --map-root-user true 2>/dev/null || skip "neither root nor user namespaces"
  enter=(unshare --user --map-root-user "${enter[@]}")
fi

# judges ROOT PROGRAM PREFIX: the main job
judges() {
  local said status=0
  said=$("${enter[@]}" "$1" "$2" check -m linearizable "$3/share/doc/clio/histories/lecture/causal_positive_1.history" 2>&1) || status=$?
  [[ $status -eq 1 && $said == *"linearizable is violated"* ]] || fail "in $1, judging the lecture's first history ended with $status: $said"
}

# name_host ROOT [MODULE]: only this root knows the host store.test, and it asks no name server. glibc asks MODULE first.
name_host() {
  mkdir -p "$1/etc"
  echo "127.0.0.1 store.test" >"$1/etc/hosts"
  echo "hosts: ${2:-} files" >"$1/etc/nsswitch.conf"
}

# connects ROOT PROGRAM: a system's program resolves store.test and connects to it. The root has no users, so libpq is told one.
connects() {
  PGUSER=clio python3 "$tests/await_connection.py" "${enter[@]}" "$1" "$2" ready --at 'store.test:{port}' || fail "in $1, $2 does not reach store.test"
}
