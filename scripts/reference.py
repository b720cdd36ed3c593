#!/usr/bin/env python3
"""Writes the manual's reference tables: the options and faults from the program, and the configuration fields from their schemas.
It also writes the index of pages from mkdocs.yml, and takes the schemas' lists of models, fields and settings from the program.

Each table goes between the lines <!-- NAME --> and <!-- end --> of its page. With --check, the script writes nothing, and fails if a page is out of date.
"""

import argparse
import json
import posixpath
import re
import subprocess
import sys
from pathlib import Path
from typing import Any, Dict, Iterator, List

DOCS = Path(__file__).resolve().parents[1] / "docs"
Schema = Dict[str, Any]
KINDS_OF_SUBJECT = ("server", "system", "deployment", "client", "command", "protocol", "maelstrom")
INTRODUCTIONS = {"Guide": "Most users need only these pages.",
                 "Lecture": "These pages are for studying replication.",
                 "Reference": "Read these pages when the guide or a message refers you to them."}


def schema(name: str) -> Schema:
    loaded: Schema = json.loads((DOCS / "schema" / f"{name}.schema.json").read_text("utf-8"))
    return loaded


def table(header: List[str], rows: List[List[str]]) -> str:
    return "".join(f"| {' | '.join(row)} |\n" for row in [header, ["---"] * len(header), *rows])


def members(of: Schema, definitions: Schema, prefix: str = "") -> Iterator[List[str]]:
    """The described members, each followed by its own."""
    for variant in [of, *of.get("oneOf", [])]:
        for name, member in variant.get("properties", {}).items():
            member = {**definitions.get(member.get("$ref", "").split("/")[-1], {}), **member}
            if "description" in member and name != "$schema":
                yield [f"`{prefix}{name}`", member["description"]]
            yield from members(member, definitions, f"{prefix}{name}.")


def table_of_members(of: Schema) -> str:
    rows = list(members(of, of.get("$defs", {})))
    return table(["field", "meaning"], [row for place, row in enumerate(rows) if row not in rows[:place]])


def table_of_subjects(definitions: Schema) -> str:
    """A row for each member, in the words of the first kind of subject that has it."""
    kinds: Dict[str, List[str]] = {}
    for kind in KINDS_OF_SUBJECT:
        for name in definitions[kind]["properties"]:
            kinds.setdefault(name, []).append(kind)
    rows = []
    for name, having in sorted(kinds.items(), key=lambda item: -len(item[1])):
        lacking = [kind for kind in KINDS_OF_SUBJECT if kind not in having]
        where = "all" if not lacking else f"all but {', '.join(lacking)}" if len(lacking) < 3 else ", ".join(having)
        meaning = definitions[having[0]]["properties"][name].get("description") or definitions[name]["description"]
        rows.append([f"`{name}`", meaning, where])
    return table(["field", "meaning", "accepted by"], rows)


def links_to_pages(entries: str) -> List[str]:
    """A link for each page in these lines of the navigation. A page that has no title there is listed under its own."""
    links = []
    for title, path in re.findall(r"- (?:(.*): )?(\S+\.md)$", entries, re.MULTILINE):
        if path == "docs/README.md":
            continue
        own_title = re.findall(r"^# (.*)", (DOCS.parent / path).read_text("utf-8"), re.MULTILINE)[0]
        links.append(f"[{title or own_title}]({posixpath.relpath(path, 'docs')})")
    return links


def sections_of(entries: str, indent: int) -> Dict[str, str]:
    """The lines below each heading of the navigation that has this indent."""
    parts = re.split(rf"^ {{{indent}}}- (.*):$", entries, flags=re.MULTILINE)
    return dict(zip(parts[1::2], parts[2::2]))


def index_of_pages() -> str:
    """The site's navigation as one page. Exits if the navigation lacks a page of docs."""
    navigation = (DOCS.parent / "mkdocs.yml").read_text("utf-8").partition("\nnav:\n")[2]
    for page in DOCS.rglob("*.md"):
        if f" {page.relative_to(DOCS.parent).as_posix()}\n" not in navigation:
            sys.exit(f"{page} is missing in mkdocs.yml")
    text = "<!-- Written by scripts/reference.py. -->\n# The manual\n"
    for heading, entries in sections_of(navigation, 2).items():
        text += f"\n## {heading}\n\n{INTRODUCTIONS[heading]}\n\n"
        topics = sections_of(entries, 6)
        if topics:
            text += table(["topic", "pages"], [[topic, " · ".join(links_to_pages(pages))] for topic, pages in topics.items()])
        else:
            text += "".join(f"{number}. {link}\n" for number, link in enumerate(links_to_pages(entries), 1))
    return text


def with_models(path: Path, ids: List[str]) -> str:
    """A schema with these ids as its list of models. The rest of its text keeps its layout."""
    listed = ",\n".join(f'        "{one}"' for one in ids)
    text, count = re.subn(r'(?<=\n    "model": \{\n      "enum": \[\n)[^\]]*(?=\n      \])', listed, path.read_text("utf-8"))
    if count != 1:
        sys.exit(f"{path}: expected one list of models in $defs")
    return text


def with_tables(page: Path, tables: Dict[str, str]) -> str:
    text = page.read_text("utf-8")
    for name, content in tables.items():
        before, begin, rest = text.partition(f"<!-- {name} -->\n")
        _, end, after = rest.partition("<!-- end -->")
        if not end:
            sys.exit(f"{page}: expected <!-- {name} --> and <!-- end -->")
        text = f"{before}{begin}\n{content}\n{end}{after}"
    return text


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--clio", default=DOCS.parent / "build" / "bin" / "clio")
    parser.add_argument("--check", action="store_true")
    options = parser.parse_args()

    def printed(*arguments: str) -> str:
        return subprocess.run([options.clio, *arguments], stdout=subprocess.PIPE, encoding="utf-8", check=True).stdout

    def update(page: Path, text: str) -> None:
        if not options.check:
            page.write_text(text, "utf-8")
        elif page.read_text("utf-8") != text:
            sys.exit(f"{page} is out of date; run scripts/reference.py")

    gate, servers = schema("gate"), schema("server-file")
    for name, properties in json.loads(printed("man", "--gate-schema")).items():
        written = gate["$defs"][name]["properties"] if name in KINDS_OF_SUBJECT else {}
        gate["$defs"][name]["properties"] = {**written, **properties}
    update(DOCS / "schema" / "gate.schema.json", json.dumps(gate, indent=2, ensure_ascii=False) + "\n")
    role = servers["properties"]["roles"]["additionalProperties"]
    tables = {
        DOCS / "runs.md": {"faults": printed("man", "--faults")},
        DOCS / "formats" / "gate.md": {"gate": table_of_members(gate), "subject": table_of_subjects(gate["$defs"]),
                                       "api": table_of_members(gate["$defs"]["api"])},
        DOCS / "formats" / "server-file.md": {"servers": table_of_members(servers),
                                              "process": table_of_members(servers["properties"]["processes"]["items"]),
                                              "role": table_of_members(role),
                                              "container": table_of_members(role["properties"]["containers"]["items"])},
    }
    pages = {page: with_tables(page, its) for page, its in tables.items()}
    pages[DOCS / "options.md"] = printed("man", "--markdown")
    ids = [model["id"] for model in json.loads(printed("models", "--json"))["models"]]
    for name in ("check", "gate", "gate-result"):
        path = DOCS / "schema" / f"{name}.schema.json"
        pages[path] = with_models(path, ids)
    for page, text in pages.items():
        update(page, text)
    update(DOCS / "README.md", index_of_pages())


if __name__ == "__main__":
    main()
