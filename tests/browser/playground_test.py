"""What people do with the playground, in a real browser: build/clio.html is opened from disk in headless Chromium, typed at, dragged, dropped on.

    python3 tests/browser/playground_test.py --clio build/bin/clio --page build/clio.html [unittest's own arguments]

Exit status 77, which CTest counts as skipped, where Chromium, ChromeDriver or the page is missing. How long things take is printed, never asserted.
"""

import argparse
import functools
import http.server
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import threading
import time
import unittest

from webdriver import Browser, missing

SOURCE = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
HISTORIES = os.path.join(SOURCE, "histories")
LECTURE = os.path.join(HISTORIES, "lecture")
KEYS = {"control": "\ue009", "shift": "\ue008", "enter": "\ue007", "escape": "\ue00c", "tab": "\ue004", "right": "\ue014"}
STALE = "C1: W(x)1       W(x)2\nC2:       R(x)1       R(x)1"
SOLUTIONS = [
    "C1: W(x)1       W(x)2\nC2:       R(x)1       R(x)1",
    "C1: W(x)1 W(x)2\nC2:             R(x)2 R(x)1",
    "C1: W(x)1 W(x)2-------\nC2:             R(x)1 R(x)2",
    "P1: W(x)a\nP2: W(x)b\nP3:       R(x)a R(x)b\nP4:       R(x)b R(x)a",
    "P1: W(x)a\nP2:       R(x)a W(y)b\nP3:                   R(y)b R(x)-",
    "C1: W(x)1 W(x)2?\nC2:             R(x)1",
    "C1: W(x)1 R(x)- R(x)1",
    "C1: W(x)1 W(x)2       R(x)1\nC2:             R(x)1",
    "C1: W(x)1 W(x)2------------------\nC2:             R(x)2\nC3:                   R(x)2",
    "# initial: nobody\nC1: C(leader)nobody>n1\nC2:   C(leader)nobody>n2:no\nC3:                          R(leader)n1",
]
STORE_EXERCISES = 6  # store_test.py solves those
# The other solutions that one choice in an operation's menu gives, by exercise.
OTHER_SOLUTIONS = {
    1: ["C1: W(x)1       W(x)2\nC2:       R(x)-       R(x)2"],
    2: ["C1: W(x)1 W(x)2\nC2:             R(x)1 R(x)-"],
    6: ["C1: W(x)1 W(x)2!\nC2:             R(x)1"],
}
# Each reaches the verdicts of its exercise, but breaks one of the other rules.
WRONG_ANSWERS = [
    (1, "C1: W(x)1       W(x)2\nC2:       R(x)2       R(x)2"),
    (1, "# initial: 9\nC1: W(x)1       W(x)2\nC2:       R(x)9       R(x)2"),
    (2, "C1: W(x)1 W(x)2\nC2:             R(x)1 R(x)9"),
    (2, "# initial: 9\nC1: W(x)1 W(x)2\nC2:             R(x)1 R(x)9"),
    (3, "C1: W(x)1 W(x)2\nC2:             R(x)2 R(x)2"),
    (3, "C1: W(x)1 W(x)2\nC2:       R(x)1       R(x)2"),
    (6, "C1: W(x)1 W(x)2\nC2:             R(x)2"),
    (6, "C1: W(x)1 W(x)2\nC2:             R(x)1?"),
    (7, "C1: W(x)1 R(x)- R(x)-"),
    (8, "C1: W(x)1 W(x)2 R(x)9\nC2:             R(x)1"),
    (8, "C1: W(x)1 W(x)2 R(x)-\nC2:             R(x)1"),
    (8, "C1: W(x)1 W(x)2 W(x)3 R(x)2\nC2:             R(x)1"),
    (9, "C1: W(x)1 W(x)2------------------\nC2:             R(x)1\nC3:                   R(x)1"),
    (9, "C1: W(x)1 W(x)2------------------\nC2:             R(x)2\nC3:           R(x)1"),
]


def judged(path, *options):
    """The program's verdicts of a file: {model: verdict}."""
    done = subprocess.run([CLIO, "check", "--json", *options, path], capture_output=True, text=True)
    return {result["model"]: result["verdict"] for result in json.loads(done.stdout)["results"]}


