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

class ScriptEditor {
  /** run(text) is called when the user wants to run the text. */
  constructor(run) {
    const isSubmit = (event) => event.key === "Enter" && (event.ctrlKey || event.metaKey);
    this.area = h("textarea", {
      "aria-label": "The protocol's script",
      spellcheck: "false",
      wrap: "off",
      rows: 14,
      onkeydown: (event) => isSubmit(event) && run(this.area.value),
    });
    this.element = h(
      "details",
      { class: "script", hidden: true, open: true },
      h("summary", {}, "Script"),
      this.area,
      h(
        "p",
        { class: "tools" },
        h(
          "button",
          {
            type: "button",
            "data-control": "apply",
            title: "Start a new run with this text (Ctrl+Enter)",
            onclick: () => run(this.area.value),
          },
          "Run this script",
        ),
        h("button", { type: "button", "data-control": "download", onclick: () => download(this.name, this.area.value) }, "Save script"),
      ),
    );
  }
  /** A button that selects the line that an error's message names; null if it names none. */
  linkToError(message) {
    const line = Number(/\.lua:(\d+):/.exec(message)?.[1]);
    if (!line || this.element.hidden) return null;
    return h("button", { type: "button", class: "link", onclick: () => this.select(line) }, `Go to line ${line}`);
  }
  select(line) {
    const { area } = this;
    const lines = area.value.split("\n");
    const end = lines.slice(0, line).join("\n").length;
    this.element.open = true;
    area.focus();
    area.setSelectionRange(area.value.lastIndexOf("\n", end - 1) + 1, end);
    area.scrollTop = (area.scrollHeight * line) / lines.length - area.clientHeight / 2;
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
