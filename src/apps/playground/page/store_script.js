// A protocol in Lua. Its text is the setting `script`, which an address can hold like any other. An unchanged example needs only its name.

const EXAMPLE_SCRIPTS = JSON.parse(document.getElementById("scripts").textContent);

function isScript(protocol) {
  return String(protocol).endsWith(".lua");
}

/** Undefined for a protocol in C++. */
function scriptOf({ protocol, script }) {
  return script === undefined ? (Object.hasOwn(EXAMPLE_SCRIPTS, protocol) ? EXAMPLE_SCRIPTS[protocol] : undefined) : String(script);
}

/** The fields `settings` and `script` of a scenario. */
function scenarioFields(all) {
  const { script, ...settings } = all;
  return { settings, script: scriptOf(all)?.split("\n") };
}

class ScriptEditor {
  /** run(text) is called when the user wants to run the text. */
  constructor(run) {
    const isSubmit = (event) => event.key === "Enter" && (event.ctrlKey || event.metaKey);
    this.area = h("textarea", { "aria-label": "The protocol's script", spellcheck: "false", wrap: "off", rows: 14, onkeydown: (event) => isSubmit(event) && run(this.area.value) });
    this.element = h("details", { class: "script", hidden: true, open: true }, h("summary", {}, "Script"), this.area,
      h("p", { class: "tools" },
        h("button", { type: "button", "data-control": "apply", title: "Start a new run with this text (Ctrl+Enter)", onclick: () => run(this.area.value) }, "Run this script"),
        h("button", { type: "button", "data-control": "download", onclick: () => download(this.name, this.area.value) }, "Save script")));
  }
  /** Text that has been typed but not run stays, until another script is shown. */
  show(settings) {
    const text = settings && scriptOf(settings);
    this.element.hidden = text === undefined;
    if (text === undefined) return;
    if (text !== this.text && text !== this.area.value) this.area.value = text;
    this.text = text;
    this.name = String(settings.protocol);
  }
}
