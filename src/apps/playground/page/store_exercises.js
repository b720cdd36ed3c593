// The exercises in the store, which follow those on histories. `goal`: names from the answer's `reached` (store.hpp), each in words.
// `lesson` is shown once all are reached. tests/browser/store_test.py has a solution of each.

EXERCISES.push(
  {
    topic: "In the store: replication", title: "Lose an acknowledged write",
    about: "This primary acknowledges a write before its backups have it. Make the store lose a write that it has acknowledged, and make a client read the old value afterwards.",
    hint: "Write at n0, and crash n0 before its messages arrive. Drop those messages. Press \"let time pass\" so that the manager picks a new primary, then press \"Let it run\". Then read at the new primary.",
    settings: { protocol: "async-primary-backup", nodes: 3, clients: 2, reads: "primary" },
    goal: { "lost-write": "an acknowledged write is lost" },
    lesson: "Only the old primary had the write. A synchronous primary waits for its backups, so after the same crash the client gets no response instead of a false acknowledgement.",
  },
  {
    topic: "In the store: consensus", title: "A single acceptor",
    about: "The first bad approach to consensus: n0 is the only acceptor, and it decides the first value that it is offered. Make a client wait for ever although a majority of the nodes is running.",
    hint: "Which node does every proposal need? Crash that node, and propose at another node.",
    settings: { protocol: "paxos", approach: "single-acceptor", nodes: 3, clients: 2 },
    goal: { stuck: "a client waits for ever although a majority is running" },
    lesson: "One acceptor never decides two values, but one crash stops everything. Consensus needs several acceptors, and must be able to continue with only a majority of them.",
  },
  {
    topic: "In the store: consensus", title: "Accept the first value",
    about: "The second bad approach: each node accepts the first value that it is offered, and keeps it. A majority decides. Make sure that no value ever gets a majority.",
    hint: "A node accepts its own client's proposal immediately. There are three clients and three nodes. After proposing, press \"Let it run\".",
    settings: { protocol: "paxos", approach: "accept-first", nodes: 3, clients: 3 },
    goal: { stuck: "a client waits for ever although a majority is running" },
    lesson: "The vote is split, and no node may change its vote. So an acceptor must be able to accept more than one value.",
  },
  {
    topic: "In the store: consensus", title: "Accept every value",
    about: "The third bad approach: each node accepts every value that it is offered. A majority decides. Make the nodes decide two different values.",
    hint: "Get one proposal accepted by two nodes, and deliver the reply. Then do the same with another proposal at another node.",
    settings: { protocol: "paxos", approach: "accept-every", nodes: 3, clients: 2 },
    goal: { "two-values": "two different values are decided" },
    lesson: "The second proposer never asked whether a value was chosen already. Paxos asks first: that is its prepare phase.",
  },
  {
    topic: "In the store: consensus", title: "Duelling proposers",
    about: "This is Paxos. You are the network: keep two proposers outbidding each other, so that no value is chosen although no node crashes.",
    hint: "Propose at n0 and at n1. Deliver each new prepare to the other proposer, and delay every accept. A proposer that sees a higher ProposalSN than its own has been outbid, and tries again with an even higher number.",
    settings: { protocol: "paxos", approach: "paxos", "back-off": "no", nodes: 3, clients: 2 },
    goal: { duel: "two proposers outbid each other again and again, and nothing is decided" },
    lesson: "You could continue for ever: Paxos is safe, but not live. These proposers retry immediately; random back-off makes a long duel unlikely. No deterministic protocol can guarantee a decision (Fischer, Lynch and Paterson).",
  },
  {
    topic: "In the store: consensus", title: "Make Paxos decide two values",
    about: "Try the steps that broke the previous approach: get one value accepted by a majority, then propose another value at a node that has not seen the first. You may drop and duplicate messages, and crash nodes.",
    hint: "Propose at n0, and deliver the 'prepare', 'promised' and 'accept' messages between n0 and n1 only. Propose at n2, and deliver its 'prepare' to n1. Look at n1's reply, and at the value in n2's 'accept'. Then press \"Let it run\".",
    settings: { protocol: "paxos", approach: "paxos", "back-off": "yes", nodes: 3, clients: 2 },
    goal: { "two-proposals": "two different values are proposed", adopted: "a proposer adopts an already accepted value instead of its own", "both-answered": "both clients have received a response" },
    lesson: "No choice of steps decides two values. A chosen value was accepted by a majority. A later proposer needs promises from a majority, and two majorities share a node. That node reports the value, and the proposer must adopt it.",
    command: "clio explore --protocol paxos",
  },
);
