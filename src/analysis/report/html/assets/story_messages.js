// The messages of a run's story: what a row says of one, and its whole text. There is no decoder beyond HTTP's first line and JSON.

const HTTP_HEAD = /^(?:[A-Z]+ \S+ HTTP\/1\.[01]|HTTP\/1\.[01] \d{3}[^\r\n]*)\r\n/;
const GIST_MAX = 400,
  GIST_BYTES = 96,
  GIST_HEX_MAX = 120,
  HEX_ROW = 16;

/** A binary body has a character for each byte. */
function bytesOf(message) {
  const decoded = () => message.body.replace("…", "").replace(/../g, (pair) => String.fromCharCode(parseInt(pair, 16)));
  return (message.bytes ??= message.binary ? decoded() : message.body);
}

/** The lines of an HTTP head, if it has one, and what follows them. */
function headAndRest(message) {
  const bytes = bytesOf(message),
    end = bytes.indexOf("\r\n\r\n");
  if (!HTTP_HEAD.test(bytes)) return [[], bytes];
  return end < 0 ? [bytes.split("\r\n"), ""] : [bytes.slice(0, end).split("\r\n"), bytes.slice(end + 4)];
}

function hexOf(bytes) {
  return Array.from(bytes, (byte) => byte.charCodeAt(0).toString(16).padStart(2, "0")).join(" ");
}

function hexDump(bytes) {
  const rows = [];
  for (let at = 0; at < bytes.length; at += HEX_ROW) {
    const row = bytes.slice(at, at + HEX_ROW);
    rows.push(`${at.toString(16).padStart(4, "0")}  ${hexOf(row).padEnd(3 * HEX_ROW)} ${row.replace(/[^ -~]/g, ".")}`);
  }
  return rows.join("\n");
}

/** The value of a text that is a JSON object or array; else null. */
function parsedJson(text) {
  try {
    return /^\s*[{[]/.test(text) ? JSON.parse(text) : null;
  } catch {
    return null;
  }
}

/** With JSON indented, whether that is all of the text or some of its lines. */
function readableText(text) {
  return (parsedJson(text) ? [text] : text.split(/\r?\n/))
    .map((line) => (parsedJson(line) ? indentedJson(line) : shown(line.replaceAll("\t", "    "))))
    .join("\n")
    .trimEnd();
}

/** "01 00×7 2a …" */
function hexGist(bytes) {
  const hex = hexOf(bytes.slice(0, GIST_BYTES)).replace(/00(?: 00){2,}/g, (zeros) => `00×${(zeros.length + 1) / 3}`);
  const end = hex.indexOf(" ", GIST_HEX_MAX);
  return end < 0 && bytes.length <= GIST_BYTES ? hex : `${end < 0 ? hex : hex.slice(0, end)} …`;
}

/** Its name, and the beginning of what it says. If it carries a value further on, that follows. */
function messageGist(message) {
  const [[firstLine], rest] = headAndRest(message);
  const said = message.binary
    ? hexGist(rest)
    : rest
        .slice(0, GIST_MAX)
        .trim()
        .replace(/\s+/g, (blanks) => (blanks.includes("\n") ? " ↵ " : " "));
  const { carrier } = message,
    isBeyond = carrier && (message.binary || carrier.offset + carrier.value.length > GIST_MAX / 2);
  const gist = isBeyond ? `${said.slice(0, GIST_BYTES)} … ${carrier.excerpt}` : said;
  return shown(`${firstLine ?? (message.typed || message.binary || !rest ? message.name : "")} ${gist}`.trim());
}

function messageText(message) {
  const [head, rest] = headAndRest(message);
  return [head.map(shown).join("\n"), message.binary ? hexDump(rest) : readableText(rest)].filter(Boolean).join("\n\n");
}
