"""The anomalous reads in a report, in a browser. It is run like report_test.py."""

import os
from typing import Any

from report_test import HOSTILE, LECTURE, ReportTest, clio, main, read_lines, write_lines

Row = dict[str, Any]


def stale_reads(rounds: int, every: int, nodes: tuple[str, ...] = ("n0", "n1", "n2")) -> list[Row]:
    """Each round has a write and two reads. In every few rounds, the read at the last node returns the previous value."""
    rows: list[Row] = []
    for i in range(1, rounds + 1):
        values = (i, i, i - 1 if i % every == 0 and i > 1 else i)
        for process, (op, value) in enumerate(zip(("write", "read", "read"), values)):
            at = 100 * i + 20 * process
            node = {"node": nodes[process]} if nodes else {}
            rows.append({"process": process, "op": op, "key": "x", "value": value, "call": at, "return": at + 10, **node})
    return rows


class AnomaliesTest(ReportTest):
    width, height = 1366, 650

    def show(self, rows: list[Row], *options: str) -> str:
        url: str = self.report(*options, write_lines(self.path("run.jsonl"), rows))
        self.open(url)
        return url

    def lanes(self) -> Any:
        return self.value("[...document.querySelectorAll('.anomaly-lanes > div')].map((lane) => [...lane.children].map((one) => one.textContent))")

    def click_row(self, op: int) -> None:
        """The table is redrawn after the timeline moves, so the row is found and clicked in one script."""
        self.value(f"document.querySelector('.table [data-op=\"{op}\"] button').click()")
        self.browser.painted()

    def tearDown(self) -> None:
        self.assertEqual(self.browser.messages(), [])

    def test_the_first_screen_has_the_counts_the_plot_and_the_faults(self) -> None:
        history, rows = self.path("store.jsonl"), self.path("rows.jsonl")
        clio("record", "--protocol", "async-primary-backup", "--faults", "crash,partition,loss=0.05", "--ops", "600", "--seed", "3", "-o", history)
        self.open(self.report("--anomalies", rows, history))
        stale = [row for row in read_lines(rows) if row["model"] == "linearizable"]
        self.assertGreater(len(stale), 1)
        self.assertEqual(self.text(".anomaly-counts [aria-pressed=true]"), f"linearizable {len(stale)}")
        self.assertEqual(self.lanes(), [[node, str(sum(row["node"] == node for row in stale))] for node in ("n0", "n1", "n2")])
        self.assertGreater(self.value("document.querySelectorAll('.anomaly-plot .fault').length"), 0)
        for selector in (".anomalies", ".stage", ".stepper"):
            self.assertLessEqual(self.value(f"document.querySelector('{selector}').getBoundingClientRect().bottom"), self.height)

    def test_the_first_screen_has_the_reigns(self) -> None:
        steps = [(0, "write", "x", 1, "old"), (1, "write", "y", 2, "old"), (0, "write", "z", 3, "new"), (1, "read", "y", None, "new"), (1, "write", "z", 4, "new")]
        self.show([dict(zip(("process", "op", "key", "value", "node"), step), **{"call": 10 * i, "return": 10 * i + 1}) for i, step in enumerate(steps)])
        self.assertRegex(self.text(".headline .reigns"), r"(?s)old: 2 writes .*1 proved lost, 1 in doubt.*failover to new: 2 writes")
        self.assertLessEqual(self.value("document.querySelector('.headline .reigns').getBoundingClientRect().bottom"), self.height)

    def test_a_click_shows_the_counterexample_and_has_an_address(self) -> None:
        url = self.show(stale_reads(80, 10), "-m", "linearizable")
        self.assertEqual(self.lanes(), [["n0", "0"], ["n1", "0"], ["n2", "8"]])
        self.assertAlmostEqual(self.value("document.querySelector('[data-anomaly=\"4\"] rect').x.baseVal.valueInSpecifiedUnits"), 50, delta=1)
        self.browser.click("[data-anomaly='3']")
        self.assertEqual(self.value("[location.hash, page.history.label(page.violation.blamed)]"), ["#/h/1/model/linearizable/anomaly/3", "R(x)29"])
        self.assertIn("(line 90)", self.text(".violation .explanation"))
        self.browser.click("[data-anomaly-step='1']")
        self.assertEqual(self.value("page.history.label(page.violation.blamed)"), "R(x)39")
        self.open(url + "#/h/1/model/linearizable/anomaly/8/edge/1")
        self.assertEqual(self.value("[page.history.label(page.violation.blamed), page.edge]"), ["R(x)79", 0])
        self.open(url + "#/h/1/model/linearizable/anomaly/9")
        self.assertIsNone(self.value("page.anomaly"))

    def test_a_search_counts_the_whole_history(self) -> None:
        self.show(stale_reads(80, 10), "-m", "linearizable")
        for query in ("is:stale", "is:anomalous", "stale", "Anomalous read"):
            self.value(f"page.filter('{query}')")
            self.assertEqual([self.text(".counted"), self.value("page.element.dataset.shown")], ["8 found", "8"])
            self.browser.click("[data-choice=scope] [data-value=core]")
            self.assertEqual(self.text(".counted"), "8 found, 1 shown")

    def test_a_click_on_a_result_explains_that_read_and_keeps_the_results(self) -> None:
        self.show(stale_reads(80, 10))
        self.browser.keys("stale", ".find input")
        self.browser.until("document.querySelector('.counted').textContent === '8 found'")
        self.click_row(89)
        self.assertIn("(line 90)", self.text(".violation .explanation"))
        self.browser.press_at(*self.place_of(149))
        self.assertIn("(line 150)", self.text(".violation .explanation"))
        self.assertEqual([self.text(".counted"), self.value("location.hash")], ["8 found", "#/h/1/model/linearizable/anomaly/5/op/149"])

    def test_a_stale_read_names_the_write_that_it_missed(self) -> None:
        self.show(stale_reads(4, 2))
        self.value("page.filter('stale')")
        self.click_row(11)
        self.assertEqual(self.text(".details .cause"), "This read is stale: process 0 W(x)4 had replaced its value, and completed 30 units of time before the read began.")

    def test_the_first_screen_has_the_explanation_every_node_and_labelled_operations(self) -> None:
        history, trace = self.path("five.jsonl"), self.path("events.jsonl")
        clio("record", "--protocol", "async-primary-backup", "--nodes", "5", "--reads", "any", "--faults", "crash,partition,loss=0.05",
             "--ops", "800", "--seed", "4", "-o", history, "--trace", trace)
        for options in ((), ("--trace", trace)):
            self.open(self.report(*options, history))
            labels = self.value("((labels) => ((timeline.context.fillText = (text) => labels.push(text)), timeline.paint(), labels))([])")
            wanted = self.value("page.violation.focus.map((op) => `${page.history.label(op)} at ${page.history.nodeText(op)}`)")
            self.assertGreater(len(wanted), 1)
            self.assertLessEqual(set(wanted), set(labels))
            self.assertLessEqual(self.value("timeline.content"), self.value("timeline.height"))
            for selector in (".stage", ".violation .explanation"):
                self.assertLessEqual(self.value(f"document.querySelector('{selector}').getBoundingClientRect().bottom"), self.height)

    def test_a_long_list_is_binned_and_each_bin_has_a_counterexample(self) -> None:
        self.show(stale_reads(25_001, 1), "-m", "linearizable", "--anomalies", self.path("rows.jsonl"))
        self.assertEqual(self.value("[page.anomalies.count, page.anomalies.bins.reduce((sum, bin) => sum + bin[2], 0)]"), [25_000, 25_000])
        self.assertLessEqual(os.path.getsize(self.path("report.html")), 300_000 + 150 * 75_003)
        self.assertEqual(self.value("document.querySelectorAll('.bin').length"), 100)
        self.assertTrue(self.value("page.anomalies.bins.map((bin) => page.anomalies.details[bin[3]]).every((one) => one.story || one.counterexample)"))
        self.value("page.goAnomaly(600)")
        self.assertEqual(self.value("document.querySelector('.bin.current rect').x.baseVal.valueInSpecifiedUnits"), 2)
        self.assertIn("violate the model on their own", self.text(".violation .explanation"))
        self.assertLessEqual({"W(x)601", "R(x)601"}, set(self.value("page.violation.focus.map((op) => page.history.label(op))")))
        self.value("page.goAnomaly(24_998)")
        self.assertIn("omits this counterexample", self.text(".violation .explanation"))
        self.value("page.filter('is:stale')")
        self.assertEqual(self.text(".counted"), "25\u202f000 found")

    def test_without_nodes_and_times_the_plot_shows_processes_by_position(self) -> None:
        rows = [{"process": f"P{i}", "op": "write" if i == 1 else "read", "key": "x", "value": value}
                for i in range(1, 17) for value in ((1, 2) if i == 1 else (2, 1))]
        self.show(rows)
        self.browser.click(".anomaly-counts [data-model=causal]")
        self.assertEqual(self.value("page.picked.id"), "causal")
        self.assertEqual(self.lanes(), [["P2", "1"], ["P3", "1"], ["P4", "1"], ["P5", "1"], ["other processes", "11"]])
        self.assertEqual(self.text(".anomaly-plot text"), "position in the file")

    def test_a_lower_bound_is_called_one(self) -> None:
        self.open(self.lecture("".join(f"A{i}: [W(x{i})1 W(y{i})1]\nB{i}: [R(x{i})1 R(y{i})-]\n" for i in range(8))))
        self.assertIn("≥ 8", self.text(".anomaly-counts [aria-pressed=true]"))
        self.assertIn("at least 8 transactions", self.text(".anomaly-summary"))

    def test_the_part_that_was_not_counted_is_marked(self) -> None:
        self.show(stale_reads(80, 10), "-m", "linearizable")
        self.assertIsNone(self.text(".anomaly-plot .uncounted"))
        self.value("Object.assign(page.anomalies, { exact: false, countedTo: 0.9 }), page.showModel(null), page.filter('is:anomalous')")
        self.assertIn("Not counted", self.text(".anomaly-plot .uncounted"))
        self.assertEqual(self.text(".counted"), "≥ 8 found")

    def test_a_short_history_and_a_single_anomaly_are_counted_without_a_plot(self) -> None:
        for history in (os.path.join(LECTURE, "causal_positive_1.history"), write_lines(self.path("one.jsonl"), stale_reads(50, 50))):
            self.open(self.report(history))
            self.assertIn("Anomalous: 1 of ", self.text(".violation"))
            self.assertEqual(self.text(".anomalies"), "")

    def test_the_story_of_a_run_links_to_the_plot(self) -> None:
        trace = write_lines(self.path("servers.jsonl"), [{"at": 0, "event": "logged", "node": 0, "text": "ready"}])
        self.show(stale_reads(80, 10), "--trace", trace)
        self.assertIn("Anomalous under linearizable: 8 of 160 reads", self.text(".story-top"))
        self.browser.click(".story-top a[href$=history]")
        self.assertEqual(self.lanes()[-1], ["n2", "8"])

    def test_names_of_nodes_stay_text(self) -> None:
        self.show(stale_reads(20, 10, tuple(HOSTILE[:2] + HOSTILE[-1:])), "-m", "linearizable")
        self.assertIn([f'"{HOSTILE[1]}"', "0"], self.lanes())
        self.assertTrue(self.value("!window.broken && document.documentElement.scrollWidth <= innerWidth"))


if __name__ == "__main__":
    main()
