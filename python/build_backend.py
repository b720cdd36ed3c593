"""Builds the wheel and the source distribution for pip (PEP 517), using only the standard library.

The build must work offline, and Debian 12 does not have scikit-build-core.

The wheel (PEP 427) contains python/clio.py as the package `clio`, and the prefix that `cmake --install` creates. pip unpacks that prefix into the
environment, so `clio` starts without Python. The wheel omits libclio.so, which the module does not use.

The only setting is `--config-settings build-dir=DIR`, which packages an existing build in DIR. Like cpack, it then builds only the `systems` target.
"""

import base64
import contextlib
import csv
import hashlib
import io
import json
import os
import platform
import re
import shutil
import stat
import subprocess
import sys
import sysconfig
import tarfile
import tempfile
import time
import zipfile
from pathlib import Path
from typing import Any, Dict, Iterator, List, Mapping, NamedTuple, NoReturn, Optional, Union

_SOURCE = Path(__file__).resolve().parents[1]
_Settings = Optional[Mapping[str, Any]]

# The folders that the wheel takes from the installed prefix, and their places in its .data. The rest is for compilers, or is clio.py again.
# Nothing goes to data/lib, because `pip install --target` silently drops that folder. The launcher knows both places of the libraries.
_PLACES = {"bin": "scripts", "libexec": "data/libexec", "lib/clio": "data/libexec/clio/lib", "share": "data/share"}


class _File(NamedTuple):
    content: bytes
    executable: bool = False

    @staticmethod
    def read(path: Path) -> "_File":
        return _File(path.read_bytes(), bool(path.stat().st_mode & stat.S_IXUSR))

    @property
    def mode(self) -> int:
        return 0o755 if self.executable else 0o644


# The hooks


def prepare_metadata_for_build_wheel(metadata_directory: str, config_settings: _Settings = None) -> str:
    """Without this hook, pip would compile Clio just to learn its name. The tags are those that a build on this machine should get."""
    folder = Path(metadata_directory, f"{_stem()}.dist-info")
    folder.mkdir()
    for name, file in _dist_info(_manylinux_tags() if _may_bundle() else [_plain_tag()]).items():
        (folder / name).write_bytes(file.content)
    return folder.name


def build_wheel(wheel_directory: str, config_settings: _Settings = None, metadata_directory: Optional[str] = None) -> str:
    with _build_folder(config_settings or {}) as build, tempfile.TemporaryDirectory() as temporary:
        prefix = Path(temporary)
        _install(build, prefix)
        tags = _manylinux_tags() if _bundle(build, prefix) else [_plain_tag()]
        files = {**_package(), **_data(prefix)}
    info = f"{_stem()}.dist-info"
    files.update((f"{info}/{name}", file) for name, file in _dist_info(tags).items())
    files[f"{info}/RECORD"] = _record(files, f"{info}/RECORD")

    path = Path(wheel_directory, f"{_stem()}-py3-none-{'.'.join(tags)}.whl")
    with zipfile.ZipFile(path, "w") as archive:
        for name, file in files.items():
            entry = zipfile.ZipInfo(name, time.gmtime(_timestamp())[:6])
            entry.external_attr = (stat.S_IFREG | file.mode) << 16
            archive.writestr(entry, file.content, zipfile.ZIP_DEFLATED)
    return path.name


def build_sdist(sdist_directory: str, config_settings: _Settings = None) -> str:
    files = {name: _File.read(_SOURCE / name) for name in _source_files()}
    files["PKG-INFO"] = _metadata()
    stem = _stem()
    path = Path(sdist_directory, f"{stem}.tar.gz")
    with tarfile.open(path, "w:gz", format=tarfile.PAX_FORMAT) as archive:
        for name, file in files.items():
            entry = tarfile.TarInfo(f"{stem}/{name}")
            entry.size, entry.mode, entry.mtime = len(file.content), file.mode, _timestamp()
            archive.addfile(entry, io.BytesIO(file.content))
    return path.name


def build_editable(wheel_directory: str, config_settings: _Settings = None, metadata_directory: Optional[str] = None) -> str:
    _fail("an editable install would not pick up changes to the program. Omit -e, or work on the checkout without pip:\n\n"
          "    cmake --preset release && cmake --build build --target clio\n"
          "    export PYTHONPATH=$PWD/python PATH=$PWD/build/bin:$PATH")


