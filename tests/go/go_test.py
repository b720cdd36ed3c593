"""Runs `go test` as users do, and plays a model at the other end of `--object pipe:`. $CLIO is the program."""

import os
import pathlib
import shutil
import subprocess
import tempfile
import textwrap
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
EXAMPLES = ROOT / "docs" / "examples" / "go"
needs_go = unittest.skipUnless(shutil.which("go"), "go is not installed")


def go_test(folder):
    with tempfile.TemporaryDirectory() as scratch:
        environment = {**os.environ, "CGO_ENABLED": "0", "GOPROXY": "off", "GOFLAGS": "-count=1", "TMPDIR": scratch}
        return subprocess.run(["go", "test", "./..."], cwd=folder, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


@needs_go
class Module(unittest.TestCase):
    def test_its_own_tests_pass(self):
        run = go_test(ROOT / "go")
        self.assertEqual(run.returncode, 0, run.stdout)


@needs_go
class Examples(unittest.TestCase):
    PAGE = (ROOT / "docs" / "library.md").read_text()

    def test_they_pass_and_the_page_shows_them(self):
        run = go_test(EXAMPLES)
        self.assertEqual(run.returncode, 0, run.stdout)
        for name in ("store_test.go", "model_test.go"):
            after_imports = (EXAMPLES / name).read_text().split(")\n\n", 1)[1]
            self.assertIn(textwrap.indent(after_imports.expandtabs(4), "    "), self.PAGE)

    def test_wrong_answers_fail_with_the_explanation(self):
        with tempfile.TemporaryDirectory() as folder:
            changes = {"go.mod": ("../../../go", f'"{ROOT / "go"}"'), "model_test.go": ("Output: 7", "Output: 2"),
                       "store_test.go": ('Store("x"', 'Store("y"')}
            for name, change in changes.items():
                pathlib.Path(folder, name).write_text((EXAMPLES / name).read_text().replace(*change))
            run = go_test(folder)
        self.assertEqual(run.returncode, 1)
        self.assertIn("found no value (line", run.stdout)
        sentence = "Process 1 saw 2 -> 2 (line 2), but the model rejects that operation: the model's state is 5."
        self.assertIn(sentence, run.stdout)
        self.assertIn(sentence, self.PAGE)


class Pipe(unittest.TestCase):
    HISTORY = ('{"process":0,"op":"step","key":0,"number":0,"call":0,"return":5}\n'
               '{"process":1,"op":"step","key":0,"number":1,"call":6,"return":9}\n')

    def check(self, reply_to, history=HISTORY, **variables):
        """Returns the exit status and the output. A reply of None closes the pipe."""
        their_replies, replies = os.pipe()
        questions, their_questions = os.pipe()
        command = [os.environ["CLIO"], "check", "-m", "linearizable", "--object", f"pipe:{their_replies},{their_questions}", "-"]
        with subprocess.Popen(command, pass_fds=(their_replies, their_questions), stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, env={**os.environ, **variables}) as clio:
            os.close(their_replies)
            os.close(their_questions)
            clio.stdin.write(history)
            clio.stdin.close()
            with open(questions) as asked, open(replies, "w", buffering=1) as answered:
                for question in asked:
                    reply = reply_to(*question.split())
                    if reply is None:
                        break
                    answered.write(reply + "\n")
            return clio.wait(), clio.stdout.read()

    @staticmethod
    def register(question, first, *operations):
        if question == "step":  # operation 0 writes, and operation 1 reads the initial value
            return " ".join("1" if operation == "0" else "0" if first == "0" else "-" for operation in operations)
        return '"7\\u001b[2J"' if question == "state" else ['"put(7)"', '"get() -> 0"'][int(first)]

    def test_a_model_in_any_language_gets_a_verdict(self):
        status, said = self.check(self.register)
        self.assertEqual(status, 1, said)
        self.assertIn("saw get() -> 0 (line 2), but the model rejects that operation: the model's state is 7", " ".join(said.split()))
        self.assertNotIn("\x1b", said)
        self.assertEqual(self.check(self.register, self.HISTORY.replace('"call":6', '"call":5'))[0], 0)

    def test_a_wrong_reply_gives_no_verdict(self):
        for reply in ("", "yes", "1 1", "-1", "?", "2147483648", "1\n1"):
            status, said = self.check(lambda *question: reply)
            self.assertEqual(status, 2, reply)
            self.assertIn('expected a state number or "-" for each operation', said)
        status, said = self.check(lambda *question: None)
        self.assertEqual(status, 2)
        self.assertIn('the model did not reply to "step 0 0"', said)

    def test_an_order_of_the_model_s_own_search_is_checked(self):
        def check(found, history=self.HISTORY):
            def reply_to(question, *numbers):
                return self.register(question, *numbers) if question != "found" else found if numbers == ("2", "2") else "?"
            return self.check(reply_to, history, CLIO_MODEL_SEARCHES="1")[0]

        concurrent = self.HISTORY.replace('"call":6', '"call":5')
        self.assertEqual(check("order 1 0 0 1", concurrent), 0)
        self.assertEqual([check(reply) for reply in ("?", "rejected-only 1 1")], [1, 1])
        for wrong in ("order 1 0 0 1", "order 0 1 0 1"):  # against real time, and not every operation once
            self.assertEqual(check(wrong), 4, wrong)
        self.assertEqual(check("rejected 1 1", concurrent), 4)
        for malformed in ("order", "order 0 1", "order 0 1 2 0", "order 0 1 1 1 0", "rejected", "rejected 2", "yes"):
            self.assertEqual(check(malformed), 2, malformed)

    def test_a_result_is_not_ignored(self):
        status, said = self.check(self.register, self.HISTORY.replace('"number":0', '"number":0,"result":1'))
        self.assertEqual(status, 2)
        self.assertIn("an operation has a result; omit it", said)

    def test_descriptors_must_be_open(self):
        for descriptors, phrase in (("x", "expected two file descriptors"), ("0,1", "expected two"), ("77,78", "77 is not open for reading")):
            run = subprocess.run([os.environ["CLIO"], "check", "--object", "pipe:" + descriptors, "-"], input="", capture_output=True, text=True)
            self.assertEqual(run.returncode, 2)
            self.assertIn(phrase, run.stderr)


if __name__ == "__main__":
    unittest.main()
