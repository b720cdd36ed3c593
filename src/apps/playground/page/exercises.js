// The exercises, in the order of the lecture. `goal`: the verdicts to reach. `may`: what of the text may change, a key of MAY (goals.js). tests/browser/playground_test.py has a solution of each.

const EXERCISES = [
  {
    topic: "Read-only replicas", title: "A copy that lags behind",
    about: "C1 writes at the origin, C2 reads from a copy. Messages to the copy take time. Change one answer, so that C2 reads an old value.",
    hint: "After write 2 was answered, the copy may still hold 1. One order still explains everything: C2's second read came before W(x)2. Only real time speaks against it.",
    text: "C1: W(x)1       W(x)2\nC2:       R(x)1       R(x)2",
    goal: { linearizable: "violated", sequential: "satisfied" }, may: "answers",
  },
  {
    topic: "Read-only replicas", title: "Back in time",
    about: "C2 asks one copy and then another, which is older. Change the answers, so that time seems to run backwards for C2.",
    hint: "Monotonic reads means: who has seen a value never sees an older one again. The newer copy has to answer first.",
    text: "C1: W(x)1 W(x)2\nC2:             R(x)1 R(x)2",
    goal: { "monotonic-reads": "violated" }, may: "answers",
  },
  {
    topic: "Read-only replicas", title: "A write that waits",
    about: "The copy answered with 1 although write 2 was done. With invalidation, the origin answers a write only when no copy shows the old value any more. Change no answer: let the write take longer.",
    hint: "Drag the right end of W(x)2 in the picture, or type dashes behind it: W(x)2----. While a write runs, readers may find the old value or the new one.",
    text: "C1: W(x)1 W(x)2\nC2:             R(x)1 R(x)2",
    goal: { linearizable: "satisfied" }, may: "times",
  },
  {
    topic: "Causal consistency", title: "Causal, but not sequential",
    about: "Two clients write at once, two others read both values. Make the readers disagree: causal consistency allows it, sequential consistency does not.",
    hint: "Nobody who wrote had read anything, so neither write depends on the other. P3 and P4 may see them in different orders.",
    text: "P1: W(x)a\nP2: W(x)b\nP3:       R(x)a R(x)b\nP4:       R(x)a R(x)b",
    goal: { causal: "satisfied", sequential: "violated" }, may: "answers",
  },
  {
    topic: "Causal consistency", title: "The answer without the question",
    about: "P1 asks on x, P2 reads the question and answers on y. Change what P3 reads, so that it sees the effect but not its cause.",
    hint: "P3 has read b from y, which P2 wrote after it had read x. What would P3 find in x, if the question had not reached its replica? Nothing is written as a dash: R(x)-.",
    text: "P1: W(x)a\nP2:       R(x)a W(y)b\nP3:                   R(y)b R(x)a",
    goal: { causal: "violated", pram: "satisfied" }, may: "answers",
  },
  {
    topic: "Remote-write protocol", title: "No answer is better than a wrong one",
    about: "The primary crashed before any backup had write 2, so the write is lost. C1 was told that it was done. Change what C1 was told, so that nobody can complain.",
    hint: "A question mark says that no answer came: W(x)2?. Such a write may have happened or not, and both are right.",
    text: "C1: W(x)1 W(x)2\nC2:             R(x)1",
    goal: { linearizable: "satisfied" }, may: "outcomes",
  },
  {
    topic: "Asynchronous replication", title: "Where is my write?",
    about: "C1 writes at the primary and reads at a backup. Change an answer, so that C1 misses its own write at first and finds it later.",
    hint: "The backup has not got the write yet when C1 reads for the first time. Nothing is written as a dash: R(x)-.",
    text: "C1: W(x)1 R(x)1 R(x)1",
    goal: { "read-your-writes": "violated", "monotonic-reads": "satisfied" }, may: "answers",
  },
  {
    topic: "Asynchronous replication", title: "Catch the lost write",
    about: "Write 2 was answered and then lost when the primary crashed. So far one order still explains everything. Add one read, so that it does not any more.",
    hint: "C2 might have read before write 2. Which client knows for certain that write 2 was there?",
    text: "C1: W(x)1 W(x)2\nC2:             R(x)1",
    goal: { sequential: "violated" }, may: "additions",
  },
  {
    topic: "Quorums", title: "Read, then write back",
    about: "Write 2 has reached one replica of three. C2's majority contains that replica, C3's does not, so C3 reads the older value later. If C2 had written back what it read before it was answered, what would C3 have found?",
    hint: "Write-back makes C2's value known to a majority. Any other majority shares a replica with it.",
    text: "C1: W(x)1 W(x)2------------------\nC2:             R(x)2\nC3:                   R(x)1",
    goal: { linearizable: "satisfied" }, may: "answers",
  },
  {
    topic: "Consensus", title: "One leader",
    about: "Two servers compare and set: if nobody leads, I do. Both were told that it worked. Consensus picks one value. Change one answer, so that there is one leader.",
    hint: "The read at the end says who won. The other one was told no: C(leader)nobody>n2:no.",
    text: "# initial: nobody\nC1: C(leader)nobody>n1\nC2:   C(leader)nobody>n2\nC3:                          R(leader)n1",
    goal: { linearizable: "satisfied" }, may: "answers",
  },
];
