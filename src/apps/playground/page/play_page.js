// The report's page of a history that is being written: it takes new data without losing what the reader looks at, says what the change did, and lets operations be dragged and answers be picked.

HELP.push(["Enter", "change the selected operation"]);

/** Kinds that speak of the same values, by object. */
const ALIKE = { register: "RW", queue: "EQ", stack: "UO", set: "AXH" };
const OUTCOMES = [["", "completed"], [":no", "returned no (:no)"], ["?", "no response (?)"], ["!", "failed (!)"]];
/** The models that a course asks about, for schedules, transactions and single operations. The strongest comes first. */
const MAIN_MODELS = [["conflict-serializable", "view-serializable"], ["serializable", "snapshot-isolation"], ["linearizable", "sequential", "causal"]];
const YES_OR_NO = { ...SAID, satisfied: "yes", violated: "no" };
const EDGE = 8;  // pixels at an operation's end that stretch it

class PlayPage extends HistoryPage {
  /** hooks.write(text, run) is told of a new text; texts of the same run are one change. hooks.looked(): something else is chosen. hooks.written(): the text as it is now. */
  constructor(answer, text, before, hooks, model) {
    super(1, answer.page, false, model);
    this.hooks = hooks;
    this.take(answer, text, before);
  }

  get mainModels() {
    const named = (ids) => ids.map((id) => this.document.models.find((model) => model.id === id));
    return MAIN_MODELS.map(named).find((models) => models.every(Boolean)) ?? [];
  }
  /** The strongest main model that holds, else the weakest that is violated. A long history is opened for its violations, so it has none. */
  defaultModel() {
    const having = (verdict) => this.mainModels.filter((model) => model.verdict === verdict);
    return this.history.size > TABLE_ROWS ? null : having("satisfied")[0] ?? having("violated").at(-1) ?? null;
  }
  /** Yes or no for each main model, as buttons that pick it. */
  headline() {
    const { picked } = this, eventual = this.document.models.find(({ id, verdict }) => id === "eventual" && verdict !== "not-asked");
    const button = (model) => h("button", { type: "button", class: `chip ${model.verdict}`, "data-model": model.id, "aria-pressed": String(model === picked), title: model.meaning, onclick: () => this.pickModel(model) },
      h("span", { "aria-hidden": "true" }, `${SIGN[model.verdict]} `), `${model.id}: ${YES_OR_NO[model.verdict]}`);
    return h("div", { class: "headline" },
      h("p", { class: "answers" }, [...new Set([...this.mainModels, eventual, picked])].filter(Boolean).map(button), h("span", { class: "term" }, "Click a model to see why.")));
  }
  fill() {
    super.fill();
    if (this.picked && this.picked.id !== "bounded-staleness") replace(this.measures);  // they answer other questions
    this.verdict.prepend(h("h2", {}, "All models"));
    this.element.classList.toggle("calm", Boolean(this.picked) && this.picked.verdict !== "violated");
  }
  pickModel({ id }) {
    this.showModel(id);
  }
  answer() {
    super.answer();
    if (this.taken) this.take(...this.taken);
  }

  arrange() {
    this.menu = h("div", { class: "menu", popover: "auto", role: "group", "aria-label": "Change the operation" });
    this.stage = h("div", { class: "stage" }, this.canvas, this.tip, this.spoken, this.menu);
    return [
      h("section", { class: "picture", "aria-label": "Verdict and timeline" }, this.summary, this.map, this.stage, h("div", { class: "row" }, this.under, this.toolbar), this.stepper),
      h("div", { class: "findings" }, h("div", { class: "second" }, this.reasons, this.held, this.measures, this.details), this.verdict),
      h("details", { class: "rows" }, h("summary", {}, "Operations as a table"), this.table)];
  }
  address() {}  // it holds the text

