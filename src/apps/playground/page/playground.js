// The playground: a text on the left, what the checker says of it on the right, and what there is to try.

const PROGRAM = JSON.parse(document.getElementById("program").textContent);
const LECTURE = JSON.parse(document.getElementById("lecture").textContent);  // { kind, name, topic, title, about, model }, the lecture's histories with their `text` and its scenarios with their `source`
const READ_MOST = 200 << 20;  // bytes of a file
const PATIENCE = 1000;        // milliseconds that a check may take while a newer text waits
const SOLVED_KEY = "clio-solved-exercises";  // in localStorage
const NEW_TEXT = "C1: W(x)1\nC2:       R(x)1";

/** What is open: a text to start from, and what is told of it. `answer` is the checker's of that text. */
function opened({ kind, name, text }) {
  if (kind === "exercise" && EXERCISES[name - 1]?.text) return { kind, name, link: `#/exercise/${name}`, exercise: EXERCISES[name - 1], model: modelOf(EXERCISES[name - 1]), ...EXERCISES[name - 1] };
  const isOldLink = kind === "scenario" && text?.includes(":");  // earlier releases put a changed history after the scenario's name
  if (kind === "text" || isOldLink) return { kind: "text", name, link: "#/text", topic: "", title: "A history from a link", about: "Change it and see what happens.", text };
  const found = LECTURE.find((one) => one.kind === kind && one.name === name && one.text);
  if (found) return { ...found, link: linkTo(found) };
  const about = `The playground has nothing at ${location.hash.slice(0, 80)}. Choose a history or an exercise below, or click "New".`;
  return { kind: "broken", name: "", topic: "", title: "This link is broken", about, text: null, answer: {} };
}

/** The model that an exercise is about: the one to violate, else the one to satisfy. */
function modelOf({ goal }) {
  return Object.keys(goal).find((id) => goal[id] === "violated") ?? Object.keys(goal)[0];
}

function linkTo({ kind, name }) {
  return `#/${kind}/${name}`;
}

class Playground {
  constructor() {
    this.checker = new Checker();
    this.past = [];  // { start, text } as they came; what is ahead of `at` was undone
    this.at = -1;
    this.store = new Store(this);
    this.build();
    replace(document.getElementById("app"), this.element);
    this.pause = whenQuiet(() => (this.typing = null), 700);
    this.note = whenQuiet(() => this.writeAddress(), 250);
    this.say = whenQuiet(() => (this.spoken.textContent = this.summary()), 900);
    this.shared = whenQuiet(() => (this.sharing.textContent = this.store.sharing.textContent = "Copy link"), 1500);
    this.listen();
    this.tick();
    this.open();
  }

