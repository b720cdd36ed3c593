// The story's table: time runs downward, and each event has a row. Rows come in blocks, and only the blocks near the view have elements.
// The others keep their measured or estimated height.

const BLOCK_ROWS = 50,
  ROW_HEIGHT = 20,
  RENDERED_BEYOND = 500; // the last two in pixels
const KNOWN_LISTED_MAX = 10;
const TEXT_WIDTH_MIN = 270; // a text covers further columns if its own is narrower

class StoryRows {
  /** `moved` is told the first and the last time in view, `chose` the event that the reader has clicked, and `follow` a link's target. */
  constructor(story, { moved, chose, follow }) {
    Object.assign(this, { story, moved, chose, follow });
    this.shows = { messages: false, heartbeats: false, onlyFound: false };
    this.hiddenColumns = new Set();
    this.head = h("div", { class: "story-row story-head" });
    this.scroller = h("div", {
      class: "story-scroller",
      tabindex: 0,
      role: "region",
      "aria-label": "Events in time order",
      onscroll: () => this.fill(),
    });
    this.element = h("div", { class: "story-table" }, this.head, this.scroller);
  }

  /** Decides which events have rows. Messages count for the row before them. */
  layOut() {
    const { shows, story } = this,
      rows = [];
    let last = { event: {}, messages: 0 },
      lastFold = null;
    for (const event of story.events) {
      if (event.silent || this.hiddenColumns.has(event.column) || (shows.onlyFound && !event.found && event.kind !== "round")) continue;
      if (event.message) {
        const { quiet, unfolded, carrier } = event.message,
          isShown = shows.messages || unfolded || carrier || event.found || event === this.chosen;
        if (quiet && !shows.heartbeats && !isShown) continue;
        last.messages++;
        if (isShown || last.event.showsMessages) rows.push({ event, messages: 0 });
      } else if (!event.fold || event.fold.open || event.found || event.carrier) {
        rows.push((last = { event, messages: 0 }));
      } else if (event.fold !== lastFold) {
        rows.push((last = { event: (lastFold = event.fold), messages: 0 }));
      }
    }
    this.rows = rows;
    this.columns = story.columns.map((_, column) => column).filter((column) => !this.hiddenColumns.has(column));
    this.element.style.setProperty("--columns", this.columns.length);
    this.span = clamp(Math.ceil(TEXT_WIDTH_MIN / ((this.scroller.clientWidth - 150) / this.columns.length)), 1, this.columns.length);
    this.rendered = new Set();
    this.blocks = Array.from({ length: Math.ceil(rows.length / BLOCK_ROWS) }, (_, i) => {
      const block = h("div");
      block.style.height = `${Math.min(BLOCK_ROWS, rows.length - i * BLOCK_ROWS) * ROW_HEIGHT}px`;
      return block;
    });
    replace(this.scroller, this.blocks, h("p", { class: "story-end sub" }, `The run ends at ${story.time(story.until)}.`));
    this.fillHead();
  }

  fillHead() {
    const toggle = (column) => this.change(() => this.hiddenColumns.delete(column) || this.hiddenColumns.add(column));
    const name = (column) =>
      h(
        "button",
        { type: "button", title: "Hide this column", disabled: this.columns.length === 1, onclick: () => toggle(column) },
        this.story.columns[column],
      );
    const all = h("button", { type: "button", class: "link", onclick: () => this.change(() => this.hiddenColumns.clear()) }, "show all");
    replace(
      this.head,
      h("span", {}, this.hiddenColumns.size ? all : "time"),
      h("span", { class: "sub" }, "messages"),
      this.columns.map(name),
    );
  }

  /** Changes what is shown. The row of `event`, or else one in view, stays where it is. */
  change(action, event = (this.inView().find((row) => row.event === this.chosen) ?? this.inView().at(0))?.event) {
    const top = this.inView().find((row) => row.event === event)?.top;
    action();
    this.layOut();
    if (event) this.scrollTo(event.i, top ?? 0);
    else this.fill();
  }

  /** Unfolds an event and shows it, with what led to it above. */
  go(event) {
    this.chosen = event;
    this.hiddenColumns.delete(event.column);
    if (event.fold && !event.found) event.fold.open = true;
    this.layOut();
    this.scrollTo(
      event.i,
      this.scroller.clientHeight * (event.kind === "round" ? 0.05 : event.open ? (event.known?.catchUp?.lines.length ? 0 : 0.3) : 0.65),
    );
  }

  goToTime(at) {
    this.scrollTo(this.rows.find((row) => row.event.at >= at)?.event.i ?? Infinity, this.scroller.clientHeight * 0.3);
  }

  /** Puts the first row from the i-th event on at this height of the view. */
  scrollTo(i, top) {
    const found = this.rows.findIndex((row) => row.event.i >= i),
      place = found < 0 ? this.rows.length - 1 : found;
    if (place < 0) return;
    const block = Math.floor(place / BLOCK_ROWS);
    for (const near of [block - 1, block, block + 1]) this.render(near);
    this.scroller.scrollTop = this.rows[place].element.offsetTop - top;
    this.fill();
  }

