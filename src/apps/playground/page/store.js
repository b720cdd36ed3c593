// The playground's second part: the store, run by hand or told as a story. It shares the left column with the editor, and replaces the right.
// The page holds only the steps and the position (store_run.js). For each change it asks the checker for the whole moment (store.hpp).

const RUN_STEPS_MAX = 60;  // that "let it run" takes before it pauses
const STEP_MS = 900;       // between two steps at normal speed
const TYPING_MS = 600;     // after the last edit of a script, until the script runs
const STORE_HELP = [
  ["← →", "step back, step forward"], ["Home End", "go to the beginning or the end"], ["n", "take the recorded step, or else the next one without a fault"], ["Ctrl+Z", "step back, and restore the steps that a step replaced"], ["r", "let it run, or pause"],
  ["c", "go to the clients"], ["0 1 2", "go to the node with that number"], ["g", "go to the manager"], ["m", "go to the messages"], ["↑ ↓", "go to the previous or next message or step"],
  ["Enter", "press the button, or deliver the selected message"], ["x d", "drop or duplicate the message"], ["h Esc", "enter or leave the history, which has its own shortcuts"], ["?", "show this list"],
];

function modelOfRun({ start }, answer) {
  return start.model ?? (answer.protocol.model || "linearizable");
}

/** Invariants, the simulator and the checker have names of their own for nodes, clients and proposals. This gives a text those of the scene. */
function inWordsOfScene(text, { nodes }) {
  const manager = nodes.find((node) => node.manager)?.name, letters = { node: "n", session: "c", key: "k" };
  return text.replace(/\b(node|session|key) (\d+)\b/g, (_, kind, number) => letters[kind] + number)
    .replace(/\bn\d+\b/g, (name) => (name === manager ? "manager" : name))
    .replace(/C\(k0\)null>(\d+)(:no|[?!])?/g, "propose $1");
}

/** The data for a RunPage. `ended`: a story is at its end. */
function pageOfRun(answer) {
  const page = JSON.parse(JSON.stringify(answer.page), (_, value) => (typeof value === "string" ? inWordsOfScene(value, answer) : value));
  return { ...page, proposals: true, ended: !answer.byHand && answer.position === answer.length };
}

/** The clients' history with the run's messages. It hears keys only while it has the focus. */
class RunPage extends PlayPage {
  constructor(page, model) {
    super({ page }, null, page, { looked() {}, written() {} }, model);
  }
  take(...answer) {
    super.take(...answer);
    this.scope = this.document.ended && this.violation ? "core" : "whole";
  }
  pickModel(model) {
    super.pickModel(model);
    this.reasons.scrollIntoView({ block: "nearest" });
  }
  fill() {
    super.fill();
    if (this.history.kind.includes("C")) this.cards[0]?.querySelector(".explanation").append(" (A proposal is a compare-and-set: it is chosen if it finds no value, which is shown as null.)");
  }
  /** The diagram follows the run: it shows the latest events. */
  showMoment(around) {
    super.showMoment(around ?? this.trace.span[1]);
  }
  key(event) {
    if (this.element.contains(event.target)) super.key(event);
  }
}

class Store {
  constructor(playground) {
    this.playground = playground;
    this.active = false;
    this.run = null;    // what is wanted
    this.drawn = null;  // the run that `answer` is about
    this.sentences = [];
    this.note = whenQuiet(() => this.writeAddress(), 150);
    this.typed = whenQuiet(() => this.active && !this.current && this.want(this.run), TYPING_MS);
    this.build();
    addEventListener("keydown", (event) => this.active && this.key(event));
  }

