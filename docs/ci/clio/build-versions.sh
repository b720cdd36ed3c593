#!/bin/sh
# Builds the base commit of a change in versions/old, and its head in versions/new: build-versions.sh BASE_COMMIT COMMAND...
# If HEAD merges the change into its target branch, as in a pull request on GitHub, the base is HEAD^1.
# A server file can then use "versions": {"order": ["versions/old/kv", "versions/new/kv"]}.
set -eu
if ! base=$(git rev-parse --quiet --verify "$1^{commit}"); then
  depth=
  if [ "$(git rev-parse --is-shallow-repository)" = true ]; then depth=--depth=1; fi
  git fetch --quiet --no-recurse-submodules ${depth:+"$depth"} origin "$1"
  base=$(git rev-parse FETCH_HEAD)
fi
shift

# Prints the path of the marker file for worktrees that this script created. It is outside the worktree, so builds do not see it.
mark_of() { echo "$(git -C "$1" rev-parse --absolute-git-dir)/made-by-build-versions"; }

check_out() {
  if [ -e "$1" ] && ! { [ -f "$1/.git" ] && [ -f "$(mark_of "$1")" ]; }; then
    echo "$0: $1 exists and was not created by this script; move it away" >&2
    exit 2
  fi
  rm -rf "$1"
  git worktree add --quiet --force --detach "$1" "$2"  # --force is needed because git still lists the deleted worktree
  touch "$(mark_of "$1")"
  git -C "$1" submodule --quiet update --init --recursive
}

check_out versions/old "$base"
check_out versions/new HEAD
for folder in versions/old versions/new; do
  (cd "$folder" && "$@")
done
