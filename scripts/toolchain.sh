# shellcheck shell=bash
# The other scripts source this file from the repository's root. It puts the tools of scripts/install-toolchain.sh first on the PATH.
[[ $PATH == "$PWD/build-tools/toolchain/bin:"* ]] || PATH=$PWD/build-tools/toolchain/bin:$PATH

# has_version PROGRAM LEAST: sets `found` to the program's version, and fails if the program is missing or older.
has_version() {
  found=$("$1" --version 2>/dev/null | sed -nE '1s/(.*[ ]|^v)([0-9]+[.][0-9]+)[.][0-9]+.*/\2/p') || true
  [[ -n $found && $(printf '%s\n' "$found" "$2" | sort -V | head -n 1) == "$2" ]]
}

# conda_install NAME PACKAGE...: installs packages from conda-forge into build-tools/NAME, unless they are there already.
conda_install() {
  local folder=$PWD/build-tools/$1
  shift
  [[ ! -f $folder/installed || $(<"$folder/installed") != "$*" ]] || return 0
  if ! command -v micromamba >/dev/null; then
    echo "clio: installing $* needs micromamba, which is not on the PATH." >&2
    echo "Install it as https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html describes. It is one file, and needs no root." >&2
    exit 1
  fi
  echo "Installing $*" >&2
  rm -rf "$folder" "$folder.download"
  # micromamba keeps a cache and a list of environments in the home directory. It gets a temporary one, with the settings of the user.
  mkdir -p "$folder.download"
  ln -s ~/.condarc ~/.mambarc "$folder.download"
  HOME=$folder.download MAMBA_ROOT_PREFIX=$folder.download \
    micromamba create --yes --log-level error --prefix "$folder" --override-channels --channel conda-forge "$@" >/dev/null
  rm -rf "$folder.download"
  echo "$*" >"$folder/installed"
}

# npm_install NAME FOLDER: installs the packages of FOLDER/package-lock.json into build-tools/NAME, unless they are there already.
npm_install() {
  local folder=build-tools/$1
  ! cmp -s "$2/package-lock.json" "$folder/installed" || return 0
  scripts/install-dependencies.sh --node
  mkdir -p "$folder"
  cp "$2"/package{,-lock}.json "$folder"
  (cd "$folder" && npm ci --ignore-scripts --no-audit --no-fund >&2)
  cp "$folder/package-lock.json" "$folder/installed"
}
