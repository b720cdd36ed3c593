// The diagram of messages, with labels. It shows a whole history by order, and the messages around a finding of a Maelstrom run.
//
// Most messages take a fraction of a millisecond and come in bursts, so the axis shows the order of events: every send and every arrival
// has
// a place of its own. Where many messages are under way at once, that would make their lines nearly level, so the axis starts by time.

const ORDERED_MESSAGES_MAX = 50,
  UNFILTERED_MESSAGES_MAX = 100; // of those that sentNear() finds
const EVENT_PIXELS = 1.4,
  LABEL_ROOM = 100,
  WINDOW_MESSAGES = 40,
  LABELS_MAX = 300,
  LABEL_WIDTH_MAX = 210;
const LABEL_SHARES = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.45, 0.55, 0.35, 0.65, 0.25, 0.75, 0.15, 0.85, 0.1, 0.9]; // of an arrow's length

/** The messages between nodes that are sent within two typical latencies of a time. */
SpaceTime.prototype.sentNear = function (time) {
  const [first, end] = [-2, 2].map((latencies) => lowerBound(this.sent, time + latencies * this.typical));
  return this.messages.slice(first, end).filter((message) => !message.client);
};

/** The requests and replies of some operations, which are given by their positions or by their numbers in the trace. */
SpaceTime.prototype.clientMessages = function ({ focus, requests = [] }) {
  if (!this.named) return this.messages.filter((message) => message.client && focus.includes(message.op));
  const numbers = new Set([...requests, ...focus.flatMap((op) => (this.exchangesOf.get(op) || []).map((exchange) => exchange.request))]);
  return numbers.size ? this.messages.filter((message) => message.client && numbers.has(message.request)) : [];
};

/** The times that the order scale keeps apart. */
SpaceTime.prototype.diagramTimes = function () {
  const times = [];
  for (const message of this.messages) if (!message.hidden) times.push(message.sent, message.arrived);
  for (const note of this.drawnNotes) times.push(note.at);
  for (const { from, until } of [...this.faults, ...this.down, ...this.leading]) times.push(from, until);
  for (const { from, until } of this.eventGaps) for (let i = 0; i <= 16; i++) times.push(from + ((until - from) * i) / 16);
  return times.filter(isFinite);
};

/** How much of the axis a readable view around this time takes. */
Timeline.prototype.readableSpan = function (time) {
  const cramped = this.trace.named ? 1 : clamp(LABEL_ROOM / this.nodeSpace, 1, 2); // labels that cannot stack need more width
  if (this.layout.axis === "order") return this.plotWidth / (EVENT_PIXELS * cramped);
  const { messages, sent, typical } = this.trace,
    middle = lowerBound(sent, time),
    distances = [];
  for (const by of [-1, 1]) {
    for (let i = by < 0 ? middle - 1 : middle, found = 0; messages[i] && found < WINDOW_MESSAGES; i += by) {
      if (!messages[i].hidden) (found++, distances.push(Math.abs(sent[i] - time)));
    }
  }
  distances.sort((a, b) => a - b);
  return Math.max(4 * typical, 2.2 * (distances[Math.min(WINDOW_MESSAGES, distances.length) - 1] ?? 0)) || 1e6;
};

/** Shows the first of the times, and as many of the next ones as fit into a readable view. `share` of the view lies before their middle. */
Timeline.prototype.lookAt = function (times, share = 0.5) {
  const readable = this.readableSpan(times[0]),
    whole = this.extent();
  let low = Infinity,
    high = -Infinity;
  for (const place of times.map((time) => this.layout.scale.to(time))) {
    if (Math.max(high, place) - Math.min(low, place) <= 1.5 * readable) ((low = Math.min(low, place)), (high = Math.max(high, place)));
  }
  const span = Math.max(readable, (high - low) * 1.15);
  if (span >= whole.high - whole.low) return this.fit();
  const begin = Math.max(whole.low, Math.min(low, this.layout.scale.to(this.trace.span[0] ?? times[0])) - span / 16);
  const from = Math.min(Math.max((low + high) / 2 - span * share, begin), whole.high - span);
  this.setView({ low: from, high: from + span });
};

Timeline.prototype.inView = function (op) {
  const box = this.box(op);
  return box !== null && box.x + box.w > this.gutter && box.x < this.width;
};

