// A run of servers as one list of events in the order of time: operations, log lines, messages and faults. Column 0 is the clients', and
// node i has column i + 1.
//
// Each event knows the state of every node just after it. The program has decided what is marked (story.cpp).

const ALL_COLUMNS = -1;
const LOG_TIME = /^\[?(?:\d{4}[-/]\d\d[-/]\d\d[T ])?\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z| UTC|[+-]\d\d:?\d\d)?\]? /;
const FOLD_FROM = 30,
  FOLD_KEEPS_FIRST = 4,
  FOLD_KEEPS_LAST = 10; // usual events in a row
const ANSWER_MAX = 30;
const MESSAGE_FAULTS = ["loss", "duplication", "reordering"];

/** A log line without the time at its start. Of a line in JSON, the message comes first. */
function logGist(line) {
  const json = parsedJson(line),
    name = ["msg", "message"].find((one) => typeof json?.[one] === "string");
  if (!name) return line.replace(LOG_TIME, "");
  const member = new RegExp(`"${name}": ?${JSON.stringify(json[name]).replace(/\W/g, "\\$&")},? ?`);
  if (line.split(member).length !== 2) return line;
  return `${json[name]} ${line.replace(member, "").replace(/^{|,? ?}$/g, "")}`.trim();
}

/** "append 12 to k1", without what it was answered. */
function requestWords(history, op) {
  const kind = history.kind[op],
    key = history.keyText(op),
    value = history.valueText(history.value[op]),
    word = history.word(op);
  if (history.transactional || "*S".includes(kind)) return history.unitLabel(history.unit[op]);
  if (kind === "C") return `${word} ${key} from ${history.valueText(history.expected[op])} to ${value}`;
  return ("RQODLF".includes(kind) ? `${word} ${key}` : `${word} ${value}${key && ("XH".includes(kind) ? " in " : " to ") + key}`).trim();
}

class Story {
  constructor(history) {
    const { trace } = history.document,
      base = Number(history.base);
    this.history = history;
    this.trace = trace;
    this.at = (time) => (time === null ? Infinity : time - base);
    this.from = this.at(trace.from);
    this.until = Math.max(this.from + 1, this.at(trace.until));
    this.millisecond = trace.microsecond * 1000;
    this.marks = history.document.story;
    const delay = this.marks.usualDelay / this.millisecond;
    this.decimals = delay > 0 ? clamp(3 + Math.ceil(Math.log10(2 / delay)), 3, 6) : 3;
    this.columns = ["clients", ...trace.nodes.map(shown)];
    this.events = [
      {
        kind: "note",
        column: ALL_COLUMNS,
        at: this.from,
        line: -1,
        text: trace.named ? "The run begins" : "The history begins; the servers are already running",
      },
    ];
    this.nodesOf = new Map(); // by operation
    this.addNotes();
    this.addFaults();
    this.addMessages();
    this.addOperations();
    this.byLine = new Map(this.events.filter((event) => event.kind !== "gap").map((event) => [event.line, event]));
  }

  /** Call it once, when all events are there and those of the failure are marked. */
  finish() {
    this.events.sort((a, b) => a.at - b.at || a.line - b.line).forEach((event, i) => (event.i = i));
    this.followStates();
    this.joinCallsAndAnswers();
    if (this.trace.comparedWith) this.foldUsual();
  }

  /** Shows or hides the marks of the places where the failure's values appear. */
  showCarriers(isShown) {
    for (const carrier of this.marks.carriers.toReversed()) {
      const event = this.byLine.get(carrier.line);
      (event.message ?? event).carrier = isShown ? carrier : undefined;
      delete event.said;
    }
  }

  /** "3.642 s", with enough digits to tell when a message is sent from when it arrives. */
  time(at) {
    const step = this.trace.microsecond * 10 ** (6 - this.decimals);
    return `${(Math.floor((at - this.from) / step) / 10 ** this.decimals).toFixed(this.decimals)} s`;
  }
  duration(length) {
    const ms = length / this.millisecond;
    return ms >= 1000 ? `${(ms / 1000).toFixed(2)} s` : `${Number(ms.toPrecision(2))} ms`;
  }
  add(event) {
    return this.events[this.events.push(event) - 1];
  }

