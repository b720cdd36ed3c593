"""What people do with the store in the playground, in a real browser. It runs like playground_test.py:

    python3 tests/browser/store_test.py --clio build/bin/clio --page build/clio.html [unittest's own arguments]
"""

import json
import os
import re
import subprocess

import playground_test as playground
from webdriver import ELEMENT

TAB, ENTER, END, HOME, LEFT, RIGHT, DOWN = "\ue004", "\ue007", "\ue010", "\ue011", "\ue012", "\ue014", "\ue015"
CONTROL, ESCAPE = playground.KEYS["control"], playground.KEYS["escape"]
SCENARIOS = os.path.join(playground.LECTURE, "scenarios")
PAXOS = "#/store/paxos,nodes=3,clients=2"
SOLUTIONS = {
    11: ["write c0 n0 1", "crash n0", "drop replicate n0 n1", "drop replicate n0 n2", "wait", "deliver report n2 n1", "deliver bring n1 n2", "deliver held n2 n1", "read c1 n1"],
    12: ["crash n0", "propose c0 n1 1"],
    13: ["propose c0 n0 1", "propose c1 n1 2", "propose c2 n2 3", *(f"drop offer n{a} n{b}" for a in range(3) for b in range(3) if a != b)],
    14: ["propose c0 n0 1", "deliver offer n0 n1", "deliver holds n1 n0", "propose c1 n2 2", "deliver offer n2 n1", "deliver holds n1 n2"],
    15: ["propose c0 n0 1", "propose c1 n1 2", "deliver prepare n1 n0", "deliver prepare n0 n1 2", "deliver prepare n1 n0"],
    16: ["propose c0 n0 1", "deliver prepare n0 n1", "deliver promised n1 n0", "deliver accept n0 n1", "propose c1 n2 2", "deliver prepare n2 n1", "deliver promised n1 n2",
         "deliver accept n2 n1", "deliver accepted n1 n2", "deliver accepted n1 n0"],
}


def link(start, steps):
    return start + "/" + ";".join(steps).replace(" ", "+")