  /** What belongs to the data besides the page: the text, the operations' places in it (none: it is a file's), and the data before the change. */
  take(answer, text, before) {
    const { operations, plain, page } = answer;
    this.taken = [answer, text, before];
    this.text = text;
    this.typedPlaces = operations ? new Map(operations.map((place) => [place.id, place])) : null;
    this.edited = plain?.text ?? text;  // a change by hand rewrites other spellings in Clio's own
    this.places = plain === undefined ? this.typedPlaces : new Map(plain?.operations.map((place) => [place.id, place]));
    this.element.classList.toggle("typed", this.places !== null || answer.text !== undefined);
    this.element.classList.toggle("few", this.places !== null && this.history.size <= 20);
    this.element.classList.toggle("one-key", this.history.names.keys.length < 2);
    this.axis = this.places ? "time" : null;
    if (this.places) {
      this.scope = "whole";
      this.stage.style.setProperty("--columns", operations.reduce((most, place) => Math.max(most, place.end), 0));
    }
    const verdicts = new Map(before.models.map((model) => [model.id, model.verdict])), differ = page.models.filter((model) => verdicts.has(model.id) && verdicts.get(model.id) !== model.verdict);
    for (const { id } of differ) this.verdict.querySelector(`[data-model="${id}"]`).classList.add("changed");
    const told = [["violated", "your change breaks"], ["satisfied", "your change fixes"], ["unknown", "now undecided"]].map(([verdict, said]) => [differ.filter((model) => model.verdict === verdict), verdict, said]).filter(([models]) => models.length);
    this.summary.firstChild.append(...told.map(([models, verdict, said]) => h("p", { class: "difference" }, h("span", { class: "term" }, said), chips(models, verdict))));
    this.news = told.map(([models, , said]) => `${said} ${listed(models.map((model) => model.id))}`).join("; ");
  }

  /** Another state of the history. What was chosen stays, as far as it is still there. */
  renew(answer, text, before) {
    const { scope, mode, edge, replay, timeline, violation, document: old } = this, chosen = timeline.chosen?.kind === "op" ? this.history.id[timeline.chosen.op] : -1;
    const models = violation ? violation.models.map((i) => old.models[i].id) : [], table = this.verdict.querySelector("details").open;
    this.stop();
    this.taken = [answer, text, before];
    this.read(answer.page);
    this.verdict.querySelector("details").open = table;
    const same = this.violations.findIndex((one) => one.models.some((i) => models.includes(this.document.models[i].id)));
    if (same >= 0) {
      this.which = same;
      if (this.places) this.scope = scope;
      if (edge < this.violation.cycle.length) this.edge = edge;
    }
    if (mode === "witness" && this.replay && (same >= 0 || !this.violation)) {
      this.mode = mode;
      if (replay) this.replay.go(replay.at);
    }
    const op = this.history.at(chosen);
    timeline.chosen = chosen >= 0 && op >= 0 ? { kind: "op", op } : null;
    this.relayout();
    this.showMode();
    this.describe(timeline.chosen);
    if (this.menu.matches(":popover-open")) this.offer(op);
  }
  relayout(around) {
    const view = this.dragging ? { ...this.timeline.view } : null, { processes, keys } = this.history.names;
    this.stage.style.setProperty("--lanes", (this.lanes === "key" ? keys : processes).length);
    super.relayout(around);
    if (view) this.timeline.setView(view);  // or the operation would slip from under the pointer
  }
  describe(thing) {
    super.describe(thing);
    this.hooks.looked();
  }
  mark() {
    super.mark();
    this.hooks.looked();
  }
  mounted() {
    super.mounted();
    this.timeline.hooks.grabbed = (at) => this.grab(at);
    this.canvas.addEventListener("wheel", (event) => this.places && !event.ctrlKey && event.stopImmediatePropagation(), { capture: true, passive: true });  // it scrolls the page
  }

  // Changes

  /** Where an operation stands in the text that is edited; null while the typed text is not the one that is drawn. */
  placeOf(op, places = this.places) {
    return (op >= 0 && this.text === this.hooks.written() && places?.get(this.history.id[op])) || null;
  }

  /** An operation under the pointer follows it by whole columns; at its end, it gets longer or shorter. */
  grab(start) {
    const { timeline, edited } = this, op = timeline.opAt(start.x, start.y), place = this.placeOf(op), box = place && timeline.box(op);
    if (!place || this.layout.axis !== "time" || !this.history.timed || start.x < box.x - EDGE || start.x > box.x + box.w + EDGE) return this.places ? { to() {}, drop() {} } : null;  // a short history needs no panning
    const change = this.atEnd(op, start.x) ? stretched : moved, run = {};
    const column = timeline.plotWidth / (timeline.view.high - timeline.view.low);
    let by = 0;
    return {
      to: ({ x }) => {
        const columns = Math.round((x - start.x) / column);
        if (columns === by) return;
        by = columns;
        this.dragging = true;
        this.hooks.write(change(edited, place, columns), run);
      },
      drop: () => {
        if (!this.dragging) return;
        this.dragging = false;
        timeline.fit();
      },
    };
  }
  atEnd(op, x) {
    const box = this.timeline.box(op);
    return x > box.x + box.w - EDGE && this.history.outcome[op] !== "u";
  }
  showTip(thing, x, y) {
    super.showTip(thing, x, y);
    this.canvas.classList.toggle("stretching", thing?.kind === "op" && this.placeOf(thing.op) !== null && this.atEnd(thing.op, x));
  }
  chose(thing) {
    super.chose(thing);
    if (thing?.kind === "op") setTimeout(() => this.offer(thing.op));  // once the press is over, or it would close the menu
  }

