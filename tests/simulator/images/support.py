"""Builds images from the programs of this machine, and runs Clio with a mock `docker`. No test contacts an engine."""
import glob
import gzip
import hashlib
import io
import json
import os
import pathlib
import platform
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
import unittest

CLIO = os.environ["CLIO"]
HERE = pathlib.Path(__file__).resolve().parent
ARCHITECTURE = {"x86_64": "amd64", "aarch64": "arm64"}[platform.machine()]
# A "Compose file" of these tests is the JSON that Compose would print. The engine's images are engine/NAME.tar and engine/NAME.id.
DOCKER = """#!/bin/sh
here=${0%/*}
echo "$*" >> "$here/calls"
case "$1 $2" in
  "compose version") ;;
  "compose -f") cat "$3"; cat "$here/warnings" >&2 2>/dev/null; true ;;
  "image inspect") for name do :; done; cat "$here/engine/$name.id" 2>/dev/null || grep -hx "$name" "$here"/engine/*.id ;;
  "save -o") file=$(grep -lx "$4" "$here"/engine/*.id); cp "${file%.id}.tar" "$3" ;;
  *) exit 1 ;;
esac
"""
CLIENT = r"""sed -u 's/.*"id": *\([0-9]*\).*/{"id": \1, "status": "ok", "value": null}/'"""


def entry(name, kind=tarfile.REGTYPE, content=b"", mode=0o755, target=""):
    header = tarfile.TarInfo(name)
    content = content.encode() if isinstance(content, str) else content
    header.type, header.size, header.mode, header.linkname, header.mtime = kind, len(content), mode, target, 1_600_000_000
    return header, content


def file(name, content="", mode=0o644):
    return entry(name, content=content, mode=mode)


def directory(name, mode=0o755):
    return entry(name, tarfile.DIRTYPE, mode=mode)


def link(name, target):
    return entry(name, tarfile.SYMTYPE, target=target)


def tar_of(entries):
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w") as archive:
        for header, content in entries:
            archive.addfile(header, io.BytesIO(content))
    return buffer.getvalue()


def programs(*names):
    """Returns the entries of these programs and of their libraries."""
    paths = []
    for name in names:
        for path in glob.glob(name) if "/" in name else [shutil.which(name, path="/usr/bin:/usr/sbin")]:
            if path is None:
                raise unittest.SkipTest(f"{name} is missing; run scripts/install-dependencies.sh --systems")
            paths += [path, *re.findall(r"(/\S+) \(0x", subprocess.run(["ldd", path], capture_output=True, text=True).stdout)]
    # An image has no ld.so.conf, so a library of the toolchain must move to where the loader looks by default.
    inside = {path: path if path.startswith(("/lib", "/usr/")) else "/usr/lib/" + os.path.basename(path) for path in paths}
    return [file(name[1:], pathlib.Path(path).read_bytes(), 0o755) for path, name in inside.items()]


def skeleton():
    """Returns the entries of a root with a merged /usr, as in Debian."""
    return [*(directory(name) for name in ("usr/bin", "usr/sbin", "usr/lib", "usr/lib64", "run", "var/lib", "data")), directory("tmp", 0o1777),
            *(link(name, "usr/" + name) for name in ("bin", "sbin", "lib", "lib64")), link("var/run", "/run"),
            file("etc/passwd", "root:x:0:0::/root:/bin/sh\nstore:x:999:998::/data:/bin/sh\n"),
            file("etc/group", "root:x:0:\nstore:x:998:\nextra:x:50:store\n")]


def with_shell(*names):
    return [*skeleton(), *programs("dash", *names), link("usr/bin/sh", "dash")]


def digest(content):
    return hashlib.sha256(content).hexdigest()


def configuration(layers, config, architecture=ARCHITECTURE, os="linux"):
    rootfs = {"type": "layers", "diff_ids": ["sha256:" + digest(layer) for layer in layers]}
    return json.dumps({"os": os, "architecture": architecture, "config": config, "rootfs": rootfs}).encode()


def docker_archive(name, layers, config=None, architecture=ARCHITECTURE):
    """Returns an archive in the Docker layout, and the image's id. A layer is a list of entries, or a tar archive."""
    layers = [layer if isinstance(layer, bytes) else tar_of(layer) for layer in layers]
    text = configuration(layers, config, architecture)
    manifest = [{"Config": digest(text) + ".json", "RepoTags": [name], "Layers": [f"{i}/layer.tar" for i in range(len(layers))]}]
    entries = [file(digest(text) + ".json", text), file("manifest.json", json.dumps(manifest))]
    for i, layer in enumerate(layers):
        first = layers.index(layer)
        entries.insert(0, file(f"{i}/layer.tar", layer) if first == i else link(f"{i}/layer.tar", f"../{first}/layer.tar"))
    return tar_of(entries), "sha256:" + digest(text)


