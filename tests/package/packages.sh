#!/usr/bin/env bash
# Builds both packages, unpacks each into an empty root, and runs their programs there. The tarball's root has no C library at all.
# That of the .deb has the libraries that its Depends names, and for the systems' programs what the recommended packages bring.
# usage: packages.sh BUILD_FOLDER WORK_FOLDER [SYSTEM...]
set -euo pipefail
build=$1 work=$2 systems=("${@:3}")
rm -rf "$work"
# shellcheck source=tests/package/roots.sh
source "$(dirname "$0")/roots.sh"
playground=$tests/../../build/clio.html

for tool in dpkg-deb dpkg-shlibdeps; do
  command -v "$tool" >/dev/null || skip "$tool is not installed"
done
[[ -f $build/src/apps/launcher/launcher ]] || skip "this build has no launcher"

mkdir -p "$work"
work=$(realpath "$work")
cpack --config "$build/CPackConfig.cmake" -B "$work/packages" >"$work/cpack.log" || { cat "$work/cpack.log"; exit 1; }

# is_complete ROOT PREFIX: has what people look for beside the program
is_complete() {
  local root=$1 prefix=$2 pages=$1$2/share/doc/clio page
  for page in $("${enter[@]}" "$root" "$prefix/bin/clio" man | grep -oE '(docs|adapters)/[a-z/_-]+\.md' | sort -u); do
    [[ -f $pages/$page ]] || fail "the manual names $page, which is not installed"
  done
  while IFS=: read -r page link; do
    [[ $page == */CONTRIBUTING.md || $page == */ARCHITECTURE.md || $page == */tests/* ]] && continue  # for those who have the sources
    [[ $link =~ \.(cpp|hpp|sh|go|py)$|(^|/)go/?$ ]] && continue  # source code
    [[ $link == http* || -e $pages/${page%/*}/$link ]] || fail "$page links to $link, which is not installed"
  done < <(cd "$pages" && grep -roE '\]\([a-zA-Z.][^):# ]*' --include=*.md . | sed 's/](//')
  for page in man/man1/clio.1 bash-completion/completions/clio zsh/site-functions/_clio fish/vendor_completions.d/clio.fish doc/clio/README.md clio/recipes/mysql/sql_client.py; do
    [[ -f $root$prefix/share/$page || -f $root$prefix/share/$page.gz ]] || fail "share/$page is not installed"
  done
  if [[ -f $playground ]]; then
    cmp "$playground" "$root$prefix/share/clio/clio.html" || fail "the playground was built, but is not in the package"
    [[ $("$root$prefix/bin/clio" playground) -ef $root$prefix/share/clio/clio.html ]] || fail "clio playground does not find the package's page"
  fi
}

# The component `systems`.
cmake --install "$build" --component systems --prefix "$work/component" >/dev/null
for system in "${systems[@]}"; do
  [[ -x $work/component/bin/clio-$system ]] || fail "the component systems lacks clio-$system"
done

# The tarball, in a folder whose name has the characters at which the loader splits paths.
tarball=$work/tarball prefix='/my tools:a;b'
mkdir -p "$tarball$prefix" "$tarball/bin"
tar -xzf "$work"/packages/clio-*.tar.gz -C "$tarball$prefix" --strip-components=1
judges "$tarball" "$prefix/bin/clio" "$prefix"
is_complete "$tarball" "$prefix"
ln -s "..$prefix/bin/clio" "$tarball/bin/link"
judges "$tarball" /bin/link "$prefix"
name_host "$tarball"
for system in "${systems[@]}"; do connects "$tarball" "$prefix/bin/clio-$system"; done
for license in SOURCES libc6.copyright; do
  [[ -s $tarball$prefix/lib/clio/licenses/$license ]] || fail "the tarball lacks lib/clio/licenses/$license"
done

cp "$tarball$prefix/bin/clio" "$tarball/bin/clio"
status=0
said=$("${enter[@]}" "$tarball" /bin/clio --version 2>&1) || status=$?
[[ $status -eq 2 && $said == *"/libexec/clio/clio"*"ln -s"* ]] || fail "a copy of bin/clio alone ends with $status and says: $said"

# Outside of the root, where there is a shell: Clio starts itself as the store's nodes, and its children inherit nothing of the launcher.
# On a loaded machine the nodes may answer too late for the run to pass (status 1). One answer shows that they started.
status=0
"$tarball/bin/link" record --protocol primary-backup --runtime tcp --ops 10 -o "$work/tcp.jsonl" >"$work/said" 2>&1 || status=$?
[[ $status -le 1 && $(cat "$work/said") =~ \ [1-9][0-9]*\ ok ]] || fail "the tarball does not start its nodes: $(cat "$work/said")"
env -i WORK="$work" "$tarball/bin/link" record --client "env >>\"\$WORK/environment\"" -o "$work/none.jsonl" >"$work/said" 2>&1 || true  # this client never answers
[[ -s $work/environment ]] || fail "the tarball does not start a client: $(cat "$work/said")"
if grep -E '^(LD_|GLIBC_)|lib/clio' "$work/environment"; then fail "a client inherits these variables"; fi

# The .deb.
deb=$work/deb
dpkg-deb -x "$work"/packages/clio_*.deb "$deb"
depends=$(dpkg-deb -f "$work"/packages/clio_*.deb Depends)
recommends=$(dpkg-deb -f "$work"/packages/clio_*.deb Recommends)
# libraries_of PROGRAM...: all that the loader finds for them outside the package
libraries_of() { ldd "$@" | grep -E '^\s' | grep -oE '/[^ ]*\.so[^ ]*' | grep -vF "$deb/" | sort -u; }
# is_named LIBRARY FIELD: the field names the library's package
is_named() {
  local package
  package=$(dpkg -S "$(realpath "$1")" "$1" 2>/dev/null || true)  # known under one of its names
  [[ -n $package && ", $2," == *", ${package%%:*}"[\ ,]* ]]
}
for library in $(libraries_of "$deb/usr/bin/clio"); do
  is_named "$library" "$depends" || fail "Depends does not name the package of $library: $depends"
  cp -L --parents "$library" "$deb"
done
mkdir -p "$deb/proc/self" && ln -s /usr/bin/clio "$deb/proc/self/exe"  # the loader finds the package's own libraries from there
judges "$deb" /usr/bin/clio /usr
is_complete "$deb" /usr

name_host "$deb"
for system in "${systems[@]}"; do
  for library in $(libraries_of "$deb/usr/bin/clio-$system"); do
    [[ -e $deb$library ]] && continue
    if [[ $(objdump -p "$deb/usr/bin/clio-$system") == *" ${library##*/}"$'\n'* ]]; then  # the others come with this one's package
      is_named "$library" "$recommends" || fail "Recommends does not name the package of $library: $recommends"
    fi
    cp -L --parents "$library" "$deb"
  done
  connects "$deb" "/usr/bin/clio-$system"
done
[[ $depends != *libpq* && $depends != *libzookeeper* && $depends != *libhiredis* ]] || fail "everybody must install a store's library: $depends"
echo "both packages run; the .deb depends on $depends and recommends $recommends"
