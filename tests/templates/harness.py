"""What the tests of this folder share. Each test file is run as: FILE CLIO [TEST...]"""
import pathlib
import subprocess
import sys
import tempfile
import unittest

try:
    import yaml
except ImportError:
    yaml = None

ROOT = pathlib.Path(__file__).resolve().parents[2]
TEMPLATES = ROOT / "docs" / "ci"
CLIO = pathlib.Path(sys.argv[1]).resolve()

needs_yaml = unittest.skipUnless(yaml, "Python has no module yaml: scripts/install-dependencies.sh --templates")


class InFolder(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)


def run(*command, **options):
    """The result's stdout holds stderr too."""
    return subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=300, **options)


def write_script(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"#!/bin/sh\nset -e\n{text}\n")
    path.chmod(0o755)


def main():
    """Exits with 77 if a test was skipped and none failed, so that ctest lists it as skipped."""
    result = unittest.main(argv=[sys.argv[0], *sys.argv[2:]], exit=False, verbosity=2).result
    sys.exit(1 if not result.wasSuccessful() else 77 if result.skipped else 0)