def oci_archive(name, layers, foreign=(), is_nested=True):
    """Returns an archive in the OCI layout with compressed layers. Its index also lists a platform whose blobs are missing,
    and an empty image for each `foreign` platform."""
    blobs = []

    def descriptor(content, **fields):
        content = content if isinstance(content, bytes) else json.dumps(content).encode()
        blobs.append(file("blobs/sha256/" + digest(content), content))
        return {"digest": "sha256:" + digest(content), "size": len(content), **fields}

    layers = [tar_of(layer) for layer in layers]
    manifest = {"config": descriptor(configuration(layers, {})), "layers": [descriptor(gzip.compress(layer)) for layer in layers]}
    platforms = [{"digest": "sha256:" + "0" * 64, "platform": {"os": "linux", "architecture": "s390x"}},
                 *(descriptor({"config": descriptor(configuration([], {}, **one)), "layers": []}, platform=one) for one in foreign),
                 descriptor(manifest, platform={"os": "linux", "architecture": ARCHITECTURE})]
    top = [descriptor({"manifests": platforms})] if is_nested else platforms
    index = {"manifests": [{**one, "annotations": {"org.opencontainers.image.ref.name": name}} for one in top]}
    return tar_of([*blobs, file("index.json", json.dumps(index)), file("oci-layout", '{"imageLayoutVersion": "1.0.0"}')])


def tree_of(folder):
    """Describes everything below a directory, so that any change shows."""
    tree = {}
    for parent, folders, files in os.walk(folder):
        for path in (pathlib.Path(parent, name) for name in folders + files):
            content = "-> " + os.readlink(path) if path.is_symlink() else path.read_bytes() if path.is_file() else None
            status = path.lstat()
            tree[str(path.relative_to(folder))] = (content, status.st_mode, status.st_uid, status.st_nlink, status.st_mtime_ns)
    return tree


class ImageTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.mock = self.folder / "mock"
        (self.mock / "engine").mkdir(parents=True)
        for name, text in (("docker", DOCKER), ("podman", "#!/bin/sh\nexit 1\n")):
            (self.mock / name).write_text(text)
            (self.mock / name).chmod(0o755)
        self.environment = {"PATH": f"{self.mock}:{os.path.dirname(sys.executable)}:/usr/bin:/bin", "CLIO_CACHE": str(self.folder / "cache")}

    def clio(self, status, *arguments):
        """Returns what Clio has printed."""
        ended = subprocess.run([CLIO, *arguments], cwd=self.folder, env=self.environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                               stderr=subprocess.STDOUT, text=True, errors="replace", timeout=600)
        self.assertIn(ended.returncode, status if isinstance(status, tuple) else (status,), ended.stdout)
        return ended.stdout

    def add_to_engine(self, name, layers, config=None):
        archive, image_id = docker_archive(name, layers, config)
        (self.mock / "engine" / f"{name}.tar").write_bytes(archive)
        (self.mock / "engine" / f"{name}.id").write_text(image_id + "\n")
        return image_id

    def compile(self, source, *options, compiler="cc"):
        if not shutil.which(compiler):
            self.skipTest(f"{compiler} is missing; run scripts/install-dependencies.sh --systems")
        subprocess.run([compiler, "-g", "-O1", *options, "-o", self.folder / "program", HERE / source], check=True)
        return (self.folder / "program").read_bytes()

    def record(self, status, *arguments):
        return self.clio(status, "record", "--client", CLIENT, "--ops", "1", "--read-ratio", "1", "--clients", "1", "--keys", "1",
                         "--folder", "run", "-o", "run.jsonl", *arguments)

    def log_of(self, node):
        lines = (self.folder / "run/logs" / f"{node}-server.log").read_text().splitlines(keepends=True)
        return "".join(line for line in lines if not line.startswith("clio: "))

    def run_job(self, container, *arguments, image="job", status=0):
        """Runs one program in an image. Returns its output, or Clio's if `status` is not 0."""
        roles = {"job": {"image": image, "faults": False, "containers": [{"exits": "once", **container}]},
                 "idle": {"port": "none", "processes": [{"command": "exec sleep 100000"}]}}
        (self.folder / "servers.json").write_text(json.dumps({"roles": roles}))
        said = self.record(status, "--server-file", "servers.json", *arguments)
        return self.log_of("job-0") if status == 0 else said

    def run_script(self, script, **fields):
        return self.run_job({"command": ["sh", "-ec", script], **fields})
