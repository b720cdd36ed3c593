// Whether an exercise is solved: the history has the required verdicts, a store could have recorded it, and only what may change has changed.

/** Whether the value is what the operation returned. Compare-and-set and contains are given values, and answer yes or no. */
function returns(history, op) {
  return history.observes(op) && history.kind[op] !== "H";
}

/** The aspects of an operation that can change. `all` lists the operations that are compared. */
const ASPECTS = {
  request: (history, op) => [history.processText(op), history.kind[op], history.keyText(op), history.final.has(op),
    history.initial ? history.valueText(history.initialOf(history.key[op])) : "null",
    history.kind[op] === "C" && history.valueText(history.expected[op]), !returns(history, op) && history.valueText(history.value[op])],
  result: (history, op) => (returns(history, op) ? history.valueText(history.value[op]) : history.outcome[op] === "n"),
  outcome: (history, op) => history.outcome[op].replace("n", "o"),
  order: (history, op, all) => all.map((other) => history.end[op] < history.call[other]),
  call: (history, op) => history.call[op],
  end: (history, op) => history.end[op],
};

function operationsByClient(history) {
  return Array.from({ length: history.size }, (_, op) => op).sort((a, b) => COLLATOR.compare(history.processText(a), history.processText(b)));
}

/** Whether the operations `kept` of `now` differ from those of `start` only as `may` allows (exercises.js). */
function keeps(start, now, kept, { change, of = "", most = Infinity }) {
  const original = operationsByClient(start);
  if (kept.length !== original.length) return false;
  // Typing a result shifts columns, so exact times count only in an exercise about them.
  const aspects = ["request", "result", "outcome", ...(change === "end" ? ["call", "end"] : ["order"])];
  const changes = original.flatMap((op, i) => aspects
    .filter((aspect) => aspect !== "order" || now.outcome[kept[i]] !== "u")  // without a response, it precedes nothing
    .filter((aspect) => String(ASPECTS[aspect](start, op, original)) !== String(ASPECTS[aspect](now, kept[i], kept)))
    .map((aspect) => ({ op, aspect })));
  const isAllowed = ({ op, aspect }) => aspect === change && [start.processText(op), start.label(op), ""].includes(of);
  return changes.length <= most && changes.every(isAllowed);
}

function followsRule(start, now, may) {
  const all = operationsByClient(now);
  if (may.change !== "new read") return keeps(start, now, all, may);
  const candidates = all.filter((op) => now.kind[op] === "R" && now.outcome[op] === "o" && !now.isInitial(op));
  return candidates.some((added) => keeps(start, now, all.filter((op) => op !== added), may));
}

/** False if a read returns a value that nobody wrote, or whose write began after the read had returned. */
function hasPossibleReads(history) {
  const reads = operationsByClient(history).filter((op) => history.kind[op] === "R" && history.outcome[op] === "o");
  const isFromFuture = (op) => history.source[op] >= 0 && history.end[op] < history.call[history.source[op]];
  return reads.every((op) => history.source[op] !== NO_SOURCE && !isFromFuture(op));
}

/** The goals of an exercise, each with whether it is reached. `page` is undefined if the text is not a history. */
function goalsOf({ goal, may }, startPage, page) {
  const now = page && new History(page), verdictOf = (model) => page?.models.find(({ id }) => id === model)?.verdict;
  return [
    ...Object.entries(goal).map(([model, verdict]) => ({ said: `${model} ${verdict === "satisfied" ? "holds" : "is violated"}`, reached: verdictOf(model) === verdict })),
    { said: "no read returns a value before it is written", reached: now && hasPossibleReads(now) },
    { said: may.said, reached: now && followsRule(new History(startPage), now, may) }];
}
