"""Puts the playground's page together, one HTML file: python3 assemble.py MODULE.js EDITOR.js OUT.html

MODULE.js defines ClioModule, and MODULE.wasm beside it is the checker. Both go into the page packed with gzip; the page runs them in a worker. The report's style and scripts come first, then the playground's.
EDITOR.js is the bundle of ../editor. The page includes the licences of its packages, which are in node_modules beside it.
The policy names the hashes of the one style and the one script, so nothing else on the page can run."""

import base64
import glob
import gzip
import hashlib
import json
import os
import re
import subprocess
import sys

PAGE = os.path.dirname(os.path.abspath(__file__))
SOURCE = os.path.normpath(os.path.join(PAGE, "..", "..", "..", ".."))
REPORT = os.path.join(SOURCE, "src", "analysis", "report", "html", "assets")
LECTURE = os.path.join(SOURCE, "histories", "lecture")
SCRIPTS = ["notation", "checker", "editor", "exercises", "goals", "address", "play_page", "store_exercises", "store_settings", "store_script", "store_run", "store_scene", "store", "playground"]
# The lecture's topics in their order, by how the files' names begin.
TOPICS = {"read_only": "Read-only replicas", "causal": "Causal consistency", "remote_write": "Remote-write protocol", "async": "Asynchronous replication", "": "Quorums and consensus"}


def text_of(*path: str) -> str:
    with open(os.path.join(*path), encoding="utf-8") as file:
        return file.read()


def captured(pattern: str, *path: str) -> str:
    """The pattern's first group in the file."""
    found = re.search(pattern, text_of(*path))
    if found is None:
        sys.exit(f"{os.path.join(*path)} has no match of {pattern}")
    return found[1]


def report_scripts() -> list[str]:
    """Those of the report, in their order, but for what opens its histories and tells runs of servers."""
    files = captured(r"set\(clio_page_scripts ([^)]*)\)", SOURCE, "src", "analysis", "CMakeLists.txt").split()
    return [text_of(REPORT, file) for file in files if file not in ("index.js", "app.js") and not file.startswith("story_")]


def told(kind: str, name: str, title: str, about: str, **content: str) -> dict[str, str]:
    """One history or scenario of the list; its title does not repeat the topic."""
    prefix = next(prefix for prefix in TOPICS if name.startswith(prefix))
    title = re.sub(f"^{TOPICS[prefix]}[:,] ", "", title)
    model = re.search(f"^{name} (.+)", text_of(PAGE, "lecture_models.txt"), re.MULTILINE)
    content["model"] = model[1] if model else "linearizable"
    return {"kind": kind, "name": name, "topic": TOPICS[prefix], "title": title[0].upper() + title[1:], "about": about, **content}


def lecture() -> list[dict[str, str]]:
    """The lecture's histories in the order of lecture_models.txt, without headers that mean nothing to the checker, and the scenarios."""
    histories = []
    order = re.findall(r"^\w+", text_of(PAGE, "lecture_models.txt"), re.MULTILINE)
    for name in sorted((file.removesuffix(".history") for file in os.listdir(LECTURE) if file.endswith(".history")), key=order.index):
        lines = text_of(LECTURE, name + ".history").splitlines()
        title = next(line for line in lines if line.startswith("# name: "))
        headers = [line for line in lines if line.startswith("# expect:") or line == title]
        about = [line for line in lines if line.startswith("# ") and line not in headers and not re.match(r"# (object:|initial:|untimed)", line)]
        histories.append(told("lecture", name, title.removeprefix("# name: "), " ".join(line[2:] for line in about), text="\n".join(line for line in lines if line not in headers + about)))
    for file in sorted(os.listdir(os.path.join(LECTURE, "scenarios"))):
        source = text_of(LECTURE, "scenarios", file)
        scenario = json.loads(source)
        histories.append(told("scenario", file.removesuffix(".json"), scenario["name"], scenario["about"], source=source))
    return sorted(histories, key=lambda one: list(TOPICS.values()).index(one["topic"]))


def example_scripts() -> dict[str, str]:
    """The protocols in Lua that ship as recipes, by their files' names."""
    return {os.path.basename(path): text_of(path) for path in sorted(glob.glob(os.path.join(glob.escape(SOURCE), "recipes", "lua-*", "*.lua")))}


def licences(folder: str) -> dict[str, str]:
    """The licence of each npm package in the editor's bundle."""
    packages = json.loads(text_of(folder, "package-lock.json"))["packages"]
    return {path.removeprefix("node_modules/"): text_of(folder, path, "LICENSE") for path, package in packages.items() if path and not package.get("dev")}


def program() -> str:
    version = captured(r"project\(clio VERSION (\S+)", SOURCE, "CMakeLists.txt")
    commit = subprocess.run(["git", "-C", SOURCE, "rev-parse", "--short=12", "HEAD"], capture_output=True, text=True)
    return f"{version} at {commit.stdout.strip() or 'unknown'}"


def hash_of(text: str) -> str:
    return "'sha256-" + base64.b64encode(hashlib.sha256(text.encode()).digest()).decode() + "'"


def data(name: str, value: object) -> str:
    return f'<script type="application/json" id="{name}">' + json.dumps(value, ensure_ascii=False).replace("<", "\\u003c") + "</script>\n"


def packed(name: str, path: str) -> str:
    with open(path, "rb") as file:
        return f'<script type="text/plain" id="{name}">' + base64.b64encode(gzip.compress(file.read(), mtime=0)).decode() + "</script>\n"


def main(module: str, editor: str, out: str) -> None:
    style = text_of(REPORT, "style.css") + text_of(PAGE, "style.css") + text_of(PAGE, "store.css")
    script = "(() => {\n\"use strict\";\n" + text_of(editor) + "".join(report_scripts() + [text_of(PAGE, name + ".js") for name in SCRIPTS]) + "})();\n"
    policy = f"default-src 'none'; script-src {hash_of(script)} 'wasm-unsafe-eval'; worker-src blob:; style-src {hash_of(style)}; img-src data:; base-uri 'none'; form-action 'none'"
    page = text_of(PAGE, "page.html")
    for mark, text in {"policy": f'<meta http-equiv="Content-Security-Policy" content="{policy}">', "style": f"<style>{style}</style>",
                       "data": data("program", program()) + data("lecture", lecture()) + data("scripts", example_scripts()) + data("licences", licences(os.path.dirname(editor))) + packed("module", module) + packed("checker", os.path.splitext(module)[0] + ".wasm"), "script": f"<script>{script}</script>"}.items():
        before, behind = page.split(f"<!-- {mark} -->")
        page = before + text + behind
    with open(out, "w", encoding="utf-8") as file:
        file.write(page)


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__.splitlines()[0])
    main(*sys.argv[1:])