def _fail(message: str) -> NoReturn:
    """Stops the build without a traceback. pip shows the output."""
    raise SystemExit(f"\nclio: {message}")


# Metadata


def _project() -> Dict[str, Any]:
    """The table [project] of pyproject.toml."""
    table = (_SOURCE / "pyproject.toml").read_text("utf-8").split("\n[project]\n")[1].split("\n[")[0]
    return {key: json.loads(value) for key, value in re.findall(r"^([\w-]+) = (.*)$", table, re.MULTILINE)}


def _version() -> str:
    version: str = re.findall(r"^project\(clio VERSION ([0-9.]+)", (_SOURCE / "CMakeLists.txt").read_text("utf-8"), re.MULTILINE)[0]
    return version


def _stem() -> str:
    """Returns the prefix of the archive names: clio_check-VERSION."""
    return f"{_project()['name'].replace('-', '_')}-{_version()}"


def _metadata() -> _File:
    project = _project()
    fields = [
        "Metadata-Version: 2.2",
        f"Name: {project['name']}",
        f"Version: {_version()}",
        f"Summary: {project['description']}",
        f"Keywords: {','.join(project['keywords'])}",
        *(f"Classifier: {classifier}" for classifier in project["classifiers"]),
        f"Requires-Python: {project['requires-python']}",
        "Description-Content-Type: text/markdown",
    ]
    return _File("\n".join([*fields, "", (_SOURCE / project["readme"]).read_text("utf-8")]).encode())


def _dist_info(tags: List[str]) -> Dict[str, _File]:
    """The files of .dist-info, except RECORD."""
    wheel = "Wheel-Version: 1.0\nGenerator: clio\nRoot-Is-Purelib: false\n" + "".join(f"Tag: py3-none-{tag}\n" for tag in tags)
    return {"METADATA": _metadata(), "LICENSE": _File.read(_SOURCE / "LICENSE"), "WHEEL": _File(wheel.encode())}


def _may_bundle() -> bool:
    library, version = platform.libc_ver()
    return sys.platform == "linux" and library == "glibc" and [int(part) for part in version.split(".")[:2]] >= [2, 34]


def _manylinux_tags() -> List[str]:
    """The tags for programs that bundle their C library (PEP 600), sorted (PEP 425). Before version 20.3, pip supports only manylinux2014."""
    return sorted([f"manylinux_2_17_{platform.machine()}", f"manylinux2014_{platform.machine()}"])


def _plain_tag() -> str:
    if sys.platform == "darwin":  # sysconfig names the oldest system that Python runs on, but the compiler builds for this one
        return f"macosx_{platform.mac_ver()[0].split('.')[0]}_0_{platform.machine()}"
    return re.sub(r"[-.]", "_", sysconfig.get_platform())


def _record(files: Mapping[str, _File], own_name: str) -> _File:
    text = io.StringIO()
    rows = csv.writer(text, lineterminator="\n")
    for name, file in files.items():
        digest = base64.urlsafe_b64encode(hashlib.sha256(file.content).digest()).rstrip(b"=").decode()
        rows.writerow([name, f"sha256={digest}", len(file.content)])
    rows.writerow([own_name, "", ""])
    return _File(text.getvalue().encode())


def _timestamp() -> int:
    """The timestamp of every file in an archive. Zip files cannot represent times before 1980."""
    return max(int(os.environ.get("SOURCE_DATE_EPOCH") or time.time()), 315532800)


# CMake


def _how_to_get_tools() -> str:
    """Returns installation advice. It lists the packages too, because a user who installs from a URL has no checkout."""
    script = "scripts/install-dependencies.sh"
    packages = re.findall(r"^packages=\((.*?)\)", (_SOURCE / script).read_text("utf-8"), re.MULTILINE | re.DOTALL)[0]
    return (f"Building Clio needs GCC 16, CMake 4.4 and some libraries. For the libraries, run {script} in a checkout, or on Debian and Ubuntu:\n\n"
            f"    sudo apt-get install {' '.join(packages.split())}\n\n"
            "Then run pip again.")


def _cmake(*arguments: Union[str, Path], failure: str) -> None:
    if not shutil.which("cmake"):
        _fail(f"cmake is not on PATH. {_how_to_get_tools()}")
    environment = {name: value for name, value in os.environ.items() if name != "DESTDIR"}
    if subprocess.run(["cmake", *arguments], env=environment, stdin=subprocess.DEVNULL).returncode != 0:
        _fail(failure)