  build() {
    const control = (name, text, label, act) => h("button", { type: "button", "data-control": name, title: label, "aria-label": /\w/.test(text) ? null : label, onclick: act }, text);
    this.tabs = [h("a", { href: "#/", "aria-current": "true", onclick: (event) => this.backToEditor(event) }, "Histories"), h("a", { href: "#/store" }, "Store")];
    this.parts = h("div", { class: "parts", role: "navigation", "aria-label": "Parts of the playground" }, this.tabs);

    this.settings = h("div", { class: "settings", role: "group", "aria-label": "Settings" });
    this.script = new ScriptEditor((script) => this.edit(script));
    this.sharing = control("share", "Copy link", "The address of this page contains the steps", () => this.playground.share(this));
    this.story = h("ol", { class: "story", "aria-label": "Steps so far", onclick: ({ target }) => target.dataset.position && this.goTo(Number(target.dataset.position)) });
    this.side = h("div", { class: "store-side", hidden: true }, this.settings, this.script.element, this.story,
      h("p", { class: "tools" }, this.sharing, control("save", "Save as scenario", "Save all steps as a file for clio record --scenario", () => this.save()), control("open", "Open …", "Open a scenario, a script or a history, or drop the file anywhere on the page.", () => this.playground.file.click())));

    this.again = control("again", "Start again", "Discard all steps", () => this.restart());
    this.back = control("back", "‹", "Step back (←)", () => this.go(-1));
    this.forward = control("forward", "›", "Step forward (→)", () => this.go(1));
    this.next = control("next", "Next step", "Take the recorded step, or else the next one without a fault (n)", () => this.advance());
    this.undoing = control("undo", "Restore old steps", "Return to the run that this one replaced", () => this.visit(this.run.replaced));
    this.undoing.hidden = true;
    this.player = control("run", "▶ Let it run", "Let it run, or pause (r)", () => this.toggle());
    this.speed = h("select", { "aria-label": "Speed" }, [1, 3, 10].map((times) => h("option", { value: times }, `${times}×`)));
    this.slider = h("input", { type: "range", min: 0, max: 0, value: 0, "aria-label": "Step", oninput: () => this.goTo(Number(this.slider.value)) });
    this.counter = h("span", { class: "position" });
    this.sentence = h("p", { class: "sentence", role: "status", "aria-live": "polite" });
    this.scene = new StoreScene((step) => this.take(step));
    this.alarms = h("div", { class: "alarms", role: "alert" });
    this.nothing = h("p", { class: "nothing" }, "The clients' history and its verdicts appear here once the first operation begins.");
    this.editing = control("edit", "Change this history in the editor", null, () => this.playground.read(new File([this.answer.history], `${this.run.start.name}.jsonl`)));
    this.seen = h("section", { class: "seen", "aria-label": "What the clients have seen" });
    this.dialog = h("dialog", { class: "help", "aria-label": "Keyboard shortcuts of the store" }, h("form", { method: "dialog" }, h("h2", {}, "Keys"),
      h("dl", {}, STORE_HELP.map(([keys, does]) => h("div", {}, h("dt", {}, keys.split(" ").map((key) => h("kbd", {}, key))), h("dd", {}, does)))), h("button", { type: "submit" }, "close")));
    this.element = h("main", { class: "seeing store", "aria-label": "The store", tabindex: -1 },
      h("div", { class: "bar", role: "group", "aria-label": "Time" }, this.player, this.speed, this.next, h("span", { class: "group" }, this.back, this.forward), this.slider, this.counter, this.again, this.undoing, control("help", "?", "Keys (?)", () => this.dialog.showModal())),
      this.sentence, this.scene.element, this.alarms, this.nothing, this.seen, this.dialog);
  }

  // What is open

