// The page of one history: verdicts on the left, the timeline on the right, steps and details below it. What is chosen stands in the
// address, so that a link leads back to it:
//
//     #/h/2              the second history
//     #/h/2/op/17        an operation, by its id in the file
//     #/h/2/edge/3       the third edge of the first counterexample;  #/h/2/violation/2/edge/3 of the second
//     #/h/2/step/2       the witness after two steps
//     #/h/2/message/7    a message of the trace
//     #/h/2/history      nothing, if the run has a story (story_page.js)
//     #/h/2/finding/1    the first finding of a test
//     #/h/2/model/causal the answer for one model; the others may follow it, as in #/h/2/model/causal/edge/3
//     #/h/2/model/causal/anomaly/5   the fifth anomalous read under that model; likewise

const TABLE_ROWS = 60;
const STORY_OPERATIONS_MAX = 50; // a trace of so few operations starts by order
const STORY_MESSAGES_MAX = 60; // so few messages are shown first, even if there is a counterexample
const HELP = [
  ["← →", "pan (hold Shift for larger steps)"],
  ["↑ ↓", "scroll the lanes"],
  ["+ −", "zoom"],
  ["0", "zoom to fit"],
  ["Home End", "go to the beginning or the end"],
  ["n p", "next and previous edge of the cycle, or step of the witness"],
  [". ,", "next and previous operation of the lane"],
  ["m M", "next and previous message"],
  ["h", "show or hide heartbeats and repeats"],
  ["f", "go to the first violation"],
  ["w", "switch between the counterexample and the whole history"],
  ["l", "group lanes by process, key or replica"],
  ["o", "switch the axis between time and event order"],
  ["t", "toggle taller rows"],
  ["/", "find"],
  ["Esc", "clear the selection"],
  ["?", "show this list"],
];

class HistoryPage {
  constructor(number, document, several, model = null) {
    this.model = model; // the id of the picked one
    this.anomaly = null; // the index of the picked one, in the list of that model
    this.number = number;
    this.several = several;
    this.lanes = "process";
    this.axis = null; // by the scope until somebody asks
    this.query = "";
    this.quiet = false;
    this.build();
    this.read(document);
  }
  get document() {
    return this.history.document;
  }
  /** Staleness is about real time, which most models ignore. */
  get showsStaleness() {
    return !this.picked || ["linearizable", "regular", "bounded-staleness"].includes(this.picked.id);
  }
  get violation() {
    return (!this.finding && this.violations[this.which]) || null;
  }
  /**
   * What the scope "core" shows: the operations in its `focus`, and perhaps a moment. Messages with types are worth showing without either.
   */
  get subject() {
    return this.finding || this.violation || (this.named ? { focus: [] } : null);
  }
  /** Whether there are messages of a Maelstrom run. The scope "core" is then the diagram of messages. */
  get named() {
    return Boolean(this.list && this.trace.named);
  }
  /** Whether the run is small enough to be read message by message, as a lecture's scenario is. */
  get story() {
    return Boolean(this.list) && !this.named && this.trace.messages.length > 0 && this.history.size <= STORY_OPERATIONS_MAX;
  }

  /** Takes a history's data; its canvas and its panels stay the same elements. */
  read(document) {
    this.history = new History(document);
    this.trace = document.trace && !document.trace.ofServers ? new SpaceTime(this.history, document.trace) : null;
    this.withTrace = this.trace !== null;
    this.findings = findingsOf(this.history);
    const first = this.findings.find((finding) => finding.violation >= 0 || hasPlace(this, finding));
    this.finding = first?.violation < 0 && (first.weight !== "warning" || !document.violations.length) ? first : null;
    this.choices = {};
    this.list?.element.replaceWith(this.table);
    replace(this.hiddenNote);
    this.list = this.trace && this.history.timed ? new MessageList(this) : null;
    this.answer();
  }
  /** Shows the answer for the picked model, or without one all that is violated. */
  answer() {
    const { document } = this;
    this.picked = document.models.find(({ id }) => id === this.model) ?? this.defaultModel();
    this.anomalies = plottedAnomalies(document, this.picked);
    if (!(this.anomaly in (this.anomalies?.ops ?? []))) this.anomaly = null;
    this.history.anomalous = new Set(this.anomalies?.ops);
    this.violations = this.anomaly === null ? storiesOf(document, this.picked) : [anomalyStory(document, this.anomalies, this.anomaly)];
    this.proof = proofOf(document, this.picked);
    this.which = 0; // of the violations
    this.edge = undefined;
    this.scope = this.subject && !this.messagesFirst() ? "core" : "whole";
    this.mode = this.violations.length ? "cycle" : "witness";
    const [longest] = this.proof.orders.filter(({ reads }) => !reads).sort((a, b) => b.order.length - a.order.length);
    this.replay = longest ? new Replay(this.history, longest) : null;
    this.times = undefined;
    this.fill();
  }
  defaultModel() {
    return null;
  }
  headline() {
    return headline(this.document);
  }

  /** Whether the counterexample would show none of the few messages that there are. */
  messagesFirst() {
    const { trace } = this;
    return this.story && trace.messages.length - trace.quietCount <= STORY_MESSAGES_MAX && trace.about(this.subject).messages.size === 0;
  }

