// CodeMirror, configured for Lua. scripts/playground.sh bundles this module, and the page's scripts see it as the global `LuaEditor`.
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { bracketMatching, HighlightStyle, indentOnInput, StreamLanguage, syntaxHighlighting } from "@codemirror/language";
import { lua } from "@codemirror/legacy-modes/mode/lua";
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";

const COLOURS = HighlightStyle.define([
  { tag: tags.keyword, color: "var(--accent)", fontWeight: "600" },
  { tag: tags.string, color: "var(--satisfied)" },
  { tag: tags.number, color: "var(--fault)" },
  { tag: tags.comment, color: "var(--muted)", fontStyle: "italic" },
]);
const THEME = EditorView.theme({
  "&": { height: "100%" },
  ".cm-scroller": { font: "inherit" },
  ".cm-content": { caretColor: "var(--ink)" },
  ".cm-gutters": { background: "var(--band)", color: "var(--muted)", borderColor: "var(--line)" },
});

/** Appends an editor to `root`, and returns its EditorView. changed(text) is called after each edit. */
export function create(root, doc, changed) {
  const extensions = [
    lineNumbers(), highlightSpecialChars(), history(), indentOnInput(), bracketMatching(), StreamLanguage.define(lua), syntaxHighlighting(COLOURS), THEME,
    keymap.of([...defaultKeymap, ...historyKeymap, indentWithTab]),
    EditorView.contentAttributes.of({ "aria-label": "The protocol's script. To leave it, press Escape and then Tab." }),
    EditorView.updateListener.of(({ docChanged, state }) => docChanged && changed(state.doc.toString())),
  ];
  return new EditorView({ root, parent: root, doc, extensions });
}