class StoreTest(playground.PlaygroundTest):
    width, height = 1366, 768

    def answered(self):
        self.browser.until("document.querySelector('main[aria-busy=false]')")

    def click(self, selector):
        """As Browser.click(), but waits for the answer instead of the next frames."""
        self.browser.call("POST", f"/element/{next(iter(self.browser.find(selector).values()))}/click")
        self.answered()

    def take(self, *steps):
        for step in steps:
            self.click(f"[data-take='{step}']")

    def press(self, *keys):
        actions = [{"type": kind, "value": key} for key in keys for kind in ("keyDown", "keyUp")]
        self.browser.call("POST", "/actions", {"actions": [{"type": "key", "id": "keys", "actions": actions}]})
        self.answered()

    def focused(self):
        return self.value("document.activeElement.dataset.take")

    def take_by_keys(self, step):
        """Jumps to the messages, the clients, the node or the manager, tabs to the step's button, and presses it."""
        verb, *words = step.split()
        self.press({"deliver": "m", "drop": "m", "write": "c", "propose": "c", "read": "c", "wait": "g"}.get(verb) or words[0][1])
        tabs = self.value("(() => { const all = [...document.querySelectorAll('.scene button:enabled')]; "
                          "return all.findIndex((one) => one.dataset.take === arguments[0]) - all.indexOf(document.activeElement); })()", step)
        if tabs:
            self.press(*[TAB] * tabs)
        self.assertEqual(self.focused(), step)
        self.press(ENTER)
        self.assertTrue(self.value("document.activeElement.matches('main button')"), f"the focus is lost after {step}")

    def steps(self):
        return self.value("play.store.run.steps")

    def position(self):
        return self.text(".bar .position")

    def scene(self):
        return self.text(".scene")

    def address(self, ending):
        self.browser.until(f"location.hash.endsWith({json.dumps(ending)})")
        return self.value("location.hash")

    def undo(self):
        self.browser.press_together(CONTROL, "z")
        self.answered()

    def saved(self, name):
        """Clicks "Save as scenario", and returns the file's content."""
        if os.path.exists(self.path(name)):
            os.remove(self.path(name))
        with open(self.downloaded("[data-control=save]", name), encoding="utf-8") as file:
            return json.load(file)

    def run_to_the_pause(self):
        self.browser.run("document.querySelector('.bar select').value = 10")
        self.click("[data-control=run]")
        self.browser.until("!clioPlayground.store.playing")

    def file(self, name, scenario):
        with open(self.path(name), "w", encoding="utf-8") as file:
            json.dump(scenario, file)
        return self.path(name)

    def assert_equal_to_the_program(self, scenario):
        """The page has the operations and verdicts that `clio record --scenario` gives for this file."""
        done = subprocess.run([playground.CLIO, "record", "--scenario", scenario, "-o", self.path("run.jsonl")], capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        with open(self.path("run.jsonl"), encoding="utf-8") as file:
            texts = file.read(), self.value("play.store.answer.history")
        recorded, shown = ([row for row in map(json.loads, text.splitlines()) if "op" in row] for text in texts)
        self.assertTrue(recorded)
        self.assertEqual(shown, [{**row, "process": f"c{row['process']}"} for row in recorded])
        self.assertEqual(self.value("play.store.page.history.size"), len(recorded))
        self.assertEqual(self.verdicts(), playground.judged(self.path("run.jsonl"), "--allow-untested"))  # a run may have no read yet


class StoreExercisesTest(StoreTest):
    def solve_all(self, take):
        self.assertEqual(len(SOLUTIONS), playground.STORE_EXERCISES)
        self.open()
        for number, steps in SOLUTIONS.items():
            with self.subTest(exercise=number):
                self.browser.run("location.hash = arguments[0]", f"#/exercise/{number}")
                self.browser.until(f"document.querySelector('main[aria-busy=false]') && document.querySelector('.card').textContent.includes('Exercise {number} ')")
                self.assertGreater(len(self.text(".hint p")), 30)
                self.assertIsNone(self.text(".solved"))
                for step in steps:
                    take(step)
                self.assertIn("Solved.", self.text(".goals"))
                self.assertEqual(self.value("[...document.querySelectorAll('.alarm')].map((alarm) => alarm.classList[1])"), {12: ["stuck"], 13: ["stuck"], 14: ["broken"]}.get(number, []))
        self.assertIn("clio explore --protocol paxos", self.text(".goals"))
        self.assertEqual(self.browser.messages(), [])

    def test_each_is_solved_by_clicks(self):
        self.solve_all(self.take)

    def test_no_single_step_solves_one(self):
        for number in SOLUTIONS:
            self.open(f"#/exercise/{number}")
            steps = self.value("[...document.querySelectorAll('[data-take]')].map((button) => button.dataset.take)")
            self.assertIn(SOLUTIONS[number][0], steps)
            for step in steps:
                self.take(step)
                self.assertEqual([self.steps(), self.text(".solved")], [[step], None], number)
                self.press(HOME)

    def test_each_is_solved_by_keys_alone(self):
        self.solve_all(self.take_by_keys)


class StoreRunsTest(StoreTest):
    def test_a_saved_run_is_the_same_in_the_program(self):
        for number in (11, 13, 14):
            with self.subTest(exercise=number):
                self.open(link(f"#/exercise/{number}", SOLUTIONS[number]))
                saved = self.downloaded("[data-control=save]", f"exercise_{number}.json")
                with open(saved, encoding="utf-8") as file:
                    self.assertEqual(json.load(file)["steps"], SOLUTIONS[number])
                self.assert_equal_to_the_program(saved)

    def test_saving_keeps_the_steps_after_the_position(self):
        self.open(link("#/store/paxos,approach=accept-every,nodes=3,clients=2", SOLUTIONS[14]) + "/1")
        with open(self.downloaded("[data-control=save]", "paxos.json"), encoding="utf-8") as file:
            saved = json.load(file)
        self.assertEqual([saved["steps"], saved["expect"]["linearizable"], self.position()], [SOLUTIONS[14], False, "step 1 of 6"])

    def test_a_loaded_scenario_is_saved_whole_and_described_until_it_changes(self):
        scenario = {"name": "Two values", "about": "Both are decided.", "settings": {"protocol": "paxos", "approach": "accept-every"}, "steps": SOLUTIONS[14]}
        self.open()
        self.drop(self.file("loaded.scenario", scenario))
        with open(self.downloaded("[data-control=save]", "loaded.json"), encoding="utf-8") as file:
            self.assertEqual(json.load(file), scenario)
        self.take(SOLUTIONS[14][0])
        self.assertIn("Both are decided.", self.text(".card"))
        self.take("crash n1")
        self.assertEqual(self.text(".card h2"), "Bad approach: accept every value")
        self.assertNotIn("Both are decided.", self.text(".card"))

    def test_a_double_click_takes_one_step(self):
        self.open(link(PAXOS, ["propose c0 n0 1"]))
        x, y = self.value("(({ x, y }) => [Math.round(x) + 9, Math.round(y) + 9])(document.querySelector('[data-key=drop]').getBoundingClientRect())")
        for clicks in (1, 2):
            for event in ("mousePressed", "mouseReleased"):
                self.browser.command("Input.dispatchMouseEvent", type=event, x=x, y=y, button="left", clickCount=clicks)
            self.answered()
        self.assertEqual(self.value("document.elementFromPoint(arguments[0], arguments[1]).dataset.take", x, y), "drop prepare n0 n2")
        self.assertEqual(self.steps(), ["propose c0 n0 1", "drop prepare n0 n1"])

    def test_a_link_holds_the_settings_the_steps_and_the_position(self):
        self.open()
        self.click(".parts a[href^='#/store']")
        self.browser.until("document.querySelector('.node')")
        self.click("[data-key=protocol] [value=paxos]")
        self.click("[data-key=approach] [value=accept-every]")
        self.take(*SOLUTIONS[14][:3])
        self.press(LEFT)
        address, scene = self.address("/2"), self.scene()
        self.assertEqual(address, link(PAXOS + ",approach=accept-every", SOLUTIONS[14][:3]) + "/2")
        self.open(address)
        self.assertEqual([self.scene(), self.position()], [scene, "step 2 of 3"])

    def test_a_causal_run_has_two_keys_and_opens_on_its_model(self):
        self.open("#/store/causal,nodes=3,clients=3,mutant=dropped-dependency-check")
        self.assertIn("write 1 to k1 at", self.text(".client"))
        self.take("write c0 n0 1", "deliver writes n0 n1", "read c1 n1", "write c1 n1 2 k1", "deliver writes n1 n2", "read c2 n2 k1", "read c2 n2")
        self.assertIsNone(self.text("[data-take='read c2 n0']"))
        self.assertIn("causal-convergent is violated", self.text(".violation h3"))
        self.assertEqual(self.browser.messages(), [])

    def test_a_step_in_the_middle_replaces_the_rest(self):
        self.open(PAXOS)
        self.take("propose c0 n0 1")
        before = self.scene()
        self.take("deliver prepare n0 n1")
        self.assertIn("promised ProposalSN", self.text("[data-node=n1] .changed"))
        self.take("deliver promised n1 n0")
        self.click(".story [data-position='1']")
        self.assertEqual([self.scene(), self.position()], [before, "step 1 of 3"])
        self.press("m", DOWN)
        self.assertEqual(self.value("['sender', 'receiver'].map((role) => document.querySelector('.node.' + role).dataset.node)"), ["n0", "n2"])
        self.press("x")
        self.assertEqual([self.steps(), self.focused()], [["propose c0 n0 1", "drop prepare n0 n2"], "deliver prepare n0 n1"])

    def test_a_click_before_the_answer_is_ignored(self):
        self.open(link(PAXOS, ["propose c0 n0 1"]))
        self.browser.run("for (const button of document.querySelectorAll('.flight button')) button.click()")
        self.answered()
        self.assertEqual(self.steps(), ["propose c0 n0 1", "deliver prepare n0 n1"])

    def test_letting_it_run_ends_when_nothing_is_left(self):
        self.open(link("#/store/primary-backup,nodes=2,clients=1", ["write c0 n0 1"]))
        self.run_to_the_pause()
        self.assertIn("There is nothing left to run", self.text(".sentence"))
        self.assertEqual([self.text(".flight h2"), self.text(".client.waits"), self.verdicts()["linearizable"]], ["No message in flight", None, "satisfied"])

    def test_going_back_returns_to_the_run_and_to_the_editor(self):
        self.open("#/lecture/read_only_pull")
        self.click(".parts a[href^='#/store']")
        self.browser.until("document.querySelector('.node')")
        self.take("write c0 n0 1")
        self.click("[data-control=again]")
        self.assertEqual(self.position(), "step 0 of 0")
        self.browser.call("POST", "/back")
        self.browser.until("document.querySelector('.bar .position').textContent === 'step 1 of 1'")
        self.browser.call("POST", "/back")
        self.browser.until("!clioPlayground.store.active")
        self.settled()
        self.assertEqual([self.text(".card h2"), self.value("timeline.drawn.bars")], ["Pull with a time to live", self.value("page.history.size")])

    def test_a_wrong_link_says_what_is_wrong_and_stays_text(self):
        self.open(PAXOS + "/deliver+prepare+n0+n1")
        self.assertIn('no "prepare" message from n0 to n1', self.text(".alarm"))
        self.click("[data-control=again]")
        self.assertEqual([self.text(".alarm"), self.position()], [None, "step 0 of 0"])
        self.open("#/store/%3Cimg%3E,%3Cimg%3E=%3Cimg%3E/%3Cimg%3E")
        self.assertIn("<img>", self.text(".alarm"))
        self.assertEqual([self.value("document.images.length"), self.browser.messages()], [0, []])


class StoreStepsTest(StoreTest):
    STEPS = ["propose c0 n0 1", "drop prepare n0 n2", *SOLUTIONS[16][1:]]

    def open_a_saved_run(self):
        self.open(link(PAXOS, self.STEPS))
        self.saved("paxos.json")
        self.open()
        self.drop(self.path("paxos.json"))

    def test_next_step_follows_the_steps_of_a_saved_scenario_and_then_adds_one(self):
        self.open_a_saved_run()
        self.click("[data-control=next]")
        self.assertEqual(self.position(), "step 1 of 11")
        self.press("n", "n", LEFT, LEFT, "n")
        self.assertEqual([self.position(), self.steps()], ["step 2 of 11", self.STEPS])
        self.press(END)
        self.assert_equal_to_the_program(self.path("paxos.json"))
        self.press("n")
        self.assertEqual([self.position(), self.steps()[:11]], ["step 12 of 12", self.STEPS])

    def test_a_key_a_button_and_going_back_each_undo_a_branch(self):
        def go_back():
            self.browser.call("POST", "/back")
            self.browser.until("document.querySelector('.bar .position').textContent.endsWith(' of 11')")

        self.open_a_saved_run()
        self.press(RIGHT)
        for undo in (lambda: (self.undo(), self.undo()), lambda: self.click("[data-control=undo]"), go_back):
            self.assertTrue(self.value("play.store.undoing.hidden"))
            self.take("crash n1", "crash n2")
            self.assertEqual(self.position(), "step 3 of 3")
            undo()
            self.assertEqual([self.position(), self.steps()], ["step 1 of 11", self.STEPS])

    def test_starting_again_saves_no_old_steps_and_can_be_undone(self):
        self.open_a_saved_run()
        self.click("[data-control=again]")
        self.assertEqual(self.saved("paxos.json")["steps"], [])
        self.undo()
        self.assertEqual(self.saved("paxos.json")["steps"], self.STEPS)

    def test_solved_exercises_stay_ticked_after_a_reload(self):
        ticked = "[...document.querySelectorAll('nav a.done')].map((one) => one.hash)"
        self.open("#/exercise/1")
        self.assertEqual(self.value(ticked), [])
        self.write(playground.SOLUTIONS[0])
        self.open(link("#/exercise/12", SOLUTIONS[12]))
        self.open()
        self.assertEqual(self.value(ticked), ["#/exercise/1", "#/exercise/12"])


class StorePhoneTest(StoreTest):
    def test_a_step_does_not_scroll_the_page(self):
        self.browser.command("Emulation.setDeviceMetricsOverride", width=390, height=800, deviceScaleFactor=1, mobile=True)
        for start, steps in (("#/exercise/11", SOLUTIONS[11]), (PAXOS, SOLUTIONS[16][:4])):
            self.open(start)
            for step in steps:
                self.value("document.querySelector(arguments[0]).scrollIntoView({ block: 'center' })", f"[data-take='{step}']")
                self.browser.painted()
                before = self.value("scrollY")
                self.take(step)
                self.browser.painted()
                self.assertAlmostEqual(self.value("scrollY"), before, delta=40, msg=step)


class StoreWordsTest(StoreTest):
    def labels(self):
        return self.value("play.store.page.timeline.tags.map((tag) => tag.text)")

    def test_the_key_moment_of_paxos_says_why_and_calls_proposals_so(self):
        self.open(link(PAXOS, SOLUTIONS[16][:7]))
        self.assertIn("n2 must adopt 1 instead of its own 2", self.text(".sentence"))
        self.assertEqual(self.value("[0, 1].map((op) => play.store.page.history.full(op))"), ["c0 propose 1: no response", "c1 propose 2: no response"])
        self.assertNotRegex(self.text(".store") + " ".join(self.labels()), r"process \d|client \d|C\(k0\)|cas k0|never arrived")

    def test_the_causal_store_says_which_write_waits_and_for_which(self):
        self.open(link("#/store/causal,nodes=3,clients=3", ["write c0 n0 1", "deliver writes n0 n1", "read c1 n1", "write c1 n1 2 k1", "deliver writes n1 n2"]))
        self.assertIn("n2 delays k1 = 2 until it has applied the 1st write of n0.", self.text(".sentence"))
        self.assertIn("k1 = 2 until it has applied the 1st write of n0", self.text("[data-node=n2] .changed"))
        self.assertIn("valuek0: 1", self.text("[data-node=n0]"))

    def test_a_lost_write_is_called_one_and_a_stale_read_is_not(self):
        self.open(link("#/exercise/11", SOLUTIONS[11]))
        self.assertIn("linearizable is violated: lost write", self.text(".violation h3"))
        self.assertIn("a failover lost the write of 1: n1 took over from n0 without it.", self.text(".violation .cause"))
        self.open(link("#/store/primary-backup.lua,nodes=3,clients=2,mutant=early-ack",
                       ["write c0 n0 1", "crash n0", "wait", "deliver state n1 n2", "deliver ack n2 n1", "read c1 n1"]))
        self.assertRegex(self.text(".violation"), "is violated: lost write.*Cause: a failover lost")
        self.open("#/scenario/async_failover")
        self.press(END)
        self.assertRegex(self.text(".violation"), "is violated: lost write.*Cause: a failover lost")
        self.open(link("#/store/async-primary-backup,nodes=3,clients=2,reads=any", ["write c0 n0 1", "read c1 n1"]))
        self.assertIn("linearizable is violated: stale read", self.text(".violation h3"))

    def test_the_time_axis_repeats_no_label(self):
        self.open(link(PAXOS, SOLUTIONS[16]))
        labels = self.value("""(({ timeline }) => {
            const labels = [];
            timeline.context.fillText = (text) => labels.push(text);
            timeline.paintAxis(timeline.ticks());
            return labels; })(play.store.page)""")
        self.assertGreater(len(labels), 3)
        self.assertEqual(labels, list(dict.fromkeys(labels)))

    def test_the_manager_has_one_name_and_a_lost_message_names_its_receiver(self):
        self.open(link("#/exercise/11", SOLUTIONS[11]))
        self.assertEqual(self.value("play.store.page.trace.nodes"), ["n0", "n1", "n2", "manager"])
        self.assertRegex(" ".join(self.labels()), "replicate.* to n2, lost")
        self.open("#/scenario/remote_write_false_suspicion/5")
        self.assertNotRegex(self.value("document.body.innerText + JSON.stringify(play.store.page.trace.faults)"), r"\bn3\b")

    def test_a_story_opens_on_its_model_and_ends_on_the_violation(self):
        self.open("#/scenario/causal_unchecked")
        self.press(END)
        self.assertIn("causal is violated", self.text(".violation h3"))
        self.assertEqual(self.value("[play.store.page.scope, play.store.page.annotations(false, play.store.page.trace)]"), ["core", []])
        self.assertIn("n2 has applied write 1 of n1", self.text(".alarm"))


class StoreSmallScreenTest(StoreTest):
    width, height = 1366, 650

    def test_no_word_of_a_nodes_state_is_split(self):
        for address in ("#/store/paxos,nodes=5,clients=2", link("#/store/paxos,nodes=5,clients=2", ["propose c0 n0 1"]), "#/store/primary-backup,nodes=5,clients=2"):
            self.open(address)
            words = self.value("""[...document.querySelectorAll('.node dd bdi')].flatMap(({ firstChild: text }) => [...text.data.matchAll(/\\w+/g)].map((word) => {
                const range = new Range();
                range.setStart(text, word.index);
                range.setEnd(text, word.index + word[0].length);
                return [word[0], range.getClientRects().length]; }))""")
            self.assertTrue(words)
            self.assertEqual([word for word, lines in words if lines > 1], [], address)


class StoreScriptTest(StoreTest):
    SCRIPT = """protocol = { guarantees = { "linearizable" }, about = "One node has the data." }
function on_request(node, request)
  if request.op == "write" then node.stored = request.value end
  reply(request, { value = node.stored })
end
"""

    def paste_script(self, text):
        """Pastes over the script, and does not wait until it runs."""
        self.value("play.store.script.view.focus()")
        self.browser.press_together(CONTROL, "a")
        self.browser.run("""const clipboardData = new DataTransfer();
            clipboardData.setData('text/plain', arguments[0]);
            clioPlayground.store.script.root.activeElement.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));""", text)

    def run_script(self, text):
        self.paste_script(text)
        self.answered()

    def script(self):
        return self.value("play.store.script.view.state.doc.toString()")

    def in_editor(self, expression):
        return self.value(f"((root) => {expression})(play.store.script.root)")

    def test_the_editor_has_line_numbers_colours_tab_undo_and_80_columns(self):
        self.open("#/store/chain.lua")
        text = self.SCRIPT + "-- " + "x" * 77
        self.run_script(text)
        self.assertEqual(self.in_editor("[...root.querySelectorAll('.cm-lineNumbers .cm-gutterElement')].slice(1).map((one) => one.textContent)"), list("123456"))
        self.assertEqual(self.in_editor("new Set([...root.querySelectorAll('.cm-line span')].map((one) => getComputedStyle(one).color)).size"), 3)
        self.assertEqual(self.in_editor("(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)(root.querySelector('.cm-scroller'))"), 0)
        self.take("write c0 n0 1")
        self.value("play.store.script.select(6)")
        self.press(END, "n", "r", "?", TAB)
        self.assertEqual([self.script(), self.position()], [text.replace("-- ", "  -- ") + "nr?", "step 1 of 1"])
        self.undo()
        self.assertEqual([self.script(), self.position()], [text + "nr?", "step 1 of 1"])
        self.press(ESCAPE, TAB)
        self.assertEqual([self.value("document.activeElement.dataset.control"), self.browser.messages()], ["download", []])

    def test_starting_again_and_saving_use_the_script_on_the_screen(self):
        self.open(link("#/store/chain.lua,nodes=3,clients=2", ["write c0 n0 1"]))
        self.paste_script(self.SCRIPT)
        self.click("[data-control=again]")
        self.assertEqual([self.text(".card .description"), self.position()], ["One node has the data.", "step 0 of 0"])
        self.paste_script(self.SCRIPT + "-- changed")
        self.assertEqual("\n".join(self.saved("chain.json")["script"]), self.SCRIPT + "-- changed")

    def test_choosing_another_protocol_asks_before_it_discards_an_edit(self):
        self.open("#/store/chain.lua")
        self.paste_script(self.SCRIPT)
        self.click("[data-key=nodes] [value='4']")
        for choice, protocol in (("dismiss", "chain.lua"), ("accept", "causal.lua")):
            self.assertEqual(self.script(), self.SCRIPT)
            self.browser.call("POST", f"/element/{self.browser.find('[data-key=protocol] [value^=causal][value$=lua]')[ELEMENT]}/click")
            self.assertIn("chain.lua", self.browser.call("GET", "/alert/text"))
            self.browser.call("POST", f"/alert/{choice}")
            self.answered()
            self.assertEqual(self.value("document.querySelector('[data-key=protocol]').value"), protocol)
        self.assertNotEqual(self.script(), self.SCRIPT)

    def test_a_fix_is_tried_on_the_run_that_broke(self):
        self.open("#/store/chain.lua")
        self.run_script(self.SCRIPT.replace("node.stored = request.value", "node.other = request.value"))
        self.take("write c0 n0 1", "read c1 n0")
        self.assertEqual(self.verdicts()["linearizable"], "violated")
        self.run_script(self.SCRIPT)
        self.assertEqual([self.position(), self.verdicts()["linearizable"]], ["step 2 of 2", "satisfied"])

    def test_steps_that_do_not_fit_survive_a_syntax_error_and_a_reload_until_they_fit_again(self):
        steps = ["read c1 n2", "write c0 n0 1", "deliver forward n0 n1", "deliver forward n1 n2", "read c1 n2"]
        self.open(link("#/store/chain.lua,nodes=3,clients=2", steps))
        example = self.script()
        self.run_script("function (")
        self.assertIn("This cannot be run.", self.text(".alarm"))
        self.run_script(self.SCRIPT)
        self.browser.until("location.hash.includes('One%20node')")
        self.open(self.value("location.hash"))
        self.assertEqual([self.position(), self.saved("chain.json")["steps"]], ["step 2 of 2", steps[:2]])
        self.assertIn('This script cannot take step 3 of 5. The step is "deliver forward n0 n1", but no "forward" message', self.text(".alarm"))
        self.run_script(example)
        self.assertEqual([self.position(), self.steps(), self.text(".alarm")], ["step 5 of 5", steps, None])

    def test_undoing_a_branch_keeps_a_later_edit(self):
        self.open(link("#/store/chain.lua,nodes=3,clients=2", ["write c0 n0 1", "read c1 n2"]) + "/1")
        self.take("crash n1")
        self.run_script(self.SCRIPT)
        self.click("[data-control=undo]")
        self.assertEqual([self.steps(), self.script()], [["write c0 n0 1", "read c1 n2"], self.SCRIPT])

    def test_an_example_shows_states_messages_and_verdicts(self):
        self.open("#/store")
        self.assertFalse(self.value("document.querySelector('.script').checkVisibility()"))
        self.click("[data-key=protocol] [value='chain.lua']")
        self.assertIn("along a chain", self.text(".card"))
        self.assertIn("function on_message", self.script())
        self.click("[data-key=mutant] [value=early-ack]")
        self.take("write c0 n0 1")
        self.assertIn("applies the write of 1 at position 1", self.text(".sentence"))
        self.assertIn("log", self.text("[data-node=n0]"))
        self.assertIn("n0 → n1 forward", self.text(".flight"))
        self.take("read c1 n1")
        self.assertEqual([self.verdicts()[model] for model in ("linearizable", "sequential")], ["violated", "satisfied"])
        self.assertEqual([self.value("play.store.page.picked.id"), self.browser.messages()], ["sequential", []])

    def test_every_example_completes_a_write(self):
        self.open("#/store")
        names = self.value("[...document.querySelectorAll('[data-key=protocol] [value$=\".lua\"]')].map((option) => option.value)")
        self.assertEqual(names, ["causal.lua", "chain.lua", "primary-backup.lua"])
        for name in names:
            self.click(f"[data-key=protocol] [value='{name}']")
            self.take("write c0 n0 1")
            self.run_to_the_pause()
            self.assertIn("last: wrote 1", self.text(".client"), name)
            self.assertEqual([self.text(".alarm"), self.verdicts()["linearizable"]], [None, "satisfied"], name)

    def test_an_edited_script_runs_and_is_part_of_the_link_and_the_scenario(self):
        self.open("#/store/chain.lua")
        self.run_script(self.SCRIPT)
        self.assertIn("One node has the data.", self.text(".card"))
        self.take("write c0 n0 1", "read c1 n1")
        self.open(self.address("read+c1+n1"))
        self.assertEqual([self.script(), self.verdicts()["linearizable"]], [self.SCRIPT, "violated"])
        saved = self.downloaded("[data-control=save]", "chain.json")
        with open(saved, encoding="utf-8") as file:
            self.assertEqual("\n".join(json.load(file)["script"]), self.SCRIPT)
        self.assert_equal_to_the_program(saved)
        self.open()
        self.drop(saved)
        self.assertEqual([self.script(), self.position()], [self.SCRIPT, "step 0 of 2"])

    def test_a_dropped_script_runs(self):
        with open(self.path("mine.lua"), "w", encoding="utf-8") as file:
            file.write(self.SCRIPT)
        self.open()
        self.drop(self.path("mine.lua"))
        self.take("write c0 n0 1")
        self.assertEqual([self.text(".card h2"), self.script(), self.text("[data-node=n0] .changed")], ["mine.lua", self.SCRIPT, "stored1 (changed)"])

    def test_a_syntax_error_names_its_line_and_can_be_corrected(self):
        self.open("#/store/chain.lua")
        self.run_script(self.SCRIPT.replace(" then", ""))
        self.assertIn("chain.lua:3: 'then' expected", self.text(".alarm"))
        self.assertFalse(self.value("document.querySelector('.scene').checkVisibility()"))
        self.click(".alarm button")
        self.assertEqual(self.value("getSelection().toString()"), '  if request.op == "write" node.stored = request.value end')
        self.run_script(self.SCRIPT)
        self.take("write c0 n0 1")
        self.assertEqual([self.text(".alarm"), self.position()], [None, "step 1 of 1"])

    def test_a_failing_handler_names_the_line_the_node_and_the_input_and_another_step_can_be_taken(self):
        self.open("#/store/chain.lua")
        for statement, message in (("node.log.last = 1", "attempt to index a nil value"), ("while true do end", "is there an infinite loop?"),
                                   ("local function again() again() end again()", "stack overflow")):
            with self.subTest(statement=statement):
                self.run_script(self.SCRIPT.replace("node.stored = request.value", statement))
                self.take("write c0 n0 1")
                self.assertRegex(self.text(".alarm"), f"(?s)chain.lua:3: .*{re.escape(message)}.*n0.*write")
                self.take("read c0 n0")
                self.assertEqual([self.text(".alarm"), self.steps()], [None, ["read c0 n0"]])
                self.click("[data-control=again]")


class StoreScenariosTest(StoreTest):
    def test_every_story_ends_as_in_the_program(self):
        self.open("#/scenario/async_failover")
        for file in sorted(os.listdir(SCENARIOS)):
            with self.subTest(scenario=file):
                self.browser.run("location.hash = arguments[0]", f"#/scenario/{file[:-len('.json')]}")
                self.browser.until(f"clioPlayground.store.drawn?.start.name + '.json' === '{file}' && document.querySelector('main[aria-busy=false]')")
                self.press(END)
                self.assert_equal_to_the_program(os.path.join(SCENARIOS, file))
        self.assertEqual(self.browser.messages(), [])

    def test_a_story_plays_and_its_history_opens_in_the_editor(self):
        self.open("#/scenario/consensus_accept_every")
        self.assertIn("Both are decided.", self.text(".card"))
        self.assertRegex(self.position(), "^step 0 of")
        self.run_to_the_pause()
        self.assertRegex(self.position(), r"^step (\d+) of \1$")
        self.assertEqual([self.text(".scene button"), self.verdicts()["linearizable"]], [None, "violated"])
        self.click("[data-control=edit]")
        self.settled()
        self.assertIn("C(", self.written())
        self.assertEqual(self.verdicts()["linearizable"], "violated")

    def test_an_old_link_to_a_changed_scenario_opens_its_text(self):
        self.open("#/scenario/async_failover/0:+W(k0)1+R(k0)1")
        self.assertEqual(self.written(), "0: W(k0)1 R(k0)1")

    def test_a_dropped_scenario_plays_and_can_be_taken_over(self):
        self.open()
        self.drop(self.file("found.json", {"name": "<img src=x>", "settings": {"protocol": "paxos", "approach": "accept-every", "nodes": "3"}, "steps": SOLUTIONS[14]}))
        self.assertEqual([self.text(".card h2"), self.position()], ["<img src=x>", "step 0 of 6"])
        self.run_to_the_pause()
        self.assertEqual([self.position(), self.verdicts()["linearizable"]], ["step 6 of 6", "violated"])
        self.press(HOME, RIGHT)
        self.take("crash n1")
        self.assertEqual(self.steps(), ["propose c0 n0 1", "crash n1"])
        self.drop(self.file("wrong.json", {"settings": {"protocol": "paxos"}, "steps": [], "stepz": []}))
        self.assertRegex(self.text(".problem"), "wrong.json: .*stepz")
        self.assertEqual(self.position(), "step 2 of 2")


class StoreReachTest(StoreTest):
    def test_the_page_is_small_and_asks_for_nothing(self):
        self.open(link("#/exercise/14", SOLUTIONS[14]))
        self.assertEqual([asked for asked in self.browser.requests() if not re.match(r"about:blank|data:|blob:|file://" + re.escape(playground.PAGE), asked)], [])
        self.assertLessEqual(os.path.getsize(playground.PAGE), 5_000_000)

    def test_everything_that_can_be_pressed_has_a_name(self):
        self.open(link(PAXOS, ["propose c0 n0 1"]))
        for node in self.browser.command("Accessibility.getFullAXTree")["nodes"]:
            if not node.get("ignored") and node.get("role", {}).get("value") in ("button", "link", "combobox", "slider", "region"):
                self.assertTrue(node.get("name", {}).get("value"), node)
        self.assertEqual(self.value("document.querySelector('.sentence').getAttribute('aria-live')"), "polite")
        self.press("?")
        self.assertIn("step back", self.text("dialog[open]"))

    def test_a_laptop_shows_nodes_messages_clients_and_verdict_at_once(self):
        for number in (11, 13, 16):
            self.open(link(f"#/exercise/{number}", SOLUTIONS[number]))
            for part in (".nodes", ".clients", ".flight", ".alarms", ".store .summary", ".goals"):
                self.assertLessEqual(self.value("document.querySelector(arguments[0]).getBoundingClientRect().bottom", part), self.height, (number, part))

    def test_a_phone_does_not_scroll_sideways(self):
        self.browser.command("Emulation.setDeviceMetricsOverride", width=390, height=800, deviceScaleFactor=1, mobile=True)
        try:
            for address in (link("#/exercise/16", SOLUTIONS[16]), link("#/store/async-primary-backup,nodes=5,clients=4", ["write c0 n0 1"]), "#/scenario/multi_paxos_leader_crash/40"):
                self.open(address)
                self.assertEqual(self.value("document.documentElement.scrollWidth"), 390, address)
        finally:
            self.browser.command("Emulation.setDeviceMetricsOverride", width=self.width, height=self.height, deviceScaleFactor=1, mobile=False)


if __name__ == "__main__":
    playground.main()
