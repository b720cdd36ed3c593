"""The wheel, as its users get it: built offline by pip from an existing build folder, and installed without root.

    tests/python/wheel_test.py --build build [TEST...]
    tests/python/wheel_test.py --from-git    # compiles the last commit, as `pip install git+file://...` does
"""

import argparse
import base64
import csv
import email
import hashlib
import importlib.util
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
import unittest
import zipfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
OPTIONS = argparse.Namespace()  # from the command line
VERSION = re.search(r"project\(clio VERSION (\S+)", (ROOT / "CMakeLists.txt").read_text())[1]
NOBODY = 65534
PYTHON = shutil.which("python3", path="/usr/bin") or sys.executable  # another Python may lie in a folder that only root can read
PIP = ["-m", "pip", "--isolated", "--no-cache-dir", "--disable-pip-version-check"]
EXAMPLE = re.search(r"```python\n(.*?)```", (ROOT / "python" / "README.md").read_text(), re.DOTALL)[1]


def run(*command, status=0, **options):
    """Returns the command's output and error output."""
    ended = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", **options)
    if ended.returncode != status:
        raise AssertionError(f"{command} ended with {ended.returncode}, not {status}:\n{ended.stdout}")
    return ended.stdout


def files_below(folder):
    return {path for path in folder.rglob("*") if not path.is_dir()}


def become_nobody():
    if os.getuid() == 0:
        os.setgroups([])
        os.setgid(NOBODY)
        os.setuid(NOBODY)


class Home:
    """The home folder of a user who is not root, and whose PATH is empty: it has no compiler and no Clio."""

    def __init__(self, add_cleanup):
        folder = tempfile.TemporaryDirectory(prefix="clio home ")
        add_cleanup(folder.cleanup)
        self.path = pathlib.Path(folder.name).resolve()
        if os.getuid() == 0:
            os.chown(self.path, NOBODY, NOBODY)

    def run(self, *command, status=0, **variables):
        environment = {"HOME": self.path, "PATH": self.path / "empty", "LC_ALL": "C.UTF-8", **variables}
        return run(*command, status=status, env=environment, cwd=self.path, preexec_fn=become_nobody)

    def write(self, name, text):
        (self.path / name).write_text(text)
        (self.path / name).chmod(0o755)
        return self.path / name


class InstalledTest(unittest.TestCase):
    def setUp(self):
        self.home = Home(self.addCleanup)

    def assert_main_job(self, python, program, **variables):
        """The module records and checks the example of the description, and the program checks the same file."""
        self.assertRegex(self.home.run(python, "-c", EXAMPLE, **variables), r"^violated\n.*found no value")
        self.assertIn("linearizable is violated: stale read", self.home.run(program, "check", "-m", "linearizable", "history.rec", status=1))