  addNotes() {
    const { trace, history } = this,
      seen = new Set();
    // the lines after them
    const toldEnds = new Set(trace.faults.filter((fault) => fault.kind === "end").map((fault) => fault.endLine + 1));
    for (const { node, time, what, operation, text, line, leads, quoted, unusual, label, precededBy, body } of rowsOf(trace, "notes")) {
      const said = trace.texts[text],
        event = { kind: "fault", column: node + 1, at: this.at(time), line, leads: leads === 1, stepsDown: leads === 0, precededBy };
      const isFirst = !seen.has(node);
      switch (trace.texts[what]) {
        case "logged":
          this.add({ ...event, kind: "log", raw: said, marked: quoted === 1, unusual });
          break;
        case "completed":
          push(this.nodesOf, history.at(operation), node + 1);
          break;
        case "started":
          (seen.add(node),
            this.add({
              ...event,
              down: false,
              silent: isFirst && !event.leads,
              text: event.leads ? "is the leader, according to its log" : "starts",
            }));
          break;
        case "stopped":
          this.add({
            ...event,
            down: true,
            silent: toldEnds.has(line),
            text: said || trace.texts[label] || (trace.named ? "is killed" : "crashes"),
            exit: said !== "",
          });
          break;
        case "power-failed":
          this.add({
            ...event,
            text: said ? `power fails; the disk loses ${said}` : "power fails; the disk loses nothing",
            loss: said !== "",
            files: [parsedJson(trace.bodies[body])].flat().filter((one) => typeof one?.file === "string"),
          });
          break;
        case "member":
          this.add({ ...event, member: said, silent: said !== "doubtful", text: "a membership change begins for this node" });
          break;
        case "version":
          this.add({ ...event, version: shown(said), silent: true });
          break;
        case "damaged":
          this.add({ ...event, text: `${said} is damaged`, loss: true });
          break;
      }
    }
    for (const { part, from, until, firstLine, lastLine, count: amount } of rowsOf(trace, "gaps")) {
      const what = count(amount, ...[["message"], ["message body", "message bodies"], ["log line"]][part]);
      this.add({
        kind: "gap",
        column: ALL_COLUMNS,
        at: this.at(from),
        line: firstLine,
        text: `This page omits ${what} from here to ${this.time(this.at(until))}. ` + `See lines ${firstLine} to ${lastLine} of the trace.`,
      });
    }
  }

  addFaults() {
    const { faults } = this.trace,
      roundsBegin = new Set(faults.filter((fault) => fault.kind === "round").map(({ from }) => from));
    this.rounds = [];
    this.otherFaults = []; // those that no node's state shows
    for (const { from, until, label, because, kind, nodes, round, line, endLine } of faults) {
      if (MESSAGE_FAULTS.includes(kind) && this.trace.ofServers) continue; // their messages have rows
      const why = because && `, ${because}`,
        name = label + why,
        columns = nodes.map((node) => node + 1);
      const state = kind === "pause" ? "paused" : kind === "round" || kind === "partition" ? "cut" : null;
      const add = (at, place, by, said, more) => {
        const event = { kind: "fault", at: this.at(at), line: place, text: said, silent: !said, state, by, ...more };
        if (state === "cut" || columns.length === 0) return [this.add({ ...event, column: ALL_COLUMNS, of: columns })];
        return columns.map((column) => this.add({ ...event, column, of: [column] }));
      };
      const talking = listed(this.columns.filter((_, column) => column > 0 && !columns.includes(column)));
      const [begins, ends] =
        kind === "round"
          ? [round ? `${talking} can talk` : "all nodes are isolated", roundsBegin.has(until) ? "" : "all nodes can talk"]
          : kind === "pause"
            ? [`is paused${why}`, "resumes"]
            : kind === "crash"
              ? ["", ""]
              : [name, until - from <= this.trace.microsecond || ["restart", "upgrade", "rollback"].includes(kind) ? "" : `ends: ${name}`];
      const [first] = add(from, line, 1, begins, round ? { kind: "round", round } : {});
      if (until !== null) add(until, endLine, -1, ends);
      if (round) this.rounds.push({ event: first, from: this.at(from), until: this.at(until) });
      else if (!["round", "pause", "crash", "outcome", "end"].includes(kind))
        this.otherFaults.push({ name, from: this.at(from), until: this.at(until) });
    }
  }

