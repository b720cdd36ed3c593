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
    echo "![Why the history violates the $1 model]($link)"
  elif [[ $1 == causal ]]; then
    "$clio" draw "$2" -o "$3"
    echo "![The history]($link)"
    echo
    echo "For each client, a separate order of the operations explains the values that the client read:"
    echo
    "$clio" check -m causal --witness "$2" | sed -n '/holds in these orders/,$p' | grep -E '^    [A-Z][0-9]+:'
  elif [[ $1 == eventual ]]; then
    "$clio" draw "$2" -o "$3"
    echo "![The final reads agree]($link)"
  else
    "$clio" draw "$2" -m "$1" --what witness -o "$3"
    echo "![An order of the operations that satisfies the $1 model]($link)"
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
# Study replication

This tutorial shows how to answer an exercise on consistency with Clio. It then follows the lecture notes "Lecture 011 - Replication" from causal consistency to Paxos, with reconstructions of their examples.

Replicas help a service survive failures and respond faster, but they can disagree. A *consistency model* specifies which results the clients may then see. A *history* records the clients' reads and writes. An order of these operations *explains* the results if each read returns the latest write before it. Each model allows different orders:

| model | the results must be explained by |
| --- | --- |
| `linearizable` | one order of all operations that respects real time, as if there were a single copy of the data |
| `sequential` | one order of all operations that respects the order of each client's own operations |
| `causal` | a separate order for each client, in which causes precede their effects |
| `eventual` | any order of the writes. Only the *final reads*, made after the store has settled, need explaining. |

Clio supports [more models](models.md), and the [glossary](../GLOSSARY.md) defines its terms.

## Answer an exercise

Suppose that an exercise asks whether the following history is causally consistent. Type it into a file named `exercise.history`:

    P1: W(x)a
    P2:       R(x)a W(x)b
    P3:                   R(x)b R(x)a

Each line is a client, also called a process, and time runs to the right. Operations that overlap horizontally are concurrent, so use spaces to position them as in the exercise. If the exercise gives initial values, begin the file with a line such as `Initially x = y = 0`.

| [notation](../adapters/formats/lecture/README.md) | meaning |
| --- | --- |
| `W(x)1` | The client wrote 1 to x. |
| `R(x)1` | The client read 1 from x. |
| `R(x)-` | The client read x and found no value. |
| `C(x)2>3` | A compare-and-set found 2 in x, and replaced it with 3. |
| `W(x)1---` | The operation keeps running until the last dash. |
| `W(x)1?` | The operation timed out, so it may or may not have taken effect. |
| `R(x)1:final` | This is a final read. |

Now check the file. Clio prints a verdict for each model, followed by the reason for the violation:

    $ clio check exercise.history
    exercise.history
      ✗ linearizable  no
      ✗ sequential    no
      ✗ causal        no
    ...
        P3 read a after it had read the newer b. P2 had read a before it wrote b.
    ...

The history is not causally consistent. If the exercise asks you to justify a "no", select the model with `-m` and pass `--proof`:

    $ clio check -m causal --proof exercise.history      # exit 1
    ...
          - P1 W(x)a came before P2 R(x)a, because P2 read the a that P1 wrote.
          - P2 R(x)a came before P2 W(x)b in the session of P2.
          - P2 W(x)b came before P1 W(x)a, because P3 read a after it had read b.
          - That is a cycle: P1 W(x)a -> P2 R(x)a -> P2 W(x)b -> P1 W(x)a.
    ...

Most proofs of a violation are cycles like this one. Each operation would have to come before the next, which is impossible.

To justify a "yes", pass `--witness`, which prints an order that explains every result. For example, delete `R(x)a` from the line of P2, so that b no longer depends on a. The history is then sequentially consistent:

    $ clio check -m sequential --witness exercise.history
    ...
      sequential holds in this order:
        P2 W(x)b  operation 1 (line 2)
        P3 R(x)b  operation 2 (line 3)
        P1 W(x)a  operation 0 (line 1)
        P3 R(x)a  operation 3 (line 3)

Clio also helps with other kinds of exercise:

- If the exercise asks which values a read may return, write the read as `R(x)?` and run [`clio outcomes exercise.history`](usage.md#list-the-possible-outcomes-of-a-program).
- If it asks whether a schedule such as `r1(A) w2(A) w1(A)` is serializable, [check the schedule](models.md#schedules) with `clio check`.
- If your course uses another notation, such as `W(x,1)`, you can usually [type it unchanged](../adapters/formats/lecture/README.md#other-notations).

If you prefer a browser, type the history into the [playground](playground.md), which updates the verdicts as you type.

## How to read the examples

Each example below lists its verdicts. The verdict in bold is the one that the picture explains. The histories are in `histories/lecture`, and `clio check histories/lecture` explains them all.

On the manual's web site, the links to exercises and runs open the playground. Elsewhere, open your local playground (`clio.html`), and append the link's tooltip, such as `#/exercise/4`, to the URL.

## Causal consistency

A write depends on everything that its client had written or read before. If write B depends on write A, every client must see A before B. In a forum, an answer never appears before its question. Clients may see independent writes in any order. A store can guarantee this without making any write wait for another replica.

Try [exercise 4](playground.md "#/exercise/4") and [exercise 5](playground.md "#/exercise/5"). You can also [run a causal store step by step](playground.md "#/store/causal"), or let [`clio explore`](store.md#explore-the-causal-protocol) find a shortest schedule that exposes a bug.
EOF
  show causal_positive_1 causal_positive_2 causal_negative_1 causal_negative_2 causal_converges causal_never_delivered
  cat <<'EOF'

## Read-only replicas

One server, the *origin*, accepts all writes, and its replicas serve the reads, as in a CDN. Writes cannot conflict, but a replica can be stale. Either the origin *pushes* each change, or a replica *pulls* a new copy when its old one expires. A push can carry the new state, the operation, or an *invalidation*, which only marks the copy as outdated.

Try [exercise 1](playground.md "#/exercise/1"), or [compare the costs of push and pull](store.md#push-versus-pull).
EOF
  show read_only_push read_only_pull read_only_invalidate read_only_invalidation_overtaken read_only_two_replicas read_only_converges
  cat <<'EOF'

## Primary-backup

One node, the *primary*, orders all writes. (The lecture calls this the remote-write protocol.) The primary acknowledges a write only when every *backup* has stored it. A backup can therefore take over without losing an acknowledged write, but each write waits for the slowest backup. The protocol assumes that a faulty node stops, and never sends wrong data. A manager detects a stopped node after some delay, and replaces it.

[Run the protocol step by step](playground.md "#/store/primary-backup"), or [watch the primary crash](playground.md "#/scenario/remote_write_primary_crash").
EOF
  show remote_write_at_primary remote_write_at_backups remote_write_change_of_backup remote_write_failover remote_write_failover_undone
  cat <<'EOF'

## Asynchronous replication

With asynchronous replication, the primary acknowledges a write before the backups have stored it. Writes become fast, but the backups lag behind, and a failover can lose an acknowledged write. [Several real stores](findings.md#asynchronous-replication) replicate this way by default.

[Run the protocol step by step](playground.md "#/store/async-primary-backup"), [watch a failover](playground.md "#/scenario/async_failover"), or [try to lose a write yourself](playground.md "#/exercise/11").
EOF
  show async_reads_at_primary async_stale_read async_read_your_writes async_reordered_replication async_lost_unacknowledged_write \
    async_lost_write async_lost_write_noticed async_failover_lost_for_good async_two_primaries
  cat <<'EOF'

## Quorums

A quorum protocol has no primary. Each operation is sent to all replicas, and completes when a majority has responded. A store with 2f + 1 replicas therefore keeps working while f of them are down, and never pauses for a failover. Any two majorities have a node in common, so a read always finds the newest acknowledged write.

[Run the protocol step by step](playground.md "#/store/quorum"), or [watch the store lose its majority](playground.md "#/scenario/quorum_f_plus_1_down").
EOF
  show quorum_of_too_few quorum_without_write_back
  cat <<'EOF'

## Consensus

Replicas that apply the same commands in the same order stay in the same state. They form a *replicated state machine*. A consensus algorithm makes the replicas agree on that sequence of commands, which is called the *log*.

Fischer, Lynch and Paterson proved that no deterministic algorithm always reaches agreement if messages can be delayed arbitrarily and one node may crash. Practical algorithms therefore accept that they may stall, but never let the nodes disagree.
EOF
  show replicated_write_without_order replicated_log
  cat <<'EOF'

## Paxos

Basic Paxos chooses one of several proposed values, and never changes that choice. Each node is both a *proposer*, which offers values, and an *acceptor*, which votes on them. Three simpler approaches do not work:

| approach | what goes wrong |
| --- | --- |
| [Use a single acceptor](playground.md "#/exercise/12") | Nothing can be decided while that node is down. |
| [Accept only the first value](playground.md "#/exercise/13") | The votes can split, so that no value gets a majority. |
| [Accept every value](playground.md "#/exercise/14") | Two different values can get a majority, one after the other. |

Paxos avoids these problems by giving each proposal a unique number, the *ProposalSN*. A proposer then takes three steps:

1. It gets a majority of the acceptors to promise that they will reject proposals with lower numbers.
2. If any of these acceptors has already accepted a value, the proposer adopts the accepted value with the highest ProposalSN.
3. It asks a majority to accept its proposal.

Once a value is chosen, step 2 forces every later proposer to propose that value.

[Run Paxos step by step](playground.md "#/store/paxos"), or [try to make it decide two values](playground.md "#/exercise/16"). In a terminal, you can run a [scenario](store.md#scenarios-and-traces) such as `paxos_back_off.json`, or let [`clio explore`](store.md#model-check-a-protocol) try every order of messages and crashes.

### Paxos is not live

Paxos does not guarantee that a value is ever chosen, because two proposers can [outbid each other forever](playground.md "#/scenario/paxos_not_live"). [Random back-off](playground.md "#/scenario/paxos_back_off") makes this unlikely, but not impossible. In [exercise 15](playground.md "#/exercise/15"), you start such a duel yourself.

### From one value to a log

Multi-Paxos runs one instance of Paxos for each entry of the log. A leader performs step 1 once for all entries, so each command then needs only one round trip. [Compare Multi-Paxos](store.md#synchronous-asynchronous-and-consensus-replication) with the other protocols.
EOF
} >"$docs/lecture.md"

# A violation of each asynchronous model, for docs/models.md.
for sample in regular:regular_violated bounded-staleness:staleness_beyond_bound eventual:eventual_set_loses_element; do
  name=${sample#*:}
  "$clio" draw "histories/classics/$name.history" -m "${sample%:*}" --what counterexample --whole -o "$docs/pictures/$name.svg"
done