  /** Shows a run that the address holds already. */
  open(run) {
    const { playground } = this, isEditing = [this.settings, this.script.element].some((part) => part.contains(document.activeElement));
    this.pause();
    this.activate(true);
    this.hash = location.hash;
    playground.leaveFile();
    replace(playground.problem);
    for (const list of playground.library.children) list.open &&= Boolean(list.querySelector(":focus"));
    playground.introduce(run.start);
    playground.goals.hidden = true;
    this.showSettings(run, { catalogue: this.answer?.protocol.catalogue });
    this.script.show(run.steps ? run.start.settings : undefined);
    if (!isEditing && !this.element.contains(document.activeElement)) {
      this.element.focus({ preventScroll: true });
      playground.card.parentElement.scrollTop = this.element.scrollTop = document.documentElement.scrollTop = 0;
    }
    this.want(run);
  }
  showSettings({ start, steps }, protocol) {
    const setting = this.settings.contains(document.activeElement) && document.activeElement.dataset.key;
    replace(this.settings, steps && !start.exercise ? settingsForm(start.settings, protocol, (name, value) => this.change(name, value)) : null);
    if (setting) this.settings.querySelector(`[data-key="${setting}"]`)?.focus();
  }
  change(name, value) {
    const { settings } = this.run.start, isEdited = scriptOf(settings) !== EXAMPLE_SCRIPTS[settings.protocol];
    if (name === "protocol" && isEdited && !confirm(`Discard your version of ${settings.protocol}?`)) return this.showSettings(this.run, this.answer?.protocol ?? {});
    this.visit(this.replacing(runByHand(freeStart(withSetting(settings, name, value)))));
  }
  /** The run takes the script at once, so that no action uses the old one. Only asking the checker waits for a pause in the typing. */
  edit(script) {
    this.pause();
    this.run = withScript(this.run, script);
    this.element.setAttribute("aria-busy", "true");
    this.note();
    this.typed();
  }
  /** Returns `run` with what is needed to undo it, if the present run has steps. */
  replacing(run) {
    return this.run.steps && allSteps(this.run).length ? { ...run, replaced: this.run, fork: run.position } : run;
  }
  /** Gives a run a new entry in the browser's history, so that going back returns to the present one. */
  pushAddress(run) {
    (this.active ? this : this.playground).writeAddress();
    history.pushState(null, "", addressOfRun(run) || "#/store");
    this.hash = location.hash;
  }
  visit(run) {
    this.pushAddress(run);
    this.open(run);
  }
  /** Null if the file is no scenario; else a promise of { run } or { problem }. The checker reads the whole file, so that it finds every mistake. */
  read(name, bytes) {
    const run = runInFile(name, bytes);
    if (isScript(name)) return run && Promise.resolve({ run });  // its mistakes are shown beside its text
    return run && this.playground.checker.askStore(`{"scenario": ${run.start.source}}`).then((answer) => (answer?.problem ? answer : { run }));
  }
  activate(active) {
    if (this.active === active) return;
    const { seeing, element } = this.playground;
    this.active = active;
    this.pause();
    this.side.hidden = !active;
    element.classList.toggle("storing", active);
    active ? seeing.replaceWith(this.element) : this.element.replaceWith(seeing);
    this.tabs.forEach((tab, i) => tab.setAttribute("aria-current", String(active === (i === 1))));
  }
  /** The editor still has its text, also one that is too long for an address. */
  backToEditor(event) {
    if (!this.playground.past.length) return;
    event.preventDefault();
    if (!this.active) return;
    this.leave();
    this.playground.show();
  }
  /** Keeps the run in the browser's history before the editor opens. */
  leave() {
    if (!this.active) return;
    this.writeAddress();
    history.pushState(null, "", "#/");
  }
  writeAddress() {
    if (!this.active || location.hash !== this.hash) return;  // the reader has gone elsewhere
    history.replaceState(null, "", addressOfRun(this.run) || "#/store");
    this.tabs[1].href = this.hash = location.hash;
  }
  async save() {
    const { start, steps } = this.run, name = `${start.exercise ? "exercise_" : ""}${start.name.replace(/\.lua$/, "")}.json`;
    if (start.source) return download(name, start.source);
    const [whole, answer] = await askFitting(this.playground.checker, runByHand(start, steps));
    if (answer?.problem) this.complain(answer.problem);
    else if (answer) download(name, scenarioOfRun(whole, answer));
  }

  // Steps

  /** False while an answer is under way: the buttons then belong to a moment that is over. */
  get current() {
    return this.run === this.drawn;
  }
  take(step) {
    this.pause();
    if (step && this.current) this.append(step);
  }
  /** Follows the recorded steps, and after the last one takes the default step. */
  advance() {
    if (this.run.position < this.length) this.go(1);
    else this.take(this.answer.next);
  }
  /** A step in the middle begins a branch, unless it is the recorded one. A branch replaces the later steps, and can be undone. */
  append(step) {
    const { start, steps, position, replaced, fork } = this.run;
    if (steps[position] === step) return this.want({ ...this.run, position: position + 1 });
    const run = runByHand(withoutFile(start), [...steps.slice(0, position), step]), branches = position < allSteps(this.run).length;
    if (branches) this.pushAddress(run);
    this.want(branches ? this.replacing(run) : { ...run, replaced, fork });
  }
  undo() {
    if (this.run.replaced && this.run.position <= this.run.fork) this.visit(this.run.replaced);
    else this.go(-1);
  }
  get length() {
    return this.run.steps?.length ?? (this.drawn?.start === this.run.start ? this.answer.length : 0);
  }
  go(by) {
    this.goTo(this.run.position + by);
  }
  goTo(wanted) {
    const position = clamp(wanted, 0, this.length);
    this.pause();
    if (position !== this.run.position) this.want({ ...this.run, position });
  }
  restart() {
    if (!this.run.steps) this.goTo(0);
    else if (allSteps(this.run).length) this.visit(this.replacing(runByHand(withoutFile(this.run.start))));
  }

