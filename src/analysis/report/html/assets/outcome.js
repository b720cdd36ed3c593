// The outcome of a test that judges more than models: its verdict, its findings, and the figures that people are graded by.

const OUTCOME_CLASS = { valid: "satisfied", invalid: "violated", unknown: "unknown" };
const FINDINGS_SHOWN = 3; // of one weight; the others are folded away

/** Findings with their times on the page's clock, and with the violation that tells of them, or -1. */
function findingsOf(history) {
  const { outcome, violations, models } = history.document;
  const tells = (id) => (violation) => [...violation.models, ...violation.implied].some((i) => models[i].id === id);
  return (outcome?.findings ?? []).map((finding, i) => {
    const at = finding.at === null ? null : finding.at - Number(history.base);
    return { ...finding, i, at, violation: violations.findIndex(tells(finding.model)) };
  });
}

/** Whether the timeline has anything to show of a finding. */
function hasPlace(page, finding) {
  return finding.focus.length > 0 || (finding.at !== null && Boolean(page.trace?.named));
}

function findingCard(page, finding) {
  const [first, ...quotes] = finding.text.split("\n").map(shown),
    warning = finding.weight === "warning";
  const when = finding.at === null ? "Show its operations" : `Show what happened at ${page.history.time(finding.at)} ms`;
  return h(
    "article",
    { class: warning ? "finding" : "finding violation", "data-finding": finding.i + 1 },
    h(
      "p",
      {},
      h("strong", { class: finding.weight }, `${warning ? "!" : SIGN[OUTCOME_CLASS[finding.weight]]} ${finding.label}: `),
      quoted(first),
    ),
    quotes.length ? h("pre", { class: "body" }, quotes.join("\n")) : null,
    finding.remark ? h("p", { class: "sub remark" }, quoted(shown(finding.remark))) : null,
    hasPlace(page, finding) ? h("button", { type: "button", class: "link", onclick: () => page.goFinding(finding.i) }, when) : null,
  );
}

/** Either the warnings or the other findings. */
function findingCards(page, warnings) {
  const own = page.findings.filter((finding) => (finding.weight === "warning") === warnings);
  const cards = own.map((finding) => findingCard(page, finding)),
    more = cards.splice(FINDINGS_SHOWN);
  if (!cards.length) return null;
  return h(
    "section",
    { class: warnings ? "warnings" : "test-findings", "aria-label": warnings ? "Test warnings" : "Findings" },
    cards,
    more.length ? h("details", {}, h("summary", {}, `${more.length} more`), more) : null,
  );
}

/** Links to the report's other runs. */
function otherRuns(page) {
  return page.several.map((run, i) =>
    i + 1 === page.number ? null : h("a", { href: `#/h/${i + 1}` }, quoted(shown(run.title || run.path)), " → "),
  );
}

function outcomeOf(page) {
  const { verdict, numbers } = page.document.outcome,
    kind = OUTCOME_CLASS[verdict];
  const figures = numbers.map(({ label, lines }) => h("div", {}, h("dt", {}, label), h("dd", {}, lines.join("; "))));
  return h(
    "div",
    { class: "outcome" },
    h("p", {}, h("span", { class: `chip ${kind}` }, h("span", { "aria-hidden": "true" }, SIGN[kind] + " "), verdict)),
    findingCards(page, false),
    figures.length ? h("dl", { class: "facts" }, figures) : null,
  );
}

/** What of a long trace the page lacks, and where that stands in the file. */
function gapsOf(page) {
  const { history, trace } = page,
    nouns = { events: ["message"], bodies: ["message body", "message bodies"], logs: ["log line"] };
  if (!trace?.gaps.length) return null;
  const totals = Object.keys(nouns).map((part) => [part, trace.gaps.reduce((sum, gap) => sum + (gap.part === part ? gap.count : 0), 0)]);
  const said = totals.filter(([, total]) => total > 0).map(([part, total]) => count(total, ...nouns[part]));
  return h(
    "div",
    { class: "gaps" },
    h(
      "p",
      {},
      h("strong", {}, "! "),
      `the trace is too long for a report: this page omits ${listed(said) || "some events"}, but includes every fault`,
    ),
    h(
      "details",
      {},
      h("summary", {}, "Omitted parts, with their line numbers in the trace"),
      h(
        "table",
        { class: "plain" },
        h(
          "thead",
          {},
          h(
            "tr",
            {},
            ["omitted", history.timeHeading("from, to"), "lines of the trace"].map((name) => h("th", { scope: "col" }, name)),
          ),
        ),
        h(
          "tbody",
          {},
          trace.gaps.map((gap) =>
            h(
              "tr",
              {},
              h("td", {}, count(gap.count, ...nouns[gap.part])),
              h("td", {}, `${history.time(gap.from)}, ${history.time(gap.until)}`),
              h("td", {}, `${gap.firstLine} to ${gap.lastLine}`),
            ),
          ),
        ),
      ),
    ),
  );
}
