#!/bin/sh
# Builds the base of a change in versions/old, and its head in versions/new: build-versions.sh BASE_COMMIT COMMAND...
# If HEAD merges the change into its target, as for a pull request on GitHub, the base is HEAD^1.
# A server file then has "versions": {"order": ["versions/old/kv", "versions/new/kv"]}.
set -eu
if ! base=$(git rev-parse --quiet --verify "$1^{commit}"); then
  depth=
  if [ "$(git rev-parse --is-shallow-repository)" = true ]; then depth=--depth=1; fi
  git fetch --quiet --no-recurse-submodules ${depth:+"$depth"} origin "$1"
  base=$(git rev-parse FETCH_HEAD)
fi
shift

# The file that marks a worktree as ours. It lies outside the worktree, where no build sees it.
mark_of() { echo "$(git -C "$1" rev-parse --absolute-git-dir)/made-by-build-versions"; }

check_out() {
  if [ -e "$1" ] && ! { [ -f "$1/.git" ] && [ -f "$(mark_of "$1")" ]; }; then
    echo "$0: $1 exists, and this script has not made it; move it away" >&2
    exit 2
  fi
  rm -rf "$1"
  git worktree add --quiet --force --detach "$1" "$2"  # --force: git still lists the deleted one
  touch "$(mark_of "$1")"
  git -C "$1" submodule --quiet update --init --recursive
}

check_out versions/old "$base"
check_out versions/new HEAD
for folder in versions/old versions/new; do
  (cd "$folder" && "$@")
done
