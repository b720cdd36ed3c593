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
  echo "The [playground](playground.md) opens each of them in a browser, to change it and see what breaks. \`clio check histories/lecture/NAME.history\` explains one in words. [The protocols](#the-protocols) follow the histories. \`scripts/draw-lecture.sh\` writes this page."
  cat <<'NOTATION'

## Typing a textbook's diagram
Type it as your course does: `W(x,1)`, `R(x)=1`, `write(x, 1)`, `w1(x)=1`, with commas, arrows, a Markdown or LaTeX table, or bars such as `|--Wx1--|`. A read of `NIL`, `null`, `⊥` or a 0 that nobody writes returned the initial value.

    P1: write(x, 1) -> read(y) = 0
    P2: write(y, 1) -> read(x) = 0

A list like this has no real time, so Clio does not judge linearizability. Columns, table cells and bars give times. The output says how Clio read the time and the initial value ([all spellings](../adapters/formats/lecture/README.md#as-courses-write-it)).
NOTATION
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
  cat <<'EOF'

## The protocols
The [included store](store.md) runs the lecture's protocols. You can meet each in three ways:

- [Run it by hand](playground.md#run-the-store-by-hand) in the playground. The addresses below go behind `clio.html`.
- Watch a [scenario](../histories/lecture/scenarios) there, or run it with `clio record --scenario histories/lecture/scenarios/NAME.json`.
- Let `clio explore` try all schedules of a small run. It prints the shortest one that fails, and `-o FILE` saves it for the playground.

### Primary-backup
The primary orders the writes, and answers when every backup has them. A manager replaces a silent node in a new view. Reads at the primary are linearizable. Reads at backups are only sequential.

    #/store/primary-backup
    #/scenario/remote_write_primary_crash
    clio explore --protocol primary-backup

### Asynchronous replication
The primary answers before its backups have the write. So a backup can return an old value, and a failover can lose an acknowledged write.

    #/store/async-primary-backup
    #/scenario/async_failover
    #/exercise/11                             lose an acknowledged write
    clio explore --protocol async-primary-backup

### Quorums
Each operation waits for a majority. Any two majorities share a node, so a read finds the newest acknowledged write. Of 2f + 1 nodes, f may be down. Choose quorums that do not overlap, and a read can miss a write.

    #/store/quorum
    #/scenario/quorum_f_plus_1_down
    clio explore --protocol quorum --read-quorum 1 --write-quorum 1

### Bad approaches to consensus
| approach | what goes wrong | exercise | scenario |
| --- | --- | --- | --- |
| `single-acceptor` | Nothing is decided while that node is down. | `#/exercise/12` | `#/scenario/consensus_single_acceptor` |
| `accept-first` | The vote can split, and no value ever gets a majority. | `#/exercise/13` | `#/scenario/consensus_accept_first` |
| `accept-every` | Two values get a majority, one after the other. | `#/exercise/14` | `#/scenario/consensus_accept_every` |

    clio explore --protocol paxos --approach accept-every

### Paxos
A proposer first collects promises for its ProposalSN from a majority. If one of them reports an accepted value, the proposer adopts the one with the highest ProposalSN. Then it asks a majority to accept. A chosen value is therefore the only one that later proposers can propose.

    #/store/paxos
    #/exercise/16                             try to make it decide two values
    clio explore --protocol paxos --nodes 3

### Paxos is not live
Two proposers can outbid each other for ever, each just before the other's value is accepted. Random back-off makes that unlikely, but not impossible.

    #/exercise/15                             keep two proposers duelling
    #/scenario/paxos_not_live
    #/scenario/paxos_back_off
EOF
} >"$docs/lecture.md"

# A violation of each asynchronous model, for docs/models.md.
for sample in regular:regular_violated bounded-staleness:staleness_beyond_bound eventual:eventual_set_loses_element; do
  name=${sample#*:}
  "$clio" draw "histories/classics/$name.history" -m "${sample%:*}" --what counterexample --whole -o "$docs/pictures/$name.svg"
done
