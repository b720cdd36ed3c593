// Whether an exercise is solved: the verdicts that it asks for, and that nothing has changed but what may.

/** What may change. `same`: what has to be the same of each operation, besides its client, kind and key; `timed`: whether who came before whom has to be; `more`: whether there may be other operations. */
const MAY = {
  answers: { said: "only results have changed", same: ["given", "outcome"], timed: true },
  outcomes: { said: "only outcomes (completed, failed or no response) have changed", same: ["given", "answer"], timed: true },
  times: { said: "only times have changed", same: ["given", "answer", "outcome"] },
  additions: { said: "the original operations are unchanged", same: ["given", "answer", "outcome"], timed: true, more: true },
};

/** Whether the value is what the operation returned. Compare-and-set and contains are given values, and answer yes or no. */
function returns(history, op) {
  return history.observes(op) && history.kind[op] !== "H";
}

/** One side of an operation, as a text to compare. */
const SIDES = {
  given: (history, op) => (returns(history, op) ? "" : history.kind[op] === "C" ? `${history.valueText(history.expected[op])}>${history.valueText(history.value[op])}` : history.valueText(history.value[op])),
  answer: (history, op) => (returns(history, op) ? history.valueText(history.value[op]) : history.outcome[op] === "n" ? "no" : ""),
  outcome: (history, op) => history.outcome[op].replace("n", "o"),
};

function keeps(start, now, { same, timed, more }) {
  const sides = (history, op) => JSON.stringify([history.processText(op), history.kind[op], history.keyText(op), ...same.map((side) => SIDES[side](history, op))]);
  if (!more && now.size !== start.size) return false;
  const found = [];
  for (let op = 0, at = 0; op < start.size; op++, at++) {
    while (at < now.size && sides(now, at) !== sides(start, op)) {
      if (!more) return false;
      at++;
    }
    if (at >= now.size) return false;
    found.push(at);
  }
  const before = (history, a, b) => history.end[a] < history.call[b], known = (op) => start.outcome[op] !== "u" && now.outcome[found[op]] !== "u";
  return !timed || found.every((_, a) => !known(a) || found.every((_, b) => before(start, a, b) === before(now, found[a], found[b])));
}

/** What an exercise asks for, each with whether it is so. */
function goalsOf(exercise, start, now) {
  const verdicts = Object.fromEntries(now.document.models.map((model) => [model.id, model.verdict]));
  return [
    ...Object.entries(exercise.goal).map(([model, verdict]) => ({ said: `${model} ${verdict === "satisfied" ? "holds" : "is violated"}`, reached: verdicts[model] === verdict })),
    { said: MAY[exercise.may].said, reached: keeps(start, now, MAY[exercise.may]) }];
}