  build() {
    const button = (text, title, act) => h("button", { type: "button", title, onclick: act }, text);
    this.editor = new Editor(() => {
      this.typing ||= {};
      this.pause();
      this.take(this.start, this.editor.text, this.typing);
    });
    this.file = h("input", { type: "file", "aria-label": "History file", hidden: true, onchange: () => this.file.files[0] && this.read(this.file.files[0]) });
    this.undoing = button("↶", "Undo (Ctrl+Z)", () => this.go(-1));
    this.redoing = button("↷", "Redo (Ctrl+Shift+Z)", () => this.go(1));
    this.undoing.setAttribute("aria-label", "Undo");
    this.redoing.setAttribute("aria-label", "Redo");
    this.starting = button("New", "Start a new history", () => this.startNew());
    this.starting.setAttribute("aria-label", "New history");
    this.sharing = button("Copy link", "The address of this page contains the history", () => this.share(this));
    this.saving = button("Save", "Save the history as a file", () => this.save());
    this.card = h("section", { class: "card", "aria-label": "Current history" });
    this.problem = h("div", { id: "problem", class: "problem" });
    this.goals = h("section", { class: "goals", "aria-label": "Goals", hidden: true });
    this.spoken = h("p", { class: "spoken", role: "status", "aria-live": "polite" });
    this.wide = matchMedia("(min-width: 981px)").matches;  // else the lists would push the picture out of sight
    this.library = this.list();
    this.outcomes = h("section", { class: "outcomes", "aria-label": "What the reads may return", hidden: true });
    this.seeing = h("main", { class: "seeing", "aria-label": "Results of the checker" }, h("p", { class: "waiting" }, "The checker is starting …"));
    this.element = h("div", { class: "playground" },
      h("div", { class: "writing" },
        h("header", {}, h("h1", {}, "Clio playground"), this.store.parts, h("p", { class: "sub" }, "Change a result and see which consistency models still hold, or run a replication protocol step by step.")),
        this.card,
        h("div", { class: "tools" }, h("label", { for: "history" }, "History"), h("span", { class: "group" }, this.undoing, this.redoing), this.starting, this.sharing, this.saving, button("Open …", "Open a history file, or drop one anywhere on the page. The file is not uploaded.", () => this.file.click()), this.file),
        this.editor.element, this.problem, this.goals, this.store.side, notationHelp(), this.library, this.spoken,
        h("footer", { class: "sub" }, `clio ${PROGRAM}. Everything runs in this browser; no data is sent to a server.`)),
      this.seeing);
  }
  /** All that can be opened, as links. */
  list() {
    const part = (said, items, open) => {
      const topics = new Map();
      for (const item of items) push(topics, item.topic, h("li", {}, h("a", { href: linkTo(item) }, item.title)));
      return h("details", { name: "library", open }, h("summary", {}, `${items.length} ${said}`), [...topics].map(([topic, links]) => [h("h3", {}, topic), h("ul", {}, links)]));
    };
    return h("nav", { "aria-label": "Histories and exercises" },
      part("histories from the lecture", LECTURE.filter((one) => one.kind === "lecture"), this.wide),
      part("exercises", EXERCISES.map((exercise, i) => ({ ...exercise, kind: "exercise", name: i + 1 })), false),
      part("simulated runs of the store", LECTURE.filter((one) => one.kind === "scenario"), false));
  }

  listen() {
    addEventListener("hashchange", () => this.open());
    attend(() => (this.store.active ? this.store : this).page);
    addEventListener("keydown", (event) => {
      const key = event.key.toLowerCase();
      if (!(event.ctrlKey || event.metaKey) || !"zy".includes(key) || event.target.matches("input, .code")) return;
      event.preventDefault();
      const by = event.shiftKey || key === "y" ? 1 : -1;
      if (!this.store.active) this.go(by);
      else by < 0 ? this.store.undo() : this.store.go(by);
    });
    const files = (event) => event.dataTransfer.types.includes("Files");
    const over = (event, is) => {
      if (!files(event)) return;
      event.preventDefault();
      this.element.classList.toggle("dropping", is);
    };
    addEventListener("dragover", (event) => over(event, true));
    addEventListener("dragleave", (event) => over(event, event.relatedTarget !== null));
    addEventListener("drop", (event) => {
      over(event, false);
      if (files(event)) this.read(event.dataTransfer.files[0]);
    });
  }

  // What is open

  open() {
    const run = runInAddress(location.hash);
    if (run) return this.store.open(run);
    const address = readAddress(["", "#/"].includes(location.hash) ? linkTo(LECTURE[0]) : location.hash), start = opened(address);
    this.take(start, start.kind === "broken" ? null : address.text ?? start.text, null);
  }
  /** Opens a short history to go on from, with the cursor at its end. */
  startNew() {
    const start = { ...opened({ kind: "text", name: "", text: NEW_TEXT }), title: "A new history", about: "Each line is a client, and time runs to the right." };
    this.take(start, start.text, null);
    this.editor.area.focus();
    this.editor.area.setSelectionRange(start.text.length, start.text.length);
  }
  /** Another text, or another start. Texts of the same run are undone together. */
  take(start, text, run) {
    if (run && run === this.run) this.past[this.at] = { start, text };
    else this.past.splice(++this.at, Infinity, { start, text });
    this.run = run;
    this.show();
  }
  go(by) {
    if (!this.past[this.at + by]) return;
    this.at += by;
    this.run = null;
    this.show();
  }
  get start() {
    return this.past[this.at].start;
  }
  get text() {
    return this.past[this.at].text;
  }