@contextlib.contextmanager
def _build_folder(settings: Mapping[str, Any]) -> Iterator[Path]:
    """Yields a directory that contains a build of Clio: the one given by build-dir, or a temporary one."""
    for name in settings.keys() - {"build-dir"}:
        _fail(f"unknown setting {name}; the only one is build-dir")
    if "build-dir" in settings:
        yield _existing_build(_SOURCE / str(settings["build-dir"]))
        return
    # In the top folder of the sources, the build shares ccache's results with that of the preset. Git ignores it there.
    with tempfile.TemporaryDirectory(prefix="build-wheel-", dir=_SOURCE if os.access(_SOURCE, os.W_OK) else None) as build:
        generator = ["-G", "Ninja"] if shutil.which("ninja") else []
        _cmake("-S", _SOURCE, "-B", build, *generator, "-DCMAKE_BUILD_TYPE=Release", "-DCLIO_BUILD_TESTS=OFF",
               failure=f"CMake could not configure the build; its message is above. {_how_to_get_tools()}")
        _compile(Path(build), "all", "systems")
        yield Path(build)


def _compile(build: Path, *targets: str) -> None:
    cores = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    _cmake("--build", build, "--parallel", os.environ.get("CMAKE_BUILD_PARALLEL_LEVEL") or str(cores), "--target", *targets,
           failure="the build failed; the compiler's message is above. If memory ran out, set CMAKE_BUILD_PARALLEL_LEVEL=1 and run pip again.")


def _existing_build(build: Path) -> Path:
    program = build / "bin" / "clio"
    if not program.is_file():
        _fail(f"build-dir: there is no {program}. Build it first, or omit the setting.")
    said = subprocess.run([program, "--version"], stdout=subprocess.PIPE, text=True).stdout
    if said.split()[:2] != ["clio", _version()]:
        _fail(f"build-dir: {program} does not match the version of the sources, {_version()}. Run: cmake --build {build}")
    _compile(build, "systems")
    return build


def _install(build: Path, prefix: Path) -> None:
    for component in ((), ("--component", "systems")):
        _cmake("--install", build, "--prefix", prefix, "--strip", *component, failure=f"the build is incomplete. Run: cmake --build {build}")


def _bundle(build: Path, prefix: Path) -> bool:
    """Makes the prefix independent of this machine's libraries. Returns False on a system for which CMake builds no launcher."""
    if not (build / "src" / "apps" / "launcher" / "launcher").exists():
        print("clio: this wheel will need this machine's libraries. Bundling them requires Linux and a static glibc 2.34 or later.", file=sys.stderr)
        return False
    _cmake("-D", f"ROOT={prefix}", "-D", f"BUILD={build}", "-P", _SOURCE / "cmake" / "bundle_libraries.cmake",
           failure="the libraries could not be bundled; CMake's message is above")
    return True


# Contents


def _package() -> Dict[str, _File]:
    module = (_SOURCE / "python" / "clio.py").read_text("utf-8").replace('\n__version__ = ""', f'\n__version__ = "{_version()}"')
    return {
        "clio/__init__.py": _File(module.encode()),
        "clio/__main__.py": _File(b"from . import _main\n\n_main()\n"),
        "clio/py.typed": _File(b""),
    }


def _data(prefix: Path) -> Dict[str, _File]:
    """Returns the files of the prefix, under the names that make pip install them. A wheel cannot contain links, so links become copies."""
    data = f"{_stem()}.data"
    return {f"{data}/{place}/{name}": _File.read(prefix / folder / name) for folder, place in _PLACES.items() for name in _files_below(prefix / folder)}


def _source_files() -> List[str]:
    """Returns the files that git tracks or, without git, all files outside build directories."""
    if (_SOURCE / ".git").exists():
        tracked = subprocess.run(["git", "-C", _SOURCE, "ls-files", "-z"], stdout=subprocess.PIPE, check=True).stdout
        return [name for name in os.fsdecode(tracked).split("\0") if (_SOURCE / name).is_file()]
    return [name for name in _files_below(_SOURCE) if not re.match(r"(build[^/]*|dist|\.?venv)/", name)]


def _files_below(folder: Path) -> List[str]:
    return sorted(path.relative_to(folder).as_posix() for path in folder.rglob("*") if path.is_file() and path.parent.name != "__pycache__")
