// The label of a message's arrow: its name and the gist of its fields, as in "prepare 1.0" or "accept 2.1 = 7".
//
// The gist goes by the names and shapes of fields, so a new message needs no entry here. A ballot comes first, then the values that the
// message carries.
// A message without values shows its other fields instead, unless they are 0.

const GIST_FIELDS_MAX = 2,
  GIST_ITEMS_MAX = 3,
  GIST_DEPTH_MAX = 5;
const BOOKKEEPING = new Set([
  "type",
  "msg_id",
  "in_reply_to",
  "token",
  "life",
  "manager_life",
  "disk",
  "work",
  "question",
  "number",
  "sent",
  "at",
  "asked",
  "heard",
]);

/** JSON as Maps, arrays and the texts of plain values. Large numbers keep their digits, and a text that was cut gives what it has. */
function looseJson(json) {
  const tokens = jsonTokens(json.slice(0, 1000))
    .filter((token) => token !== "," && token !== ":")
    .reverse();
  const next = () => {
    const token = tokens.pop() ?? "…",
      items = [],
      members = new Map();
    if (token !== "[" && token !== "{") return token.replace(/^"|"$/g, "");
    while (tokens.length && !/^[\]}]/.test(tokens.at(-1))) token === "[" ? items.push(next()) : members.set(next(), next());
    tokens.pop();
    return token === "[" ? items : members;
  };
  return next();
}

/** A ballot or a timestamp is a counter and a node. It is written "2.1", and 0.0 stands for none. */
function isBallot(value) {
  return value instanceof Map && value.size === 2 && value.has("node");
}

/** A field's value in a few characters. Empty if it says nothing. */
function valueGist(value, depth = 0) {
  if (typeof value === "string") return value === "null" || value === "false" ? "" : value;
  if (depth > GIST_DEPTH_MAX) return "…";
  const inner = (item) => valueGist(item, depth + 1);
  if (Array.isArray(value))
    return value.slice(0, GIST_ITEMS_MAX).map(inner).filter(Boolean).join(" ") + (value.length > GIST_ITEMS_MAX ? " …" : "");
  if (value.has("command")) return inner(value.get("command"));
  if (isBallot(value))
    return [...value.values()]
      .map(inner)
      .join(".")
      .replace(/^0\.0$/, "");
  if (!value.has("key")) return inner(value.get("number") ?? [...value].filter(([name]) => !BOOKKEEPING.has(name)).map(([, item]) => item));
  const key = inner(value.get("key")).replace(/^\d/, "k$&"),
    written = inner(value.get("value") ?? "");
  return written ? `${key}=${written}` : `${inner(value.get("operation") ?? "")} ${key}`.trim();
}

function fieldsGist(fields, withKey) {
  const ballots = [],
    values = [],
    others = [];
  const take = (value, name) => {
    const text = BOOKKEEPING.has(name) ? "" : valueGist(value);
    if (value instanceof Map && (name === "choice" || name === "written")) value.forEach(take);
    else if (!text) return;
    else if (name === "key") withKey && ballots.unshift(text.replace(/^\d/, "k$&"));
    else if (isBallot(value)) ballots.push(name === "ballot" || name === "timestamp" ? text : `(${name} ${text})`);
    else if (name === "value") values.push(`= ${text}`);
    else if (Array.isArray(value)) values.push(text);
    else if (text !== "0") others.push(text === "true" ? name : `${name} ${text}`);
  };
  fields.forEach(take);
  return [...ballots, values.length ? values.join(" ") : others.slice(0, GIST_FIELDS_MAX).join(", ")].filter(Boolean).join(" ");
}

/** What to add to the label of a message that has not arrived: " to n2, lost". Empty for any other. */
function undelivered(trace, message) {
  return message.lost || !isFinite(message.arrived) ? ` to ${trace.nodeName(message.to)}, ${message.lost ? "lost" : "in flight"}` : "";
}

function messageLabel(trace, message) {
  const body = trace.bodyOf(message);
  if (!body.startsWith("{"))
    return message.client && !trace.named ? message.text.replace(/ at version \d+$/, "").replace("->", "→") : body || message.name;
  return `${message.name} ${shown(fieldsGist(looseJson(body), trace.history.names.keys.length > 1))}`.trim();
}