  /** What an operation could be instead, a click each: the values that are about, and the outcomes. */
  offer(op, focus) {
    const place = this.placeOf(op), { history, menu, timeline, text, edited } = this;
    if (!place) return menu.hidePopover();
    const operand = written(edited, place.line, place.value), outcome = /^(:no|[?!])?/.exec(written(edited, place.line, [place.value[1], place.value[1] + 7]).replace(/^:final/, ""))[0];
    const outcomes = OUTCOMES.filter(([mark]) => mark !== ":no" || "CH".includes(history.kind[op]));
    const button = (said, pressed, change, ...by) => h("button", { type: "button", "aria-pressed": pressed, onclick: () => text === this.hooks.written() && this.hooks.write(change(edited, place, ...by)) }, said);
    const values = this.valuesFor(op), held = menu.contains(document.activeElement) ? document.activeElement.textContent : null;
    replace(menu,
      h("p", {}, quoted(history.full(op), "op"), !values.length ? null : history.observes(op) ? " returned" : " with"),
      h("p", { class: "values" }, values.map((value) => button(value === "-" ? "nothing (-)" : quoted(shown(value)), String(value === operand), answered, value))),
      history.transactional ? null : h("p", { class: "values" }, outcomes.map(([mark, said]) => button(said, String(mark === outcome), answered, operand, mark))),
      this.layout.axis === "time" && history.timed ? h("p", { class: "values", title: "You can also drag the operation, or its right end, in the picture" }, button("← earlier", null, moved, -1), button("later →", null, moved, 1), button("shorter", null, stretched, -1), button("longer", null, stretched, 1)) : null);
    if (!menu.matches(":popover-open")) menu.showPopover();
    const at = timeline.canvas.getBoundingClientRect(), own = menu.getBoundingClientRect();  // below the picture, which shows what a choice does
    menu.style.left = `${clamp(at.left + timeline.box(op).x, 8, Math.max(8, innerWidth - own.width - 8))}px`;
    menu.style.top = `${clamp(at.bottom + 6, 8, Math.max(8, innerHeight - own.height - 8))}px`;
    const buttons = [...menu.querySelectorAll("button")];
    if (focus || held !== null) (buttons.find((one) => one.textContent === held) || buttons[0]).focus();
  }
  /** The operands that the text has for this key, as it writes them, and for a change one that is new. */
  valuesFor(op) {
    const { history } = this, kinds = ALIKE[history.object] || "", values = new Set();
    for (const [id, place] of this.places) {
      const other = history.at(id), alike = kinds.includes(history.kind[op]) ? kinds.includes(history.kind[other]) : history.kind[op] === history.kind[other];
      if (alike && history.key[other] === history.key[op]) values.add(written(this.edited, place.line, place.value));
    }
    values.delete("-"), values.delete("");
    const sorted = [...values].sort(COLLATOR.compare), last = sorted.at(-1);
    if (history.kind[op] === "R") return ["-", ...sorted];
    if (!history.observes(op) && /^\d{1,9}$/.test(last)) sorted.push(String(Number(last) + 1));
    if (!history.observes(op) && /^[a-y]$/.test(last)) sorted.push(String.fromCharCode(last.charCodeAt(0) + 1));
    return sorted;
  }
  key(event) {
    if (event.target === document.body && /^(Arrow|Page|Home|End)/.test(event.key)) return;  // they scroll
    if (event.key === "Enter" && event.target === this.canvas && this.timeline.chosen?.kind === "op") {
      event.preventDefault();
      this.offer(this.timeline.chosen.op, true);
    } else if (!this.menu.matches(":popover-open")) super.key(event);
  }
}