class PlaygroundTest(unittest.TestCase):
    """Each class has one browser and one folder."""

    width, height, dark = 1400, 860, False

    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.mkdtemp(prefix="clio-playground-")
        cls.browser = cls.enterClassContext(Browser(cls.width, cls.height, cls.dark))

    @classmethod
    def tearDownClass(cls):
        shutil.rmtree(cls.folder)

    def path(self, name):
        return os.path.join(self.folder, name)

    def open(self, address=""):
        self.browser.messages(), self.browser.requests()
        self.browser.open("file://" + PAGE + address)
        self.settled()

    def settled(self):
        """Once the checker has answered what is written now, and the page shows it."""
        self.browser.until("document.querySelector('main[aria-busy=false]')")
        self.browser.painted()

    def value(self, expression, *arguments):
        return self.browser.run(f"const play = clioPlayground, page = play.page, timeline = page && page.timeline; return {expression}", *arguments)

    def text(self, selector):
        return self.value("document.querySelector(arguments[0])?.textContent", selector)

    def verdicts(self):
        return self.value("Object.fromEntries([...document.querySelectorAll('.lattice .model:not(.not-asked)')].map((node) => [node.dataset.model, node.dataset.verdict]))")

    def write(self, text):
        """Replaces the text as somebody does who pastes."""
        self.browser.run("const area = document.getElementById('history'); area.focus(); area.select()")
        self.browser.command("Input.insertText", text=text)
        self.settled()

    def written(self):
        return self.value("document.getElementById('history').value")

    def downloaded(self, button, name):
        """Clicks a button, and returns the path of the file that it saves."""
        self.browser.command("Browser.setDownloadBehavior", behavior="allow", downloadPath=self.folder)
        self.browser.click(button)
        deadline = time.monotonic() + 60
        while not os.path.exists(self.path(name)):
            self.assertLess(time.monotonic(), deadline, f"{name} was not saved")
            self.browser.painted()
        return self.path(name)

    def box_of(self, op):
        return self.value("(() => { const at = timeline.canvas.getBoundingClientRect(), box = timeline.box(arguments[0]); return [at.left + box.x, at.top + box.y + box.h / 2, box.w, timeline.plotWidth / (timeline.view.high - timeline.view.low)]; })()".replace("arguments[0]", str(op)))

    def drop(self, path, settled=True):
        """Drops a file as the system does: the browser reads it itself."""
        data = {"items": [], "files": [path], "dragOperationsMask": 1}
        for event in ("dragEnter", "dragOver", "drop"):
            self.browser.command("Input.dispatchDragEvent", type=event, x=self.width // 2, y=self.height // 2, data=data)
        if settled:
            self.settled()


class LectureTest(PlaygroundTest):
    def test_every_history_of_the_lecture_gets_the_programs_verdicts(self):
        self.open()
        names = self.value("[...document.querySelectorAll('nav a[href^=\"#/lecture/\"]')].map((link) => link.getAttribute('href').split('/')[2])")
        self.assertEqual(sorted(names), sorted(name[:-len(".history")] for name in os.listdir(LECTURE) if name.endswith(".history")))
        for name in names:
            with self.subTest(history=name):
                self.browser.click(f"nav a[href='#/lecture/{name}']")
                self.settled()
                self.assertEqual(self.verdicts(), judged(os.path.join(LECTURE, name + ".history")))
                self.assertEqual(self.value("page.history.size"), self.value("timeline.drawn.bars"))
        self.assertEqual(self.browser.messages(), [])

    def test_files_get_the_programs_verdicts(self):
        self.open()
        for folder, name in (("recorded", "async_backup_lag.jsonl"), ("classics", "txn_write_skew.history"), ("classics", "queue_overtaken.history"), ("recorded", "quorum_register.jsonl")):
            with self.subTest(history=name):
                path = os.path.join(HISTORIES, folder, name)
                self.drop(path)
                self.assertEqual(self.text(".card h2"), name)
                self.assertEqual(self.verdicts(), judged(path))


class PickedModelTest(PlaygroundTest):
    width, height = 1366, 768

    def answers(self):
        return self.value("[...document.querySelectorAll('.answers button')].map((button) => button.textContent)")

    def red(self):
        """The texts in the colour of a violation, and the operations that are marked as violating."""
        return self.value("""(() => {
            const red = getComputedStyle(document.body.appendChild(Object.assign(document.createElement('div'), { className: 'violated' }))).color;
            const texts = [...document.querySelectorAll('.seeing *')].filter((one) => one.checkVisibility() && [getComputedStyle(one).color, getComputedStyle(one).fill].includes(red));
            return texts.length + timeline.marked.size + timeline.edges.length + document.querySelectorAll('mark.violating').length; })()""")

    def test_the_positive_example_opens_on_causal_with_each_order_and_without_red(self):
        self.open("#/lecture/causal_positive_1")
        self.assertEqual(self.answers(), ["✗ linearizable: no", "✗ sequential: no", "✓ causal: yes"])
        self.assertEqual([self.text(".answer h3"), self.red()], ["✓ causal holds", 0])
        own = self.value("[...document.querySelectorAll('.orders dd')].map((row) => [...row.querySelectorAll('.own')].map((op) => op.textContent).join(' '))")
        self.assertEqual(own, ["W(x)a W(x)c", "R(x)a W(x)b", "R(x)a R(x)c R(x)b", "R(x)a R(x)b R(x)c"])
        self.assertLessEqual(self.value("document.querySelector('.answer').getBoundingClientRect().bottom"), self.height)
        self.browser.click(".orders > div:nth-child(4) button")
        self.assertIn("the order seen by P4", self.text(".said"))
        self.browser.click(".answers [data-model=sequential]")
        self.assertIn("sequential is violated", self.text(".violation h3"))
        self.assertGreater(self.red(), 0)
        self.assertEqual(self.value("document.activeElement.dataset.model"), "sequential")

    def test_every_example_opens_on_its_model_and_every_model_gets_its_own_answer(self):
        self.open()
        with open(os.path.join(SOURCE, "src", "apps", "playground", "page", "lecture_models.txt"), encoding="utf-8") as file:
            models = dict(line.split() for line in file if not line.startswith("#"))
        names = [name[:-len(".history")] for name in os.listdir(LECTURE) if name.endswith(".history")]
        self.assertEqual(set(models) - set(names) - {name[:-len(".json")] for name in os.listdir(os.path.join(LECTURE, "scenarios"))}, set())
        for name in names:
            with self.subTest(history=name):
                self.browser.click(f"nav a[href='#/lecture/{name}']")
                self.settled()
                self.assertEqual(self.value("page.picked.id"), models.get(name, "linearizable"))
                told = self.value("page.document.models.filter((model) => model.verdict !== 'not-asked').map((model) => "
                                  "(page.pickModel(model), [model.id, model.verdict, [...page.reasons.querySelectorAll('h3')].map((title) => title.textContent), !!page.reasons.querySelector('.orders')]))")
                for model, verdict, titles, has_order in told:
                    self.assertEqual([title.split(":")[0] for title in titles], [f"✓ {model} holds" if verdict == "satisfied" else f"✗ {model} is violated"])
                    self.assertTrue(has_order == (verdict == "satisfied") or model == "eventual", model)
        self.assertEqual(self.browser.messages(), [])

    def test_a_typed_diagram_opens_on_the_strongest_that_holds_and_a_pick_outlasts_typing(self):
        self.open("#/text/" + STALE.replace(" ", "+").replace("\n", ";"))
        self.assertEqual([self.answers(), self.text(".answer h3")], [["✗ linearizable: no", "✓ sequential: yes", "✓ causal: yes"], "✓ sequential holds"])
        self.browser.click(".lattice [data-model=monotonic-reads]")
        self.write("C1: W(x)1 W(x)2\nC2:             R(x)2 R(x)1")
        self.assertIn("monotonic-reads is violated", self.text(".violation h3"))

    def test_a_schedule_opens_on_the_two_models_of_textbooks(self):
        self.open()
        self.write("r1(A); w2(A); w1(A)")
        self.assertEqual(self.answers()[:2], ["✗ conflict-serializable: no", "✗ view-serializable: no"])

    def test_a_read_without_an_answer_lists_what_it_may_return(self):
        self.open()
        self.write("A: W(x)1 R(y)?\nB: W(y)1 R(x)?")
        self.assertIn("sequential allows 3 and forbids 1", self.text(".outcomes"))
        self.write('"<img>": W(x)1 R(x)')
        self.assertIn("<img>", self.text(".outcomes"))
        self.assertEqual(self.value("[page.element.hidden, play.problem.textContent, document.images.length]"), [True, "", 0])
        self.write("A: W(x)1 R(x)1")
        self.assertEqual(self.value("[page.element.hidden, play.outcomes.hidden, timeline.drawn.bars]"), [False, True, 2])
        self.assertEqual(self.browser.messages(), [])


class WritingTest(PlaygroundTest):
    def setUp(self):
        self.open("#/lecture/async_reads_at_primary")

    def test_verdicts_follow_the_typing(self):
        self.write("")
        self.browser.keys(STALE.replace("\n", KEYS["enter"]), "#history")
        self.settled()
        self.assertEqual(self.written(), STALE)
        self.assertEqual([self.verdicts()[model] for model in ("linearizable", "sequential")], ["violated", "satisfied"])
        self.assertIn("linearizable", self.text(".violation h3"))
        self.assertEqual(self.value("timeline.curves.filter(Boolean).length"), self.value("page.violation.cycle.length"))
        marked = self.browser.run("return [...document.querySelectorAll('.editor mark.violating')].map((mark) => mark.textContent)")
        self.assertEqual(marked, self.value("page.violation.focus.map((op) => page.history.label(op))"))

    def test_what_cannot_be_read_is_said_with_its_place_and_the_picture_stays(self):
        self.write(STALE)
        before = self.verdicts()
        self.write("C1: W(x)1\nC2: Q(x)1")
        self.assertEqual(self.text(".problem button"), "Line 2, column 5")
        self.assertIn("found 'Q(x)1'; expected", self.text(".problem"))
        self.assertEqual([self.verdicts(), self.value("page.history.size")], [before, 4])
        self.assertEqual(self.text(".editor mark.wrong"), "Q(x)1")
        self.assertEqual(self.browser.run("return document.getElementById('history').getAttribute('aria-invalid')"), "true")
        self.browser.click(".problem button")
        self.assertEqual(self.browser.run("return [document.activeElement.id, document.activeElement.selectionStart]"), ["history", len("C1: W(x)1\nC2: ")])
        self.write("C1: W(x)1\nC2: R(x)1")
        self.assertEqual([self.text(".problem"), self.value("page.history.size")], ["", 2])

    def test_a_link_with_a_text_that_cannot_be_read_says_so(self):
        self.open("#/text/C1:+W(x)")
        self.assertIn("expected a value", self.text(".problem"))
        self.assertIsNone(self.value("page || null"))
        self.write("C1: W(x)1")
        self.assertEqual([self.text(".problem"), self.value("page.history.size")], ["", 1])

    def test_solved_does_not_outlive_the_solution(self):
        self.open("#/exercise/1")
        for text in ("C1: W(x", "", "C1: W(x)1 R(x)"):
            self.write(SOLUTIONS[0])
            self.assertIn("Solved.", self.text(".goals"))
            self.write(text)
            self.assertIsNone(self.text(".solved"), text)

    def test_a_description_is_shown_only_with_its_example(self):
        description, top = self.text(".description"), self.value("play.editor.element.offsetTop")
        self.write(STALE)
        self.assertNotIn(description, self.value("play.card.innerText"))
        self.assertEqual(self.value("play.editor.element.offsetTop"), top)
        self.browser.click("[aria-label=Undo]")
        self.assertIn(description, self.value("play.card.innerText"))

    def test_the_page_says_what_the_change_did(self):
        self.open("#/lecture/causal_positive_1")
        self.assertEqual(self.browser.run("return document.querySelectorAll('.difference').length"), 0)
        self.write(self.written().replace("R(x)b R(x)c", "R(x)c R(x)b"))
        self.assertIn("your change fixes", self.text(".difference"))
        self.assertIn("sequential", self.text(".difference"))
        self.assertEqual(self.browser.run("return document.querySelector('.lattice .changed[data-model=sequential]') !== null"), True)

    def test_what_the_reader_looks_at_stays(self):
        self.write("C1: W(x)1 W(x)2       R(x)1\nC2:             R(x)1")
        self.browser.run("clioPlayground.page.goOp(2); clioPlayground.page.setLanes('key')")
        self.browser.click(".lattice [data-model=read-your-writes]")
        self.browser.click("[data-step=next]")
        self.browser.run("clioPlayground.page.verdict.querySelector('details').open = true")
        edge = self.value("page.edge")
        self.write("C1: W(x)1 W(x)2         R(x)1\nC2:             R(x)1")
        self.assertEqual(self.value("[page.edge, page.lanes, clioPlayground.page.verdict.querySelector('details').open]"), [edge, "key", True])

    def test_undo_takes_back_what_was_typed_dragged_and_opened(self):
        first = self.written()
        self.write(STALE)
        self.browser.click("nav a[href='#/lecture/read_only_push']")
        self.settled()
        third = self.written()
        for expected in (STALE, first):
            self.browser.click("[aria-label=Undo]")
            self.settled()
            self.assertEqual(self.written(), expected)
        self.assertTrue(self.value("play.undoing.disabled"))
        self.browser.run("document.getElementById('history').focus()")
        for _ in range(2):
            self.browser.press_together(KEYS["control"], KEYS["shift"], "z")
        self.settled()
        self.assertEqual(self.written(), third)
        self.assertEqual(self.text(".card h2"), "Push")

    def test_markup_in_a_text_is_text(self):
        hostile = "<img src=x onerror=window.broken=1></script><script>window.broken=1</script>"
        self.write("P1: <img/src=x/onerror=window.broken=1>")
        self.assertIn("'<img/src=x/o'", self.text(".problem"))
        self.write(f'"{hostile}": W("{hostile}")"{hostile}" W(x)"\u202eback"')
        self.browser.press_at(*self.box_of(0)[:2])
        self.assertIn(hostile, self.text(".menu"))
        self.assertIn("\\u202eback", self.value("page.history.names.values.join()"))
        self.assertIsNone(self.browser.run("return window.broken"))
        self.assertEqual(self.browser.run("return document.querySelectorAll('#app img, #app script').length"), 0)
        self.assertEqual(self.browser.messages(), [])


class NewHistoryTest(PlaygroundTest):
    NEW = "C1: W(x)1\nC2:       R(x)1"

    def test_a_click_leaves_the_exercise_and_typing_goes_on_at_the_end(self):
        self.open("#/exercise/1")
        self.write(STALE)
        self.assertIn("your change breaks", self.text(".difference"))
        self.browser.click("[aria-label='New history']")
        self.settled()
        self.assertEqual([self.written(), self.text(".card h2"), self.text(".problem")], [self.NEW, "A new history", ""])
        self.assertEqual([self.text(".difference"), self.value("play.goals.hidden"), self.text("nav [aria-current]")], [None, True, None])
        self.assertEqual(set(self.verdicts().values()), {"satisfied"})
        self.browser.press(*" R(x)-")
        self.settled()
        self.assertEqual([self.written(), self.verdicts()["monotonic-reads"]], [self.NEW + " R(x)-", "violated"])
        self.browser.until("location.hash === '#/text/C1:+W(x)1;C2:+++++++R(x)1+R(x)-'")
        self.assertEqual(self.browser.messages(), [])

    def test_the_keyboard_starts_one_and_takes_it_back(self):
        self.open("#/lecture/causal_positive_1")
        before = [self.written(), self.text(".card h2"), self.verdicts()]
        for _ in range(10):
            self.browser.press(KEYS["tab"])
            if self.value("document.activeElement.getAttribute('aria-label')") == "New history":
                break
        self.browser.press(KEYS["enter"])
        self.settled()
        self.assertEqual([self.written(), self.value("document.activeElement.id"), self.text(".difference")], [self.NEW, "history", None])
        self.browser.until("location.hash === '#/text/C1:+W(x)1;C2:+++++++R(x)1'")
        self.browser.press_together(KEYS["control"], "z")
        self.settled()
        self.assertEqual([self.written(), self.text(".card h2"), self.verdicts()], before)
        self.browser.until("location.hash === '#/lecture/causal_positive_1'")


class PictureTest(PlaygroundTest):
    def setUp(self):
        self.open()
        self.write(STALE)

    def test_a_dragged_operation_changes_its_columns_and_the_verdict(self):
        x, y, width, column = self.box_of(3)
        self.browser.drag(x + width / 2, y, x + width / 2 - 6 * column, y)
        self.settled()
        self.assertEqual(self.written(), "C1: W(x)1       W(x)2\nC2:       R(x)1 R(x)1")
        self.assertEqual(self.verdicts()["linearizable"], "satisfied")
        self.browser.click("[aria-label=Undo]")
        self.settled()
        self.assertEqual(self.written(), STALE, "a drag is one change")

    def test_the_end_of_an_operation_makes_it_longer_and_shorter(self):
        x, y, width, column = self.box_of(1)
        self.browser.drag(x + width - 2, y, x + width - 2 + 4 * column, y)
        self.settled()
        self.assertEqual(self.written(), "C1: W(x)1       W(x)2----\nC2:       R(x)1       R(x)1")
        self.assertEqual(self.verdicts()["linearizable"], "satisfied")
        x, y, width, column = self.box_of(1)
        self.browser.drag(x + width - 2, y, x + width - 2 - 9 * column, y)
        self.settled()
        self.assertEqual(self.written(), STALE)

    def test_what_is_in_the_way_is_pushed(self):
        self.write("C1: W(x)1 W(x)2---   [R(y)- W(y)\"a b\"]--")
        x, y, width, column = self.box_of(0)
        self.browser.drag(x + width / 2, y, x + width / 2 + 5 * column, y)
        self.settled()
        self.assertEqual(self.written(), "C1:      W(x)1 W(x)2--- [R(y)- W(y)\"a b\"]--")
        x, y, width, column = self.box_of(2)
        self.browser.drag(x + width / 2, y, x + width / 2 - 30 * column, y)
        self.settled()
        self.assertEqual(self.written(), "C1: W(x)1 W(x)2--- [R(y)- W(y)\"a b\"]--")

    def test_a_click_offers_other_answers(self):
        self.browser.press_at(*self.value("(() => { const at = timeline.canvas.getBoundingClientRect(), box = timeline.box(3); return [at.left + box.x + box.w / 2, at.top + box.y + box.h / 2]; })()"))
        choices = self.browser.run("return [...document.querySelectorAll('.menu button')].map((button) => [button.textContent, button.getAttribute('aria-pressed')])")
        self.assertEqual(choices, [["nothing (-)", "false"], ["1", "true"], ["2", "false"], ["completed", "true"], ["no response (?)", "false"], ["failed (!)", "false"],
                                   ["← earlier", None], ["later →", None], ["shorter", None], ["longer", None]])
        self.browser.click(".menu .values button:nth-child(3)")
        self.settled()
        self.assertEqual(self.written(), STALE[:-1] + "2")
        self.assertEqual(self.verdicts()["linearizable"], "satisfied")
        self.assertEqual(self.text(".menu [aria-pressed=true]"), "2", "the menu stays, to try another")
        self.browser.click(".menu .values:nth-child(3) button:nth-child(2)")
        self.settled()
        self.assertEqual(self.written(), STALE[:-1] + "2?")
        self.browser.press(KEYS["escape"])
        self.assertFalse(self.browser.run("return document.querySelector('.menu').matches(':popover-open')"))

    def test_keys_do_it_too(self):
        self.browser.run("clioPlayground.page.canvas.focus()")
        self.browser.press(".", ".", KEYS["enter"])
        self.assertIn("W(x)2", self.text(".menu"))
        self.browser.press(KEYS["tab"], KEYS["tab"], KEYS["enter"])
        self.settled()
        self.assertEqual(self.written(), STALE.replace("W(x)2", "W(x)3"))
        self.assertEqual(self.browser.run("return document.activeElement.textContent"), "3", "the focus stays where it was")
        self.browser.run("[...document.querySelectorAll('.menu button')].find((button) => button.textContent === 'later →').focus()")
        for _ in range(2):
            self.browser.press(KEYS["enter"])
            self.settled()
        self.assertEqual(self.written(), STALE.replace("W(x)2", "  W(x)3"))


class ExercisesTest(PlaygroundTest):
    def goals(self):
        return self.browser.run("return [...document.querySelectorAll('.goals li')].map((item) => item.className)")

    def test_each_exercise_has_a_hint_is_open_at_first_and_is_solved_by_its_solution(self):
        self.open()
        self.assertEqual(self.browser.run("return document.querySelectorAll('nav a[href^=\"#/exercise/\"]').length"), len(SOLUTIONS) + STORE_EXERCISES)
        for number, solution in enumerate(SOLUTIONS, 1):
            with self.subTest(exercise=number):
                self.open(f"#/exercise/{number}")
                self.assertIn("open", self.goals())
                self.assertGreater(len(self.text(".hint p")), 30)
                self.assertEqual(self.browser.run("return document.querySelector('.solved')"), None)
                self.write(solution)
                self.assertEqual(set(self.goals()), {"reached"})
                self.assertIn("Solved.", self.text(".solved"))
                if number < len(SOLUTIONS):
                    self.assertEqual(self.browser.run("return document.querySelector('.solved a').getAttribute('href')"), f"#/exercise/{number + 1}")

    def test_the_right_verdicts_do_not_make_a_wrong_answer_a_solution(self):
        for number, text in WRONG_ANSWERS:
            with self.subTest(exercise=number, text=text):
                self.open(f"#/exercise/{number}")
                self.write(text)
                self.assertEqual(set(self.goals()[:-2]), {"reached"})
                self.assertIsNone(self.text(".solved"))


class EveryEditTest(PlaygroundTest):
    def solutions_among(self, edits):
        """Applies each edit, a JavaScript statement, to the exercise's text. Returns the resulting texts that count as solved."""
        solved = set()
        for edit in edits:
            self.browser.run(f"const play = clioPlayground; {edit}")
            self.browser.until("document.querySelector('main[aria-busy=false]')")
            if self.text(".solved"):
                solved.add(self.written())
            self.browser.run("clioPlayground.take(clioPlayground.start, clioPlayground.start.text)")
            self.browser.until("document.querySelector('main[aria-busy=false]')")
        return solved

    def typing(self, texts):
        return [f"play.editor.area.value = {json.dumps(text)}; play.editor.area.dispatchEvent(new Event('input'))" for text in texts]

    def test_only_the_right_choices_in_the_menus_solve_an_exercise(self):
        for number, solution in enumerate(SOLUTIONS, 1):
            with self.subTest(exercise=number):
                self.open(f"#/exercise/{number}")
                counts = self.value("Array.from({ length: page.history.size }, (_, op) => (page.offer(op), page.menu.querySelectorAll('button').length))")
                self.assertGreater(min(counts), 7)
                choices = [f"play.page.offer({op}); play.page.menu.querySelectorAll('button')[{i}].click()" for op, count in enumerate(counts) for i in range(count)]
                needs_several_choices = number in (2, 3, 4, 8)
                self.assertEqual(self.solutions_among(choices), {*OTHER_SOLUTIONS.get(number, []), *([] if needs_several_choices else [solution])})

    def test_no_exercise_accepts_a_value_that_nobody_wrote(self):
        for number, solution in enumerate(SOLUTIONS, 1):
            with self.subTest(exercise=number):
                self.open(f"#/exercise/{number}")
                texts = [text[:read.start()] + "9" + text[read.end():] for text in (self.written(), solution) for read in re.finditer(r"(?<=R\(.\))\S+|(?<=R\(leader\))\S+", text)]
                self.assertEqual(self.solutions_among(self.typing([*texts, solution])), {solution})

    def test_only_a_read_that_contradicts_write_2_catches_the_lost_write(self):
        self.open("#/exercise/8")
        places = ["C1: {} W(x)1 W(x)2\nC2:                   R(x)1", "C1: W(x)1 {} W(x)2\nC2:                   R(x)1", "C1: W(x)1 W(x)2 {}\nC2:             R(x)1",
                  "C1: W(x)1 W(x)2\nC2:       {} R(x)1", "C1: W(x)1 W(x)2\nC2:             R(x)1 {}", "C1: W(x)1 W(x)2\nC2:             R(x)1\nC3:             {}"]
        texts = [place.format(f"R(x){value}") for place in places for value in "-129"]
        self.assertEqual(self.solutions_among(self.typing(texts)), {places[2].format("R(x)1"), places[3].format("R(x)2")})


class LinksTest(PlaygroundTest):
    def test_the_address_holds_a_short_history(self):
        text = 'P1: W(x)"a;b+c"  W("k/%")2?\nP2: R(x)-------'
        self.open()
        self.write(text)
        self.browser.until("location.hash.includes('W(')")
        address = self.browser.run("return location.hash")
        self.open(address)
        self.assertEqual(self.written(), text)
        self.open("#/text/C1:+W(x)1;C2:+++R(x)1")
        self.assertEqual(self.written(), "C1: W(x)1\nC2:   R(x)1")

    def test_an_exercise_keeps_its_question_in_the_address(self):
        self.open("#/exercise/1")
        self.write(SOLUTIONS[0])
        self.browser.until("location.hash.includes('W(')")
        self.open(self.browser.run("return location.hash"))
        self.assertEqual(self.written(), SOLUTIONS[0])
        self.assertIn("Exercise 1", self.text(".card"))
        self.assertIn("Solved.", self.text(".solved"))

    def test_a_long_history_is_offered_as_a_file(self):
        self.open()
        text = "\n".join(f"P{i}: " + " ".join(f"W(x){i * 100 + j}" for j in range(20)) for i in range(20))
        self.write(text)
        self.browser.until("location.hash === '#/'")
        self.assertEqual(self.value("[location.hash, play.sharing.hidden, play.saving.textContent]"), ["#/", True, "Save to share"])
        with open(self.downloaded("[title='Save the history as a file']", "read_only_push.history"), encoding="utf-8") as file:
            self.assertEqual(file.read(), text)

    def test_a_broken_link_says_so_and_shows_no_history(self):
        for address in ("#/lecture/nothing", "#/exercise/17", "#/exercise/0", "#/exercise/11/%", "#/scenario/nothing", "#/scenario/async_failover/abc", "#/text/%", "#/%00/script", "#nothing"):
            self.open(address)
            self.assertIn(f"This link is brokenThe playground has nothing at {address}.", self.text(".card"))
            self.assertEqual([self.text(".page"), self.written(), self.browser.messages()], [None, "", []])
        self.open("#")
        self.assertEqual(self.text(".card h2"), "Push")
        self.browser.run("location.hash = '#/exercise/17'")
        self.browser.until("clioPlayground.page.element.hidden")
        self.assertEqual([self.text(".card h2"), self.value("play.editor.element.hidden")], ["This link is broken", True])
        self.browser.click("[aria-label='New history']")
        self.settled()
        self.assertEqual(self.value("[page.element.hidden, timeline.drawn.bars]"), [False, 2])

    def test_going_back_opens_what_was_open(self):
        self.open("#/lecture/read_only_push")
        self.browser.click("nav a[href='#/lecture/read_only_pull']")
        self.settled()
        self.browser.call("POST", "/back")
        self.settled()
        self.assertEqual(self.text(".card h2"), "Push")


class FilesTest(PlaygroundTest):
    def large(self, operations, name):
        rows = []
        for i in range(operations):
            value = i - i % 2
            rows.append(json.dumps({"process": i % 20, "op": "write" if i % 2 == 0 else "read", "key": f"k{value // 2 % 50}", "value": value, "call": i * 10, "return": i * 10 + 5}))
        with open(self.path(name), "w", encoding="utf-8") as file:
            file.write("\n".join(rows) + "\n")
        return self.path(name)

    def test_a_hundred_thousand_operations_are_judged(self):
        self.open()
        path = self.large(100_000, "large.jsonl")
        begun = time.perf_counter()
        self.drop(path)
        print(f"\n100,000 operations: {time.perf_counter() - begun:.1f} s from the drop to the picture", file=sys.stderr)
        self.assertEqual(self.value("[page.history.size, play.editor.element.hidden]"), [100_000, True])
        self.assertEqual(self.verdicts(), judged(path))
        self.browser.click("nav a[href='#/lecture/read_only_push']")
        self.settled()
        self.assertEqual(self.value("[page.history.size, play.editor.element.hidden]"), [8, False])

    def test_who_goes_on_writing_does_not_wait_for_a_file(self):
        self.open()
        self.drop(self.large(100_000, "long.jsonl"), settled=False)
        self.browser.until("clioPlayground.checker.busy > 0")
        self.write(STALE)
        self.assertEqual([self.value("page.history.size"), self.text(".problem"), self.verdicts()["linearizable"]], [4, "", "violated"])

    def test_for_more_the_page_shows_the_command(self):
        self.open()
        before = self.written()
        self.drop(self.large(100_001, "too large.jsonl"))
        self.assertIn("100\u202f001 operations", self.text(".problem"))
        self.assertEqual(self.text(".problem code"), "clio check 'too large.jsonl'")
        self.assertEqual(self.written(), before)

    def test_a_small_file_can_be_edited(self):
        self.open()
        self.drop(os.path.join(HISTORIES, "recorded", "async_failover.jsonl"))
        self.assertIn("in lecture notation", self.text(".card"))
        self.assertGreater(len(self.written()), 20)
        self.assertTrue(self.value("page.places !== null"))

    def test_a_file_that_cannot_be_read_is_said_to_be_so(self):
        self.open()
        with open(self.path("torn.jsonl"), "w", encoding="utf-8") as file:
            file.write('{"process":0,"op":"write","key":"x","value":1,"call":0,"return":1}\n{"process":0,"op":"wri\n')
        self.drop(self.path("torn.jsonl"))
        self.assertIn("torn.jsonl, line 2", self.text(".problem"))
        self.assertEqual(self.text(".card h2"), "Push")


class ReachTest(PlaygroundTest):
    def test_the_page_asks_for_nothing_and_nothing_else_runs(self):
        self.open()
        self.write(STALE)
        self.assertEqual(self.browser.messages(), [])
        self.assertEqual([asked for asked in self.browser.requests() if not re.match(r"about:blank|data:|blob:|file://" + re.escape(PAGE), asked)], [])
        self.browser.run("const script = document.createElement('script'); script.textContent = 'window.sneaked = 1'; document.body.append(script); setTimeout('window.sneaked = 2')")
        self.browser.painted()
        self.assertIsNone(self.browser.run("return window.sneaked"))
        self.assertIn("Content Security Policy", " ".join(self.browser.messages()))
        self.assertLessEqual(os.path.getsize(PAGE), 4_000_000)

    def test_it_works_from_a_web_server_that_is_asked_once(self):
        asked = []

        class Server(http.server.SimpleHTTPRequestHandler):
            def log_message(self, *_):
                asked.append(self.path)

        with http.server.ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(Server, directory=os.path.dirname(PAGE))) as server:
            threading.Thread(target=server.serve_forever, daemon=True).start()
            self.browser.open(f"http://127.0.0.1:{server.server_port}/{os.path.basename(PAGE)}#/exercise/1")
            self.settled()
            self.write(SOLUTIONS[0])
            self.assertIn("Solved.", self.text(".solved"))
            server.shutdown()
        self.assertEqual(asked, ["/" + os.path.basename(PAGE)])

    def test_everything_that_can_be_pressed_has_a_name(self):
        self.open("#/exercise/1")
        self.browser.press_at(*self.box_of(3)[:2])
        for node in self.browser.command("Accessibility.getFullAXTree")["nodes"]:
            role = node.get("role", {}).get("value")
            if not node.get("ignored") and role in ("button", "link", "textbox", "slider", "image", "img", "table", "region", "group", "navigation"):
                self.assertTrue(node.get("name", {}).get("value") or role == "group", node)

    def test_news_are_announced_once_typing_pauses(self):
        self.open()
        self.write(STALE)
        self.browser.until("clioPlayground.spoken.textContent.includes('weakest violated: linearizable')")
        self.assertIn("weakest violated: linearizable", self.value("play.spoken.textContent"))
        self.assertEqual(self.value("play.spoken.getAttribute('aria-live')"), "polite")

    def test_a_narrow_screen_shows_everything_below_each_other(self):
        for width, dark in ((390, False), (820, True)):
            self.browser.command("Emulation.setDeviceMetricsOverride", width=width, height=800, deviceScaleFactor=2, mobile=True)
            try:
                self.open("#/lecture/causal_positive_1")
                self.assertEqual(self.browser.run("return document.documentElement.scrollWidth"), width)
                self.assertGreater(self.browser.run("return document.querySelector('.stage').getBoundingClientRect().height"), 200)
            finally:
                self.browser.command("Emulation.setDeviceMetricsOverride", width=self.width, height=self.height, deviceScaleFactor=1, mobile=False)


def main():
    global CLIO, PAGE
    parser = argparse.ArgumentParser()
    parser.add_argument("--clio", default=os.path.join(SOURCE, "build", "bin", "clio"))
    parser.add_argument("--page", default=os.path.join(SOURCE, "build", "clio.html"))
    options, rest = parser.parse_known_args()
    CLIO, PAGE = os.path.abspath(options.clio), os.path.abspath(options.page)
    if missing():
        print(f"SKIPPED: the browser tests need {' and '.join(missing())} (scripts/install-dependencies.sh --browser)")
        sys.exit(77)
    if not os.path.exists(PAGE):
        print(f"SKIPPED: there is no {options.page} (scripts/playground.sh)")
        sys.exit(77)
    unittest.main(argv=[sys.argv[0], *rest], verbosity=1)


if __name__ == "__main__":
    main()
