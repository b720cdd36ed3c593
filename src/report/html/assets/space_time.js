// The trace: messages between nodes, what clients asked of which node, faults, crashes, views. All in the time of the history, so that it stands below the operations on the same axis.
//
// A message is late where a later one of its link was there before it, or where it took more than four times as long as half of them: what one looks for in a space-time diagram are the slanted lines.

const LATE = 4;
const QUIET = new Set(["heartbeat", "word"]);  // what nodes and their manager say all the time
const TRAFFIC = /^((?:datagram of )?\d+ bytes?):|^(connect|accept|close|reset)$/;  // how a trace words what goes between other people's servers

class SpaceTime {
  constructor(history, trace) {
    const base = Number(history.base);
    const at = (time) => (time === null ? Infinity : time - base);
    this.history = history;
    this.named = trace.named;
    const clients = trace.named && trace.exchanges.length > 0 ? 1 : 0;  // they share a line above the nodes
    this.texts = trace.texts.map(shown);
    this.bodies = trace.bodies;
    this.nodes = [...(clients ? ["clients"] : []), ...trace.nodes.map(shown)];
    const names = this.named ? this.texts : this.texts.map(messageName);
    this.messages = trace.messages.map(([from, to, number, sent, arrived, lost, text, because, body, line], i) => ({ i, from: from + clients, to: to + clients, number, sent: at(sent), arrived: at(arrived), lost: lost === 1, text: this.texts[text], because: this.texts[because], name: names[text], body, line, late: false, quiet: false, hidden: false }));
    this.exchanges = trace.exchanges.map(([operation, node, time, answer, text, body, line, session, request]) => ({ op: operation < 0 ? -1 : history.at(operation), node: node + clients, at: at(time), answer: answer === 1, text: this.texts[text], body, line, session, request }));
    this.notes = trace.notes.map(([node, time, what, operation, text]) => ({ node: node + clients, at: at(time), what: this.texts[what], op: operation < 0 ? -1 : history.at(operation), text: this.texts[text] }));
    this.faults = trace.faults.map(([from, until, text]) => ({ from: at(from), until: at(until), text: this.texts[text] }));
    this.gaps = trace.gaps.map(([part, from, until, firstLine, lastLine, count]) => ({ part: ["events", "bodies", "logs"][part], from: at(from), until: at(until), firstLine, lastLine, count }));
    this.eventGaps = this.gaps.filter((gap) => gap.part === "events");
    this.missed = trace.missed.map((m) => ({ read: history.at(m.read), write: history.at(m.write), message: m.message, acknowledged: at(m.acknowledged), answered: at(m.answered), applied: at(m.applied) }));
    this.takeLogs();
    this.ofServers = !this.named && this.exchanges.length === 0 && (this.logs.length > 0 || this.messages.some((message) => TRAFFIC.test(message.text)));
    this.lookForLate();
    if (clients) this.addClients();
    this.sent = Float64Array.from(this.messages.map((message) => message.sent));
    this.join();
    this.intervals();
    const ends = [this.sent[0], this.sent.at(-1), this.messages.at(-1)?.arrived, this.logTimes[0], this.logTimes.at(-1), ...this.eventGaps.flatMap((gap) => [gap.from, gap.until])].filter(Number.isFinite);
    this.span = ends.length ? [Math.min(...ends), Math.max(...ends)] : [];
  }

  /** Requests and replies become messages too. Those of one microsecond move a nanosecond apart, so that none hides another. */
  addClients() {
    const step = this.history.millisecond / 1e6;
    let last = -Infinity;
    for (const exchange of this.exchanges) {
      const { op, node, answer, text, body, line, session, request } = exchange;
      exchange.at = last = Math.max(exchange.at, last + step);
      this.messages.push({ from: answer ? node : 0, to: answer ? 0 : node, sent: last, arrived: last, lost: false, name: text, body, line, client: true, op, session, request });
    }
    this.messages.sort((a, b) => a.sent - b.sent || a.line - b.line).forEach((message, i) => (message.i = i));
  }

  /** Moves the log lines out of the notes. A server that ended by itself gets a line too. */
  takeLogs() {
    const isLog = (note) => note.what === "logged" || (note.what === "stopped" && note.text !== "");
    this.logs = this.notes.filter(isLog).map(({ node, at, text, what }, i) => ({ i, node, at, text, exit: what === "stopped" }));
    this.notes = this.notes.filter((note) => note.what !== "logged");
    this.exits = this.logs.filter((log) => log.exit);
    const times = (logs) => Float64Array.from(logs, (log) => log.at), byNode = this.nodes.map(() => []);
    for (const log of this.logs) byNode[log.node].push(log);
    this.logTimes = times(this.logs);
    this.logsOfNode = byNode.map((logs) => ({ logs, times: times(logs) }));
  }