  /** What is there whatever the history. */
  build() {
    this.header = h("header");
    this.summary = h("div", { class: "summary" });
    this.reasons = h("div", { class: "reasons" });
    this.verdict = h("section", { "aria-label": "Verdict" });
    this.measures = h("div", { class: "measures" });
    this.course = h("div", { class: "smallest-run" });
    this.plot = h("section", { class: "anomalies", "aria-label": "Anomalies" });
    this.canvas = h("canvas", {
      class: "timeline",
      tabindex: 0,
      role: "img",
      "aria-label":
        "Timeline. Press the arrow keys to pan, plus and minus to zoom, n and p to step through the cycle, and question mark to list all shortcuts. The table below lists the same operations.",
    });
    this.map = h("canvas", { class: "minimap", "aria-hidden": "true" });
    this.tip = h("div", { class: "tip", role: "tooltip", hidden: true });
    this.said = h("p", { class: "said", role: "status", "aria-live": "polite" });
    this.spoken = h("p", { class: "spoken", role: "status", "aria-live": "polite" });
    this.counted = h("output", { class: "sub counted" });
    this.hiddenNote = h("span", { class: "hidden-note" });
    this.details = h("div", { class: "details" });
    this.table = h("div", { class: "table", tabindex: 0, role: "region", "aria-label": "Operations as a table" });
    this.search = h("input", {
      type: "search",
      placeholder: "find: stale key:x process:P1",
      "aria-label": "Find operations",
      list: "suggestions",
      oninput: whenQuiet(() => this.filter(this.search.value), 120),
    });
    this.suggestions = h("datalist", { id: "suggestions" });
    this.toolbar = h("div", { class: "toolbar", role: "toolbar", "aria-label": "Timeline" });
    this.controls = h(
      "span",
      { class: "controls" },
      h(
        "span",
        { class: "group" },
        h("button", { type: "button", title: "Zoom out (−)", "aria-label": "Zoom out", onclick: () => this.timeline.zoom(1.5) }, "−"),
        h("button", { type: "button", title: "Zoom to fit (0)", onclick: () => this.timeline.fit() }, "fit"),
        h("button", { type: "button", title: "Zoom in (+)", "aria-label": "Zoom in", onclick: () => this.timeline.zoom(1 / 1.5) }, "+"),
      ),
      h("button", { type: "button", title: "Keyboard shortcuts (?)", "aria-label": "Keyboard shortcuts", onclick: () => this.help() }, "?"),
    );
    this.slider = h("input", {
      type: "range",
      min: 0,
      max: 1,
      value: 0,
      "aria-label": "Step",
      oninput: () => this.goStep(Number(this.slider.value)),
    });
    this.player = h("button", { type: "button", onclick: () => this.play(), "aria-label": "Play" }, "▶ play");
    this.slot = h("span", { class: "slot" });
    this.under = h("div", { class: "under" });
    this.stepper = h("div", { class: "stepper", role: "group", "aria-label": "Step by step" });
    this.held = h("div", { class: "held" });
    this.dialog = h(
      "dialog",
      { class: "help", "aria-label": "Keyboard shortcuts" },
      h(
        "form",
        { method: "dialog" },
        h("h2", {}, "Keyboard shortcuts"),
        h(
          "dl",
          {},
          HELP.map(([key, does]) =>
            h(
              "div",
              {},
              h(
                "dt",
                {},
                key.split(" ").map((one) => h("kbd", {}, one)),
              ),
              h("dd", {}, does),
            ),
          ),
        ),
        h("button", { type: "submit" }, "close"),
      ),
    );
    this.element = h("div", { class: "page" }, this.arrange(), this.dialog);
  }
  /** Where everything stands. */
  arrange() {
    return [
      h(
        "aside",
        { class: "side", "aria-label": "Verdicts" },
        this.header,
        this.summary,
        this.reasons,
        this.verdict,
        this.measures,
        h("footer", { class: "sub" }, h("p", {}, "clio ", PROGRAM)),
      ),
      h(
        "main",
        { class: "main" },
        this.course,
        this.plot,
        this.toolbar,
        this.map,
        h("div", { class: "stage" }, this.canvas, this.tip, this.spoken),
        this.under,
        this.stepper,
        h("div", { class: "below" }, this.details, this.held, this.table),
      ),
    ];
  }