  render(i) {
    if (!this.blocks[i] || this.rendered.has(i)) return;
    this.rendered.add(i);
    this.blocks[i].style.height = "";
    replace(
      this.blocks[i],
      this.rows.slice(i * BLOCK_ROWS, (i + 1) * BLOCK_ROWS).map((row) => (row.element = this.rowElement(row))),
    );
  }

  /** Renders the blocks near the view, and empties the others. */
  fill() {
    const { scroller, blocks } = this,
      near = new Set();
    let first = 0;
    for (let step = 1 << 20; step > 0; step >>= 1)
      if (blocks[first + step]?.offsetTop <= scroller.scrollTop - RENDERED_BEYOND) first += step;
    for (let i = first; blocks[i]?.offsetTop < scroller.scrollTop + scroller.clientHeight + RENDERED_BEYOND; i++) {
      const { offsetTop, offsetHeight } = blocks[i];
      near.add(i);
      this.render(i);
      if (offsetTop + offsetHeight <= scroller.scrollTop && blocks[i].offsetHeight !== offsetHeight)
        scroller.scrollTop += blocks[i].offsetHeight - offsetHeight;
    }
    for (const i of [...this.rendered].filter((one) => !near.has(one))) {
      blocks[i].style.height = `${blocks[i].offsetHeight}px`;
      blocks[i].replaceChildren();
      this.rendered.delete(i);
    }
    const seen = this.inView();
    if (seen.length) this.moved(seen[0].event.at, seen.at(-1).event.at);
  }

  inView() {
    const { scrollTop, clientHeight } = this.scroller;
    return [...(this.rendered ?? [])]
      .sort((a, b) => a - b)
      .flatMap((i) => this.rows.slice(i * BLOCK_ROWS, (i + 1) * BLOCK_ROWS))
      .map(({ event, element }) => ({ event, top: element.offsetTop - scrollTop }))
      .filter(({ top }) => top >= 0 && top < clientHeight);
  }

  rowElement({ event, messages }) {
    const { story } = this,
      flags = ["marked", "unusual", "leads", "found", "exit", "loss", "open"].filter((flag) => event[flag]);
    if ((event.message ?? event).carrier || event.message?.unfolded) flags.push("followed");
    else if (event.message?.quiet) flags.push("quiet");
    const placed = (element, first, span = 1) => ((element.style.gridColumn = `${first + 3} / span ${span}`), element);
    const toggle = (flag) => this.change(() => (event[flag] = !event[flag]), event);
    const fold =
      messages > 0 &&
      !this.shows.messages &&
      !this.shows.onlyFound &&
      h(
        "button",
        {
          type: "button",
          class: "link story-fold",
          "aria-expanded": String(Boolean(event.showsMessages)),
          "aria-label": `${count(messages, "message")} after this event`,
          title: `${count(messages, "message")} after this event`,
          onclick: () => toggle("showsMessages"),
        },
        `${event.showsMessages ? "▾" : "▸"} ${grouped(messages)}`,
      );
    const row = h(
      "div",
      {
        class: `story-row is-${event.kind} ${flags.map((flag) => "is-" + flag).join(" ")}`,
        "data-event": event.i,
        "aria-current": event === this.chosen ? "true" : null,
      },
      h("span", { class: "story-time" }, story.time(event.at)),
      fold,
      this.columns.map((column, i) => placed(h("span", { class: `story-cell ${event.states[column]}` }), i)),
    );
    if (event.kind === "fold") {
      const label = (column) =>
        `▸ ${column === 0 ? count(event.counts[0], "request or response", "requests and responses") : count(event.counts[column], this.span > 1 ? "line" : "ordinary line")}`;
      append(
        row,
        this.columns.map(
          (column, i) =>
            event.counts[column] > 0 &&
            placed(h("button", { type: "button", class: "link story-text", onclick: () => toggle("open") }, label(column)), i),
        ),
      );
      return row;
    }
    // Only in very narrow columns does a text begin left of its own.
    const first = Math.min(Math.max(0, this.columns.indexOf(event.column)), this.columns.length - (this.span > 2 ? this.span : 1));
    const span = Math.min(this.columns.length - first, event.column === ALL_COLUMNS ? Infinity : event.message ? 2 * this.span : this.span);
    const open = () => getSelection().isCollapsed && ((this.chosen = event), toggle("open"), this.chose(event));
    const opens = event.message || event.kind === "log" || event.kind === "operation" || event.precededBy > 0;
    const text = h(
      "span",
      {
        class: "story-text",
        ...(opens && {
          role: "button",
          tabindex: 0,
          "aria-expanded": String(Boolean(event.open)),
          onclick: open,
          onkeydown: (key) => key.key === "Enter" && open(),
        }),
      },
      this.prefixOf(event, this.span > 1),
      quoted(story.textOf(event)),
      event.files?.map((file) => h("div", { class: "story-file" }, quoted(story.damageText(file)))),
    );
    text.classList.toggle("is-shifted", this.columns.indexOf(event.column) > first);
    append(row, [placed(text, first, span), event.open && this.wholeText(event)]);
    return row;
  }

