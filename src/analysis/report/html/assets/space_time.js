// The trace: messages between nodes, what clients asked of which node, faults, crashes, views. All in the time of the history, so that it
// stands below the operations on the same axis.
//
// A message is late where a later one of its link was there before it, or where it took more than four times as long as half of them: what
// one looks for in a space-time diagram are the slanted lines.

const LATE = 4;
// simultaneous events are spread over this part of the unit that is shown; times have three decimals, so they look the same
const INSTANT = 4e-4;

/** The rows of one of the trace's long tables, with the names of their fields. */
function rowsOf(trace, table) {
  const fields = trace[`${table}Fields`].split(" ");
  return trace[table].map((cells) => {
    const row = {};
    fields.forEach((field, i) => (row[field] = cells[i]));
    return row;
  });
}

class SpaceTime {
  constructor(history, trace) {
    const base = Number(history.base);
    const at = (time) => (time === null ? Infinity : time - base);
    this.history = history;
    this.named = trace.named;
    const clients = trace.named && trace.exchanges.length > 0 ? 1 : 0; // they share a line above the nodes
    this.clientNode = trace.named ? 0 : -1; // -1: requests leave from the bars of their operations
    this.instant = this.named ? INSTANT * trace.microsecond * 1000 : INSTANT;
    this.texts = trace.texts.map(shown);
    this.bodies = trace.bodies;
    this.nodes = [...(clients ? ["clients"] : []), ...trace.nodes.map(shown)];
    const names = this.named ? this.texts : this.texts.map(messageName);
    this.messages = rowsOf(trace, "messages").map(
      ({ from, to, number, sent, arrived, lost, text, because, body, line, arrivalLine, quiet }, i) => ({
        i,
        from: from + clients,
        to: to + clients,
        number,
        sent: at(sent),
        arrived: at(arrived),
        lost: lost === 1,
        text: this.texts[text],
        because: this.texts[because],
        name: names[text],
        body,
        line,
        arrivalLine,
        late: false,
        quiet: quiet === 1,
        hidden: false,
      }),
    );
    this.exchanges = rowsOf(trace, "exchanges").map(({ operation, node, time, answer, text, body, line, session, request }) => ({
      op: operation < 0 ? -1 : history.at(operation),
      node: node + clients,
      at: at(time),
      answer: answer === 1,
      text: this.texts[text],
      body,
      line,
      session,
      request,
    }));
    this.notes = rowsOf(trace, "notes")
      .filter(({ what }) => this.texts[what] !== "logged")
      .map(({ node, time, what, operation, text, line, leads }) => ({
        node: node + clients,
        line,
        leads,
        at: at(time),
        what: this.texts[what],
        op: operation < 0 ? -1 : history.at(operation),
        text: this.texts[text],
      }));
    this.faults = trace.faults.map(({ from, until, text, label }) => ({
      from: at(from),
      until: at(until),
      text: shown(text),
      label: shown(label),
    }));
    this.gaps = rowsOf(trace, "gaps").map(({ part, from, until, firstLine, lastLine, count }) => ({
      part: ["events", "bodies", "logs"][part],
      from: at(from),
      until: at(until),
      firstLine,
      lastLine,
      count,
    }));
    this.eventGaps = this.gaps.filter((gap) => gap.part === "events");
    this.missed = trace.missed.map((m) => ({
      read: history.at(m.read),
      write: history.at(m.write),
      message: m.message,
      acknowledged: at(m.acknowledged),
      answered: at(m.answered),
      applied: at(m.applied),
    }));
    this.lookForLate();
    this.separateEvents();
    for (const { message } of this.missed) if (message >= 0) this.messages[message].quiet = false;
    this.quietCount = this.messages.filter((message) => message.quiet).length;
    this.addClients();
    this.sent = Float64Array.from(this.messages.map((message) => message.sent));
    this.join();
    this.intervals();
    this.drawnNotes = this.notes.filter((note) => note.what === "view" || note.what === "applied");
    this.drawnNoteTimes = Float64Array.from(this.drawnNotes, (note) => note.at);
    const ends = [
      this.sent[0],
      this.sent.at(-1),
      this.messages.at(-1)?.arrived,
      ...this.eventGaps.flatMap((gap) => [gap.from, gap.until]),
    ].filter(Number.isFinite);
    this.span = ends.length ? [Math.min(...ends), Math.max(...ends)] : [];
  }

  /** Gives every event a time of its own. Those of one microsecond move apart in the order of their lines, so that none hides another. */
  separateEvents() {
    const events = [];
    for (const message of this.messages) {
      events.push({ of: message, field: "sent", at: message.sent, line: message.line });
      if (isFinite(message.arrived)) events.push({ of: message, field: "arrived", at: message.arrived, line: message.arrivalLine });
    }
    for (const one of [...this.exchanges, ...this.notes]) events.push({ of: one, field: "at", at: one.at, line: one.line });
    events.sort((a, b) => a.at - b.at || a.line - b.line);
    for (let first = 0, end = 0; first < events.length; first = end) {
      while (events[end]?.at === events[first].at) end++;
      for (let i = first, share = 0; i < end; i++) {
        // a duplicate is sent with its original
        if (i === first || events[i].line !== events[i - 1].line) share = (i - first + 1) / (end - first + 1);
        events[i].of[events[i].field] += share * this.instant;
      }
    }
    this.longest += this.instant;
  }

