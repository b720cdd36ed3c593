"""Seeded histories of a server that is correct or has one fault. Values and keys come in pairs that a careless reader confuses."""
import copy
import random
from dataclasses import dataclass
from typing import Any, Optional

from servers import BLOCKED, NO_ANSWER, Object, same

LOOKALIKES = [
    (1, 2), ("a", "b"), ("ok", "done"), ("pending", "ok"), ("fail", "timeout"), ("None", "none"), ("null", "N/A"), ("0e12", "0e47"), ("0e12", 0), ("007", 7),
    ("007", "07"), ("5", 5), ("1.0", "1.00"), ("1e3", 1000), ("a", "a "), ("a b", "a c"), ("", " "), (2**63, 2**63 + 1), (2**63 - 1, 2**63),
    (2**64 - 1, -1), (2**53, 2**53 + 1), (True, "true"), (False, 0), ("1,200", "1200"), ("a=1", "a=2"), ('"a"', "a"), ("it's", "its"), ("[1]", [1]), ([1, 2], [1, 3]),
    (0.5, 0.25), ("a\nb", "a b"), ("１", "1"),
]


@dataclass
class Operation:
    process: int
    name: str
    key: Any
    given: dict
    call: int
    answer: Any = NO_ANSWER
    status: str = "unknown"
    end: Optional[int] = None  # None: the client never wrote a completion


@dataclass
class History:
    seed: int
    object: Object
    operations: list
    uncertainty: int
    correct: bool

    def events(self):
        """(time, operation's number, operation, whether it is the completion), in the order of time."""
        calls = [(op.call, i, op, False) for i, op in enumerate(self.operations)]
        ends = [(op.end, i, op, True) for i, op in enumerate(self.operations) if op.end is not None]
        return sorted(calls + ends, key=lambda event: event[:2])

    def answer_member(self, op):
        """The member of a native line that holds the answer."""
        if self.object.built_in:
            return "success" if op.name in ("cas", "contains") else "value"
        return "value" if self.object.name == "ids" else "result"


def swapped(answer, pair):
    """The answer with each value of the pair in place of the other."""
    for one, other in (pair, pair[::-1]):
        if same(answer, one):
            return other
    if isinstance(answer, dict):
        return {name: swapped(member, pair) if name == "value" else member for name, member in answer.items()}
    return [swapped(item, pair) if not isinstance(item, list) else item for item in answer] if isinstance(answer, list) else answer


def make(object, seed):
    dice = random.Random(f"{object.name} {seed}")
    names = [pair for pair in LOOKALIKES if all(type(one) is str or type(one) is int and not object.strings for one in pair)]
    values = dice.choice(names if object.strings else LOOKALIKES)
    keys = dice.choice([("x",), ("x",), ("x", "y"), dice.choice(names)]) if object.keyed else (None,)
    uncertainty = dice.choice([0, 0, 0, 25])
    fault = dice.choice([None, None, "forgets", "old state", "old state", "confuses"])
    states, operations, running = {}, [], {}
    clients = [0, 1, 2]
    offsets = [dice.randint(0, uncertainty) for _ in clients]

    def serve(op):
        past = states.setdefault(None if object.one_state else repr(op.key), [{}])
        faulty = dice.random() < 0.4
        state = copy.deepcopy(dice.choice(past) if faulty and fault == "old state" else past[-1])
        answer = copy.deepcopy(object.server(state, op.process, op.name, op.given, op.key))
        if not (faulty and fault == "forgets"):
            past.append(state)
        confuses = faulty and fault == "confuses" and op.name in ("read", "get", "dequeue", "pop", "remove") and object.name not in ("counter", "tally")
        op.answer = swapped(answer, values) if confuses and (object.name not in ("list", "set") or not same(answer, values[0]) and not same(answer, values[1])) else answer

    def complete(client, op, now):
        if dice.random() < 0.1:
            op.answer = NO_ANSWER
            op.end = dice.choice([None, now])
            clients[client] = max(clients) + 100  # as in Jepsen, a client goes on under a new name
        elif op.answer == BLOCKED:
            op.status, op.answer, op.end = "fail", NO_ANSWER, now
        else:
            op.status, op.end = "ok", now

    now, length = 100, dice.randint(6, 14)
    client = 0
    while running or len(operations) < length:
        now += 10
        client = dice.choice([client, client, 0, 1, 2])
        if client in running:
            op, served = running.pop(client)
            if served:
                complete(client, op, now + offsets[client])
                continue
            if dice.random() < 0.05:
                op.answer = BLOCKED  # the request was lost
            else:
                serve(op)
            running[client] = (op, True)
        elif len(operations) < length:
            name, given = dice.choice(object.requests(lambda: dice.choice(values), dice))
            operations.append(Operation(clients[client], name, dice.choice(keys), given, now + offsets[client]))
            running[client] = (operations[-1], False)
    return History(seed, object, sorted(operations, key=lambda op: op.call), uncertainty, fault is None)
