"""What scripts/compare_builds.py reports, and what it masks."""
import contextlib
import io
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "scripts"))
from compare_builds import Bench, Case, differences  # noqa: E402


class DifferencesTest(unittest.TestCase):
    def kinds(self, old, new):
        return [report.split("\n")[0] for report in differences({"f": old}, {"f": new})]

    def test_tells_added_members_from_changed_and_removed_ones(self):
        self.assertEqual(self.kinds('{"a": [{"b": 1}], "c": 2}', '{"a": [{"b": 3, "d": 4}]}'), ["f: changed .a[].b", "f: added .a[].d = 4", "f: removed .c = 2"])

    def test_finds_a_change_behind_lines_with_added_members(self):
        self.assertEqual(self.kinds('{"a":1}\n{"a":2}\n{"a":3}\n', '{"a":1,"b":0}\n{"a":2,"b":0}\n{"a":4,"b":0}\n'), ["f: added .b (line 1) = 0", "f: changed .a (line 3)"])

    def test_reports_other_bytes_for_the_same_members(self):
        for new in ['{"b":2,"a":1}', '{"a":1, "b":2}', '{"a":1,"b":2}\n', '{"a":true,"b":2}', '{"a":1.0,"b":2}']:
            self.assertEqual(len(self.kinds('{"a":1,"b":2}', new)), 1, new)

    def test_reports_a_missing_folder_once(self):
        self.assertEqual(differences({"d": "a folder", "d/f": ""}, {"g": ""}), ["d: removed file", "g: added file"])


class BenchTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = Path(folder.name)

    def compare(self, old, new):
        """The exit status and the report for two builds that are shell scripts."""
        programs = [self.root / "one/clio", self.root / "other/clio"]
        for program, script in zip(programs, (old, new)):
            program.parent.mkdir(exist_ok=True)
            program.write_text(f"#!/bin/sh\n{script}\n")
            program.chmod(0o755)
        case = Case("group/case", [("clio", 0)])
        with contextlib.redirect_stdout(io.StringIO()) as report:
            return Bench(self.root / "kept", *programs, [case]).compare(case), report.getvalue()

    def test_masks_dates_durations_and_the_programs_path(self):
        script = """mkdir {0}; ln -s {0} latest; echo '{{"elapsed_ms":{1},"p50":7}}' >{0}/result.json; readlink "$0" """
        old = script.format("20260101T000000Z", 5)
        self.assertEqual(self.compare(old, script.format("20270101T000000Z", 60))[0], 0)
        status, report = self.compare(old, old.replace(":7", ":8"))
        self.assertEqual(status, 1)
        self.assertIn("DATE-1/result.json: changed .p50", report)

    def test_masks_the_old_programs_path_in_what_the_new_build_reads(self):
        script = f"echo {self.root}/one/clio"
        self.assertEqual(self.compare(script, script)[0], 0)

    def test_reports_streams_statuses_and_modes(self):
        for change, place in [("echo x", "1.stdout"), ("echo x >&2", "1.stderr"), ("exit 3", "1.status"), ("chmod +x f", "f (mode)")]:
            status, report = self.compare("touch f", f"touch f; {change}")
            self.assertEqual(status, 1)
            self.assertIn(place, report)

    def test_fails_if_both_builds_refuse_a_command(self):
        self.assertEqual(self.compare("exit 2", "exit 2")[0], 2)

    def test_runs_the_old_build_again_only_if_it_has_changed(self):
        old = f"echo >>{self.root}/calls"
        for script, calls in [(old, 1), (old, 1), (old + "; true", 2)]:
            self.compare(script, "true")
            self.assertEqual(len((self.root / "calls").read_text()), calls)


if __name__ == "__main__":
    unittest.main()