  /** Plays the steps that lie ahead. At the end of a run by hand, it takes those that happen if nobody interferes. */
  toggle() {
    if (this.playing) return this.pause();
    if (!this.drawn) return;
    if (!this.run.steps && this.run.position === this.length) this.goTo(0);
    this.playing = { replays: this.run.position < this.length, left: RUN_STEPS_MAX, alarm: this.alarms.textContent };
    this.showControls();
    if (this.current) this.proceed(0.5);
  }
  /** Takes the next step after a part of the usual time, or says why it stops. */
  proceed(part) {
    const { playing, answer, run } = this, wait = (STEP_MS * part) / this.speed.value;
    if (playing.replays && run.position === this.length) return this.pause();
    if (!playing.replays) {
      if (this.alarms.textContent && this.alarms.textContent !== playing.alarm) return this.pause();
      if (!answer.next) return this.pause("There is nothing left to run. Start an operation at a client.");
      if (playing.left-- === 0) return this.pause(`Paused after ${RUN_STEPS_MAX} steps.`);
    }
    this.element.style.setProperty("--step", `${wait}ms`);
    this.element.classList.toggle("running", !playing.replays);
    this.timer = setTimeout(() => (playing.replays ? this.want({ ...run, position: run.position + 1 }) : this.append(answer.next)), wait);
  }
  pause(reason) {
    if (!this.playing) return;
    clearTimeout(this.timer);
    this.playing = null;
    this.element.classList.remove("running");
    this.showControls();
    if (reason) replace(this.sentence, this.sentence.firstChild, h("span", { class: "sub" }, ` ${reason}`));
  }

  // What the checker says