  /** What the history has to say. */
  fill() {
    const { document: data, history } = this,
      sizes = [
        count(history.size, "operation"),
        count(history.names.processes.length, "process", "processes"),
        count(history.names.keys.length, "key"),
      ];
    if (history.transactional) sizes.push(count(history.first.length, "transaction"));
    if (data.object !== "register") sizes.push(data.object);
    if (data.pending) sizes.push(`${grouped(data.pending)} pending`);
    this.cards = this.violations.map((violation, i) => violationCard(this, violation, i));
    replace(
      this.header,
      data.latency
        ? h("p", { class: "sub" }, h("a", { href: `#/h/${this.number}` }, "← the story of this run"))
        : this.several
          ? h("p", { class: "sub" }, data.outcome ? otherRuns(this) : h("a", { href: "#/" }, "← all histories"))
          : null,
      h("h1", {}, quoted(shown(data.title || data.path))),
      h(
        "p",
        { class: "sub" },
        data.outcome
          ? quoted(shown(data.outcome.about))
          : [data.title ? [quoted(shown(data.path), "path"), h("br")] : null, sizes.join(", ")],
      ),
      data.about ? h("p", { class: "about" }, quoted(shown(data.about.replace(/\s*\n\s*/g, " ")))) : null,
    );
    replace(this.summary, data.outcome ? outcomeOf(this) : this.headline());
    if (!data.outcome)
      replace(
        this.verdict,
        drawLattice(data, this.picked, (model) => this.pickModel(model)),
        modelTable(data),
      );
    else if (data.models.some((model) => model.verdict !== "not-asked")) replace(this.verdict, headline(data), modelTable(data));
    replace(
      this.reasons,
      this.picked && !this.cards.length ? answerCard(this) : null,
      this.cards.length
        ? h(
            "section",
            { class: "violations", "aria-label": "Violations" },
            h("h2", {}, this.cards.length > 1 ? `${this.cards.length} reasons` : "Why"),
            this.cards,
          )
        : null,
      findingCards(this, true),
      data.warnings.length || data.traceProblem || history.cut || this.trace?.gaps.length
        ? h(
            "section",
            { class: "warnings", "aria-label": "Warnings" },
            data.warnings.map((warning) => h("p", {}, h("strong", {}, "! "), quoted(shown(warning)))),
            data.traceProblem ? h("p", {}, h("strong", {}, "! "), "the trace is not shown: ", quoted(shown(data.traceProblem))) : null,
            history.cut
              ? h("p", {}, h("strong", {}, "! "), `${count(history.cut, "long text")} truncated here; the history file has the full text`)
              : null,
            gapsOf(this),
          )
        : null,
      adviceOf(data),
      accountOf(data),
      commandsOf(data),
    );
    replace(this.measures, measuresOf(history));
    replace(this.course, courseOf(data));
    replace(this.plot, this.anomalies && anomalyPanel(this));

    replace(
      this.suggestions,
      ["is:unknown", "is:failed", "is:stale", ...(history.final.size ? ["is:final"] : [])].map((value) => h("option", { value })),
      this.anomalies && h("option", { value: "is:anomalous" }),
      history.names.keys.slice(0, 100).map((key) => h("option", { value: `key:${key}` })),
      history.names.processes
        .slice(0, 100)
        .map((process) => h("option", { value: /\s/.test(process) ? `process:"${process}"` : `process:${process}` })),
    );
    this.element.classList.toggle("with-messages", this.list !== null);
    this.element.classList.toggle("named", this.named);
    this.element.classList.toggle("bare", Boolean(data.outcome) && !this.named && history.size === 0);
    if (this.list) this.held.after(this.list.element);
    replace(
      this.toolbar,
      this.subject
        ? this.choice(
            "scope",
            "What is shown",
            [
              ["core", this.named ? "messages" : "counterexample"],
              ["whole", "whole history"],
            ],
            (value) => this.setScope(value),
          )
        : null,
      this.choice(
        "lanes",
        "Lanes",
        [["process", "by process"], ["key", "by key"], ...(history.node ? [["node", "by replica"]] : [])],
        (value) => this.setLanes(value),
      ),
      history.timed
        ? this.choice(
            "axis",
            "Axis",
            [
              ["time", "by time"],
              ["order", "by order"],
            ],
            (value) => this.setAxis(value),
          )
        : null,
      this.list && (!this.named || this.trace.quietCount)
        ? this.choice(
            "trace",
            "Messages",
            [["on", "messages"], ...(this.trace.quietCount ? [["all", "+ heartbeats"]] : []), ...(this.named ? [] : [["off", "none"]])],
            (value) => this.setTrace(value),
          )
        : null,
      h("label", { class: "find" }, this.search, this.counted),
      this.suggestions,
    );
    const messageSteps =
      this.list &&
      this.trace.messages.length > 0 &&
      h(
        "span",
        { class: "group message-steps", role: "group", "aria-label": "Step through the messages" },
        h(
          "button",
          {
            type: "button",
            "aria-label": "Previous message",
            title: "Previous message (M)",
            "data-message-step": "previous",
            onclick: () => this.stepMessage(-1),
          },
          "‹",
        ),
        h(
          "button",
          {
            type: "button",
            "aria-label": "Next message",
            title: "Next message (m)",
            "data-message-step": "next",
            onclick: () => this.stepMessage(1),
          },
          "next message ›",
        ),
      );
    replace(this.under, legend(this), messageSteps, this.controls);
    replace(
      this.stepper,
      this.violations.length && this.replay
        ? this.choice(
            "mode",
            "Step through",
            [
              ["cycle", "cycle"],
              ["witness", "witness"],
            ],
            (value) => this.setMode(value),
          )
        : null,
      h(
        "span",
        { class: "group", hidden: !this.violations.length && !this.replay },
        h(
          "button",
          { type: "button", "aria-label": "Previous step", title: "Previous (p)", "data-step": "previous", onclick: () => this.step(-1) },
          "‹",
        ),
        h(
          "button",
          { type: "button", "aria-label": "Next step", title: "Next (n)", "data-step": "next", onclick: () => this.step(1) },
          "›",
        ),
      ),
      this.violations.length && this.anomaly === null
        ? h(
            "button",
            { type: "button", title: "Go to the first violation (f)", "data-first": true, onclick: () => this.firstViolation() },
            "first violation",
          )
        : null,
      this.slot,
      this.said,
    );
  }

  choice(name, label, options, act) {
    const buttons = options.map(([value, text]) =>
      h("button", { type: "button", "data-value": value, "aria-pressed": "false", onclick: () => act(value) }, text),
    );
    const group = h("span", { class: "group", role: "group", "aria-label": label, "data-choice": name }, buttons);
    this.choices[name] = (value) =>
      buttons.forEach((button) => button.setAttribute("aria-pressed", String(button.dataset.value === value)));
    return group;
  }

  /** Once the page stands in the document, and has a size. */
  mounted() {
    this.timeline = new Timeline(this.canvas, {
      moved: () => (this.minimap.draw(), this.tabulate()),
      pointed: (thing, x, y) => this.showTip(thing, x, y),
      chose: (thing) => this.chose(thing),
    });
    this.minimap = new Minimap(this.map, this.timeline);
    this.tabulate = whenQuiet(() => this.fillTable(), 60);
    this.timeline.listen();
    this.resized = new ResizeObserver(eachFrame(() => this.resize()));
    this.resized.observe(this.canvas);
    this.prepareDiagram();
    this.relayout();
    this.showMode();
    this.describe(null);
    this.resize(); // the panels below have their sizes now
    this.openDiagram();
    this.timeline.paint();
    this.minimap.paint();
  }
  unmounted() {
    this.resized.disconnect();
    this.stop();
  }
  resize() {
    this.timeline.arrange();
    this.timeline.setView(this.timeline.view);
    this.timeline.draw();
    this.minimap.show();
  }
  recolour() {
    this.timeline.readColours();
    this.timeline.draw();
    this.minimap.redraw();
  }

  // What is shown