class WheelTest(InstalledTest):
    @classmethod
    def setUpClass(cls):
        cls.owner = Home(cls.addClassCleanup)
        cls.venv = cls.owner.path / "venv"
        cls.python, cls.program = cls.venv / "bin" / "python", cls.venv / "bin" / "clio"
        cls.owner.run(PYTHON, "-m", "venv", cls.venv)
        run(cls.python, *PIP, "wheel", "--no-index", "--no-build-isolation", "--config-settings", f"build-dir={OPTIONS.build}", "-w", cls.owner.path, ROOT)
        [cls.wheel] = cls.owner.path.glob(f"clio_check-{VERSION}-*.whl")
        cls.files_before = files_below(cls.venv)
        cls.owner.run(cls.python, *PIP, "install", "--no-index", cls.wheel)

    def test_the_module_and_the_program_do_the_main_job(self):
        self.assert_main_job(self.python, self.program)

    def test_all_ways_to_start_it_name_the_version(self):
        link = self.home.path / "link"  # as pipx makes one
        link.symlink_to(self.program)
        for command in ([self.program], [link], [self.python, "-m", "clio"]):
            self.assertEqual(self.home.run(*command, "--version").split()[:2], ["clio", VERSION])
        self.assertEqual(self.home.run(self.python, "-c", "import clio; print(clio.__version__)"), VERSION + "\n")

    def test_the_programs_load_no_library_of_the_machine(self):
        if "manylinux" not in self.wheel.name:
            self.skipTest("this build has no launcher")
        programs = sorted(self.program.parent.glob("clio*"))
        self.assertIn(self.program.with_name("clio-etcd"), programs)
        for program in programs:
            loaded = re.findall(r"calling init: (.*)", self.home.run(program, "--help", LD_DEBUG="libs"))
            self.assertIn("libc.so.6", map(os.path.basename, loaded))
            self.assertEqual([path for path in loaded if not path.startswith(f"{self.venv}/")], [], program)

    def test_the_module_prefers_its_own_program_to_all_but_CLIO(self):
        other = self.home.write("clio", "#!/bin/sh\necho another version >&2\n")
        self.assertRegex(self.home.run(self.python, "-c", EXAMPLE, PATH=self.home.path), "^violated\n")
        said = self.home.run(self.python, "-c", "import clio; clio.check('history.rec')", status=1, CLIO=other, PATH=self.home.path)
        self.assertIn("clio.Error: another version", said)

    def test_the_program_finds_the_systems_programs_without_PATH(self):
        said = self.home.run(self.program, "record", "--system", "etcd --no-such-option", "--launch", "-o", "run.jsonl", status=2)
        self.assertRegex(said, "the servers cannot be started: .*--no-such-option")  # the second part is clio-etcd's

    def test_the_pages_that_the_help_names_are_installed(self):
        pages = set(re.findall(r"(?:docs|adapters)/[a-z/_-]+\.md", self.home.run(self.program, "man")))
        self.assertTrue(pages)
        self.assertEqual([page for page in pages if not (self.venv / "share" / "doc" / "clio" / page).is_file()], [])
        if (ROOT / "build" / "clio.html").exists():
            self.assertEqual(self.home.run(self.program, "playground"), f"{self.venv}/share/clio/clio.html\n")

    def test_mypy_sees_the_types(self):
        mypy = shutil.which("mypy", path="/usr/bin") or shutil.which("mypy") or self.skipTest("there is no mypy")
        self.home.write("user.py", EXAMPLE + 'clio.check("history.rec", "linearizable", timeout="5s")\n')
        said = run(mypy, "--strict", "--cache-dir", os.devnull, "--python-executable", self.python, "user.py", status=1, cwd=self.home.path)
        [error] = re.findall(r".*: error: .*", said)
        self.assertRegex(error, f'^user.py:{len(EXAMPLE.splitlines()) + 1}: .*"check"')

    def test_it_works_in_a_target_folder(self):
        target = self.home.path / "target"
        self.home.run(self.python, *PIP, "install", "--no-index", "--no-compile", "--target", target, self.wheel)
        self.assert_main_job(PYTHON, target / "bin" / "clio", PYTHONPATH=target)

    def test_it_works_if_uv_links_its_files(self):
        uv = shutil.which("uv", path=ROOT / "build-tools" / "uv" / "bin") or shutil.which("uv") or self.skipTest("there is no uv")
        uv = shutil.copy(uv, self.home.path)  # the other user may not reach it
        self.home.run(PYTHON, "-m", "venv", "--without-pip", "linked")
        python, program = self.home.path / "linked" / "bin" / "python", self.home.path / "linked" / "bin" / "clio"
        self.home.run(uv, "pip", "install", "--offline", "--no-config", "--python", python, "--link-mode", "symlink", self.wheel)
        self.assertTrue(program.is_symlink())
        self.assert_main_job(python, program)
        self.assertIn("starter-http", self.home.run(program, "recipe"))

    def test_the_tags_are_sorted_and_known_before_the_build(self):
        tags = self.wheel.stem.split("-")[-1].split(".")
        self.assertEqual(tags, sorted(tags))
        call = "import sys; sys.path.insert(0, 'python'); import build_backend; print(build_backend.prepare_metadata_for_build_wheel(sys.argv[1]))"
        info = run(sys.executable, "-B", "-c", call, self.home.path, cwd=ROOT).strip()
        with zipfile.ZipFile(self.wheel) as wheel:
            self.assertEqual((self.home.path / info / "WHEEL").read_bytes(), wheel.read(f"{info}/WHEEL"))

    def test_it_works_in_the_user_s_folder(self):
        # Debian's own Python refuses --user. An environment that sees the system's packages allows it.
        self.home.run(PYTHON, "-m", "venv", "--without-pip", "--system-site-packages", "open")
        python = self.home.path / "open" / "bin" / "python"
        [pip] = self.venv.glob("lib/python*/site-packages/pip")
        (self.home.path / "pip").symlink_to(pip)
        self.home.run(python, *PIP, "install", "--no-index", "--no-compile", "--user", self.wheel)
        self.assert_main_job(python, self.home.path / ".local" / "bin" / "clio")

    def test_uninstalling_leaves_no_file(self):
        self.addCleanup(self.owner.run, self.python, *PIP, "install", "--no-index", "--no-compile", self.wheel)
        self.owner.run(self.python, *PIP, "uninstall", "--yes", "clio-check")
        self.assertEqual(sorted(files_below(self.venv) - self.files_before)[:5], [])

    def test_the_record_lists_every_file_and_none_is_for_compilers(self):
        with zipfile.ZipFile(self.wheel) as wheel:
            record = f"clio_check-{VERSION}.dist-info/RECORD"
            expected = [[record, "", ""]]
            for name in set(wheel.namelist()) - {record}:
                content = wheel.read(name)
                expected.append([name, "sha256=" + base64.urlsafe_b64encode(hashlib.sha256(content).digest()).decode().rstrip("="), str(len(content))])
            self.assertEqual(sorted(csv.reader(wheel.read(record).decode().splitlines())), sorted(expected))
            self.assertEqual([name for name in wheel.namelist() if re.search(r"/include/|/libclio|\.a$|\.pyc$", name)], [])


