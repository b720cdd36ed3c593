"""The manual and its site. $CLIO is the program."""

import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
MKDOCS = ROOT / "build-tools/site/bin/mkdocs"


class Manual(unittest.TestCase):
    def test_the_reference_tables_are_current(self):
        run = subprocess.run([sys.executable, "-B", ROOT / "scripts/reference.py", "--check", "--clio", os.environ["CLIO"]], capture_output=True)
        self.assertEqual(run.returncode, 0, run.stderr)

    def test_the_readme_is_short(self):
        self.assertLessEqual(len((ROOT / "README.md").read_text().splitlines()), 110)


@unittest.skipUnless(MKDOCS.exists(), "there is no mkdocs: scripts/install-test-tools.sh site")
class Site(unittest.TestCase):
    """Builds a site of two pages with the manual's hooks."""

    def build(self, readme):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        root = pathlib.Path(folder.name)
        shutil.copytree(ROOT / "site", root / "site")
        files = {"mkdocs.yml": (ROOT / "mkdocs.yml").read_text().split("\nnav:")[0], "build/clio.html": "the playground", "README.md": readme,
                 "docs/more.md": "# More\n\n## A heading\n", "docs/ci/.hidden.yml": "a: 1", "histories/some/one.txt": "A: W(x)1"}
        for name, text in files.items():
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_text(text)
        run = subprocess.run([MKDOCS, "build"], cwd=root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        return run.returncode, run.stdout, root / "build-site"

    def test_it_has_the_pages_what_they_link_to_and_a_search(self):
        status, said, site = self.build("# Clio\n\n[a](docs/more.md#a-heading) [b](docs/ci/.hidden.yml) [c](histories/some)\n")
        self.assertEqual(status, 0, said)
        self.assertEqual((site / "playground.html").read_text(), "the playground")
        self.assertEqual((site / "docs/ci/dot.hidden.yml").read_text(), "a: 1")
        self.assertIn("one.txt", (site / "histories/some/index.html").read_text())
        self.assertIn("docs/more.html#a-heading", (site / "search/search_index.json").read_text())

    def test_a_link_with_an_address_opens_the_playground(self):
        status, said, site = self.build('# Clio\n\n[a](docs/playground.md "#/exercise/4")\n')
        self.assertEqual(status, 0, said)
        self.assertIn('href="playground.html#/exercise/4"', (site / "index.html").read_text())

    def test_it_fails_on_a_broken_link_or_list(self):
        for text, message in (("[a](docs/less.md)", "docs/less.md"), ("[a](docs/more.md#none)", "docs/more.html#none"),
                              ("[a](histories/none)", "histories/none"), ("A list:\n- one", "needs an empty line")):
            status, said, _ = self.build(f"# Clio\n\n{text}\n")
            self.assertNotEqual(status, 0, text)
            self.assertIn(message, said)


if __name__ == "__main__":
    unittest.main()