  lookForLate() {
    const took = Float64Array.from(this.messages.filter((m) => !m.lost && isFinite(m.arrived)).map((m) => m.arrived - m.sent)).sort();
    this.typical = took[took.length >> 1] || 0;
    this.longest = took[took.length - 1] || 0;
    const ahead = new Map();
    for (let i = this.messages.length - 1; i >= 0; i--) {
      const message = this.messages[i], link = message.from * 4096 + message.to;
      message.quiet = !this.named && QUIET.has(message.name);
      if (message.lost || !isFinite(message.arrived)) continue;
      const earliest = ahead.get(link);
      message.overtaken = earliest !== undefined && earliest < message.arrived;
      message.late = (message.overtaken && !this.named) || message.arrived - message.sent > LATE * this.typical;
      if (earliest === undefined || message.arrived < earliest) ahead.set(link, message.arrived);
    }
  }

  join() {
    this.exchangesOf = new Map();
    for (const exchange of this.exchanges) if (exchange.op >= 0) push(this.exchangesOf, exchange.op, exchange);
    const { line, size } = this.history;  // one request may be several operations
    for (let op = 1; this.named && op < size; op++) if (line[op] && line[op] === line[op - 1] && this.exchangesOf.has(op - 1)) this.exchangesOf.set(op, this.exchangesOf.get(op - 1));
    this.notesOf = new Map();
    for (const note of this.notes) if (note.op >= 0) push(this.notesOf, note.op, note);
    this.missedBy = new Map();
    this.missing = new Map();
    this.carried = new Map();
    for (const missed of this.missed) {
      push(this.missedBy, missed.read, missed);
      push(this.missing, missed.write, missed);
      if (missed.message >= 0) push(this.carried, missed.message, missed);
    }
  }

  /** When nodes were down, and when they took themselves for leaders. */
  intervals() {
    this.down = [];
    this.leading = [];
    const stopped = new Map(), leads = new Map();
    const stepDown = (node, at) => {
      if (!leads.has(node)) return;
      this.leading.push({ node, from: leads.get(node).at, until: at, text: leads.get(node).text });
      leads.delete(node);
    };
    for (const note of this.notes) {
      if (note.what === "stopped") stopped.set(note.node, note.at), stepDown(note.node, note.at);
      if (note.what === "started" && stopped.has(note.node)) this.down.push({ node: note.node, from: stopped.get(note.node), until: note.at }), stopped.delete(note.node);
      const other = note.what === "view" && /primary n(\d+)/.exec(note.text);
      if (note.what === "steps-down" || (other && Number(other[1]) !== note.node)) stepDown(note.node, note.at);
      if ((note.what === "leads" || (other && Number(other[1]) === note.node)) && !leads.has(note.node)) leads.set(note.node, note);
    }
    for (const [node, from] of stopped) this.down.push({ node, from, until: Infinity });
    for (const node of [...leads.keys()]) stepDown(node, Infinity);
  }

  /** What of the trace concerns some operations: their exchanges, what their writes became, the messages that explain what they missed. */
  about(subject) {
    const wanted = new Set(subject.focus), messages = new Set();
    if (this.named) return { ops: wanted, messages: new Set(this.clientMessages(subject).map((message) => message.i)), at: subject.at ?? null };
    for (const missed of this.missed) if (wanted.has(missed.read) && wanted.has(missed.write) && missed.message >= 0) messages.add(missed.message);
    for (const missed of this.missed) if (messages.size === 0 && wanted.has(missed.read) && missed.message >= 0) messages.add(missed.message);
    return { ops: wanted, messages };
  }
  /** The times that an order scale should keep apart for them. */
  times({ ops, messages, at }) {
    if (this.named) return this.diagramTimes().concat(at ?? [], this.span);
    const times = [];
    for (const op of ops) for (const exchange of this.exchangesOf.get(op) || []) times.push(exchange.at);
    for (const op of ops) for (const note of this.notesOf.get(op) || []) if (note.what === "applied") times.push(note.at);
    for (const i of messages) {
      times.push(this.messages[i].sent);
      if (isFinite(this.messages[i].arrived)) times.push(this.messages[i].arrived);
    }
    if (this.ofServers) for (const op of ops) times.push(...[this.history.call[op], this.history.end[op]].filter(isFinite));
    const low = Math.min(...times), high = Math.max(...times);
    for (const fault of this.faults) for (const at of [fault.from, fault.until]) if (at > low && at < high) times.push(at);
    for (const down of this.down) for (const at of [down.from, down.until]) if (at > low && at < high) times.push(at);
    for (const lead of this.leading) if (lead.from > low && lead.from < high) times.push(lead.from);
    return times.slice(0, 4000);
  }
}

function messageName(text) {
  const traffic = TRAFFIC.exec(text);
  return traffic ? traffic[1] ?? traffic[2] : text.split(/[ {]/, 1)[0];
}

function push(map, key, value) {
  const known = map.get(key);
  if (known) known.push(value);
  else map.set(key, [value]);
}
