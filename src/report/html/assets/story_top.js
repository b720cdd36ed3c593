// What failed, at the top of a run's story: a title, a sentence or two, and links to the events that it is about.

const FINDING_TITLES = { "server-exited": "A server ended by itself", "assertion-failed": "A server's log shows a failure", "not-available": "The servers did not recover" };
const UNUSUAL_OPEN_MAX = 3, UNUSUAL_LISTED_MAX = 100, FAILURE_LINKS_MAX = 6, LOSSES_LINKED_MAX = 2, ALIKE_KEPT = 12;

function capitalised(text) {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** All that failed, the most important first. Each has the `events` that it is about, and the one to `open` at. They are marked, and added to the story if it lacks them. */
function markFailures(story) {
  const { history } = story, { violations, failed, promise, outcome } = history.document;
  const ofOperations = (ops) => [...new Set(ops.map((op) => story.calls[history.unit[op]]))].flatMap((call) => (call.answer ? [call, call.answer] : [call]));
  const row = (at, line, text) => story.add({ kind: "finding", column: ALL_COLUMNS, at, line, text });
  const ofViolation = ({ title, explanation, focus, blamed }) => ({ title, text: explanation, events: ofOperations(focus), open: ofOperations(blamed === undefined ? [] : [blamed]).at(-1) });
  const findings = story.trace.findings.map(({ at, kind, text, more, line }) => {
    const events = [...story.events.filter((event) => event.marked && event.kind === "log" && event.at <= story.at(at) && text.includes(event.raw.slice(-40))), row(story.at(at), line, capitalised(text))];
    return { title: text.startsWith("the check ") ? "A check failed" : FINDING_TITLES[kind] ?? kind, text: capitalised(text), more, events, isFirst: failed.includes(text) };
  }).sort((a, b) => b.isFirst - a.isFirst);
  const ofTest = findingsOf(history).filter(({ weight }) => weight !== "warning").map(({ violation, label, text, focus, at }) => {
    const [first, ...more] = text.split("\n");
    return violation >= 0 ? ofViolation(violations[violation]) : { title: `${outcome.verdict}: ${label}`, text: first, more: more.join("\n"), events: [...ofOperations(focus), ...(at === null ? [] : [row(at, Number.MAX_SAFE_INTEGER, first)])] };
  });
  const violated = violations.slice(0, promise !== undefined || !failed ? 1 : 0).map(ofViolation);
  const exit = story.events.find((event) => event.exit);
  if (exit && !findings.length) findings.push({ title: FINDING_TITLES["server-exited"], text: `${story.columns[exit.column]} ${exit.text} at ${story.time(exit.at)}`, events: [exit] });
  const all = outcome ? ofTest : promise !== undefined ? [...violated, ...findings] : [...findings, ...violated];
  if (failed && promise === undefined && !all[0]?.isFirst) all.unshift({ title: "The run has failed", text: capitalised(failed), events: [] });
  for (const event of all.flatMap((failure) => failure.events)) event.marked = true;
  return all;
}

/** The title of a run in which nothing has failed. */
function calmTitle({ outcome, models }) {
  const ids = (test) => listed(models.filter(test).map((model) => model.id));
  const holds = ids((model) => model.strongest) || ids((model) => model.verdict === "satisfied"), open = ids((model) => model.verdict === "unknown");
  if (outcome) return [OUTCOME_CLASS[outcome.verdict], outcome.verdict];
  return holds && !open ? ["satisfied", `The history satisfies ${holds}`] : ["unknown", `Not decided: ${open || "any model"}`];
}

function eventLink(page, event, text) {
  const { story } = page, where = event.column > 0 ? ` ${story.columns[event.column]}` : "";
  return h("button", { type: "button", class: "link", onclick: () => page.go(event) }, h("b", {}, story.time(event.at) + where), " ", quoted(text ?? story.textOf(event)));
}

function unusualLines(page) {
  const { story } = page, { comparedWith } = story.trace, patterns = new Map();
  if (!comparedWith) return null;
  for (const event of story.events) if (event.unusual) push(patterns, event.unusual, event);
  const others = listed([comparedWith.survey && "the calibration runs", comparedWith.runs > 0 && count(comparedWith.runs, "passing run")].filter(Boolean));
  if (patterns.size === 0) return h("p", { class: "sub" }, `No log line is unusual: lines like them all came in ${others}.`);
  return h("details", { class: "story-unusual", open: patterns.size <= UNUSUAL_OPEN_MAX },
    h("summary", {}, `${count(patterns.size, "unusual kind of line", "unusual kinds of lines")}, not seen in ${others}`),
    h("ul", {}, [...patterns.values()].slice(0, UNUSUAL_LISTED_MAX).map((alike) => h("li", {}, alike.length > 1 && h("span", { class: "sub" }, `${grouped(alike.length)} times, first at `), eventLink(page, alike[0])))));
}

/** The texts of operations. Long answers that begin alike are cut just before they differ. */
function toldApart(texts) {
  const answers = texts.map((text) => text.split(" → [")[1]).filter(Boolean), [first] = answers;
  const alike = answers.length > 1 ? [...first].findIndex((letter, i) => answers.some((answer) => answer[i] !== letter)) : 0;
  const cut = alike > ALIKE_KEPT ? first.lastIndexOf(",", alike - ALIKE_KEPT) : -1;
  return cut < 0 ? texts : texts.map((text) => text.replace(` → [${first.slice(0, cut)}`, " → […"));
}

/** What the disks lost last before the failure. */
function lossLinks(page, { events }) {
  const until = events.reduce((latest, event) => Math.max(latest, event.i), -1), losses = page.story.events.filter((event) => event.loss && event.i < until);
  return losses.length > 0 && h("p", { class: "story-links story-losses" }, h("span", { class: "sub" }, "Before it:"), losses.slice(-LOSSES_LINKED_MAX).map((event) => eventLink(page, event)));
}

function storyTop(page) {
  const { document: data, failures } = page, [first, ...others] = failures, [kind, title] = first ? ["violated", first.title] : calmTitle(data);
  const linked = (first?.events ?? []).filter((event) => !event.silent && !event.answer && event.kind !== "finding").sort((a, b) => a.i - b.i);
  const links = linked.length > FAILURE_LINKS_MAX ? [...linked.slice(0, FAILURE_LINKS_MAX / 2), ...linked.slice(-FAILURE_LINKS_MAX / 2)] : linked;
  return h("header", { class: "story-top" },
    h("h1", {}, h("span", { class: kind }, `${SIGN[kind]} `, quoted(shown(title))), " ", h("span", { class: "story-name" }, quoted(shown(data.title || data.path))), page.several && h("span", { class: "sub" }, otherRuns(page))),
    first && h("p", {}, quoted(shown(first.text)), data.needs && h("span", { class: "sub" }, quoted(` (This run needs ${shown(data.needs)} to fail.)`))),
    links.length > 0 && h("p", { class: "story-links" }, toldApart(links.map((event) => page.story.textOf(event))).map((text, i) => eventLink(page, links[i], text))),
    first && lossLinks(page, first),
    first?.more && h("details", {}, h("summary", {}, "More"), h("pre", { class: "body" }, readableText(first.more))),
    others.length > 0 && h("details", { class: "story-unusual", open: others.length === 1 }, h("summary", {}, `${count(others.length, "further failure")} of this run`),
      h("ul", {}, others.map(({ text, events }) => h("li", {}, events.length ? eventLink(page, events.at(-1), shown(text)) : quoted(shown(text)))))),
    unusualLines(page),
    page.story.trace.gaps.length > 0 && h("p", { class: "note" }, "The trace is longer than a page holds. The table says where something is left out."));
}

/** How to get the run again, and how to look inside it. */
function replayPanel({ about, account, commands, capture, outcome }) {
  return h("div", { class: "story-panel" },
    account.map((line) => h("p", {}, quoted(shown(line)))),
    h("section", {}, h("h2", {}, "What was run"), h("pre", { class: "body" }, shown(outcome?.about ?? about))),
    commandsOf({ commands }),
    capture && h("section", {}, h("h2", {}, "Wireshark"),
      h("p", {}, h("a", { href: capture }, capture), " in this page's folder has all traffic of this run, the clients' too. Its times of day in UTC are this page's seconds. It holds secrets as they were sent.")));
}
