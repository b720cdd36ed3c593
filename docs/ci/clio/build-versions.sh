#!/bin/sh
# Builds the base of a change in versions/old, and its head in versions/new: build-versions.sh BASE_COMMIT COMMAND...
# A server file then has "versions": {"order": ["versions/old/kv", "versions/new/kv"]}.
set -eu
base=$1
shift
git cat-file -e "$base^{commit}" 2>/dev/null || git fetch --quiet --depth 1 origin "$base"
rm -rf versions
git worktree prune
git worktree add --quiet --detach versions/old "$base"
git worktree add --quiet --detach versions/new HEAD
for folder in versions/old versions/new; do
  (cd "$folder" && "$@")
done
