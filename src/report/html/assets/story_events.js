// A run of servers as one list of events in the order of time: operations, log lines, messages and faults. Column 0 is the clients', and node i has column i + 1.
//
// Each event knows the state of every node just after it. A node leads from the line in which it says so until it says otherwise, stops, or another node says so.

const ALL_COLUMNS = -1;
const GIVES_UP_LEAD = /step(?:ped|ping|s)? down|bec[ao]m\w* (?:an? )?(?:follower|candidate)|entering follower state|leader -> follower|lost leadership/i;
const OF_COMMAND = "command ";  // begins the output of a fault's command, which is no line of the node
const LOG_TIME = /(?:\d{4}[-/]\d\d[-/]\d\d[T ])?\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z| UTC|[+-]\d\d:?\d\d)? ?/;
const FOLD_FROM = 30, FOLD_KEEPS_FIRST = 4, FOLD_KEEPS_LAST = 10;  // usual events in a row
const LATE_FROM_MS = 10, ANSWER_MAX = 30;

/** A log line without the server's own clock. Of a line in JSON, the level and the message come first. */
function logGist(line) {
  const json = parsedJson(line), said = json?.msg ?? json?.message;
  if (typeof said !== "string") return line.slice(0, 60).replace(LOG_TIME, "") + line.slice(60);
  const others = line.slice(line.indexOf(JSON.stringify(said)) + JSON.stringify(said).length).replace(/^,|}$/g, "");
  return `${json.level ?? json.s ?? ""} ${said} ${line.includes(JSON.stringify(said)) ? others : ""}`.trim();
}

/** "append 12 to k1", without what it was answered. */
function requestWords(history, op) {
  const kind = history.kind[op], key = history.keyText(op), value = history.valueText(history.value[op]), word = history.word(op);
  if (history.transactional || "*S".includes(kind)) return history.unitLabel(history.unit[op]);
  if (kind === "C") return `${word} ${key} from ${history.valueText(history.expected[op])} to ${value}`;
  return ("RQODLF".includes(kind) ? `${word} ${key}` : `${word} ${value}${key && ("XH".includes(kind) ? " in " : " to ") + key}`).trim();
}

class Story {
  constructor(history) {
    const { trace } = history.document, base = Number(history.base);
    this.history = history;
    this.trace = trace;
    this.at = (time) => (time === null ? Infinity : time - base);
    this.from = this.at(trace.from);
    this.until = Math.max(this.from + 1, this.at(trace.until));
    this.millisecond = trace.microsecond * 1000;
    this.columns = ["clients", ...trace.nodes.map(shown)];
    this.events = [{ kind: "note", column: ALL_COLUMNS, at: this.from, line: -1, text: trace.named ? "The run begins" : "The history begins; the servers have started before" }];
    this.nodesOf = new Map();  // by operation
    this.addNotes();
    this.addFaults();
    this.addMessages();
    this.addOperations();
  }

  /** Call it once, when all events are there and those of the failure are marked. */
  finish() {
    this.events.sort((a, b) => a.at - b.at || a.line - b.line).forEach((event, i) => (event.i = i));
    this.followStates();
    this.joinCallsAndAnswers();
    if (this.trace.comparedWith) this.foldUsual();
  }

  /** "3.642 s" */
  time(at) {
    return `${(Math.floor((at - this.from) / this.millisecond) / 1000).toFixed(3)} s`;
  }
  duration(length) {
    const ms = length / this.millisecond;
    return ms >= 1000 ? `${(ms / 1000).toFixed(2)} s` : `${Number(ms.toPrecision(2))} ms`;
  }
  add(event) {
    return this.events[this.events.push(event) - 1];
  }