  /** Asks for a run. While an answer is under way, only the run that is wanted last is asked for after it. */
  async want(run) {
    this.run = run;
    if (this.asking) return;
    this.asking = true;
    this.playground.busy(1);
    let asked, fitted, answer;
    do {
      asked = this.run;
      [fitted, answer] = await askFitting(this.playground.checker, asked);
    } while (this.active && (!answer || asked !== this.run));
    this.asking = false;
    this.playground.busy(-1);
    if (!this.active) return;
    this.run = fitted;
    if (answer.problem) this.complain(answer.problem);
    else this.show(answer);
    this.undoing.hidden = !this.run.replaced;
    this.note();
  }
  /** A step that fails is taken back. A run that fails as a whole leaves nothing to show. */
  complain({ message }) {
    this.pause();
    if (this.drawn?.start.settings && this.drawn.start.settings === this.run.start.settings) this.run = this.drawn;
    else {
      this.drawn = null;
      this.element.classList.add("failed");
      this.sharing.hidden = true;
      replace(this.story);
      replace(this.sentence);
      this.sentences = [];
    }
    replace(this.alarms, h("p", { class: "alarm refused" }, h("strong", {}, "This cannot be run. "), errorMessage(message), " ", this.script.linkToError(message)));
  }
  show(answer) {
    if (this.drawn?.start !== this.run.start) {
      this.scene.reset();
      this.showSettings(this.run, answer.protocol);
      this.playground.introduce({ ...this.run.start, about: this.run.start.about || answer.protocol.about });
      if (this.page) this.page.model = modelOfRun(this.run, answer);
    }
    const { start } = (this.drawn = this.run = { ...this.run, position: answer.position });
    this.answer = answer;
    this.element.classList.remove("failed");
    this.sharing.hidden = !start.link;
    if (!this.scene.draw(answer)) this.player.focus({ preventScroll: true });
    const opening = answer.length ? "Press Play, or step forward." : "You choose every step of this run. Start an operation at a client, then deliver its messages.";
    const [what, ...why] = (answer.position ? shown(answer.story[answer.position - 1]) : opening).split(/(?<=\. )/);
    replace(this.sentence, h("span", {}, h("strong", {}, what), why));
    const alarms = [["broken", "✗ An invariant broke "], ["stuck", "∞ Stuck: "]].filter(([name]) => answer[name]);
    const fresh = h("div", {}, alarms.map(([name, said]) => h("p", { class: `alarm ${name}` }, h("strong", {}, said), quoted(shown(inWordsOfScene(answer[name], answer))))));
    const { unfit } = this.run;
    if (unfit) fresh.append(h("p", { class: "alarm unfit" }, h("strong", {}, `This script cannot take step ${answer.length + 1} of ${allSteps(this.run).length}. `), errorMessage(unfit.message), " ", this.script.linkToError(unfit.message)));
    if (fresh.textContent !== this.alarms.textContent) replace(this.alarms, [...fresh.children]);  // or a screen reader repeats them
    this.showControls();
    this.showStory();
    this.showHistory();
    if (start.exercise) this.playground.showGoals(start, Object.entries(start.goal).map(([name, said]) => ({ said, reached: answer.reached.includes(name) })));
    if (this.playing) this.proceed(1);
  }
  showControls() {
    const { position, length, next, byHand } = this.answer;
    // These keep the focus when they have nothing to do, which disabled buttons would not.
    for (const [button, possible] of [[this.back, position > 0], [this.forward, position < length], [this.next, next || position < length], [this.again, length > 0 || this.run.unfit]]) button.setAttribute("aria-disabled", String(!possible));
    this.next.hidden = !byHand;
    this.player.textContent = this.playing ? "❚❚ Pause" : position < length || !byHand ? "▶ Play" : "▶ Let it run";
    this.slider.max = length;
    this.slider.value = position;
    this.counter.textContent = `step ${grouped(position)} of ${grouped(length)}`;
  }
  /** Keeps the items that have not changed, since a story can have thousands. Only the present one is a stop for Tab. */
  showStory() {
    const { story } = this, sentences = ["The beginning.", ...this.answer.story], held = story.contains(document.activeElement);
    let same = 0;
    while (same < sentences.length && sentences[same] === this.sentences[same]) same++;
    while (story.children.length > same) story.lastChild.remove();
    append(story, sentences.slice(same).map((sentence, i) => h("li", {}, h("button", { type: "button", tabindex: -1, "data-position": same + i }, shown(sentence)))));
    this.sentences = sentences;
    this.present?.removeAttribute("aria-current");
    this.present?.setAttribute("tabindex", -1);
    const present = (this.present = story.children[this.answer.position].firstChild);
    present.setAttribute("aria-current", "step");
    present.tabIndex = 0;
    if (held) present.focus({ preventScroll: true });
    story.scrollTop = clamp(story.scrollTop, present.offsetTop + present.offsetHeight + 24 - story.clientHeight, present.offsetTop - 24);
  }
  showHistory() {
    const page = this.answer.page && pageOfRun(this.answer);
    this.nothing.hidden = Boolean(page);
    this.seen.hidden = !page;
    if (!page) return;
    if (this.page) return this.page.renew({ page }, null, page);
    this.page = new RunPage(page, modelOfRun(this.run, this.answer));
    replace(this.seen, this.page.element, this.editing);
    this.page.mounted();
  }

  key(event) {
    const { target, key } = event, { scene } = this;
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || this.dialog.open || !this.drawn || target.matches("select, textarea, .code, input:not([type=range])")) return;
    if (this.page?.element.contains(target)) return key === "Escape" && !this.page.dialog.open ? this.element.focus() : undefined;
    const inStory = this.story.contains(target) ? { ArrowUp: () => this.go(-1), ArrowDown: () => this.go(1) } : {};
    const act = /^\d$/.test(key) ? () => scene.focus(scene.nodes.children[key]) : {
      ...inStory, ArrowLeft: () => this.go(-1), ArrowRight: () => this.go(1), Home: () => this.goTo(0), End: () => this.goTo(Infinity),
      n: () => this.advance(), r: () => this.toggle(), "?": () => this.dialog.showModal(),
      c: () => scene.focus(scene.clients), g: () => scene.focus(scene.nodes.querySelector(".manager")), m: () => scene.focus(scene.messages), h: () => this.page?.canvas.focus(),
    }[key];
    if (!act) return;
    event.preventDefault();
    act();
  }
}