  /** A message stands where it is sent. One that took long or crossed a restart also stands where it arrives. */
  addMessages() {
    const { texts, bodies, named } = this.trace,
      late = Math.max(this.millisecond, LATE * this.marks.usualDelay);
    const sentAt = new Set(); // lines of the trace
    this.messages = rowsOf(this.trace, "messages");
    for (const message of this.messages) {
      const { from, to, sent, arrived, because, text, body } = message;
      Object.assign(message, {
        from: from + 1,
        to: to + 1,
        sent: this.at(sent),
        arrived: this.at(arrived),
        because: texts[because],
        name: texts[text],
        body: bodies[body],
        typed: named,
      });
      const isCopy = sentAt.has(message.line);
      sentAt.add(message.line);
      message.late = !message.lost && isFinite(message.arrived) && message.arrived - message.sent > late;
      message.event = this.add({ kind: "message", column: message.from, at: message.sent, line: message.line, message });
      if (message.late || isCopy || message.senderRestart || message.receiverRestart)
        message.event = this.add({
          kind: "message",
          column: message.to,
          at: message.arrived,
          line: message.arrivalLine,
          message,
          arrives: true,
        });
    }
    for (const { operation, node, time, answer, text, body, line } of rowsOf(this.trace, "exchanges")) {
      const at = this.at(time),
        [from, to] = answer ? [node + 1, 0] : [0, node + 1];
      this.add({
        kind: "message",
        column: from,
        at,
        line,
        message: { from, to, sent: at, arrived: at, name: texts[text], body: bodies[body], typed: true, line },
      });
      if (!answer && operation >= 0) push(this.nodesOf, this.history.at(operation), node + 1);
    }
    this.heartbeats = this.messages.filter((message) => message.quiet).length;
  }

  addOperations() {
    const { history } = this,
      { microsecond } = this.trace,
      coarse = (at) => at - ((at - this.from) % microsecond); // as the trace counts
    this.calls = Array.from(history.first, (op) => {
      const call = this.add({ kind: "operation", column: 0, at: coarse(history.call[op]), line: 0, op });
      if (isFinite(history.end[op]))
        call.answer = this.add({
          kind: "operation",
          column: 0,
          at: coarse(history.end[op]),
          line: Number.MAX_SAFE_INTEGER,
          op,
          ends: true,
        });
      return call;
    });
  }

  /** Gives each event the nodes' states as class names, and collects the spans of time in which they held. */
  followStates() {
    const nodes = this.columns.map(() => ({ down: 0, paused: 0, cut: 0, leads: 0, led: 0, out: 0, doubtful: 0 })),
      since = new Map();
    let states = nodes.map(() => "");
    this.spans = [];
    for (const event of this.events) {
      const own = nodes[event.column];
      for (const node of event.leads ? nodes : [])
        Object.assign(node, { led: Number(node !== own && node.leads + node.led > 0), leads: Number(node === own) });
      if (event.down !== undefined) own.down = Number(event.down);
      if (event.down || event.stepsDown) own.leads = own.led = 0;
      if (event.member) Object.assign(own, { out: Number(event.member === "out"), doubtful: Number(event.member === "doubtful") });
      for (const column of event.state ? event.of : []) nodes[column][event.state] += event.by;
      if (event.leads || event.stepsDown || event.state || event.member || event.down !== undefined) {
        states = nodes.map((node, column) =>
          Object.keys(node)
            .filter((state) => {
              const key = `${column} ${state}`;
              if (node[state] > 0 && !since.has(key))
                since.set(key, this.spans[this.spans.push({ column, state, from: event.at, until: this.until }) - 1]);
              if (node[state] <= 0 && since.has(key)) ((since.get(key).until = event.at), since.delete(key));
              return node[state] > 0;
            })
            .join(" "),
        );
      }
      event.states = states;
    }
  }

  /** An operation during which nothing else but messages happened needs only the row of its answer. */
  joinCallsAndAnswers() {
    let before = null;
    for (const event of this.events) {
      if (event.silent || event.kind === "message") continue;
      if (before?.answer === event) before.silent = true;
      before = event;
    }
  }

  foldUsual() {
    const seen = new Set(),
      isRepeated = ({ column, raw }) => seen.size === seen.add(`${column} ${raw.replace(/\w*\d\w*/g, "#")}`).size;
    let stretch = [];
    const end = () => {
      const folded = stretch.length >= FOLD_FROM ? stretch.slice(FOLD_KEEPS_FIRST, -FOLD_KEEPS_LAST) : [];
      const fold = { ...folded[0], kind: "fold", column: ALL_COLUMNS, counts: this.columns.map(() => 0) };
      for (const event of folded) ((event.fold = fold), fold.counts[event.column]++);
      stretch = [];
    };
    for (const event of this.events) {
      if (event.silent || event.kind === "message") continue;
      const isUsual = event.kind === "operation" || (event.kind === "log" && isRepeated(event));
      if (isUsual && !event.marked && !event.unusual && !event.leads && !event.staysOpen) stretch.push(event);
      else end();
    }
    end();
  }