  show() {
    this.store.activate(false);
    this.leaveFile();
    const { start, text } = this;
    this.editor.text = text ?? "";
    this.editor.element.hidden = this.saving.disabled = text === null;
    this.undoing.disabled = this.at === 0;
    this.redoing.disabled = this.at === this.past.length - 1;
    if (this.shownStart !== start) this.introduce(start);
    this.card.classList.toggle("outdated", start.kind === "lecture" && text !== start.text);
    this.note();
    this.check();
  }
  introduce(start) {
    this.shownStart = start;
    this.card.classList.remove("outdated");
    document.title = `${shown(start.title)}: Clio playground`;
    const number = Number(start.name);
    replace(this.card,
      h("p", { class: "sub" }, start.exercise ? `Exercise ${number} of ${EXERCISES.length}: ${start.topic}` : start.topic),
      h("h2", {}, quoted(shown(start.title))),
      start.about ? h("p", { class: "description" }, quoted(shown(start.about))) : null,
      start.exercise ? h("details", { class: "hint" }, h("summary", {}, "Hint"), h("p", {}, start.hint)) : null);
    for (const link of this.library.querySelectorAll("a")) {
      const here = link.getAttribute("href") === start.link;
      here ? link.setAttribute("aria-current", "true") : link.removeAttribute("aria-current");
      if (here && this.wide) link.closest("details").open = true;
    }
  }

  // What the checker says

  /** Asks for what is written now; while an answer is under way, once more after it. */
  async check() {
    this.again = true;
    if (this.checking) return this.checker.busy > PATIENCE ? this.checker.giveUp() : undefined;
    this.checking = true;
    this.busy(1);
    while (this.again) {
      this.again = false;
      const { start, text } = this, ask = (text) => this.checker.ask("", new TextEncoder().encode(text));
      const first = start.answer || (await ask(start.text)), answer = text === start.text ? first : await ask(text);
      if (first?.page) start.answer = first;
      if (answer && !this.store.active) this.told(answer, start, text);
    }
    this.checking = false;
    this.busy(-1);
  }
  busy(by) {
    this.waiting = (this.waiting || 0) + by;
    for (const main of [this.seeing, this.store.element]) main.setAttribute("aria-busy", String(this.waiting > 0));
  }

