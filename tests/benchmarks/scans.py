#!/usr/bin/env python3
"""Times `clio check` on transactions whose scans are wide and mostly empty (docs/speed.md).

    scans.py CLIO [TRANSACTIONS ...]

Eight clients each scan a tenth of the keys, delete up to two rows that they found, and insert a new key. So there are as many keys as transactions,
and about fifteen exist at a time. The store is simulated, at three levels of isolation.
"""
import json
import os
import random
import subprocess
import sys
import tempfile
from typing import Any, Dict, Iterator, List, Set, Tuple

Json = Dict[str, Any]
CLIENTS = 8
LEVELS = ("serializable", "snapshot-isolation", "read-committed")


def transactions(count: int, level: str) -> Iterator[Json]:
    dice = random.Random(1)
    fresh = dice.sample(range(count), count)
    rows: Dict[int, int] = {}
    running: Dict[int, Tuple[int, List[Json]]] = {}  # by client: the call, and the operations so far

    def scan(start: int) -> Json:
        end = start + count // 10
        return {"op": "scan", "from": start, "to": end, "value": sorted([key, value] for key, value in rows.items() if start <= key < end)}

    now = 0
    free = [0] * CLIENTS
    while fresh:
        now += 1
        client = dice.randrange(CLIENTS)
        if now <= free[client]:
            continue
        if client not in running:
            running[client] = (now, [scan(dice.randrange(-count // 10, count))])
            continue
        call, operations = running.pop(client)
        if level == "serializable":
            operations = [scan(operations[0]["from"])]
        if level == "read-committed":
            operations.append(scan(operations[0]["from"]))
        found: Set[int] = {key for key, _ in operations[-1]["value"] if key in rows}
        for key in sorted(found)[:2]:
            operations.append({"op": "delete", "key": key})
            del rows[key]
        key = fresh.pop()
        delay = dice.randrange(25)  # so answers do not arrive in the order of the commits
        free[client] = now + delay // 10
        rows[key] = now
        yield {"process": client, "txn": [*operations, {"op": "write", "key": key, "value": now}], "call": call * 10, "return": now * 10 + delay}


def main() -> None:
    for count in [int(word) for word in sys.argv[2:]] or [100_000, 1_000_000]:
        for level in LEVELS:
            with tempfile.NamedTemporaryFile("w", suffix=".jsonl") as file:
                file.writelines(json.dumps(one, separators=(",", ":")) + "\n" for one in transactions(count, level))
                file.flush()
                process = subprocess.Popen([sys.argv[1], "check", "--json", "-m", level, file.name], stdout=subprocess.PIPE)
                assert process.stdout is not None
                result = json.load(process.stdout)["results"][0]
                usage = os.wait4(process.pid, 0)[2]
                seconds = usage.ru_utime + usage.ru_stime
                print(f"{count} {level}: {result['verdict']} in {seconds:.1f} CPU s, {usage.ru_maxrss // 1024} MiB", flush=True)


if __name__ == "__main__":
    main()
