#!/usr/bin/env bash
# Draws each of the lecture's histories into docs/pictures/ and writes the page that shows them, docs/lecture.md; into another folder if one is named.
# CLIO names the program, by default build/bin/clio. A test compares what this writes with what stands in docs/,
# and fails if a history in histories/lecture is not named below.
set -euo pipefail
cd "$(dirname "$0")/.."
clio=${CLIO:-build/bin/clio}
docs=${1:-docs}
mkdir -p "$docs/pictures"

# models_in MEMBER JSON: the models in that list of the JSON, as "a, b and c".
models_in() {
  sed -n "s/.*\"$1\":\[\([^]]*\)\].*/\1/p" <<<"$2" | sed 's/"//g; s/,\([^,]*\)$/ and \1/; s/,/, /g'
}

# show NAME...: draws these histories and prints a section for each. Its title omits the topic, which the heading above it names.
show() {
  local name history picture title verdicts strongest weakest
  for name in "$@"; do
    history=histories/lecture/$name.history
    picture=$docs/pictures/$name.svg
    "$clio" draw "$history" --what counterexample --whole -o "$picture" 2>/dev/null || "$clio" draw "$history" --what witness -o "$picture"
    verdicts=$("$clio" check --json "$history" || true)
    strongest=$(models_in strongest "$verdicts")
    weakest=$(models_in weakest_violated "$verdicts")
    title=$(sed -n 's/^# name: //p' "$history" | sed 's/^[^,:]*[,:] //' | awk '{ print toupper(substr($0, 1, 1)) substr($0, 2) }')
    echo
    echo "### $title"
    echo
    sed -n '/^# name:/d; /^# expect:/d; /^# object:/d; /^# initial:/d; /^# untimed/d; s/^# //p' "$history"
    echo
    grep -v '^#' "$history" | sed 's/^/    /'
    echo
    echo "Holds: ${strongest:-none}.${weakest:+ Violated: $weakest.}"
    echo
    echo "![$title](pictures/$name.svg)"
  done
}

{
  cat <<'EOF'
# The lecture's histories

This page shows replication and consistency by example. To have an example explained, open it in the [playground](playground.md), or run:

    clio check histories/lecture/causal_negative_1.history

A line is a client, and time runs to the right. `W(x)1` wrote 1 to x, `R(x)1` read 1, and `R(x)-` found nothing. `?` marks a timeout, and `:final` a read after the store had settled ([notation](../adapters/formats/lecture/README.md)).

Each example names the strongest models that hold and the weakest that are violated. Its picture shows the violation, usually as a cycle of "came before" arrows, or else an order that explains every answer.

Addresses such as `#/store/paxos` go after the playground's `clio.html`. [`clio explore`](store.md#all-schedules) tries all schedules of a protocol.

## Typing a textbook's diagram

Type it [as your course does](../adapters/formats/lecture/README.md#as-courses-write-it). A list like this has no real time, so Clio skips linearizability:

    P1: write(x, 1) -> read(y) = 0
    P2: write(y, 1) -> read(x) = 0

Three commands help with exercises:

- `clio outcomes -m sequential FILE` lists the answers that the model allows, if you leave the reads' answers out.
- `clio check -m causal --witness FILE` prints [the order in which each process saw the writes](models.md#an-order-for-each-process).
- `clio models causal sequential` shows how two models differ.

## Read-only replicas
EOF
  show read_only_push read_only_pull read_only_invalidate read_only_invalidation_overtaken read_only_two_replicas read_only_converges
  cat <<'EOF'

## Primary-backup

In this remote-write protocol, the primary orders the writes and answers when every backup has them.

    #/store/primary-backup
    #/scenario/remote_write_primary_crash
EOF
  show remote_write_at_primary remote_write_at_backups remote_write_change_of_backup remote_write_failover remote_write_failover_undone
  cat <<'EOF'

## Asynchronous replication

The primary answers before its backups have the write.

    #/store/async-primary-backup
    #/scenario/async_failover
    #/exercise/11
EOF
  show async_reads_at_primary async_stale_read async_read_your_writes async_reordered_replication async_lost_unacknowledged_write \
    async_lost_write async_lost_write_noticed async_failover_lost_for_good async_two_primaries
  cat <<'EOF'

## Causal consistency
EOF
  show causal_positive_1 causal_positive_2 causal_negative_1 causal_negative_2 causal_converges causal_never_delivered
  cat <<'EOF'

## Quorums

Each operation waits for a majority. Any two majorities share a node, so a read finds the newest acknowledged write.

    #/store/quorum
    #/scenario/quorum_f_plus_1_down
EOF
  show quorum_of_too_few quorum_without_write_back
  cat <<'EOF'

## Consensus
EOF
  show replicated_write_without_order replicated_log
  cat <<'EOF'

### Bad approaches to consensus

| approach | what goes wrong | try it |
| --- | --- | --- |
| `single-acceptor` | Nothing is decided while that node is down. | `#/exercise/12` |
| `accept-first` | The vote can split, so no value gets a majority. | `#/exercise/13` |
| `accept-every` | Two values get a majority, one after the other. | `#/exercise/14` |

### Paxos

A proposer first collects promises for its ProposalSN from a majority. If any report accepted values, it adopts the one with the highest ProposalSN. Then it asks a majority to accept. So once a value is chosen, later proposers can propose no other.

    #/store/paxos
    #/exercise/16

### Paxos is not live

Two proposers can outbid each other forever. Random back-off makes that unlikely, but not impossible.

    #/exercise/15
    #/scenario/paxos_not_live
    #/scenario/paxos_back_off
EOF
} >"$docs/lecture.md"

# A violation of each asynchronous model, for docs/models.md.
for sample in regular:regular_violated bounded-staleness:staleness_beyond_bound eventual:eventual_set_loses_element; do
  name=${sample#*:}
  "$clio" draw "histories/classics/$name.history" -m "${sample%:*}" --what counterexample --whole -o "$docs/pictures/$name.svg"
done