  /** A diagram of messages then shows the time `around`, or else its subject. */
  relayout(around) {
    const { history } = this,
      core = this.scope === "core" && this.subject;
    let keep = null;
    if (core) {
      keep = new Uint8Array(history.size);
      for (const op of core.focus) keep[op] = 1;
    }
    const found = matching(history, this.query);
    if (found && keep) for (let op = 0; op < keep.length; op++) keep[op] &= found[op];
    else if (found) keep = found;
    this.found = found;
    const trace = this.withTrace && history.timed ? this.trace : null;
    const axis = history.timed ? this.axis || ((core ? !this.overlapping : trace && this.story) ? "order" : "time") : "time";
    const diagram = Boolean(trace && (core ? trace.named : axis === "order"));
    const focus = trace && (core || diagram) ? { ...trace.about(this.subject ?? { focus: [] }), diagram } : null;
    const annotations = this.annotations(core, trace),
      marks = core ? annotations.flatMap(({ from, until }) => [from, until]).filter(isFinite) : [];
    const layout = new Layout(history, {
      lanes: this.lanes,
      axis,
      keep,
      events: (focus ? trace.times(focus) : []).concat(marks),
      labelMax: this.named ? 180 : Infinity,
      instant: diagram ? trace.instant : 0,
      namesNodes: Boolean(core) && !diagram && this.lanes !== "node",
    });
    this.timeline.annotate(annotations, Boolean(core));
    this.layout = layout;
    this.mark();
    this.timeline.show(layout, trace, focus);
    if (diagram) this.showMoment(around);
    if (diagram && !this.named && this.element.dataset.diagram !== "true") this.list.show("messages");
    this.element.dataset.diagram = String(diagram);
    this.minimap.show();
    this.fillTable();
    const kept = keep ? keep.reduce((sum, one) => sum + one, 0) : history.size;
    this.counted.textContent = found ? this.foundText(kept) : "";
    this.choices.scope?.(this.scope);
    this.choices.lanes?.(this.lanes);
    this.choices.axis?.(axis);
    this.choices.trace?.(!this.withTrace ? "off" : this.quiet ? "all" : "on");
    this.element.dataset.scope = this.scope;
    this.element.dataset.shown = String(kept);
    const nothingToStep =
      (this.named && core) || (this.picked && !this.replay)
        ? !this.violation?.cycle.length && this.violations.length < 2
        : this.document.outcome && !this.violation && !this.replay;
    this.stepper.hidden = Boolean(nothingToStep);
  }
  /** Counts the matches in the whole history, of which the timeline shows `kept`. */
  foundText(kept) {
    const total = this.found.reduce((sum, one) => sum + one, 0),
      isIncomplete = /\banomalous\b/i.test(this.query) && !this.anomalies?.exact;
    return `${isIncomplete ? "≥ " : ""}${grouped(total)} found${kept < total ? `, ${grouped(kept)} shown` : ""}`;
  }
  /** Moves the diagram to a time. Without one it goes to the subject of a Maelstrom run, to what is chosen, or to the first operation. */
  showMoment(around) {
    const times = around !== undefined ? [around] : this.named ? this.moments() : spanOf(this, this.timeline.chosen);
    this.timeline.lookAt(times ?? [this.layout.scale.from(this.layout.low)], times ? 0.5 : 0.04);
  }
  /** The times that the diagram of a Maelstrom run should show, the most important first. */
  moments() {
    const { at, focus, blamed } = this.subject,
      { history, trace } = this;
    const latest = [...focus].sort((a, b) => history.call[b] - history.call[a]),
      asked = trace.clientMessages(this.subject).map((message) => message.sent);
    const times = [].concat(at ?? [], timesOf(history, focus.includes(blamed) ? [blamed, ...latest] : latest), asked);
    return times.length ? times : [trace.sent[0] ?? trace.span[0] ?? 0];
  }
  /**
   * Chooses the axis for a moment. In a crowd of messages it sets the filter to the nodes that served the subject, unless the reader has
   * set it.
   */
  prepareDiagram(moment = this.named && this.moments()[0]) {
    if (!this.named) return;
    const { trace } = this,
      { search } = this.list,
      crowd = trace.sentNear(moment).length;
    const nearest = trace.clientMessages(this.subject).sort((a, b) => Math.abs(a.sent - moment) - Math.abs(b.sent - moment));
    const served = [...new Set(nearest.map((message) => trace.nodes[message.from + message.to]))].slice(0, 2); // clients are node 0
    this.overlapping = crowd > ORDERED_MESSAGES_MAX;
    if (search.value && search.value !== this.ownFilter) return;
    search.value = this.ownFilter = crowd > UNFILTERED_MESSAGES_MAX && served.length ? `node:${served.join(",")}` : "";
    this.list.apply();
  }
  /** Opens the reply to the operation that is nearest to the moment of the subject, or its request if it got none. */
  openDiagram() {
    if (!this.timeline.diagram) return;
    if (!this.named) return this.showMoment();
    const moments = this.moments(),
      away = (message) => Math.abs(message.sent - moments[0]);
    const own = this.trace.clientMessages(this.subject),
      [nearest] = [...own].sort((a, b) => away(a) - away(b));
    const opened = own.find((message) => message.request === nearest.request && message.to === 0) ?? nearest;
    this.timeline.chosen = opened ? { kind: "message", message: opened.i } : null;
    this.timeline.lookAt(moments);
    this.describe(this.timeline.chosen);
  }
  /** The time in the middle of the view, or that of the chosen thing if it is in view. */
  centre() {
    const { timeline } = this,
      [chosen] = spanOf(this, timeline.chosen) ?? [];
    return chosen >= timeline.timeAt(timeline.gutter) && chosen <= timeline.timeAt(timeline.width)
      ? chosen
      : timeline.timeAt(timeline.gutter + timeline.plotWidth / 2);
  }
  filterMessages() {
    const { view } = this.timeline,
      around = this.centre();
    this.list.apply();
    this.relayout(around);
    if (!this.timeline.diagram) this.timeline.setView(view);
  }
  /** Those near the violation, or all. The trace draws its own faults, so they are left out beside it. */
  annotations(nearby, trace) {
    if (trace?.named) return [];
    const near = (violation) => (violation?.meanwhile ?? []).map((one) => one.annotation),
      base = Number(this.history.base);
    const traced = new Set(trace ? trace.faults.map((fault) => fault.label) : []);
    return (nearby ? near(this.violation) : (this.document.annotations ?? this.violations.flatMap(near)))
      .map(([from, until, text]) => ({ from: from - base, until: until === null ? Infinity : until - base, text: shown(text) }))
      .filter(({ text }) => !traced.has(text));
  }
  mark() {
    const { timeline, violation } = this;
    timeline.blamed = violation?.blamed ?? -1;
    timeline.showsStaleness = this.showsStaleness;
    timeline.marked = new Set(violation ? [...violation.operations, ...violation.focus] : []);
    timeline.edges = this.mode === "cycle" && violation ? violation.cycle : [];
    timeline.edge = this.mode === "cycle" && this.edge !== undefined ? this.edge : -1;
    timeline.points = this.mode === "witness" && this.replay ? { replay: this.replay, times: (this.times ??= this.replay.points()) } : null;
    if (this.scope === "core") timeline.marked = new Set();
    for (const card of this.element.querySelectorAll("[data-finding]"))
      card.classList.toggle("current", Number(card.dataset.finding) === this.finding?.i + 1);
    this.cards.forEach((card, i) => {
      card.classList.toggle("current", i === this.which && !this.finding);
      card
        .querySelectorAll(".edge")
        .forEach((button, e) =>
          i === this.which && e === this.edge && this.mode === "cycle"
            ? button.setAttribute("aria-current", "step")
            : button.removeAttribute("aria-current"),
        );
    });
  }
  setScope(scope) {
    if (this.scope === scope) return;
    this.scope = scope;
    if (scope === "core" && (this.violations.length || !this.named)) this.setMode("cycle");
    this.relayout();
    if (scope === "whole" && this.violation && !this.timeline.diagram) this.timeline.fit();
  }
  setLanes(lanes) {
    this.lanes = lanes;
    this.relayout();
  }
  setAxis(axis) {
    this.axis = axis;
    this.relayout(this.named || this.timeline.chosen || !this.story ? this.centre() : undefined);
  }
  setTrace(value) {
    this.withTrace = value !== "off";
    this.quiet = value === "all";
    this.list.apply();
    this.relayout(this.timeline.diagram ? this.centre() : undefined);
  }
  filter(query) {
    this.query = query;
    if (query.trim() && this.scope === "core") this.setScope("whole");
    else this.relayout();
  }

