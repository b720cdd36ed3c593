// The text that somebody writes, with marks behind it: what is wrong, and what the picture speaks of.

const MARKED_MOST = 20_000;  // characters

class Editor {
  constructor(typed) {
    this.behind = h("pre", { "aria-hidden": "true" });
    this.area = h("textarea", { id: "history", wrap: "off", spellcheck: "false", autocomplete: "off", autocapitalize: "off", "aria-describedby": "problem", oninput: typed, onscroll: () => this.follow() });
    this.element = h("div", { class: "editor" }, this.behind, this.area);
  }
  get text() {
    return this.area.value;
  }
  set text(text) {
    if (this.area.value !== text) {
      const { selectionStart, selectionEnd } = this.area;
      this.area.value = text;
      this.area.setSelectionRange(selectionStart, selectionEnd);
    }
    this.area.rows = clamp(text.split("\n").length + 1, 4, 16);
  }
  /** Marks as { line, begin, end, class }, with columns from 1 and the last one open. */
  mark(marks) {
    const lines = this.text.split("\n");
    replace(this.behind, this.text.length > MARKED_MOST || !marks.length ? null : lines.map((line, i) => {
      const letters = [...line], own = marks.filter((mark) => mark.line === i + 1), edges = new Set([0, letters.length]);
      for (const { begin, end } of own) edges.add(Math.min(begin - 1, letters.length)).add(Math.min(end - 1, letters.length));
      const places = [...edges].sort((a, b) => a - b);
      return [places.slice(1).map((end, part) => {
        const begin = places[part], classes = own.filter((mark) => mark.begin - 1 <= begin && mark.end - 1 >= end).map((mark) => mark.class);
        return classes.length ? h("mark", { class: classes.join(" ") }, letters.slice(begin, end).join("")) : letters.slice(begin, end).join("");
      }), own.some((mark) => mark.begin > letters.length) ? h("mark", { class: "wrong" }, " ") : null, "\n"];
    }));
    this.follow();
  }
  follow() {
    this.behind.scrollTop = this.area.scrollTop;
    this.behind.scrollLeft = this.area.scrollLeft;
  }
  /** Selects columns of a line, as a place to go on writing. */
  select(line, begin, end) {
    const lines = this.text.split("\n"), before = lines.slice(0, line - 1).reduce((sum, one) => sum + one.length + 1, 0), letters = [...lines[line - 1]];
    const at = (column) => before + letters.slice(0, column - 1).join("").length;
    this.area.focus();
    this.area.setSelectionRange(at(begin), at(end));
  }
}
