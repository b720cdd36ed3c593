// What servers wrote to their logs: marks on each node's line, and a list of the lines near what is chosen.
//
// A frame draws at most one mark for every few pixels of a node's line, however many lines there are.

const LOG_MARK_SPACING = 3, LOG_ROWS_MAX = 60, LOG_ROWS_AROUND = 12;

Timeline.prototype.logX = function (log) {
  return this.x(this.layout.scale.to(log.at));
};

/** The time that a pixel stands for. */
Timeline.prototype.timeAt = function (x) {
  return this.layout.scale.from(this.placeAt(x));
};

Timeline.prototype.paintLogs = function () {
  const c = this.context, { trace } = this, first = this.timeAt(this.gutter), last = this.timeAt(this.width);
  const mark = (log, colour, width, reach) => {
    c.fillStyle = colour;
    c.fillRect(this.logX(log) - width / 2, this.nodeY(log.node) - reach, width, 2 * reach);
  };
  this.drawn.logs = 0;
  for (const { logs, times } of trace.logsOfNode) {
    for (let i = lowerBound(times, first); i < logs.length && times[i] <= last; this.drawn.logs++) {
      mark(logs[i], trace.named ? this.colours.muted : this.colours.ink, 2, Math.min(6, this.nodeSpace / 4));
      i = Math.max(i + 1, lowerBound(times, this.timeAt(this.logX(logs[i]) + LOG_MARK_SPACING)));
    }
  }
  for (const log of trace.exits) if (log.at >= first && log.at <= last) mark(log, this.colours.violated, 4, 10);
  for (const thing of [this.hover, this.chosen]) if (thing?.kind === "log") mark(trace.logs[thing.log], this.colours.accent, 4, 10);
};

/** The log line whose mark is within a few pixels of a point, or -1. */
Timeline.prototype.logAt = function (x, y) {
  const lane = this.trace?.logsOfNode.find((_, node) => Math.abs(this.nodeY(node) - y) <= Math.min(8, this.nodeSpace / 4));
  if (!lane) return -1;
  const next = lowerBound(lane.times, this.timeAt(x)), away = (log) => Math.abs(this.logX(log) - x);
  const near = lane.logs.slice(Math.max(0, next - 1), next + 1).filter((log) => away(log) < 5);
  return near.sort((a, b) => away(a) - away(b))[0]?.i ?? -1;
};

function logHeading(page, log) {
  return `${page.trace.nodes[log.node]} ${log.exit ? "ended by itself" : "logged"} at ${page.history.time(log.at)}`;
}

function logDetails(page, i) {
  const log = page.trace.logs[i];
  return [h("h3", {}, logHeading(page, log)), h("p", {}, quoted(log.text, "says"))];
}

function logTooltip(page, i) {
  const log = page.trace.logs[i];
  return [h("strong", {}, logHeading(page, log)), h("div", {}, quoted(log.text, "says"))];
}

/** When a chosen thing began and ended; null if it has no time. */
function spanOf(page, thing) {
  const { history, trace } = page, ended = (from, until) => [from, isFinite(until) ? until : from];
  if (thing?.kind === "op") return ended(history.call[thing.op], history.end[thing.op]);
  if (thing?.kind === "message") return ended(trace.messages[thing.message].sent, trace.messages[thing.message].arrived);
  const edge = thing?.kind === "edge" ? page.violation.cycle[thing.edge] : null;
  if (!edge) return null;
  const calls = [history.call[edge.from], history.call[edge.to]];
  return [Math.min(...calls), Math.max(...calls)];
}

/** Which lines the list shows: `first` up to `end`. Those from `inner` up to `innerEnd` belong to what is chosen. */
function logRange(page, thing) {
  const { trace, timeline } = page, span = spanOf(page, thing);
  const between = (from, until) => [lowerBound(trace.logTimes, Math.floor(from)), lowerBound(trace.logTimes, until + 0.5)];
  if (!span && thing?.kind !== "log") {
    const [first, end] = between(timeline.timeAt(timeline.gutter), timeline.timeAt(timeline.width));
    return { first, end, inner: 0, innerEnd: 0, title: "Log lines in view" };
  }
  const [inner, innerEnd] = span ? between(...span) : [thing.log, thing.log + 1];
  const first = Math.max(0, inner - LOG_ROWS_AROUND), end = Math.min(trace.logs.length, innerEnd + LOG_ROWS_AROUND);
  return { first, end, inner, innerEnd, title: "Log lines near what is chosen" };
}

/** Fills the page's list of log lines, and scrolls it to those of the chosen thing. */
function showLogs(page, thing) {
  const { history, trace, logPanel } = page;
  if (logPanel.hidden || (page.list && page.list.element.dataset.list !== "logs")) return;
  const { first, end, inner, innerEnd, title } = logRange(page, thing), logs = trace.logs.slice(first, Math.min(end, first + LOG_ROWS_MAX));
  const rows = logs.map((log) =>
    h("tr", { "data-log": log.i, class: log.exit ? "exit" : null, "aria-selected": log.i >= inner && log.i < innerEnd ? "true" : null },
      h("td", { class: "number" }, h("button", { type: "button", class: "link", onclick: () => page.goLog(log.i) }, history.time(log.at))),
      h("td", {}, trace.nodes[log.node]),
      h("td", {}, quoted(log.text, "says"))));
  const amount = logs.length < end - first ? `the first ${logs.length} of ${grouped(end - first)}` : grouped(logs.length);
  replace(logPanel, h("table", { class: "plain" }, h("caption", {}, `${title}: ${amount}`), h("tbody", {}, rows)));
  const row = rows[Math.min(inner - first, rows.length - 1)];
  logPanel.scrollTop = row ? row.offsetTop - logPanel.clientHeight / 3 : 0;
}