/** The ends and beginnings of operations, in this order. */
function timesOf(history, ops) {
  return ops.flatMap((op) => [history.end[op], history.call[op]]).filter(isFinite);
}

/** Hatches the stretches whose messages the page lacks. */
Timeline.prototype.paintGaps = function () {
  const c = this.context,
    top = this.traceTop - this.scroll,
    height = this.content - this.traceTop;
  for (const gap of this.trace.eventGaps) {
    const x0 = Math.max(this.gutter, this.x(this.layout.scale.to(gap.from))),
      x1 = Math.min(this.width, this.x(this.layout.scale.to(gap.until)));
    if (x1 <= x0) continue;
    c.save();
    c.beginPath();
    c.rect(x0, top, x1 - x0, height);
    c.clip();
    c.beginPath();
    for (let x = x0 - height; x < x1; x += 10) (c.moveTo(x, top + height), c.lineTo(x + height, top));
    c.strokeStyle = this.colours.line;
    c.lineWidth = 2;
    c.stroke();
    c.restore();
    c.font = this.small;
    const text = `${count(gap.count, "message")} omitted`,
      w = c.measureText(text).width;
    if (w + 8 < x1 - x0) this.paintTag(text, { x: (x0 + x1 - w) / 2, y: top + height / 2, w }, this.colours.ink);
  }
};

/** Text on a backdrop. `y` is its middle. */
Timeline.prototype.paintTag = function (text, { x, y, w }, colour) {
  const c = this.context;
  c.fillStyle = this.colours.panel;
  c.globalAlpha = 0.88;
  c.fillRect(x - 2, y - 6, w + 4, 12);
  c.globalAlpha = 1;
  c.fillStyle = colour;
  c.textAlign = "left";
  c.fillText(text, x, y);
};

/** Whether a label would be in view, and clear of the other labels and of the `marks`. */
Timeline.prototype.tagFits = function ({ x, y, w }, marks = []) {
  const apart = (other) => Math.abs(other.y - y) >= 13 || other.x > x + w + 10 || x > other.x + other.w + 10;
  return x > this.gutter + 2 && x + w < this.width - 2 && this.tags.every(apart) && marks.every(apart);
};

/**
 * Labels each arrow beside a dot on its line, with the name alone where room is short. The chosen message and those of the counterexample
 * come first.
 */
Timeline.prototype.paintMessageLabels = function (messages) {
  const c = this.context,
    stressed = (message) => (this.chosen?.message === message.i ? 2 : this.traceFocus?.messages.has(message.i) ? 1 : 0);
  const labelled = messages.filter((message) => messages.length <= LABELS_MAX || stressed(message)).slice(0, LABELS_MAX);
  const crosses = labelled.filter((message) => message.lost || !isFinite(message.arrived)).map((message) => this.messageLine(message));
  const marks = [...crosses.map(({ x1, y1 }) => ({ x: x1, y: y1, w: 0 })), ...this.faultBoxes.slice(0, 20).map((fault) => fault.words)];
  const offLines = ({ y }) =>
    this.nodeSpace < 30 || y < this.nodeY(0) - 9 || Math.abs((((y - this.nodeY(0)) / this.nodeSpace + 0.5) % 1) - 0.5) * this.nodeSpace > 9;
  const span = (message) => Math.abs(message.from - message.to); // short arrows have few places to offer
  const place = (message, whole, fate) => {
    const text = isolated(ellipsis(c, whole, LABEL_WIDTH_MAX) + fate),
      w = c.measureText(text).width,
      { x0, y0, x1, y1 } = this.messageLine(message);
    const along = LABEL_SHARES.map((t) => ({ dot: x0 + (x1 - x0) * t, y: y0 + (y1 - y0) * t - (y0 === y1 ? 10 : 0) }));
    const aboveNodes =
      message.client && !this.trace.named ? [0, 1, 2, 3, 4].map((row) => ({ dot: x0, y: this.lanesBottom + 8 + 13 * row })) : [];
    for (const spots of [aboveNodes.filter(({ y }) => y < this.nodeY(0)), along]) {
      for (const side of [5, -5 - w]) {
        const spot = spots.find(
          ({ dot, y }) => y > this.lanesBottom + 5 && offLines({ y }) && this.tagFits({ x: dot + side, y, w }, marks),
        );
        if (spot) return { ...spot, x: spot.dot + side, w, text };
      }
    }
    const behindCross = { x: x1 + 11, y: y1, w };
    return fate && this.tagFits(behindCross) ? { ...behindCross, dot: x1, text } : null;
  };
  c.font = this.small;
  for (const message of labelled.sort((a, b) => stressed(b) - stressed(a) || span(a) - span(b))) {
    const label = (message.label ??= messageLabel(this.trace, message)),
      fate = message.lost ? undelivered(this.trace, message) : "";
    const tag = place(message, label, fate) ?? place(message, message.name, fate) ?? place(message, message.name, "");
    if (!tag) continue;
    this.tags.push({ ...tag, thing: { kind: "message", message: message.i } });
    this.paintTag(
      tag.text,
      tag,
      this.colours[message.lost ? "violated" : stressed(message) ? "accent" : message.client ? "satisfied" : "ink"],
    );
    c.beginPath();
    c.arc(tag.dot, tag.y, 2.2, 0, 7);
    c.fill();
  }
};

