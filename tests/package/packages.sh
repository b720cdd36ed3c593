#!/usr/bin/env bash
# Builds both packages, unpacks each into an empty root, and judges a history there. In the tarball's root is nothing else but the C library; in that of the .deb are the
# libraries that its Depends names, and no others. usage: packages.sh BUILD_FOLDER WORK_FOLDER
set -euo pipefail
build=$1 work=$2
playground=$(dirname "$0")/../../build/clio.html

fail() { echo "$*" >&2; exit 1; }
for tool in dpkg-deb dpkg-shlibdeps; do
  command -v "$tool" >/dev/null || { echo "$tool is not installed"; exit 77; }
done
# The loader asks /proc where a program lies; an empty root has none, so it is told.
export LD_ORIGIN_PATH=/opt/bin
in_root() { chroot "$@"; }
if [[ $(id -u) -ne 0 ]]; then
  unshare --user --map-root-user true 2>/dev/null || { echo "neither root nor user namespaces"; exit 77; }
  in_root() { unshare --user --map-root-user chroot "$@"; }
fi

rm -rf "$work"
mkdir -p "$work"
cpack --config "$build/CPackConfig.cmake" -B "$work/packages" >"$work/cpack.log" || { cat "$work/cpack.log"; exit 1; }

# copy ROOT LIBRARY...: as the loader finds it
copy() {
  local root=$1 library
  shift
  for library in "$@"; do
    mkdir -p "$root$(dirname "$library")"
    cp -L "$library" "$root$library"
  done
}
# judge ROOT PREFIX: the main job, and what people look for beside it
judge() {
  local root=$1 prefix=$2 pages=$1$2/share/doc/clio page status=0
  in_root "$root" "$prefix/bin/clio" check -m linearizable "$prefix/share/doc/clio/histories/lecture/causal_positive_1.history" >"$work/said" || status=$?
  [[ $status -eq 1 ]] || fail "judging the lecture's first history ended with $status: $(cat "$work/said")"
  for page in $(in_root "$root" "$prefix/bin/clio" man | grep -oE '(docs|adapters)/[a-z/_-]+\.md' | sort -u); do
    [[ -f $pages/$page ]] || fail "the manual names $page, which is not installed"
  done
  while IFS=: read -r page link; do
    [[ $page == */CONTRIBUTING.md || $page == */ARCHITECTURE.md || $page == */tests/* ]] && continue  # for those who have the sources
    [[ $link == http* || -e $(dirname "$page")/$link ]] || fail "$page links to $link, which is not installed"
  done < <(grep -roE '\]\([a-zA-Z.][^):#]*' --include=*.md "$pages" | sed 's/](//')
  for page in man/man1/clio.1 bash-completion/completions/clio zsh/site-functions/_clio fish/vendor_completions.d/clio.fish doc/clio/README.md; do
    [[ -f $root$prefix/share/$page || -f $root$prefix/share/$page.gz ]] || fail "share/$page is not installed"
  done
  if [[ -f $playground ]]; then
    cmp "$playground" "$root$prefix/share/clio/clio.html" || fail "the playground was built, but is not in the package"
    [[ $("$root$prefix/bin/clio" playground) -ef $root$prefix/share/clio/clio.html ]] || fail "clio playground does not find the package's page"
  fi
}

tarball=$work/tarball
mkdir -p "$tarball/opt"
tar -xzf "$work"/packages/clio-*.tar.gz -C "$tarball/opt" --strip-components=1
mapfile -t c_library < <(ldd "$tarball/opt/bin/clio" | grep -oE '/[^ ]*/(ld-linux[^ ]*|lib[cm]\.so\.6)')
copy "$tarball" "${c_library[@]}"
judge "$tarball" /opt

deb=$work/deb
dpkg-deb -x "$work"/packages/clio_*.deb "$deb"
depends=$(dpkg-deb -f "$work"/packages/clio_*.deb Depends)
for library in $(ldd "$deb/usr/bin/clio" | grep -oE '/[^ ]*\.so[^ ]*'); do
  package=$(dpkg -S "$(realpath "$library")" "$library" 2>/dev/null || true)  # known under one of its names
  package=${package%%:*}
  [[ ", $depends" == *", $package"[\ ,]* || ", $depends" == *", $package" ]] || fail "$library is of ${package:-no package}, which Depends does not name: $depends"
  copy "$deb" "$library"
done
judge "$deb" /usr
echo "both packages judge; the .deb depends on $depends"
