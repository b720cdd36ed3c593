#!/usr/bin/env bash
# Draws each of the lecture's histories into docs/pictures/ and writes the page that shows them, docs/lecture.md; into another folder if one is named.
# CLIO names the program, by default build/bin/clio. A test compares what this writes with what stands in docs/,
# and fails if a history in histories/lecture is not named below.
set -euo pipefail
cd "$(dirname "$0")/.."
clio=${CLIO:-build/bin/clio}
docs=${1:-docs}
mkdir -p "$docs/pictures"

# answer MODEL HISTORY: yes or no.
answer() {
  local status=0
  "$clio" check -m "$1" "$2" >/dev/null || status=$?
  case $status in
    0) echo yes ;;
    1) echo no ;;
    *) return "$status" ;;
  esac
}

# evidence MODEL HISTORY PICTURE: draws why the model holds or is violated, and prints what the page shows of that.
evidence() {
  local link=pictures/${3##*/}
  if [[ $(answer "$1" "$2") == no ]]; then
    "$clio" draw "$2" -m "$1" --what counterexample --whole -o "$3"
    echo "![Why $1 is violated]($link)"
  elif [[ $1 == causal ]]; then
    "$clio" draw "$2" -o "$3"
    echo "![The history]($link)"
    echo
    echo "Each client has an order that explains its answers:"
    echo
    "$clio" check -m causal --witness "$2" | sed -n '/holds in these orders/,$p' | grep -E '^    [A-Z][0-9]+:'
  elif [[ $1 == eventual ]]; then
    "$clio" draw "$2" -o "$3"
    echo "![The final reads agree]($link)"
  else
    "$clio" draw "$2" -m "$1" --what witness -o "$3"
    echo "![The order that shows why $1 holds]($link)"
  fi
}

# show NAME...: draws these histories and prints a section for each. Its title omits the topic, which the heading above it names.
show() {
  local name history about model models said title verdicts
  for name in "$@"; do
    history=histories/lecture/$name.history
    about=$(sed -n "s/^$name //p" src/apps/playground/page/lecture_models.txt)
    about=${about:-linearizable}
    models=(linearizable sequential causal)
    [[ $about != eventual ]] || models+=(eventual)
    verdicts=
    for model in "${models[@]}"; do
      said="$model: $(answer "$model" "$history")"
      [[ $model != "$about" ]] || said="**$said**"
      verdicts+=${verdicts:+, }$said
    done
    title=$(sed -n 's/^# name: //p' "$history" | sed 's/^[^,:]*[,:] //' | awk '{ print toupper(substr($0, 1, 1)) substr($0, 2) }')
    echo
    echo "### $title"
    echo
    sed -n '/^# name:/d; /^# expect:/d; /^# object:/d; /^# initial:/d; /^# untimed/d; s/^# //p' "$history"
    echo
    grep -v '^#' "$history" | sed 's/^/    /'
    echo
    echo "$verdicts"
    echo
    evidence "$about" "$history" "$docs/pictures/$name.svg"
  done
}

{
  cat <<'EOF'
# The lecture on replication

This page follows the notes "Lecture 011 - Replication", and reconstructs their examples. Services are replicated to survive failures and to answer faster. The price is that copies can disagree. A *consistency model* says which answers clients may then get:

| model | all answers are explained by |
| --- | --- |
| `linearizable` | one order of the operations that respects real time, as with a single copy |
| `sequential` | one order that respects each client's own order |
| `causal` | an order for each client, in which causes precede their effects |
| `eventual` | some order of the writes, but only final reads count |

There are [more models](models.md), and a [glossary](../GLOSSARY.md). In a history, each line is a client, and time runs to the right:

| [notation](../adapters/formats/lecture/README.md) | meaning |
| --- | --- |
| `W(x)1`, `R(x)1`, `R(x)-` | wrote 1 to x; read 1; found nothing |
| `C(x)2>3` | compare-and-set: found 2 in x, and replaced it with 3 |
| `---`, `?` | still running; timed out |
| `:final` | read after the store had settled |

Each example says yes or no for these models, and shows why for the one in bold. A violation is usually a cycle of "came before" arrows. Where the model holds, an order explains every answer. `clio check histories/lecture` explains them all.

On the manual's site, links to exercises and runs open the [playground](playground.md). Elsewhere, point at a link to see its address, and append that to your `clio.html`.

## Causal consistency

A write depends on everything that its client had written or read before. Every client must see a write after those that it depends on, but may see independent writes in any order. So an answer never appears before its question, and yet no write waits for another replica.

Try [exercise 4](playground.md "#/exercise/4") and [exercise 5](playground.md "#/exercise/5").
EOF
  show causal_positive_1 causal_positive_2 causal_negative_1 causal_negative_2 causal_converges causal_never_delivered
  cat <<'EOF'

## Read-only replicas

One origin takes all writes and copies serve the reads, as in a CDN. Writes cannot conflict, but a copy can be stale. How stale depends on what is sent (the new state, the operation or an invalidation) and when: the origin *pushes* each change, or a replica *pulls* when its copy expires.

Try [exercise 1](playground.md "#/exercise/1"), or [compare the costs](store.md#push-against-pull).
EOF
  show read_only_push read_only_pull read_only_invalidate read_only_invalidation_overtaken read_only_two_replicas read_only_converges
  cat <<'EOF'

## Primary-backup

In the remote-write protocol, one primary orders the writes and answers when every backup has them. So a backup can take over without losing an acknowledged write, but each write waits for the slowest backup. Nodes are assumed to stop rather than lie. A manager detects that, with some delay, and replaces them.

[Run it by hand](playground.md "#/store/primary-backup"), or [watch the primary crash](playground.md "#/scenario/remote_write_primary_crash").
EOF
  show remote_write_at_primary remote_write_at_backups remote_write_change_of_backup remote_write_failover remote_write_failover_undone
  cat <<'EOF'

## Asynchronous replication

The primary answers before its backups have the write. Writes become fast, but backups lag, and a failover can lose an acknowledged write. [Several real stores](findings.md#asynchronous-replication) do this by default.

[Run it by hand](playground.md "#/store/async-primary-backup"), [watch a failover](playground.md "#/scenario/async_failover"), or [lose a write yourself](playground.md "#/exercise/11").
EOF
  show async_reads_at_primary async_stale_read async_read_your_writes async_reordered_replication async_lost_unacknowledged_write \
    async_lost_write async_lost_write_noticed async_failover_lost_for_good async_two_primaries
  cat <<'EOF'

## Quorums

Without a primary, an operation goes to all replicas and waits for a majority. So 2f + 1 replicas keep serving while f are down, with no pause for a failover. Any two majorities share a node, so a read finds the newest acknowledged write.

[Run it by hand](playground.md "#/store/quorum"), or [watch it lose its majority](playground.md "#/scenario/quorum_f_plus_1_down").
EOF
  show quorum_of_too_few quorum_without_write_back
  cat <<'EOF'

## Consensus

Replicas that apply the same commands in the same order stay equal: they form a *replicated state machine*. Consensus makes them agree on that order, the log. Fischer, Lynch and Paterson proved that no deterministic algorithm always reaches agreement if messages can take any time and one node may crash. So practical algorithms never disagree, but may stall.
EOF
  show replicated_write_without_order replicated_log
  cat <<'EOF'

## Paxos

Basic Paxos chooses one of several proposed values, once. Each node is both a *proposer*, which offers values, and an *acceptor*, which votes. Simpler approaches fail:

| approach | what goes wrong |
| --- | --- |
| [a single acceptor](playground.md "#/exercise/12") | Nothing is decided while that node is down. |
| [accept the first value](playground.md "#/exercise/13") | The vote can split, so no value gets a majority. |
| [accept every value](playground.md "#/exercise/14") | Two values get a majority, one after the other. |

So Paxos orders proposals by a unique number, the ProposalSN. A proposer first has a majority promise to refuse lower numbers. If any report accepted values, it adopts the one with the highest ProposalSN. Then it asks a majority to accept. Once a value is chosen, later proposers can propose no other.

[Run it by hand](playground.md "#/store/paxos"), or [try to make it decide two values](playground.md "#/exercise/16"). In a terminal, run a [scenario](store.md#scenarios-and-traces) such as `paxos_back_off.json`, or let [`clio explore`](store.md#all-schedules) try all schedules.

### Paxos is not live

Two proposers can [outbid each other forever](playground.md "#/scenario/paxos_not_live"). [Random back-off](playground.md "#/scenario/paxos_back_off") makes that unlikely, but not impossible. [Start such a duel](playground.md "#/exercise/15").

### From one value to a log

Multi-Paxos runs one instance for each entry of the log. A leader collects promises once for all entries, so a command then needs one round trip. [Compare it](store.md#synchronous-asynchronous-and-consensus-replication) with the other protocols.

## Your own exercises

Type a diagram [as your course does](../adapters/formats/lecture/README.md#as-courses-write-it). Clio can also [list the possible answers](usage.md#which-outcomes-are-possible), and [judge schedules](models.md#schedules).
EOF
} >"$docs/lecture.md"

# A violation of each asynchronous model, for docs/models.md.
for sample in regular:regular_violated bounded-staleness:staleness_beyond_bound eventual:eventual_set_loses_element; do
  name=${sample#*:}
  "$clio" draw "histories/classics/$name.history" -m "${sample%:*}" --what counterexample --whole -o "$docs/pictures/$name.svg"
done
