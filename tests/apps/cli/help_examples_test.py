"""Runs the examples in every help, but for NOT_RUN, in a folder that has the files which they name. The argument is the program."""
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

CLIO = pathlib.Path(sys.argv.pop(1)).resolve()
ROOT = pathlib.Path(__file__).resolve().parents[3]

FILES = r"""
mkdir runs logs main
clio record --protocol quorum --ops 12 --think 1s --duration 60s -o quorum.jsonl
sed 's/"k0"/"x"/' quorum.jsonl >history.jsonl
for copy in runs/one.jsonl run.jsonl small.jsonl big.jsonl logs/client.jsonl; do cp history.jsonl $copy; done
cp "$ROOT/docs/examples/store_buffering.txt" program.txt
cp "$ROOT/docs/examples/store/node.py" "$ROOT/docs/examples/store/client.py" .
cp "$ROOT/recipes/lua-chain/chain.lua" .
ln -s "$ROOT/histories" .
head -n 5 "$ROOT/tests/apps/cli/inputs/torn.rec" | sed s/null/1/ >run.rec
echo '{"clio_gate": 1, "seeds": {"count": 8}, "subjects": [{"name": "store", "protocol": "quorum"}]}' >gate.json
for shard in 1/2 2/2; do clio gate gate.json --shard $shard --out shards; done
clio gate gate.json --out base
cp base/latest/result.json main
program() { printf '#!/bin/sh\nexec %s\n' "$2" >"$1"; chmod +x "$1"; }
program my-test 'cat run.rec'
for node in echo:echo gossip:broadcast raft:lin-kv node:g-set txn:txn-list-append 'truncate:echo truncate'; do
  program "${node%:*}" "$PYTHON -S $ROOT/tests/testing/maelstrom/nodes/node.py ${node#*:}"
done
"""
# Where an example needs other files than its neighbours.
BEFORE = {
    "clio draw history.jsonl --what counterexample": 'cp "$ROOT/docs/examples/stale_read.jsonl" history.jsonl',
    "clio convert history.edn": 'rm history.jsonl; cp "$ROOT/tests/apps/cli/inputs/elle_cli/write_skew.edn" history.edn',
    "clio elle-cli --model list-append": 'cp "$ROOT/tests/apps/cli/inputs/elle_cli/write_skew.edn" history.edn',
    "clio elle-cli --model rw-register": """echo '[{"type": "invoke", "process": 0, "f": "txn", "value": [["w", 1, 1]]},
        {"type": "ok", "process": 0, "f": "txn", "value": [["w", 1, 1]]}, {"type": "invoke", "process": 1, "f": "txn", "value": [["r", 1, null]]},
        {"type": "ok", "process": 1, "f": "txn", "value": [["r", 1, 1]]}]' >runs/one.json""",
    "clio elle-cli --model set-full": 'cp "$ROOT/tests/apps/cli/inputs/elle_cli/lost_element.edn" history.edn',
    "clio record --client": 'cp "$ROOT/docs/examples/client.py" .; sed -i "s/sys.argv.1./\'registers.json\'/" client.py',
    "clio maelstrom analyze": "clio maelstrom test -w txn-list-append --bin ./txn --node-count 1 --time-limit 3",
    "clio replay clio-gate": 'clio gate "$ROOT/docs/examples/lost_write.json" || [ $? = 1 ]',
    "clio replay store": "clio maelstrom test -w echo --bin ./truncate --node-count 1 --time-limit 10 --seed 1 && exit 9 || [ $? = 1 ]",
}
# These would wait for Ctrl-C, or take a minute. They run with another ending.
ENDINGS = {r"^(clio watch .*)": r"\1 --idle 0", r"--test-count 100": "--test-count 2", r"failures --seeds 50": "failures --seeds 2"}
# These show a violation.
FAILING = ("clio explore --protocol paxos --approach", "clio explore --protocol quorum", "clio explore --protocol async",
           "clio explore --protocol causal --mutant", "clio elle-cli --model list-append", "clio elle-cli --model set-full", "clio replay")
# These need a real store or the user's own, a desktop, or a person who ends them. Only their options are checked.
NOT_RUN = r"recipe run|--system |clio try --(server|nodes|compose)|compare systems|clio debug|clio node|playground"


def printed(*arguments):
    return subprocess.check_output([CLIO, *arguments], text=True)


def commands():
    return ["", *re.findall(r"^\.SS (.*)", printed("man").replace("\\", ""), re.M), "completion", "man"]


def examples_of(command):
    """An example ends where its explanation begins, after two spaces."""
    text = printed(*command.split(), "--help").split("\nExamples:\n")[1].split("\n\n")[0]
    return [line.strip().split("  ")[0] for line in re.sub(r"\\\n *", "", text).splitlines()]


class Examples(unittest.TestCase):
    def shell(self, script, folder, status=0):
        path = f".:{CLIO.parent}:{os.path.dirname(sys.executable)}:{os.environ['PATH']}"
        run = subprocess.run(["bash", "-e", "-o", "pipefail", "-c", script], cwd=folder, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                             stderr=subprocess.STDOUT, text=True, env={**os.environ, "PATH": path, "ROOT": str(ROOT), "PYTHON": sys.executable})
        self.assertEqual(run.returncode, status, run.stdout[-3000:])

    def try_example(self, command, example, folder):
        if re.search(NOT_RUN, example):
            known = re.findall(r"--[a-z-]+", "".join(re.sub(r"\nExamples:\n(.+\n)+", "", printed(*one.split(), "--help"))
                                                     for one in commands() if one.startswith(command)))
            without_server = re.sub(r"--server '[^']*'", "--server", example)
            return self.assertLessEqual(set(re.findall(r" (--[a-z-]+)", without_server)), set(known))
        for beginning, script in BEFORE.items():
            if example.startswith(beginning):
                self.shell(script, folder)
        for pattern, ending in ENDINGS.items():
            example = re.sub(pattern, ending, example)
        return self.shell(example, folder, int(example.startswith(FAILING)))

    def test_each_exits_as_its_explanation_says(self):
        with tempfile.TemporaryDirectory() as scratch:
            files = pathlib.Path(scratch, "files")
            files.mkdir()
            self.shell(FILES, files)
            tried = set()
            for command in commands():
                folder = shutil.copytree(files, pathlib.Path(scratch, f"of {command}".replace(" ", "-")), symlinks=True)
                for example in [example for example in examples_of(command) if example not in tried]:
                    tried.add(example)
                    with self.subTest(example):
                        self.try_example(command, example, folder)
        self.assertGreater(len(tried), 70)


unittest.main()