  // What is chosen

  goOp(op, quietly) {
    if (this.scope === "whole" && this.found?.[op] && this.history.anomalous.has(op)) this.explainResult(op);
    if (this.layout.bar(op) < 0) {
      if (this.found && !this.found[op]) this.search.value = this.query = "";
      if (this.scope === "core" && !this.subject.focus.includes(op)) this.scope = "whole";
      this.relayout();
    }
    if (this.timeline.diagram && !this.timeline.inView(op)) {
      this.prepareDiagram(this.history.call[op]);
      if (this.named) this.relayout();
    }
    this.timeline.chosen = { kind: "op", op };
    this.timeline.reveal(op);
    this.describe(this.timeline.chosen);
    this.spoken.textContent = `${this.history.full(op)}, operation ${this.history.id[op]}, ${this.history.outcomeWord(op)}`;
    if (!quietly) this.address(`op/${this.history.id[op]}`);
  }
  /** Shows the card of an anomalous read that a search has found. The timeline keeps the results. */
  explainResult(op) {
    const { view } = this.timeline;
    this.showModel(this.anomalies.model, this.anomalies.ops.indexOf(op));
    this.setScope("whole");
    this.timeline.setView(view);
    this.reasons.firstChild.scrollIntoView({ block: "nearest" });
  }
  goMessage(message, quietly) {
    if (!this.trace || !this.trace.messages[message]) return;
    if (!this.withTrace) this.setTrace("on");
    this.timeline.chosen = { kind: "message", message };
    const { sent, arrived } = this.trace.messages[message],
      to = (time) => this.layout.scale.to(time),
      low = to(sent),
      high = to(isFinite(arrived) ? arrived : sent);
    const { view } = this.timeline,
      margin = this.timeline.diagram ? (view.high - view.low) / 10 : 0; // room for its label
    if (low < view.low + margin / 4 || high > view.high - margin) {
      const wide = Math.max(view.high - view.low, (high - low) * 1.5);
      const whole = this.timeline.extent(),
        from = Math.max(Math.min((low + high - wide) / 2, whole.high - wide), Math.min(whole.low, low));
      this.timeline.setView(margin ? { low: from, high: from + wide } : { low: (low + high - wide) / 2, high: (low + high + wide) / 2 });
    }
    const { from, to: receiver } = this.trace.messages[message],
      ys = [from, receiver].map((node) => this.timeline.nodeY(Math.max(0, node)));
    if (this.timeline.content > this.timeline.height)
      this.timeline.scrollBy(
        this.named || this.timeline.diagram
          ? Math.max(0, Math.max(...ys) + 12 - this.timeline.height) + Math.min(0, Math.min(...ys) - 12 - AXIS)
          : 1e6,
      );
    this.list?.show("messages");
    this.timeline.draw();
    this.describe(this.timeline.chosen);
    this.spoken.textContent = `${messageLabel(this.trace, this.trace.messages[message])}, ${messageRoute(this.trace, this.trace.messages[message])}`;
    if (!quietly) this.address(`message/${message}`);
  }
  /** A counterexample shows few messages, so stepping leaves it for the whole history. */
  stepMessage(by) {
    if (!this.list) return;
    if (this.timeline.explainsMessages()) this.setScope("whole");
    this.goMessage(this.list.neighbour(by));
  }
  goFinding(i, quietly) {
    const finding = this.findings[i];
    if (!finding || !hasPlace(this, finding)) return;
    this.finding = finding.violation < 0 ? finding : null;
    this.which = Math.max(0, finding.violation);
    this.edge = undefined;
    if (this.violations.length) this.mode = "cycle";
    this.scope = "core";
    this.search.value = this.query = "";
    this.prepareDiagram();
    this.relayout();
    this.showMode();
    this.openDiagram();
    if (!quietly) this.address(`finding/${i + 1}`);
  }
  goAnomaly(i) {
    this.search.value = this.query = "";
    this.showModel(this.anomalies.model, i);
    this.address("");
    this.reasons.firstChild.scrollIntoView({ block: "nearest" });
  }
  goEdge(which, edge, quietly) {
    const violation = this.violations[which];
    if (!violation) return;
    const other = which !== this.which || this.finding !== null;
    this.finding = null;
    this.which = which;
    if (other) this.prepareDiagram();
    this.edge = clamp(edge, 0, Math.max(0, violation.cycle.length - 1));
    if (this.mode !== "cycle") this.setMode("cycle");
    if (other || this.query) {
      this.search.value = this.query = "";
      this.relayout();
    }
    this.mark();
    this.minimap.redraw();
    this.timeline.chosen = null;
    const step = violation.cycle[this.edge];
    if (step) this.timeline.revealAll([step.from, step.to]);
    this.timeline.draw();
    this.showMode();
    this.describe({ kind: "edge", edge: this.edge });
    if (!quietly) this.address((which ? `violation/${which + 1}/` : "") + `edge/${this.edge + 1}`);
  }
  goStep(step, quietly) {
    if (!this.replay) return;
    if (this.mode !== "witness" || this.scope === "core") this.setMode("witness");
    this.replay.go(step);
    const [op] = this.replay.ops(this.replay.at);
    this.mark();
    if (op !== undefined) {
      if (this.layout.bar(op) < 0) {
        this.search.value = this.query = "";
        this.relayout();
      }
      this.timeline.reveal(op, 2);
      this.timeline.chosen = null;
    }
    this.timeline.draw();
    this.showMode();
    if (!quietly) this.address(`step/${this.replay.at}`);
  }
  step(by) {
    this.stop();
    if (this.mode === "witness" && this.replay) return this.goStep(this.replay.at + by);
    const violation = this.violation,
      last = (violation?.cycle.length || 0) - 1;
    if (last < 0) return;
    const next = this.edge === undefined ? (by > 0 ? 0 : last) : this.edge + by;
    if (next > last && this.which + 1 < this.violations.length) return this.goEdge(this.which + 1, 0);
    if (next < 0 && this.which > 0) return this.goEdge(this.which - 1, this.violations[this.which - 1].cycle.length - 1);
    this.goEdge(this.which, next < 0 ? last : next > last ? 0 : next);
  }
  firstViolation() {
    let first = 0;
    const earliest = (violation) => violation.focus.reduce((low, op) => Math.min(low, this.history.call[op]), Infinity);
    this.violations.forEach((violation, i) => earliest(violation) < earliest(this.violations[first]) && (first = i));
    this.goEdge(first, 0);
    if (this.timeline.diagram && this.named) this.openDiagram();
    else this.timeline.revealAll(this.violations[first].focus);
  }
  /** Picking the same model again returns to all violations. */
  pickModel({ id }) {
    this.showModel(this.model === id ? null : id);
    this.address("");
    this.reasons.firstChild?.scrollIntoView({ block: "nearest" });
  }
  showModel(id, anomaly = null) {
    const { activeElement } = document,
      within = [this.summary, this.verdict, this.plot].find((part) => part.contains(activeElement));
    this.stop();
    this.model = id;
    this.anomaly = anomaly;
    this.answer();
    this.timeline.chosen = null;
    this.relayout();
    this.showMode();
    this.describe(null);
    within?.querySelector(`[data-model="${activeElement.dataset.model}"]`)?.focus({ preventScroll: true }); // it has been drawn anew
  }
  playOrder(order) {
    this.replay = new Replay(this.history, order);
    this.times = undefined;
    this.setMode("witness");
    this.reasons.firstChild.replaceWith(answerCard(this));
    this.reasons.querySelector("[aria-pressed=true]").focus({ preventScroll: true });
  }

