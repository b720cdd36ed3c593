#!/usr/bin/env bash
# Draws each of the lecture's histories into docs/pictures/ and writes the page that shows them, docs/lecture.md; into another folder if one is named.
# CLIO names the program, by default build/bin/clio. A test compares what this writes with what stands in docs/.
set -euo pipefail
cd "$(dirname "$0")/.."
clio=${CLIO:-build/bin/clio}
docs=${1:-docs}
mkdir -p "$docs/pictures"

# models_in MEMBER JSON: the models in that list of the JSON, as "a, b and c".
models_in() {
  sed -n "s/.*\"$1\":\[\([^]]*\)\].*/\1/p" <<<"$2" | sed 's/"//g; s/,\([^,]*\)$/ and \1/; s/,/, /g'
}

{
  echo "# The lecture's histories"
  echo
  echo "Each history of the lecture, with the strongest model that holds and the weakest that is violated. A line is a client, and time runs to the right: \`W(x)1\` wrote 1 to x, \`R(x)1\` read 1 from it, \`R(x)-\` found nothing, and \`:final\` marks a read made after the store had settled ([notation](../adapters/formats/lecture/README.md))."
  echo
  echo "The picture shows why the weakest violated model does not hold: each arrow says that one operation came before another, and together they form a cycle. For eventual it shows the write and the final read that lacks it. If every model holds, it shows an order that explains every answer, with the state after each step."
  echo
  echo "The [playground](playground.md) opens each of them in a browser, to change it and see what breaks. \`clio check histories/lecture/NAME.history\` explains one in words. \`scripts/draw-lecture.sh\` writes this page."
  cat <<'OUTCOMES'

## Which outcomes are possible?
Leave the answers of the reads out, and `clio outcomes -m sequential FILE` lists the answers that the model allows:

    A: W(x)1 R(y)
    B: W(y)1 R(x)

Sequential consistency allows three of the four outcomes. It forbids that both reads find nothing, and Clio says why. Causal consistency allows all four. Without `-m`, a table compares the lecture's main models ([details](usage.md#which-outcomes-are-possible)).
OUTCOMES
  cat <<'WHY'

## Why does it hold?
`clio check -m causal --witness FILE` prints the order in which each process saw the writes, as a solution sheet would. It does the same for `pram` and the session guarantees ([details](models.md#an-order-for-each-process)). For the second positive example of causal consistency:

    P3: W(x)b R(x)b W(x)a R(x)a
    P4: W(x)a R(x)a W(x)b R(x)b

`clio models causal sequential` says which of two models is stronger, and shows the smallest history that one allows and the other does not.
WHY
  for history in histories/lecture/*.history; do
    name=$(basename "$history" .history)
    picture=$docs/pictures/$name.svg
    "$clio" draw "$history" --what counterexample --whole -o "$picture" 2>/dev/null || "$clio" draw "$history" --what witness -o "$picture"
    echo
    echo "## $(sed -n 's/^# name: //p' "$history")"
    sed -n '/^# name:/d; /^# expect:/d; /^# object:/d; /^# initial:/d; /^# untimed/d; s/^# //p' "$history"
    echo
    grep -v '^#' "$history" | sed 's/^/    /'
    echo
    verdicts=$("$clio" check --json "$history" || true)
    strongest=$(models_in strongest "$verdicts")
    weakest=$(models_in weakest_violated "$verdicts")
    echo "Strongest model that holds: ${strongest:-none of these}."
    [ -z "$weakest" ] || echo "Weakest that is violated: $weakest."
    echo
    echo "![$(sed -n 's/^# name: //p' "$history")](pictures/$name.svg)"
  done
} >"$docs/lecture.md"

# A violation of each asynchronous model, for docs/models.md.
for sample in regular:regular_violated bounded-staleness:staleness_beyond_bound eventual:eventual_set_loses_element; do
  name=${sample#*:}
  "$clio" draw "histories/classics/$name.history" -m "${sample%:*}" --what counterexample --whole -o "$docs/pictures/$name.svg"
done
