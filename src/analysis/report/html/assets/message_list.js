// Messages: the list of those in view, the filter, and one message opened. A body is a node's text and stays text.

const MESSAGE_ROWS = 80,
  BODY_PREVIEW = 100,
  SHORT_JSON = 28;

function jsonTokens(json) {
  return json.match(/"(?:[^"\\]|\\.)*"?|[{}[\],:]|[^\s"{}[\],:]+/g) || [];
}

/** JSON with a member on each line. It is never parsed, so large numbers keep their digits and a body that was cut still shows. */
function indentedJson(json) {
  const tokens = jsonTokens(json),
    open = [];
  const newline = () => "\n" + "  ".repeat(Math.min(open.length, 20));
  // An array of numbers and strings stays on one line, and so does whatever is short, apart from the body itself.
  const flat = (i) => {
    if (i === 0 || open.at(-1)) return i > 0;
    let plain = tokens[i] === "[",
      length = 0;
    for (let depth = 1; depth > 0 && ++i < tokens.length && (plain || length <= SHORT_JSON); length += tokens[i].length) {
      if (tokens[i] === "[" || tokens[i] === "{") (depth++, (plain = false));
      else if (tokens[i] === "]" || tokens[i] === "}") depth--;
    }
    return plain || length <= SHORT_JSON;
  };
  return tokens
    .map((token, i) => {
      if (token === "{" || token === "[") return (open.push(flat(i)), token + (open.at(-1) ? "" : newline()));
      if (token === "}" || token === "]") return (open.pop() ? "" : newline()) + token;
      if (token === ",") return open.at(-1) ? ", " : "," + newline();
      return token === ":" ? ": " : shown(token);
    })
    .join("");
}

/** A test of messages. All words of the query have to fit, and a word after a minus must not. */
function messageTest(trace, query) {
  const at = (end, names) => (message) => names.includes(trace.nodeName(message[end]).toLowerCase());
  const fields = {
    type: (names) => (message) => names.includes(message.name.toLowerCase()),
    from: (names) => at("from", names),
    to: (names) => at("to", names),
    node: (names) => (message) => at("from", names)(message) || at("to", names)(message),
    is: (names) => (message) => names.some((name) => (name === "lost" || name === "late") && message[name]),
  };
  const tests = (query.toLowerCase().match(/\S+/g) || []).map((word) => {
    const [, minus, field, rest] = /^(-(?=\D))?(?:(type|from|to|node|is):)?(.*)$/s.exec(word);
    const escaped = rest.replace(/[^\w]/g, "\\$&"),
      pattern = new RegExp(/^\d+$/.test(rest) ? `(?<!\\w)${rest}(?!\\d)` : escaped, "i");
    const test = field ? fields[field](rest.split(",")) : (message) => pattern.test(message.name) || pattern.test(trace.bodyOf(message));
    return minus ? (message) => !test(message) : test;
  });
  return (message) => tests.every((test) => test(message));
}

function messageRoute(trace, message) {
  const client = () =>
    trace.named ? `worker ${message.session}` : message.op >= 0 ? trace.history.processText(message.op) : `client ${message.session}`;
  const name = (node) => (message.client && node === trace.clientNode ? client() : trace.nodes[node]);
  return `${isolated(name(message.from))} → ${isolated(name(message.to))}`;
}

function messageFate(history, message) {
  if (message.lost) return `lost: ${message.because}`;
  return message.client
    ? ""
    : isFinite(message.arrived)
      ? `took ${history.duration(Math.round(message.arrived - message.sent))}`
      : "in flight";
}

function messageDetails(page, i) {
  const { history, trace } = page,
    message = trace.messages[i],
    body = trace.bodyOf(message),
    arrives = !message.lost && isFinite(message.arrived);
  const facts = [
    `at ${history.time(message.sent)} ${history.timeUnit}`.trim(),
    messageFate(history, message),
    message.late &&
      (message.overtaken
        ? "late: overtaken by a later message on this link"
        : `late compared with the median delay of ${history.duration(trace.typical)}`),
    !message.client && !trace.named && `message ${message.number} on this link`,
    `line ${message.line} of the trace`,
  ];
  return [
    h("h3", {}, quoted(message.name, "op"), " ", h("span", { class: "sub" }, messageRoute(trace, message))),
    h("p", { class: "sub" }, facts.filter(Boolean).join(", "), message.op >= 0 ? [", ", opLink(page, message.op)] : null),
    (trace.carried.get(i) || []).map(({ write, read }) =>
      h(
        "p",
        { class: "cause" },
        arrives ? "It delivered " : "It would have delivered ",
        opLink(page, write, history.full(write)),
        ", which was missed by ",
        opLink(page, read, history.full(read)),
        ".",
      ),
    ),
    body ? h("pre", { class: "body" }, trace.named || body.startsWith("{") ? indentedJson(body) : body) : null,
    !body && trace.named ? h("p", { class: "sub" }, "This page does not include the message body.") : null,
    body.endsWith("…") ? h("p", { class: "sub" }, "The body is truncated here; the trace contains all of it.") : null,
  ];
}

function messageTooltip(page, i) {
  const { history, trace } = page,
    message = trace.messages[i],
    body = trace.bodyOf(message);
  return [
    h("strong", {}, quoted(message.name)),
    h(
      "div",
      { class: "sub" },
      [messageRoute(trace, message), messageFate(history, message), message.late && "late"].filter(Boolean).join(", "),
    ),
    h("div", {}, quoted(shown(body.slice(0, 300)) + (body.length > 300 ? "…" : ""), "says")),
  ];
}

