"""The same history by every road: whatever its notation and whichever part of Clio judges it, it gets the verdict of its native lines or is refused.

usage: roads_test.py --clio PROGRAM [--library LIBCLIO] [--seeds N] [--first SEED] [--keep FOLDER] [OBJECT...]
"""
import argparse
import collections
import ctypes
import json
import os
import pathlib
import subprocess
import sys
import tempfile

import histories
import notations
from servers import OBJECTS

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "python"))
import clio  # noqa: E402

MODELS = ("linearizable", "sequential")
REFUSED = "refused"
# A road that refuses everything would pass, so each has to judge this share of its histories.
SHARE_JUDGED_MIN = 0.5
# These can say every history exactly.
NEVER_REFUSED = ("native.jsonl", "recording.rec", "C interface", "Python", "watch")


def holds(answer, reason):
    """Whether a history was tested enough depends on how its object is written. That is no difference between roads."""
    return "satisfied" if answer == "unknown" and "the model is not tested" in reason else answer


def verdicts(judged):
    if "error" in judged:
        return f"{REFUSED}: {judged['error']['message']}"
    return {result["model"]: holds(result["verdict"], result.get("reason", "")) for result in judged["results"]}


class Roads:
    """The roads for one object. `script` is the path or name that --object gets, or None for no such option."""

    def __init__(self, options, folder, object, script):
        self.options, self.folder, self.object, self.script = options, folder, object, script
        self.flags = ["--object", script] if script else []

    def run(self, *arguments):
        run = subprocess.run([self.options.clio, *map(str, arguments)], capture_output=True, text=True, timeout=600, check=False)
        assert run.returncode in (0, 1, 2, 3), f"{run.args}: exit {run.returncode}: {run.stderr}"
        return run

    def path(self, history, notation):
        return self.folder / f"{self.object.name}-{history.seed}-{notation}"

    def check(self, made, notation):
        """(history, verdicts) for those that the notation can say. One process judges them all."""
        made = [history for history in made if self.script or notation in notations.WITH_HEADER or notations.shows_its_object(history)]
        texts = {history.seed: notations.NOTATIONS[notation](history) for history in made}
        made = [history for history in made if texts[history.seed] is not None]
        for history in made:
            self.path(history, notation).write_text(texts[history.seed], encoding="utf-8")
        has_initial = notation in ("native.jsonl", "recording.rec") or self.object.initial is None
        flags = self.flags + ([] if has_initial else ["--initial", json.dumps(self.object.initial)])
        paths = [str(self.path(history, notation)) for history in made]
        output = self.run("check", "--json", "--no-explain", "-j1", "-m", ",".join(MODELS), *flags, *paths).stdout if made else ""
        judged = {one["history"]: one for one in map(json.loads, output.splitlines())}
        return [(history, verdicts(judged[path])) for history, path in zip(made, paths)]

    def watch(self, history):
        run = self.run("watch", "--json", "--idle", "0", *self.flags, self.path(history, "recording.rec"))
        if run.returncode == 2:
            return f"{REFUSED}: {run.stderr}"
        return {"linearizable": holds({0: "satisfied", 1: "violated", 3: "unknown"}[run.returncode], run.stdout)}

    def shards(self, history):
        parts = [self.folder / f"shard-{k}.json" for k in (1, 2)]
        for k, part in enumerate(parts, 1):
            run = self.run("check", "-m", "linearizable", "--shard", f"{k}/2", *self.flags, self.path(history, "native.jsonl"))
            if run.returncode == 2:
                return f"{REFUSED}: {run.stdout}{run.stderr}"
            part.write_text(run.stdout, encoding="utf-8")
        return verdicts(json.loads(self.run("check", "--json", "--merge", *parts).stdout))

    def c_interface(self, history):
        library, text = self.options.library, notations.recording(history).encode()
        object, loaded, said = ctypes.c_void_p(), ctypes.c_void_p(), ctypes.c_char_p()
        if self.script:
            assert library.clio_object_from_lua(self.script.encode(), None, ctypes.byref(object), None) == 0
        if library.clio_load_text_of(object, text, ctypes.c_size_t(len(text)), None, ctypes.byref(loaded), ctypes.byref(said)) != 0:
            return f"{REFUSED}: {said.value.decode()}"
        library.clio_check(loaded, ",".join(MODELS).encode(), None, ctypes.byref(said))
        judged = json.loads(said.value)
        library.clio_free_text(said)
        library.clio_free_history(loaded)
        library.clio_free_object(object)
        return verdicts(judged)

    def python(self, history):
        try:
            judged = clio.check(list(map(json.loads, notations.native(history).splitlines())), MODELS, object=self.script)
        except clio.Error as error:
            return f"{REFUSED}: {error}"
        return {model: holds(verdict.answer, verdict.explanation) for model, verdict in judged.items()}

    def all(self, made):
        """(road, history, verdicts)"""
        for notation in notations.NOTATIONS:
            yield from ((notation, *judged) for judged in self.check(made, notation))
        others = {"watch": self.watch, "shards": self.shards, "Python": self.python}
        if self.options.library:
            others["C interface"] = self.c_interface
        for road, judge in others.items():
            yield from ((road, history, judge(history)) for history in made[:self.options.seeds // 4 + 1])


def compare(options, folder, object, counts):
    """Yields a line for each wrong answer."""
    made = [histories.make(object, seed) for seed in range(options.first, options.first + options.seeds)]
    scripts = [None, object.name, str(ROOT / "adapters/objects/builtin" / f"{object.name}.lua")] if object.built_in else [object.name]
    expected = {history.seed: said for history, said in Roads(options, folder, object, scripts[0]).check(made, "native.jsonl")}
    for history in made:
        if history.correct and expected[history.seed] != dict.fromkeys(MODELS, "satisfied"):
            yield f"{object.name}, seed {history.seed}: the server is correct, but Clio says {expected[history.seed]}"
    for script in scripts:
        for road, history, said in Roads(options, folder, object, script).all(made):
            native = expected[history.seed]
            refused = isinstance(said, str)
            counts[road][REFUSED if refused else said["linearizable"]] += 1
            if refused and options.refusals:
                print(f"{object.name}, seed {history.seed}, {road}: {said}")
            if road in NEVER_REFUSED if refused else isinstance(native, str) or any(native[model] != verdict for model, verdict in said.items()):
                yield f"{os.path.basename(script or object.name)}, seed {history.seed}, {road}: {said}; native lines: {native}"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--clio", required=True)
    parser.add_argument("--library", type=ctypes.CDLL)
    parser.add_argument("--seeds", type=int, default=24, help="histories of each object")
    parser.add_argument("--first", type=int, default=0, help="the first seed")
    parser.add_argument("--keep", type=pathlib.Path, help="write the files into this folder and leave them there")
    parser.add_argument("--refusals", action="store_true", help="print why histories were refused")
    parser.add_argument("objects", nargs="*")
    options = parser.parse_args()
    os.environ["CLIO"] = options.clio
    counts = collections.defaultdict(collections.Counter)
    with tempfile.TemporaryDirectory() as folder:
        chosen = [object for object in OBJECTS if object.name in options.objects or not options.objects]
        wrong = [line for object in chosen for line in compare(options, options.keep or pathlib.Path(folder), object, counts)]
    for road, count in counts.items():
        print(f"{road:18} {count['satisfied']:6} satisfied {count['violated']:6} violated {count[REFUSED]:6} refused")
        if not options.objects and (not count["satisfied"] or not count["violated"] or count[REFUSED] > (1 - SHARE_JUDGED_MIN) * sum(count.values())):
            wrong.append(f"{road} judges too few histories to show anything")
    print(*wrong, f"{len(wrong)} wrong", sep="\n")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