  setMode(mode) {
    this.mode = mode;
    this.stop();
    if (mode === "witness" && this.scope === "core") {
      this.scope = "whole";
      this.relayout();
    }
    this.mark();
    this.showMode();
    this.timeline.draw();
  }
  showMode() {
    this.choices.mode?.(this.mode);
    const { history } = this;
    if (this.mode === "witness" && this.replay) {
      const { replay } = this,
        { order } = replay,
        model = this.picked ?? this.document.models[order.model];
      this.slider.max = String(replay.length);
      this.slider.value = String(replay.at);
      replace(this.slot, this.player, this.slider, h("span", { class: "position" }, `${grouped(replay.at)} of ${grouped(replay.length)}`));
      const ops = replay.ops(replay.at);
      const snapshot = order.snapshots?.[replay.at - 1];
      replace(
        this.said,
        replay.at === 0
          ? order.process === undefined
            ? `${model.id} holds: this order explains every result${order.perKey ? ", key by key" : ""}. Step through it.`
            : [
                `${model.id} holds: the green line shows the order seen by `,
                quoted(history.names.processes[order.process]),
                ". Step through it.",
              ]
          : [
              quoted(
                history.transactional && ops.length > 1
                  ? `${isolated(history.processText(ops[0]))} ${history.unitLabel(history.unit[ops[0]])}`
                  : history.full(ops[0]),
              ),
              snapshot === undefined ? null : `, whose snapshot is the state after step ${snapshot}`,
              replay.touched.some((one) => one.changed) ? ": now " : ": nothing changes",
              replay.touched
                .filter((one) => one.changed)
                .map((one, i) => [i ? ", " : "", quoted(history.names.keys[one.key] || "it"), " is ", quoted(replay.held(one.key))]),
            ],
      );
      const keys = [...replay.state.keys()].reverse().slice(0, 16),
        changed = new Set(replay.touched.filter((one) => one.changed).map((one) => one.key));
      replace(
        this.held,
        h("h3", {}, "State after this step"),
        keys.length
          ? h(
              "dl",
              { class: "facts state" },
              keys.map((key) =>
                h(
                  "div",
                  { class: changed.has(key) ? "changed" : null },
                  h("dt", {}, quoted(history.names.keys[key] || "it")),
                  h("dd", {}, quoted(replay.held(key))),
                ),
              ),
            )
          : h("p", { class: "sub" }, "Nothing has happened yet."),
        replay.state.size > 16 ? h("p", { class: "sub" }, `and ${replay.state.size - 16} more keys, which changed earlier`) : null,
      );
      this.held.hidden = (this.story || Boolean(this.picked)) && replay.at === 0;
    } else {
      this.held.hidden = true;
      const violation = this.violation,
        length = violation?.cycle.length || 0;
      replace(
        this.slot,
        h(
          "span",
          { class: "position" },
          [
            length && (this.edge === undefined ? count(length, "edge") : `edge ${this.edge + 1} of ${length}`),
            this.violations.length > 1 && `reason ${this.which + 1} of ${this.violations.length}`,
          ]
            .filter(Boolean)
            .join(", "),
        ),
      );
      const edge = this.edge === undefined ? null : violation?.cycle[this.edge];
      if (edge)
        replace(
          this.said,
          quoted(history.full(edge.from), "op"),
          " comes before ",
          quoted(history.full(edge.to), "op"),
          edge.because ? [", because ", quoted(shown(edge.because))] : null,
          this.edge === length - 1 ? ". This closes the cycle: a contradiction." : ".",
        );
      else if (this.finding) (replace(this.slot), replace(this.said, quoted(shown(this.finding.text))));
      else if (violation)
        replace(
          this.said,
          length
            ? "Step through the contradiction: each edge says why one operation comes before the next."
            : quoted(shown(violation.explanation)),
        );
      else
        (replace(this.slot),
          replace(
            this.said,
            this.document.models.some((model) => model.verdict === "satisfied") ? "No model is violated." : "No model was decided.",
          ));
    }
    this.element.dataset.mode = this.mode;
  }
  play() {
    if (this.playing) return this.stop();
    if (this.replay.at >= this.replay.length) this.goStep(0);
    this.player.textContent = "❚❚ pause";
    this.playing = setInterval(() => {
      if (this.replay.at >= this.replay.length) return this.stop();
      this.goStep(this.replay.at + 1, true);
    }, 700);
  }
  stop() {
    clearInterval(this.playing);
    this.playing = null;
    this.player.textContent = "▶ play";
  }