  /** Requests and replies become messages too. */
  addClients() {
    const before = [...this.messages],
      client = this.clientNode;
    for (const { op, node, at, answer, text, body, line, session, request } of this.exchanges) {
      const name = this.named ? text : messageName(text);
      this.messages.push({
        from: answer ? node : client,
        to: answer ? client : node,
        sent: at,
        arrived: at,
        lost: false,
        name,
        text,
        body,
        line,
        client: true,
        op,
        session,
        request,
      });
    }
    this.messages.sort((a, b) => a.sent - b.sent).forEach((message, i) => (message.i = i));
    for (const missed of this.missed) missed.message = before[missed.message]?.i ?? -1;
  }

  /** What a message says after its name: JSON, or plain text. */
  bodyOf(message) {
    return this.named
      ? this.bodies[message.body]
      : message.client
        ? message.text
        : message.text.slice(message.name.length).replace(/^:? /, "");
  }
  nodeName(node) {
    return this.nodes[node] ?? "clients";
  }

  lookForLate() {
    const took = Float64Array.from(this.messages.filter((m) => !m.lost && isFinite(m.arrived)).map((m) => m.arrived - m.sent)).sort();
    this.typical = took[took.length >> 1] || 0;
    this.longest = took[took.length - 1] || 0;
    const ahead = new Map();
    for (let i = this.messages.length - 1; i >= 0; i--) {
      const message = this.messages[i],
        link = message.from * 4096 + message.to;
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
    const { line, size } = this.history; // one request may be several operations
    for (let op = 1; this.named && op < size; op++)
      if (line[op] && line[op] === line[op - 1] && this.exchangesOf.has(op - 1)) this.exchangesOf.set(op, this.exchangesOf.get(op - 1));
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
    const stopped = new Map(),
      leads = new Map();
    const stepDown = (node, at) => {
      if (!leads.has(node)) return;
      this.leading.push({ node, from: leads.get(node).at, until: at, text: leads.get(node).text });
      leads.delete(node);
    };
    for (const note of this.notes) {
      if (note.what === "stopped") (stopped.set(note.node, note.at), stepDown(note.node, note.at));
      if (note.what === "started" && stopped.has(note.node))
        (this.down.push({ node: note.node, from: stopped.get(note.node), until: note.at }), stopped.delete(note.node));
      if (note.what === "steps-down" || note.leads === 0) stepDown(note.node, note.at);
      if ((note.what === "leads" || note.leads === 1) && !leads.has(note.node)) leads.set(note.node, note);
    }
    for (const [node, from] of stopped) this.down.push({ node, from, until: Infinity });
    for (const node of [...leads.keys()]) stepDown(node, Infinity);
  }

  /** What of the trace concerns some operations: their exchanges, what their writes became, the messages that explain what they missed. */
  about(subject) {
    const wanted = new Set(subject.focus),
      messages = new Set();
    if (this.named)
      return { ops: wanted, messages: new Set(this.clientMessages(subject).map((message) => message.i)), at: subject.at ?? null };
    for (const missed of this.missed)
      if (wanted.has(missed.read) && wanted.has(missed.write) && missed.message >= 0) messages.add(missed.message);
    for (const missed of this.missed)
      if (messages.size === 0 && wanted.has(missed.read) && missed.message >= 0) messages.add(missed.message);
    return { ops: wanted, messages, at: null };
  }
  /** The times that an order scale should keep apart for them. */
  times({ ops, messages, at, diagram }) {
    if (diagram) return this.diagramTimes().concat(at ?? [], this.span);
    const times = [];
    for (const op of ops) for (const exchange of this.exchangesOf.get(op) || []) times.push(exchange.at);
    for (const op of ops) for (const note of this.notesOf.get(op) || []) if (note.what === "applied") times.push(note.at);
    for (const i of messages) {
      times.push(this.messages[i].sent);
      if (isFinite(this.messages[i].arrived)) times.push(this.messages[i].arrived);
    }
    const low = Math.min(...times),
      high = Math.max(...times);
    for (const fault of this.faults) for (const at of [fault.from, fault.until]) if (at > low && at < high) times.push(at);
    for (const down of this.down) for (const at of [down.from, down.until]) if (at > low && at < high) times.push(at);
    for (const lead of this.leading) if (lead.from > low && lead.from < high) times.push(lead.from);
    return times.slice(0, 4000);
  }
}

function messageName(text) {
  return text.split(/[ {]/, 1)[0];
}

function push(map, key, value) {
  const known = map.get(key);
  if (known) known.push(value);
  else map.set(key, [value]);
}