/** Marks on the nodes' lines where they install a view or apply a write. */
Timeline.prototype.paintNotes = function () {
  const c = this.context,
    { drawnNotes, drawnNoteTimes } = this.trace;
  const [first, end] = [this.gutter, this.width].map((x) => lowerBound(drawnNoteTimes, this.timeAt(x)));
  c.font = this.small.replace("11px", "10px");
  for (const note of end - first <= LABELS_MAX ? drawnNotes.slice(first, end) : []) {
    const x = this.x(this.layout.scale.to(note.at)),
      y = this.nodeY(note.node),
      colour = this.colours[note.what === "view" ? "accent" : "write"];
    const text = ellipsis(c, note.text.replace(/,.*/, ""), LABEL_WIDTH_MAX),
      w = c.measureText(text).width,
      box = { x: x - w / 2, y: y + 11, w };
    if (this.tagFits(box)) (this.tags.push({ ...box, text, thing: { kind: "note", note } }), this.paintTag(text, box, colour));
    c.fillStyle = colour;
    c.beginPath();
    (c.moveTo(x, y - 6), c.lineTo(x + 5, y + 4), c.lineTo(x - 5, y + 4));
    c.fill();
  }
};

/** Points to the nearest operation of each row on either side of the view, and marks the moment of a finding. */
Timeline.prototype.paintPointers = function () {
  const c = this.context,
    { layout } = this,
    { history } = layout;
  c.font = this.small;
  layout.rows.forEach(({ bars, begins, ends }, row) => {
    const before = lowerBound(ends, this.view.low) - 1,
      after = lowerBound(begins, this.view.high),
      y = this.rowTop(row) + this.rowHeight / 2;
    for (const bar of [bars[before], bars[after]]) {
      if (bar === undefined) continue;
      const op = layout.first[bar],
        left = bar === bars[before],
        name = ellipsis(c, layout.label(bar), 160),
        when = history.time(history.call[op]);
      const text = left ? `◀ ${name} at ${when}` : `${name} at ${when} ▶`,
        w = c.measureText(text).width;
      const box = { x: left ? this.gutter + 6 : this.width - w - 10, y, w };
      if (this.rowHeight < 13 || this.coversBar({ ...box, h: 0 }) || !this.tagFits(box)) continue;
      this.tags.push({ ...box, thing: { kind: "op", op } });
      this.paintTag(text, box, this.colours.accent);
    }
  });
  if (this.traceFocus.at === null) return;
  c.fillStyle = this.colours.violated;
  c.globalAlpha = 0.25;
  c.fillRect(this.x(layout.scale.to(this.traceFocus.at)) - 4, AXIS, 8, this.height);
  c.globalAlpha = 1;
};

/** What the label at a point stands for; null if there is none. */
Timeline.prototype.tagAt = function (x, y) {
  return this.tags.find((tag) => x >= tag.x - 2 && x <= tag.x + tag.w + 2 && Math.abs(tag.y - y) <= 7)?.thing ?? null;
};

/** Ticks of the order axis: one event in every so many pixels. */
Timeline.prototype.sparseTicks = function () {
  const { places, times } = this.layout.scale,
    ticks = [];
  for (let i = lowerBound(places, this.view.low); places[i] <= this.view.high;) {
    ticks.push({ x: this.x(places[i]), text: this.layout.history.time(times[i]) });
    i = Math.max(i + 1, lowerBound(places, this.placeAt(this.x(places[i]) + 96)));
  }
  return ticks;
};
