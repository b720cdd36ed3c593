// The exercises, in the order of the lecture. tests/browser/playground_test.py has a solution of each.
// `goal`: the verdicts to reach. `may`: the allowed edits. Its `change` is a key of ASPECTS (goals.js) or "new read"; `of` restricts it to one
// client or operation, and `most` limits the number of changed operations.

const RESULTS = { said: "only results have changed", change: "result" };
const ONE_RESULT = { said: "at most one result has changed, and nothing else", change: "result", most: 1 };

const EXERCISES = [
  {
    topic: "Read-only replicas", title: "A replica that lags behind",
    about: "C1 writes at the origin, and C2 reads from a replica. Messages to the replica take time. Change one result so that C2 reads an old value.",
    hint: "After write 2 is acknowledged, the replica may still store 1. The history is then still sequential, because C2's second read can be ordered before W(x)2. It is not linearizable, because that order contradicts real time.",
    text: "C1: W(x)1       W(x)2\nC2:       R(x)1       R(x)2",
    goal: { linearizable: "violated", sequential: "satisfied" }, may: ONE_RESULT,
  },
  {
    topic: "Read-only replicas", title: "Back in time",
    about: "C2 reads from one replica and then from another, which is further behind. Change the results so that time seems to run backwards for C2.",
    hint: "With monotonic reads, a client that has seen a value never sees an older value later. To violate that, C2 must read from the up-to-date replica first.",
    text: "C1: W(x)1 W(x)2\nC2:             R(x)1 R(x)2",
    goal: { "monotonic-reads": "violated" }, may: RESULTS,
  },
  {
    topic: "Read-only replicas", title: "A write that waits",
    about: "The replica returned 1 although write 2 had completed. With invalidation, the origin acknowledges a write only when no replica can return the old value. Do not change any result; make the write take longer.",
    hint: "Drag the right end of W(x)2 in the picture, or type dashes after it: W(x)2----. While a write is in progress, reads may return either the old or the new value.",
    text: "C1: W(x)1 W(x)2\nC2:             R(x)1 R(x)2",
    goal: { linearizable: "satisfied" }, may: { said: "only the end of W(x)2 has moved", change: "end", of: "W(x)2" },
  },
  {
    topic: "Causal consistency", title: "Causal, but not sequential",
    about: "Two clients write concurrently, and two others read both values. Make the readers disagree about the order of the writes. Causal consistency allows this, but sequential consistency does not.",
    hint: "Neither writer has read anything, so neither write depends on the other. P3 and P4 may see them in different orders.",
    text: "P1: W(x)a\nP2: W(x)b\nP3:       R(x)a R(x)b\nP4:       R(x)a R(x)b",
    goal: { causal: "satisfied", sequential: "violated" }, may: RESULTS,
  },
  {
    topic: "Causal consistency", title: "The answer without the question",
    about: "P1 writes a question to x. P2 reads the question and writes an answer to y. Change what P3 reads so that it sees the effect but not its cause.",
    hint: "P3 has read b from y, which P2 wrote after it had read x. What would P3 find in x if the question had not reached its replica? A dash means that the read found no value: R(x)-.",
    text: "P1: W(x)a\nP2:       R(x)a W(y)b\nP3:                   R(y)b R(x)a",
    goal: { causal: "violated", pram: "satisfied" }, may: { said: "only P3's results have changed", change: "result", of: "P3" },
  },
  {
    topic: "Remote-write protocol", title: "No response is better than a wrong one",
    about: "The primary crashed before any backup had write 2, so the write is lost. But C1 received an acknowledgement. Change the outcome of the write so that the history is linearizable.",
    hint: "A question mark means that no response arrived: W(x)2?. Such a write may or may not have taken effect, so the store is correct either way.",
    text: "C1: W(x)1 W(x)2\nC2:             R(x)1",
    goal: { linearizable: "satisfied" }, may: { said: "only the outcome of W(x)2 has changed", change: "outcome", of: "W(x)2" },
  },
  {
    topic: "Asynchronous replication", title: "Where is my write?",
    about: "C1 writes at the primary and reads at a backup. Change a result so that C1 misses its own write at first and finds it later.",
    hint: "The backup has not received the write yet when C1 reads for the first time. A dash means that the read found no value: R(x)-.",
    text: "C1: W(x)1 R(x)1 R(x)1",
    goal: { "read-your-writes": "violated", "monotonic-reads": "satisfied" }, may: ONE_RESULT,
  },
  {
    topic: "Asynchronous replication", title: "Catch the lost write",
    about: "Write 2 was acknowledged, and then lost when the primary crashed. So far, the history is still sequential: a single order of the operations explains all results. Add one read so that no such order exists.",
    hint: "C2 might have read before write 2. Which client knows for certain that write 2 took effect?",
    text: "C1: W(x)1 W(x)2\nC2:             R(x)1",
    goal: { sequential: "violated" }, may: { said: "the only change is one new read, which finds a value", change: "new read" },
  },
  {
    topic: "Quorums", title: "Read, then write back",
    about: "Write 2 has reached one replica of three. C2's majority contains that replica, but C3's majority does not. So C3 reads the older value, although it reads later. If C2 had written back the value before its read returned, what would C3 have read?",
    hint: "Write-back makes C2's value known to a majority. Any two majorities have a replica in common.",
    text: "C1: W(x)1 W(x)2------------------\nC2:             R(x)2\nC3:                   R(x)1",
    goal: { linearizable: "satisfied" }, may: { said: "only C3's result has changed", change: "result", of: "C3" },
  },
  {
    topic: "Consensus", title: "One leader",
    about: "Two servers each use compare-and-set to become the leader, provided that there is no leader yet. Both operations succeeded, but consensus picks only one value. Change one result so that there is one leader.",
    hint: "The last read shows which server won. The other server's compare-and-set must fail: C(leader)nobody>n2:no.",
    text: "# initial: nobody\nC1: C(leader)nobody>n1\nC2:   C(leader)nobody>n2\nC3:                          R(leader)n1",
    goal: { linearizable: "satisfied" }, may: ONE_RESULT,
  },
];
