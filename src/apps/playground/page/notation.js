// Changes of a text in lecture notation. Columns are time, so what is not meant to change keeps its columns; only what is in the way is pushed aside.

/** A process's line: the text before its operations, the first column where one may stand, and its blocks with their columns. A block is an operation, or a transaction in its brackets. */
function blocksOf(line) {
  const letters = [...line], blocks = [];
  let at = 0, quoted = false, depth = 0, begin = -1;
  const follow = () => {
    if (quoted && letters[at] === "\\") at++;
    else if (letters[at] === '"') quoted = !quoted;
    else if (!quoted) depth += letters[at] === "[" ? 1 : letters[at] === "]" ? -1 : 0;
  };
  for (; at < letters.length && (quoted || letters[at] !== ":"); at++) follow();
  const head = letters.slice(0, at + 1);
  for (at++; at <= letters.length; at++) {
    if (at === letters.length || (!quoted && depth === 0 && /\s/.test(letters[at]))) {
      if (begin >= 0) blocks.push({ begin: begin + 1, letters: letters.slice(begin, at) });
      begin = -1;
    } else {
      if (begin < 0) begin = at;
      follow();
    }
  }
  return { head, first: Math.min(head.length + 2, blocks[0]?.begin ?? Infinity), blocks };
}

/** The text after `change` of the block at a place, { line, begin }. */
function changed(text, place, change) {
  const lines = text.split("\n"), { head, first, blocks } = blocksOf(lines[place.line - 1]);
  const end = (block) => block.begin + block.letters.length, at = blocks.findIndex((block) => place.begin >= block.begin && place.begin < end(block));
  if (at < 0) return text;
  change(blocks[at]);
  for (let i = at - 1; i >= 0; i--) blocks[i].begin = Math.min(blocks[i].begin, blocks[i + 1].begin - 1 - blocks[i].letters.length);
  blocks[0].begin = Math.max(blocks[0].begin, first);
  for (let i = 1; i < blocks.length; i++) blocks[i].begin = Math.max(blocks[i].begin, end(blocks[i - 1]) + 1);
  const line = [...head];
  for (const block of blocks) {
    while (line.length < block.begin - 1) line.push(" ");
    line.push(...block.letters);
  }
  lines[place.line - 1] = line.join("");
  return lines.join("\n");
}

/** A block's letters without the dashes that make it last longer. A dash can also be the operand: that nothing was read. */
function bodyOf(block, place) {
  const least = place.value[1] - block.begin;
  let length = block.letters.length;
  while (length > least && block.letters[length - 1] === "-") length--;
  return block.letters.slice(0, length);
}

function moved(text, place, columns) {
  return changed(text, place, (block) => (block.begin += columns));
}

function stretched(text, place, columns) {
  return changed(text, place, (block) => {
    const body = bodyOf(block, place), dashes = Math.max(0, block.letters.length + columns - body.length);
    block.letters = [...body, ..."-".repeat(dashes)];
  });
}

/** With another operand, or another outcome behind it ("", ":no", "?", "!"). An operation that was stretched ends where it ended. */
function answered(text, place, operand, outcome) {
  return changed(text, place, (block) => {
    const body = bodyOf(block, place), from = place.value[0] - block.begin, to = place.value[1] - block.begin, length = block.letters.length;
    const withOutcome = (_, final = "") => (outcome === ":no" ? outcome + final : final + outcome);
    const behind = outcome === undefined ? body.slice(to) : [...body.slice(to).join("").replace(/^(?::no)?(:final)?[?!]?/, withOutcome)];
    block.letters = [...body.slice(0, from), ...operand, ...behind];
    while (length > body.length && block.letters.length < length) block.letters.push("-");
  });
}

/** What stands at some columns of a line, [first, behind the last]. */
function written(text, line, [begin, end]) {
  return [...text.split("\n")[line - 1]].slice(begin - 1, end - 1).join("");
}
