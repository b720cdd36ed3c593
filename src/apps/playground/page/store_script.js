// A protocol in Lua. Its text is the setting `script`, which an address can hold like any other. An unchanged example needs only its name.

const EXAMPLE_SCRIPTS = JSON.parse(document.getElementById("scripts").textContent);

function isScript(protocol) {
  return String(protocol).endsWith(".lua");
}

/** Undefined for a protocol in C++. */
function scriptOf({ protocol, script }) {
  if (script !== undefined) return String(script);
  return isScript(protocol) ? EXAMPLE_SCRIPTS[protocol] : undefined;
}

/** The fields `settings` and `script` of a scenario. */
function scenarioFields(settings) {
  return { settings: { ...settings, script: undefined }, script: scriptOf(settings)?.split("\n") };
}

/** The run with an edited script. It keeps all steps, including those that did not fit the previous script. */
function withScript(run, text) {
  const { start, position, replaced, fork } = run;
  const settings = { ...start.settings, script: text };
  if (text === EXAMPLE_SCRIPTS[settings.protocol]) delete settings.script;
  return {
    ...runByHand(freeStart(settings), allSteps(run), position < run.steps.length ? position : Infinity),
    replaced: replaced?.steps && scriptOf(replaced.start.settings) === scriptOf(start.settings) ? withScript(replaced, text) : null,
    fork,
  };
}

/** Returns [run, answer]. The steps that a script cannot take move to `unfit`; a binary search finds the first of them. */
async function askFitting(checker, run) {
  const ask = (one) => checker.askStore(questionOfRun(one)), whole = await ask(run);
  if (!whole?.problem || !run.steps || scriptOf(run.start.settings) === undefined) return [run, whole];
  let fitting = -1, failing = run.steps.length, { problem } = whole;
  while (failing - fitting > 1) {
    const middle = (fitting + failing) >> 1, answer = await ask(runByHand(run.start, run.steps.slice(0, middle)));
    if (answer?.problem) [failing, problem] = [middle, answer.problem];
    else fitting = middle;
  }
  if (fitting < 0) return [run, { problem }];
  const unfit = { steps: allSteps(run).slice(fitting), message: problem.message.replace(/^steps\[\d+\]/, "The step") };
  const fitted = { ...run, ...runByHand(run.start, run.steps.slice(0, fitting), run.position), unfit };
  return [fitted, await ask(fitted)];
}

class ScriptEditor {
  /** changed(text) is called after each edit. */
  constructor(changed) {
    this.changed = (text) => changed((this.text = text));
    const box = h("div", { class: "code" });
    // In a shadow root, CodeMirror adopts its style sheets. Elsewhere it adds a style element, which the page's security policy forbids.
    this.root = box.attachShadow({ mode: "open" });
    this.element = h("details", { class: "script", hidden: true, open: true }, h("summary", {}, "Script"), box,
      h("p", { class: "tools" },
        h("button", { type: "button", "data-control": "download", onclick: () => download(this.name, this.text) }, "Save script"),
        h("span", { class: "sub" }, "After each edit, your steps are replayed on the new script.")));
  }
  /** A button that selects the line that an error's message names; null if it names none. */
  linkToError(message) {
    const line = Number(/\.lua:(\d+):/.exec(message)?.[1]);
    if (!line || this.element.hidden) return null;
    return h("button", { type: "button", class: "link", onclick: () => this.select(line) }, `Go to line ${line}`);
  }
  select(line) {
    const { doc } = this.view.state, { from, to } = doc.line(Math.min(line, doc.lines));
    this.element.open = true;
    this.view.focus();
    this.view.dispatch({ selection: { anchor: from, head: to }, scrollIntoView: true });
  }
  /** The cursor and the undo history stay if the script is the same. */
  show(settings) {
    const text = settings && scriptOf(settings);
    this.element.hidden = text === undefined;
    if (text === undefined) return;
    this.name = String(settings.protocol);
    if (text === this.text) return;
    this.view?.destroy();
    this.view = LuaEditor.create(this.root, (this.text = text), this.changed);
  }
}