  chose(thing) {
    if (!thing || thing.kind === "fault" || thing.kind === "note") {
      this.timeline.chosen = null;
      this.timeline.draw();
      this.describe(null);
      this.address("");
    } else if (thing.kind === "edge") this.goEdge(this.which, thing.edge);
    else if (thing.kind === "message") this.goMessage(thing.message);
    else this.goOp(thing.op);
  }
  describe(thing) {
    this.list?.fill();
    if (thing?.kind === "op") replace(this.details, operationDetails(this, thing.op));
    else if (thing?.kind === "message") replace(this.details, messageDetails(this, thing.message));
    else if (thing?.kind === "edge" && this.violation.cycle[thing.edge]) {
      const edge = this.violation.cycle[thing.edge],
        causes = (this.trace?.missed || []).filter(
          (missed) => [edge.from, edge.to].includes(missed.read) || [edge.from, edge.to].includes(missed.write),
        );
      replace(
        this.details,
        h("h3", {}, `Edge ${thing.edge + 1}: `, relationText(this.history, edge)),
        h("p", {}, opLink(this, edge.from, this.history.full(edge.from)), " before ", opLink(this, edge.to, this.history.full(edge.to))),
        edge.because ? h("p", {}, "because ", quoted(shown(edge.because))) : null,
        causes
          .filter((missed) => this.violation.operations.includes(missed.read))
          .slice(0, 3)
          .map((missed) => missedText(this, missed)),
      );
    } else
      replace(
        this.details,
        h(
          "p",
          { class: "sub" },
          this.named || this.story
            ? "Click a message, or press m, to see its details."
            : "Point at an operation to see what it read from; select one to see its details.",
        ),
      );
    for (const row of this.table.querySelectorAll("tr[aria-selected]")) row.removeAttribute("aria-selected");
    if (thing?.kind === "op") this.table.querySelector(`tr[data-op="${this.history.id[thing.op]}"]`)?.setAttribute("aria-selected", "true");
  }
  showTip(thing, x, y) {
    this.tip.hidden = !thing;
    if (!thing) return;
    replace(this.tip, tooltipOf(this, thing));
    const { width, height } = this.timeline,
      box = this.tip.getBoundingClientRect();
    this.tip.style.left = `${clamp(x + 14, 4, Math.max(4, width - box.width - 4))}px`;
    this.tip.style.top = `${y + 18 + box.height > height ? Math.max(4, y - box.height - 12) : y + 18}px`;
  }
  fillTable() {
    const { layout, timeline } = this,
      firsts = [];
    let total = 0;
    const all = this.scope === "core";
    for (const { bars, begins, ends } of layout.rows) {
      const first = all ? 0 : lowerBound(ends, timeline.view.low);
      for (let i = first; i < bars.length && (all || begins[i] <= timeline.view.high); i++) {
        total += layout.single ? 1 : layout.keep ? layout.shownOps(bars[i]).length : layout.length[bars[i]];
        // bars of a row are in the order of time: no later one is among the first of all rows
        if (i < first + TABLE_ROWS) firsts.push(bars[i]);
      }
    }
    firsts.sort((a, b) => layout.begin[a] - layout.begin[b] || layout.first[a] - layout.first[b]);
    const ops = firsts
      .slice(0, TABLE_ROWS)
      .flatMap((bar) => layout.shownOps(bar))
      .slice(0, TABLE_ROWS);
    replace(this.table, operationTable(this, ops, total, all ? "Counterexample" : "In view"));
    this.list?.fill();
  }