  told(answer, start, text) {
    this.answer = answer;
    this.editor.area.setAttribute("aria-invalid", String(Boolean(answer.problem)));
    this.seeing.classList.toggle("old", Boolean(answer.problem));
    replace(this.problem);
    if (!answer.page && !this.page) replace(this.seeing, this.outcomes, answer.outcomes ? null : h("p", { class: "waiting" }, "Nothing to see yet"));
    if (answer.page || answer.outcomes || start.kind === "broken") this.listOutcomes(answer);
    if (answer.problem) this.complain(answer.problem, text);
    else if (answer.too_large) this.refuse(answer.too_large);
    else if (answer.page) {
      const before = start.answer?.page || answer.page;
      if (this.page) {
        if (start !== this.drawnStart) this.page.model = start.model;
        this.page.renew(answer, text, before);
      } else {
        this.page = new PlayPage(answer, text, before, { write: (text, run) => this.take(this.start, text, run), looked: () => this.mark(), written: () => this.editor.text }, start.model);
        replace(this.seeing, this.outcomes, this.page.element);
        this.page.mounted();
      }
      this.drawnStart = start;
      this.mark();
    }
    this.judge(start);
    this.say();
  }
  /** What reads without an answer may return. Without `page` the text is no history, and the picture of an earlier one would mislead. */
  listOutcomes({ outcomes, page }) {
    this.outcomes.hidden = !outcomes;
    replace(this.outcomes, outcomes && [h("h2", {}, "Possible values for the reads without a result"), h("pre", { tabindex: 0 }, outcomes.split("\n").map(shown).join("\n")),
      page && h("p", { class: "sub" }, "The verdicts below ignore these reads.")]);
    if (this.page) this.page.element.hidden = !page;
    if (!page) this.editor.mark([]);
  }
  /** What is wrong with the text, and where. */
  complain({ line, column = 1, message }, text) {
    const letters = line ? [...text.split("\n")[line - 1]].slice(column - 1).join("") : "";
    replace(this.problem, h("p", {}, line ? [h("button", { type: "button", class: "link", onclick: () => this.editor.select(line, column, column) }, `Line ${line}, column ${column}`), ": "] : null, errorMessage(message), line && this.page ? h("span", { class: "sub" }, " The picture shows the last valid version of the history.") : null));
    if (line && text === this.editor.text) this.editor.mark([{ line, begin: column, end: column + Math.max(1, [.../^\S*/.exec(letters)[0]].length), class: "wrong" }]);
  }
  refuse({ operations, command }) {
    replace(this.problem, h("p", {}, operations ? `The history has ${grouped(operations)} operations, more than a browser can check in a few seconds. ` : "This is more than a browser can check in a few seconds. ", "Use the command line instead: ", h("code", {}, shown(command))));
  }
  /** In the text: the operations of the counterexample, and the chosen one. */
  mark() {
    const { page } = this, { chosen } = page.timeline;
    if (page.text !== this.editor.text) return;  // what is wrong with it is marked
    const marks = (ops, name) => ops.map((op) => page.placeOf(op, page.typedPlaces)).filter(Boolean).map(({ line, begin, end }) => ({ line, begin, end, class: name }));
    this.editor.mark([...marks(page.violation?.focus || [], "violating"), ...marks(chosen?.kind === "op" ? [chosen.op] : [], "chosen")]);
  }

  /** How far an exercise is. */
  judge(start) {
    this.goals.hidden = !start.exercise || !start.answer?.page;
    if (!this.goals.hidden) this.showGoals(start, goalsOf(start.exercise, start.answer.page, this.answer.page));
  }
  showGoals(start, goals) {
    const solved = goals.every((goal) => goal.reached), next = Number(start.name) + 1;
    this.goals.hidden = false;
    if (solved) this.tick(`#/exercise/${Number(start.name)}`);
    replace(this.goals,
      h("ul", {}, goals.map(({ said, reached }) => h("li", { class: reached ? "reached" : "open" }, h("span", { "aria-hidden": "true" }, reached ? "✓ " : "○ "), said, h("span", { class: "spoken" }, reached ? ": yes" : ": not yet")))),
      solved ? h("p", { class: "solved" }, h("strong", {}, "Solved. "), EXERCISES[next - 1] ? h("a", { href: `#/exercise/${next}` }, `Next: ${EXERCISES[next - 1].title}`) : "That was the last exercise.") : null,
      solved && start.lesson ? h("p", {}, start.lesson, start.command ? [" ", h("code", {}, start.command), " tries every possible sequence of steps for a small run."] : null) : null);
    this.goals.dataset.solved = String(solved);
  }
  /** Ticks the exercises with these links, and those that were solved in earlier visits. */
  tick(...links) {
    try {
      links = [...new Set([...links, ...(localStorage.getItem(SOLVED_KEY)?.split(" ") ?? [])])];
      if (links.length) localStorage.setItem(SOLVED_KEY, links.join(" "));
    } catch {
      // The browser forbids storage, so the ticks last only until the page is reloaded.
    }
    for (const link of this.library.querySelectorAll("a")) if (links.includes(link.getAttribute("href"))) link.classList.add("done");
  }
  /** What is said to who cannot see the page change. */
  summary() {
    if (!this.answer.page) return this.problem.textContent || this.outcomes.textContent;
    const of = (what) => this.answer.page.models.filter((model) => model[what]).map((model) => model.id);
    return [this.page.news, `Strongest satisfied: ${listed(of("strongest")) || "none"}`, of("weakest").length ? `weakest violated: ${listed(of("weakest"))}` : "", this.goals.dataset.solved === "true" && !this.goals.hidden ? "the exercise is solved" : ""].filter(Boolean).join("; ");
  }