  linkOf({ from, to }) {
    return `${this.columns[from]} → ${this.columns[to]}`;
  }

  /** "arrives 3.642 s" */
  fateOf(message) {
    if (message.lost || !isFinite(message.arrived)) return message.lost ? "lost" : "never arrives";
    const holds = ({ column, from, until }) => column === message.to && from <= message.arrived && message.arrived < until;
    const state = this.spans.find((span) => holds(span) && (span.state === "paused" || span.state === "down"))?.state;
    const delay = message.late ? `takes ${this.duration(message.arrived - message.sent)}, ` : "";
    return `${delay}arrives ${this.time(message.arrived)}${state ? ` while ${this.columns[message.to]} is ${state}` : ""}`;
  }

  /** "sent before n0 restarted", for each end of the message that stopped or restarted while it was in flight. */
  crossingsOf({ senderRestart, receiverRestart }) {
    return [...new Set([senderRestart, receiverRestart])]
      .filter(Boolean)
      .map((line) => this.byLine.get(line))
      .map(({ column, down }) => `sent before ${this.columns[column]} ${down ? "stopped" : "restarted"}`);
  }

  /** The last message that reached a node before its log line, after the others that arrived at the same time. */
  messagesBefore({ precededBy }) {
    const last = precededBy && this.messages.find((message) => message.arrivalLine === precededBy);
    const cameWith = (one) => one.to === last.to && one.arrived === last.arrived && !one.lost && one.arrivalLine <= precededBy;
    return last ? this.messages.filter(cameWith).sort((a, b) => a.arrivalLine - b.arrivalLine) : [];
  }

  /** "log: last write at 7.0250 s, last completed sync at 6.9131 s" */
  damageText({ file, written, synced }) {
    const when = (time) => this.time(this.from + time * this.trace.microsecond);
    const write = Number.isInteger(written) ? `last write at ${when(written)}` : "time of the last write unknown";
    return `${shown(file)}: ${write}, ${Number.isInteger(synced) ? `last completed sync at ${when(synced)}` : "no completed sync"}`;
  }

  /** What its row says. */
  textOf(event) {
    return (event.said ??=
      event.kind === "log"
        ? shown(logGist(event.raw).replaceAll("\t", " "))
        : event.kind === "operation"
          ? this.operationText(event)
          : event.message
            ? messageGist(event.message)
            : shown(event.text));
  }

  /** A long answer loses its middle, unless the failure is about it. If an element is missing, only that place remains. */
  operationText({ op, ends, marked, gap }, answerMax = marked && !gap ? Infinity : ANSWER_MAX) {
    const { history } = this,
      outcome = history.outcome[op],
      nodes = this.nodesOf.get(op)?.map((column) => this.columns[column]);
    const asked = `${isolated(history.processText(op))}: ${requestWords(history, op)}${nodes ? `, sent to ${listed(nodes)}` : ""}`;
    if (!ends) return `${asked} … ${outcome === "u" ? "no response" : ""}`.trimEnd();
    const hasValue = outcome === "o" && !history.transactional && "RQO".includes(history.kind[op]);
    const answer = hasValue ? history.valueText(history.value[op]) : history.outcomeWord(op);
    if (gap && answer.length > answerMax) return `${asked} → ${shown(gap)}`;
    return `${asked} → ${answer.length <= answerMax ? answer : `${answer.slice(0, answerMax / 3).replace(/,\d*$/, ",")}…${answer.slice(-answerMax / 2).replace(/^\d*,/, ",")}`}`;
  }

  /** Whether a regular expression matches anything that the event holds. */
  matches(event, pattern) {
    const { message } = event;
    if (!message) return pattern.test(event.raw ?? (event.kind === "operation" ? this.operationText(event, Infinity) : event.text));
    return (
      pattern.test(`${this.linkOf(message)} ${message.name}`) ||
      pattern.test(bytesOf(message)) ||
      (message.binary && pattern.test(hexOf(bytesOf(message))))
    );
  }
}