/** The panel beside the details: the messages or the operations, and the filter of messages. */
class MessageList {
  constructor(page) {
    this.page = page;
    const counts = new Map();
    for (const { name } of page.trace.messages) counts.set(name, (counts.get(name) || 0) + 1);
    const types = [...counts].sort((a, b) => b[1] - a[1]).slice(0, 100);
    const options = (sign, word) => types.map(([name, n]) => h("option", { value: sign + name }, `${word} ${name} (${grouped(n)})`));
    this.types = h(
      "select",
      { "aria-label": "Message types", onchange: () => page.filterMessages() },
      h("option", { value: "" }, "all types"),
      options("+", "only"),
      options("-", "all but"),
    );
    this.search = h("input", {
      type: "search",
      placeholder: "filter: node:n1 -type:read 42",
      "aria-label": "Filter messages",
      oninput: whenQuiet(() => page.filterMessages(), 200),
    });
    this.rows = h("div", { class: "messages", tabindex: 0, role: "region", "aria-label": "Messages as a table" });
    const panels = [["messages", "messages"], ...(page.history.size ? [["table", "operations"]] : [])];
    this.element = h(
      "div",
      { class: "lists" },
      h(
        "div",
        { class: "toolbar" },
        page.choice("list", "List", panels, (name) => this.show(name)),
        this.types,
        this.search,
      ),
      this.rows,
      page.table,
    );
    this.show(page.trace.named ? "messages" : "table");
    this.apply();
  }

  show(name) {
    this.element.dataset.list = name;
    this.page.choices.list(name);
  }

  /** Hides the messages that do not fit, and the quiet ones unless the reader asks for them. */
  apply() {
    const { trace } = this.page,
      type = this.types.value,
      quiet = this.page.quiet || type[0] === "+",
      test = messageTest(trace, this.search.value);
    this.hidden = 0;
    for (const message of trace.messages) {
      message.hidden = (type !== "" && (message.name === type.slice(1)) !== (type[0] === "+")) || !test(message);
      if (message.hidden) this.hidden++;
      message.hidden ||= message.quiet && !quiet;
    }
    const note = trace.quietCount && !quiet ? `Hidden: ${count(trace.quietCount, "heartbeat or repeat", "heartbeats and repeats")}.` : "";
    replace(
      this.page.hiddenNote,
      note && [
        note,
        " ",
        h("button", { type: "button", class: "link", title: "Heartbeats (h)", onclick: () => this.page.setTrace("all") }, "show"),
      ],
    );
    this.element.classList.toggle("filtered", this.hidden > 0);
  }

  /** Lists the messages in view; of many, those around the chosen message or operation. */
  fill() {
    const { page } = this,
      { history, trace, timeline } = page,
      chosen = timeline.chosen?.message;
    const all = timeline.trace ? timeline.messagesInView() : [],
      op = timeline.chosen?.op;
    const place = all.findIndex((message) => message.i === chosen || (op !== undefined && message.op === op));
    const first = clamp((place < 0 ? all.length >> 1 : place) - MESSAGE_ROWS / 2, 0, Math.max(0, all.length - MESSAGE_ROWS));
    const focused = this.rows.contains(document.activeElement) ? document.activeElement.closest("tr")?.dataset.message : null;
    const rows = all.slice(first, first + MESSAGE_ROWS).map((message) =>
      h(
        "tr",
        {
          "data-message": message.i,
          class: message.lost ? "lost" : null,
          "aria-selected": message.i === chosen ? "true" : null,
          onclick: () => page.goMessage(message.i),
        },
        h("td", { class: "number" }, history.time(message.sent)),
        h("td", {}, messageRoute(trace, message)),
        h("td", {}, h("button", { type: "button", class: "link" }, quoted(message.name)), message.lost ? " lost" : null),
        h("td", {}, quoted(shown(trace.bodyOf(message).slice(0, BODY_PREVIEW)), "says")),
      ),
    );
    const amount = rows.length < all.length ? `${rows.length} of ${grouped(all.length)}` : grouped(rows.length);
    const hidden = this.hidden
      ? `; the filter hides ${grouped(this.hidden)} of the ${count(trace.messages.length, "message")} on this page`
      : "";
    replace(this.rows, h("table", { class: "plain" }, h("caption", {}, `Messages in view: ${amount}${hidden}`), h("tbody", {}, rows)));
    rows
      .find((row) => row.dataset.message === focused)
      ?.querySelector("button")
      .focus({ preventScroll: true });
    const row = rows[place - first],
      { scrollTop, clientHeight } = this.rows;
    if (row && (row.offsetTop < scrollTop + 20 || row.offsetTop > scrollTop + clientHeight - 24))
      this.rows.scrollTop = row.offsetTop - clientHeight / 2;
  }

  /** The message after or before the chosen one that the filter leaves, or the first or last in view; -1 if there is none. */
  neighbour(by) {
    const { trace, timeline } = this.page;
    const edge = lowerBound(trace.sent, timeline.timeAt(by > 0 ? timeline.gutter : timeline.width));
    let i = timeline.chosen?.kind === "message" ? timeline.chosen.message + by : edge + Math.min(by, 0);
    while (trace.messages[i]?.hidden) i += by;
    return trace.messages[i] ? i : -1;
  }
}
