// The address holds what is open: #/lecture/NAME, #/exercise/3, with the text behind it once that has changed, or #/text/TEXT. A blank is +, a line's end is ;, so that a short history can be read in its link.

const ADDRESS_MOST = 2000;  // characters: what mail, chats and papers take

function encoded(text) {
  return text.split("\n").map((line) => encodeURIComponent(line).replace(/%20/g, "+").replace(/%(3A|3E|3F|2C|5B|5D|40|2F)/g, decodeURIComponent)).join(";");
}

function decoded(address) {
  return address.split(";").map((line) => decodeURIComponent(line.replace(/\+/g, " "))).join("\n");
}

/** { kind, name, text }; text is null where the address has none. The kind of an address that cannot be decoded is "broken". */
function readAddress(hash) {
  const [, kind = "broken", ...rest] = hash.split("/");
  try {
    if (kind === "text") return { kind, name: "", text: decoded(rest.join("/")) };
    const text = rest.slice(1).join("/");
    return { kind, name: rest[0] || "", text: text ? decoded(text) : null };
  } catch {
    return { kind: "broken", name: "", text: null };
  }
}