  // Files and links

  /** Whoever goes on does not wait for a file. */
  leaveFile() {
    if (this.reading) this.checker.giveUp();
    this.reading = null;
  }
  async read(file) {
    this.leaveFile();
    this.reading = file;
    this.busy(1);
    replace(this.problem, h("p", {}, `Checking ${shown(file.name)} …`));
    const unread = (error) => ({ problem: { message: error.message } });  // a folder, or a file that has gone
    const judged = (bytes) => this.store.read(file.name, bytes) || this.checker.ask(file.name, new Uint8Array(bytes));
    const answer = file.size > READ_MOST ? { too_large: { command: "clio check FILE" } } : await file.arrayBuffer().then(judged, unread);
    this.file.value = "";
    this.busy(-1);
    if (this.reading !== file) return;
    this.reading = null;
    replace(this.problem);
    if (answer.run) return this.store.visit(answer.run);
    if (answer.too_large) return this.refuse(answer.too_large);
    if (answer.problem) {
      const { line, column, message } = answer.problem;
      return this.complain({ message: `${file.name}${line ? `, line ${line}` : ""}${column ? `, column ${column}` : ""}: ${message}` });
    }
    const { text = null, leftOut = [] } = answer;
    const about = text === null ? "This history cannot be edited here, usually because it is too long." : `The history is shown in lecture notation so that you can change it.${leftOut.length ? ` This notation omits: ${listed(leftOut)}.` : ""}`;
    this.store.leave();
    this.take({ kind: "file", name: file.name, link: "#/text", topic: "A file", title: file.name, about, text, answer: text === null ? answer : null }, text, null);
  }

  writeAddress() {
    if (this.store.active || this.start.kind === "broken") return;
    const { start, text } = this, long = text === null ? "" : text === start.text && start.kind !== "text" && start.kind !== "file" ? start.link : `${text ? start.link : "#/text"}/${encoded(text)}`;
    const short = long !== "" && long.length <= ADDRESS_MOST;
    this.sharing.hidden = !short;
    this.saving.textContent = short || text === null ? "Save" : "Save to share";
    if (location.hash !== (short ? long : "")) history.replaceState(null, "", short ? long : "#/");
  }
  /** `part` is the editor or the store. */
  async share(part) {
    const { sharing } = part;
    part.writeAddress();
    try {
      await navigator.clipboard.writeText(location.href);
      sharing.textContent = "Copied";
    } catch {
      sharing.textContent = "See the address bar";  // the browser keeps the clipboard to itself
    }
    this.shared();
  }
  save() {
    download(`${this.start.exercise ? "exercise_" : ""}${this.start.name.replace(/\.\w+$/, "") || "history"}.history`, this.text);
  }
}

function download(name, text) {
  const link = URL.createObjectURL(new Blob([text], { type: "text/plain" }));
  h("a", { href: link, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(link), 10_000);
}

function notationHelp() {
  const rows = [["W(x)1", "writes 1 to x"], ["R(x)1", "reads x and returns 1"], ["R(x)-", "returns no value: x is in its initial state"], ["R(x)?", "asks what the read may return"], ["W(x)1----", "takes longer"], ["W(x)1?", "received no response: it may or may not have taken effect"], ["C(x)1>2", "compare-and-set: sets x to 2 if it was 1"], ["[R(x)1 W(y)2]", "a transaction"]];
  return h("details", { class: "notation" }, h("summary", {}, "How to write a history"),
    h("p", {}, "Each line is a client, and time runs to the right. Operations that overlap horizontally run at the same time."),
    h("dl", {}, rows.map(([text, said]) => h("div", {}, h("dt", {}, h("code", {}, text)), h("dd", {}, said)))));
}

window.clioPlayground = new Playground();  // for who is curious, and for tests