class BackendTest(unittest.TestCase):
    """The hooks that compile nothing."""

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def hook(self, name, settings=None, source=ROOT, **options):
        call = f"import build_backend; print(build_backend.{name}({str(self.folder)!r}, {json.dumps(settings or {})}))"
        return run(sys.executable, "-B", "-c", "import sys; sys.path.insert(0, 'python'); " + call, cwd=source, **options).strip()

    @unittest.skipUnless(importlib.util.find_spec("tomllib"), "there is no tomllib")
    def test_the_metadata_says_all_that_pyproject_says(self):
        import tomllib
        metadata = email.message_from_bytes((self.folder / self.hook("prepare_metadata_for_build_wheel") / "METADATA").read_bytes())
        project = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
        self.assertEqual(metadata["Version"], VERSION)
        self.assertEqual(metadata.get_payload(decode=True), (ROOT / project.pop("readme")).read_bytes())
        self.assertEqual(project, {"name": metadata["Name"], "dynamic": ["version"], "description": metadata["Summary"], "keywords": metadata["Keywords"].split(","),
                                   "requires-python": metadata["Requires-Python"], "classifiers": metadata.get_all("Classifier")})

    def test_the_source_distribution_stands_alone(self):
        with tarfile.open(self.folder / self.hook("build_sdist")) as archive:
            archive.extractall(self.folder)
        source = self.folder / f"clio_check-{VERSION}"
        info = self.folder / self.hook("prepare_metadata_for_build_wheel", source=source)
        self.assertEqual((source / "PKG-INFO").read_bytes(), (info / "METADATA").read_bytes())
        self.assertTrue(os.access(source / "scripts" / "install-dependencies.sh", os.X_OK))
        self.assertFalse((source / "build").exists())

    def test_refusals_say_what_to_do(self):
        old = self.folder / "old" / "bin" / "clio"
        old.parent.mkdir(parents=True)
        old.write_text("#!/bin/sh\necho clio 0.0.1\n")
        old.chmod(0o755)
        for advice, hook, settings, variables in [
            ("scripts/install-dependencies.sh", "build_wheel", {}, {"PATH": str(self.folder)}),
            ("apt-get install g++ cmake", "build_wheel", {}, {"CXX": str(self.folder / "no-compiler")}),
            ("Build it first", "build_wheel", {"build-dir": str(self.folder)}, {}),
            (f"does not match the version of the sources, {VERSION}", "build_wheel", {"build-dir": str(self.folder / "old")}, {}),
            ("the only one is build-dir", "build_wheel", {"builddir": "build"}, {}),
            ("Omit -e", "build_editable", {}, {}),
        ]:
            with self.subTest(advice=advice):
                said = self.hook(hook, settings, status=1, env={**os.environ, **variables})
                self.assertIn(advice, said)
                self.assertNotIn("Traceback", said)


class GitTest(InstalledTest):
    def test_pip_builds_and_installs_a_git_url(self):
        if run("git", "-C", ROOT, "rev-parse", "--is-shallow-repository").strip() == "true":
            self.skipTest("pip makes a partial clone, and for that of a shallow repository git 2.39 starts processes without end")
        venv = self.home.path / "venv"
        run(PYTHON, "-m", "venv", venv)
        run(venv / "bin" / "python", *PIP, "install", "--no-index", f"git+{ROOT.as_uri()}")
        self.assert_main_job(venv / "bin" / "python", venv / "bin" / "clio")


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    source = parser.add_mutually_exclusive_group(required=True)
    source.add_argument("--build", type=lambda folder: pathlib.Path(folder).resolve())
    source.add_argument("--from-git", action="store_true")
    _, rest = parser.parse_known_args(namespace=OPTIONS)
    if subprocess.run([PYTHON, "-c", "import ensurepip, venv"], stderr=subprocess.DEVNULL).returncode != 0:
        print(f"Skipped: {PYTHON} cannot make a virtual environment with pip; install python3-venv")
        sys.exit(77)
    os.umask(0o022)  # the other user must be able to read what this one makes
    unittest.main(argv=[sys.argv[0], *rest], defaultTest=["GitTest"] if OPTIONS.from_git else ["WheelTest", "BackendTest"])