  addNotes() {
    const { trace, history } = this, seen = new Set();
    const toldEnds = new Set(trace.faults.filter((fault) => trace.texts[fault[3]] === "end").map((fault) => fault[7] + 1));  // the lines after them
    for (const [node, time, what, operation, text, line, leads, quoted, unusual] of trace.notes) {
      const said = trace.texts[text], event = { kind: "fault", column: node + 1, at: this.at(time), line, leads: leads === 1 };
      const isFirst = !seen.has(node);
      switch (trace.texts[what]) {
        case "logged": this.add({ ...event, kind: "log", raw: said, marked: quoted === 1, unusual }); break;
        case "completed": push(this.nodesOf, history.at(operation), node + 1); break;
        case "started": seen.add(node), this.add({ ...event, down: false, silent: isFirst && !event.leads, text: event.leads ? "leads, by its log" : "starts" }); break;
        case "stopped": this.add({ ...event, down: true, silent: toldEnds.has(line), text: said || (trace.named ? "is killed" : "crashes"), exit: said !== "" }); break;
        case "power-failed": this.add({ ...event, text: said ? `power fails; the disk loses ${said}` : "power fails; the disk loses nothing", loss: said !== "" }); break;
        case "damaged": this.add({ ...event, text: `${said} is damaged`, loss: true }); break;
      }
    }
    for (const [part, from, until, firstLine, lastLine, amount] of trace.gaps) {
      const what = count(amount, ...[["message"], ["body of a message", "bodies of messages"], ["log line"]][part]);
      this.add({ kind: "gap", column: ALL_COLUMNS, at: this.at(from), line: firstLine, text: `This page lacks ${what} from here to ${this.time(this.at(until))}. Lines ${firstLine} to ${lastLine} of the trace have them.` });
    }
  }

  addFaults() {
    const { texts, faults } = this.trace, roundsBegin = new Set(faults.filter((fault) => texts[fault[3]] === "round").map(([from]) => from));
    this.rounds = [];
    this.otherFaults = [];  // those that no node's state shows
    for (const [from, until, text, kindText, nodes, round, line, endLine] of faults) {
      const kind = texts[kindText], name = faultName({ text: texts[text] }), columns = nodes.map((node) => node + 1);
      const state = kind === "pause" ? "paused" : kind === "round" || kind === "partition" ? "cut" : null;
      const add = (at, place, by, said, more) => {
        const event = { kind: "fault", at: this.at(at), line: place, text: said, silent: !said, state, by, ...more };
        if (state === "cut" || columns.length === 0) return [this.add({ ...event, column: ALL_COLUMNS, of: columns })];
        return columns.map((column) => this.add({ ...event, column, of: [column] }));
      };
      const talking = listed(this.columns.filter((_, column) => column > 0 && !columns.includes(column)));
      const [begins, ends] = kind === "round" ? [round ? `${talking} can talk` : "no node hears another", roundsBegin.has(until) ? "" : "all nodes can talk"]
        : kind === "pause" ? [name.includes(", so that") ? "is paused, so that the others are needed" : "is paused", "resumes"]
        : kind === "crash" ? ["", ""] : [name, / at \d+$/.test(texts[text]) || ["restart", "upgrade", "rollback"].includes(kind) ? "" : `ends: ${name}`];
      const [first] = add(from, line, 1, begins, round ? { kind: "round", round } : {});
      if (until !== null) add(until, endLine, -1, ends);
      if (round) this.rounds.push({ event: first, from: this.at(from), until: this.at(until) });
      else if (!["round", "pause", "crash", "outcome", "end"].includes(kind)) this.otherFaults.push({ name, from: this.at(from), until: this.at(until) });
    }
  }

  /** A message stands where it is sent. One that took long also stands where it arrives. */
  addMessages() {
    const { texts, bodies, messages, exchanges, named } = this.trace;
    const between = messages.map(([from, to, , sent, arrived, lost, text, because, body, line, arrivalLine, binary]) => (
      { from: from + 1, to: to + 1, sent: this.at(sent), arrived: this.at(arrived), lost: lost === 1, because: texts[because], name: texts[text], body: bodies[body], binary: binary === 1, typed: named, line, arrivalLine }));
    findHeartbeats(between, this.millisecond);
    const took = Float64Array.from(between.filter((one) => !one.lost), (one) => one.arrived - one.sent).sort();
    const late = Math.max(LATE_FROM_MS * this.millisecond, LATE * took[took.length >> 2]);
    for (const message of between) {
      this.add({ kind: "message", column: message.from, at: message.sent, line: message.line, message });
      if (!message.lost && isFinite(message.arrived) && message.arrived - message.sent > late)
        this.add({ kind: "message", column: message.to, at: message.arrived, line: message.arrivalLine, message, arrives: true });
    }
    for (const [operation, node, time, answer, text, body, line] of exchanges) {
      const at = this.at(time), [from, to] = answer ? [node + 1, 0] : [0, node + 1];
      this.add({ kind: "message", column: from, at, line, message: { from, to, sent: at, arrived: at, name: texts[text], body: bodies[body], typed: true, line } });
      if (!answer && operation >= 0) push(this.nodesOf, this.history.at(operation), node + 1);
    }
    this.heartbeats = between.filter((message) => message.quiet).length;
  }