  address(rest) {
    const anomaly = this.anomaly === null ? "" : `/anomaly/${this.anomaly + 1}`,
      chosen = `${this.model ? `/model/${this.model}` : ""}${anomaly}${rest ? "/" + rest : ""}`;
    replaceAddress(`#/h/${this.number}${chosen || (this.document.latency ? "/history" : "")}`);
  }
  /** Goes where the address says. */
  follow(parts) {
    const model = parts[0] === "model" && !this.document.outcome ? parts[1] : null;
    if (model) parts = parts.slice(2);
    const anomaly = model && parts[0] === "anomaly" ? Number(parts[1]) - 1 : null;
    if (anomaly !== null) parts = parts.slice(2);
    if (model !== this.model || anomaly !== this.anomaly) this.showModel(model, anomaly);
    let which = 0;
    if (parts[0] === "violation") {
      which = Number(parts[1]) - 1;
      parts = parts.slice(2);
    }
    const number = Number(parts[1]);
    if (parts[0] === "op" && this.history.at(number) >= 0) this.goOp(this.history.at(number), true);
    else if (parts[0] === "edge" && this.violations[which]) this.goEdge(which, number - 1, true);
    else if (parts[0] === "step") this.goStep(number, true);
    else if (parts[0] === "message") this.goMessage(number, true);
    else if (parts[0] === "finding") this.goFinding(number - 1, true);
  }

  help() {
    this.dialog.showModal();
  }
  key(event) {
    const typing = event.target.matches?.("input:not([type=range]), textarea, select") === true;
    if (event.key === "Escape" && !this.dialog.open) {
      if (typing) event.target.blur();
      else this.chose(null);
      return;
    }
    if (typing || this.dialog.open || event.ctrlKey || event.metaKey || event.altKey) return;
    const moving = /^(Arrow|Page|Home|End)/.test(event.key);
    if (moving && event.target !== this.canvas && event.target !== document.body) return; // scrolling, sliders
    const act = {
      n: () => this.step(1),
      p: () => this.step(-1),
      f: () => this.violations.length && this.firstViolation(),
      w: () => this.subject && this.setScope(this.scope === "core" ? "whole" : "core"),
      "/": () => (this.named && this.scope === "core" ? this.list : this).search.focus(),
      "?": () => this.help(),
      m: () => this.stepMessage(1),
      M: () => this.stepMessage(-1),
      h: () => this.list && this.setTrace(this.quiet ? "on" : "all"),
      ".": () => this.near(1),
      ",": () => this.near(-1),
      l: () => this.setLanes({ process: "key", key: this.history.node ? "node" : "process", node: "process" }[this.lanes]),
      o: () => this.history.timed && this.setAxis(this.layout.axis === "order" ? "time" : "order"),
      t: () => {
        this.timeline.tall = this.timeline.tall === 1 ? 2.4 : 1;
        this.resize();
      },
    }[event.key];
    if (act) act();
    else if (!this.timeline.key(event)) return;
    event.preventDefault();
  }
  near(by) {
    const op = this.timeline.neighbour(by);
    if (op >= 0) this.goOp(op);
  }
}

/** When a chosen thing began and ended; null if it has no time. */
function spanOf(page, thing) {
  const { history, trace } = page,
    ended = (from, until) => [from, isFinite(until) ? until : from];
  if (thing?.kind === "op") return ended(history.call[thing.op], history.end[thing.op]);
  return thing?.kind === "message" ? ended(trace.messages[thing.message].sent, trace.messages[thing.message].arrived) : null;
}

/** What the drawing's signs mean. */
function legend(page) {
  const { history } = page,
    used = new Set(page.violations.flatMap((violation) => violation.cycle.map((edge) => edge.relation)));
  const swatch = (className, text) => h("span", {}, h("i", { class: `swatch ${className}`, "aria-hidden": "true" }), text);
  if (page.named)
    return h(
      "div",
      { class: "legend" },
      swatch("message", "message"),
      swatch("client", "request, reply"),
      swatch("leads", "belongs to a displayed operation"),
      swatch("lost", "lost"),
      swatch("late", "late"),
      swatch("fault", "fault"),
      [...used].map((relation) => h("span", {}, relationMark(relation), relation)),
      page.hiddenNote,
    );
  const kinds = ["queue", "stack"].includes(history.object)
    ? ["adds", "removes"]
    : history.object === "register"
      ? ["write", "read"]
      : history.object === "mutex"
        ? ["acquires, releases", null]
        : ["changes", "observes"];
  return h(
    "div",
    { class: "legend" },
    swatch("write", kinds[0]),
    kinds[1] ? swatch("read", kinds[1]) : null,
    history.outcome.includes("u") ? swatch("open", "unknown: no response") : null,
    history.outcome.includes("f") ? swatch("failed", "failed") : null,
    page.violations.length ? swatch("marked", "in the counterexample") : null,
    page.violations.some((violation) => violation.blamed !== undefined) ? swatch("blamed", "most likely at fault") : null,
    history.stale.size && page.showsStaleness ? swatch("stale", "certainly stale") : null,
    history.final.size ? swatch("final", "marked final") : null,
    [...used].map((relation) => h("span", {}, relationMark(relation), relation)),
    page.trace
      ? [
          swatch("lost", "message lost"),
          swatch("late", "late"),
          swatch("flying", "in flight"),
          swatch("fault", "fault"),
          swatch("leads", "leader"),
        ]
      : page.document.annotations?.length === 0
        ? null
        : swatch("fault", "annotation"),
    page.hiddenNote,
  );
}

/** Keys, colours and paper, for the page that is open at the time. */
function attend(open) {
  addEventListener("keydown", (event) => open()?.key(event));
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => open()?.recolour());
  addEventListener("beforeprint", () => {
    document.documentElement.classList.add("printing");
    open()?.recolour();
    open()?.timeline?.paint();
  });
  addEventListener("afterprint", () => {
    document.documentElement.classList.remove("printing");
    open()?.recolour();
  });
}