  prefixOf(event, namesColumn) {
    const { story } = this,
      { message } = event,
      tag = (text, kind = "") => [h("b", { class: kind }, text), " "];
    const has = ({ carrier }) => carrier && tag(`has ${shown(carrier.value)}`, "story-tag");
    if (event.round) return tag(`Round ${event.round}`);
    if (!message)
      return [
        namesColumn && event.column > 0 && tag(story.columns[event.column]),
        event.unusual > 0 && tag("unusual", "story-tag"),
        event.disagrees && tag("disagrees", "story-tag"),
        has(event),
      ];
    const fate = event.arrives
      ? `arrives, sent at ${story.time(message.sent)}`
      : message.from > 0 && message.to > 0 && story.fateOf(message);
    const kind = message.late || message.lost || !isFinite(message.arrived) ? "story-fate" : "story-arrival";
    const crossings = story.crossingsOf(message).map((text) => tag(text, "story-tag"));
    return [tag(story.linkOf(message)), fate && tag(`(${fate})`, kind), crossings, has(message)];
  }

  /** Links to the messages that reached a node last before its log line or exit. */
  precedingList(event) {
    const { story } = this,
      all = story.messagesBefore(event);
    if (all.length === 0) return null;
    const link = (message) =>
      h(
        "button",
        { type: "button", class: "link", onclick: () => this.follow(message.event) },
        this.prefixOf({ message }),
        quoted(messageGist(message)),
      );
    const what = all.length > 1 ? `${grouped(all.length)} messages that arrived together` : "a message that arrived";
    return h(
      "div",
      { class: "story-preceding" },
      h("p", { class: "sub" }, `Preceded by ${what} ${story.duration(event.at - all[0].arrived)} earlier:`),
      all.map(link),
    );
  }

  /** What had reached the node when it answered, and what had not. */
  knownList({ known }) {
    const { story } = this,
      node = story.columns[known.node + 1];
    const item = (message) => h("li", {}, `${story.time(message.sent)} `, this.prefixOf({ message }), quoted(messageGist(message)));
    const list = (title, places) => [
      h(
        "p",
        {},
        h("b", {}, title),
        places.length === 0
          ? " nothing."
          : places.length > KNOWN_LISTED_MAX && ` (showing the last ${KNOWN_LISTED_MAX} of ${grouped(places.length)})`,
      ),
      h(
        "ul",
        {},
        places.slice(-KNOWN_LISTED_MAX).map((place) => item(story.messages[place])),
      ),
    ];
    const { catchUp } = known,
      line = (event) =>
        event.message
          ? item(event.message)
          : h("li", {}, `${story.time(event.at)} `, this.prefixOf(event, true), quoted(story.textOf(event)));
    return h(
      "div",
      { class: "story-known" },
      catchUp?.lines.length > 0 && [
        h(
          "p",
          {},
          h(
            "b",
            {},
            `${story.columns[catchUp.node + 1]} acknowledged `,
            quoted(`“${requestWords(story.history, catchUp.operation)}”`),
            `. The next messages between ${story.columns[catchUp.node + 1]} and ${node}, with the nodes' log lines (repeats omitted):`,
          ),
        ),
        h(
          "ul",
          {},
          catchUp.lines.map((number) => line(story.byLine.get(number))),
        ),
      ],
      list(
        `${node} responded at ${story.time(story.at(known.at))}. While handling the request, it received from other nodes:`,
        known.reached,
      ),
      list("Still in flight or lost:", known.underWay),
    );
  }

  wholeText(event) {
    const { story } = this,
      { message } = event;
    if (event.kind === "operation")
      return h(
        "div",
        { class: "story-whole" },
        h("pre", { class: "body" }, story.operationText(event, Infinity)),
        h(
          "p",
          { class: "sub" },
          `${story.history.outcomeText(event.op)}; line ${story.history.line[event.op]} of ${shown(story.history.document.path)}`,
        ),
        event.known && this.knownList(event),
      );
    if (!message)
      return h(
        "div",
        { class: "story-whole" },
        h("pre", { class: "body" }, readableText(event.raw ?? event.text)),
        this.precedingList(event),
      );
    const fate = message.lost
      ? `lost: ${message.because}`
      : isFinite(message.arrived)
        ? `arrived at ${story.time(message.arrived)}`
        : "never arrived";
    const isCut = message.body.endsWith("…") && new TextEncoder().encode(message.body).length > 31990;
    return h(
      "div",
      { class: "story-whole" },
      h(
        "p",
        { class: "sub" },
        quoted(shown(`${message.name}, sent at ${story.time(message.sent)}, ${fate}; line ${message.line} of the trace`)),
      ),
      message.body
        ? h("pre", { class: "body" }, messageText(message))
        : /byte/.test(message.name) || message.typed
          ? h("p", { class: "sub" }, "This page does not include the full text.")
          : null,
      isCut &&
        h(
          "p",
          { class: "note" },
          `This page truncates messages after ${message.binary ? "16,000" : "32,000"} bytes. The trace has the rest.`,
        ),
    );
  }
}