  addOperations() {
    const { history } = this, { microsecond } = this.trace, coarse = (at) => at - ((at - this.from) % microsecond);  // as the trace counts
    this.calls = Array.from(history.first, (op) => {
      const call = this.add({ kind: "operation", column: 0, at: coarse(history.call[op]), line: 0, op });
      if (isFinite(history.end[op])) call.answer = this.add({ kind: "operation", column: 0, at: coarse(history.end[op]), line: Number.MAX_SAFE_INTEGER, op, ends: true });
      return call;
    });
  }

  /** Gives each event the nodes' states as class names, and collects the spans of time in which they held. */
  followStates() {
    const nodes = this.columns.map(() => ({ down: 0, paused: 0, cut: 0, leads: 0 })), since = new Map();
    let states = nodes.map(() => "");
    this.spans = [];
    for (const event of this.events) {
      const own = nodes[event.column], givesUp = event.kind === "log" && own.leads && !event.leads && !event.raw.startsWith(OF_COMMAND) && GIVES_UP_LEAD.test(event.raw);
      if (event.leads) nodes.forEach((node) => (node.leads = Number(node === own)));
      if (event.down !== undefined) own.down = Number(event.down);
      if (event.down || givesUp) own.leads = 0;
      for (const column of event.state ? event.of : []) nodes[column][event.state] += event.by;
      if (event.leads || event.state || event.down !== undefined || givesUp) {
        states = nodes.map((node, column) => Object.keys(node).filter((state) => {
          const key = `${column} ${state}`;
          if (node[state] > 0 && !since.has(key)) since.set(key, this.spans[this.spans.push({ column, state, from: event.at, until: this.until }) - 1]);
          if (node[state] <= 0 && since.has(key)) (since.get(key).until = event.at), since.delete(key);
          return node[state] > 0;
        }).join(" "));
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
    let stretch = [];
    const end = () => {
      const folded = stretch.length >= FOLD_FROM ? stretch.slice(FOLD_KEEPS_FIRST, -FOLD_KEEPS_LAST) : [];
      const fold = { ...folded[0], kind: "fold", column: ALL_COLUMNS, counts: this.columns.map(() => 0) };
      for (const event of folded) (event.fold = fold), fold.counts[event.column]++;
      stretch = [];
    };
    for (const event of this.events) {
      if (event.silent || event.kind === "message") continue;
      if ((event.kind === "log" || event.kind === "operation") && !event.marked && !event.unusual && !event.leads) stretch.push(event);
      else end();
    }
    end();
  }

  linkOf({ from, to }) {
    return `${this.columns[from]} → ${this.columns[to]}`;
  }

  /** What its row says. */
  textOf(event) {
    return (event.said ??= event.kind === "log" ? shown(logGist(event.raw).replaceAll("\t", " ")) : event.kind === "operation" ? this.operationText(event) : event.message ? messageGist(event.message) : shown(event.text));
  }

  /** A long answer loses its middle, unless the failure is about it. */
  operationText({ op, ends, marked }, answerMax = marked ? Infinity : ANSWER_MAX) {
    const { history } = this, outcome = history.outcome[op], nodes = this.nodesOf.get(op)?.map((column) => this.columns[column]);
    const asked = `${isolated(history.processText(op))}: ${requestWords(history, op)}${nodes ? `, sent to ${listed(nodes)}` : ""}`;
    if (!ends) return `${asked} … ${outcome === "u" ? "never answered" : ""}`.trimEnd();
    const hasValue = outcome === "o" && !history.transactional && "RQO".includes(history.kind[op]);
    const answer = hasValue ? history.valueText(history.value[op]) : history.outcomeWord(op);
    return `${asked} → ${answer.length <= answerMax ? answer : `${answer.slice(0, answerMax / 3).replace(/,\d*$/, ",")}…${answer.slice(-answerMax / 2).replace(/^\d*,/, ",")}`}`;
  }

  /** Whether a regular expression matches anything that the event holds. */
  matches(event, pattern) {
    const { message } = event;
    if (!message) return pattern.test(event.raw ?? (event.kind === "operation" ? this.operationText(event, Infinity) : event.text));
    return pattern.test(`${this.linkOf(message)} ${message.name}`) || pattern.test(bytesOf(message)) || (message.binary && pattern.test(hexOf(bytesOf(message))));
  }
}
