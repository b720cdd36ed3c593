"""Makes MkDocs build the manual from the repository as it is.

MkDocs wants all pages in one folder. Here they lie beside the code, so these hooks add each page and each file that a page links to.
MkDocs checks neither anchors nor links to folders, so the last hook checks the links of the finished site.
"""

import functools
import html
import html.parser
import os
import re
import urllib.parse
from pathlib import Path
from typing import Any, Iterator, List, Optional, Set, Tuple

from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File

ROOT = Path(__file__).resolve().parents[1]
PLAYGROUND = Path(os.environ.get("CLIO_PLAYGROUND", ROOT / "build" / "clio.html"))
FOLDERS_OF_PAGES = ("adapters", "base", "checker", "docs", "histories", "recipes", "src")
LINK = re.compile(r"\]\(([^)#:\s]+)")
INTO_PLAYGROUND = re.compile(r'playground\.md "(#/[^"]+)"\)')


def _pages() -> List[Path]:
    return sorted([*ROOT.glob("*.md"), *(page for folder in FOLDERS_OF_PAGES for page in (ROOT / folder).rglob("*.md"))])


def _linked(page: Path) -> Iterator[Path]:
    for target in LINK.findall(page.read_text("utf-8")):
        path = Path(os.path.normpath(page.parent / target))
        if path.exists() and ROOT in path.parents:
            yield path


@functools.lru_cache(maxsize=None)
def _sources() -> Set[Path]:
    """The pages, and the files and folders that their links lead to."""
    found, waiting = set(_pages()), _pages()
    while waiting:
        for path in set(_linked(waiting.pop())) - found:
            found.add(path)
            if path.suffix == ".md":
                waiting.append(path)
            elif path.is_dir():
                found.update(entry for entry in path.iterdir() if entry.is_file())
    return found


def on_files(files: Any, config: Any) -> Any:
    for path in sorted(_sources()):
        if path.is_file():
            name = path.relative_to(ROOT).as_posix()
            file = File(name, str(ROOT), config["site_dir"], use_directory_urls=False)
            file.dest_uri = file.url = re.sub(r"(^|/)\.", r"\1dot.", file.dest_uri) if "/." in f"/{name}" else file.dest_uri  # hosts hide dot files
            file.abs_dest_path = os.path.join(config["site_dir"], file.dest_uri)
            files.append(file)
    playground = File("playground.html", str(ROOT), config["site_dir"], use_directory_urls=False)
    playground.abs_src_path = str(PLAYGROUND)
    if not PLAYGROUND.is_file():
        raise PluginError(f"{PLAYGROUND} is missing; scripts/playground.sh builds it")
    files.append(playground)
    return files


def on_page_markdown(markdown: str, **_: Any) -> str:
    """Makes [text](playground.md "#/exercise/4") open that address. Only the site has the playground; elsewhere the link leads to its manual."""
    return INTO_PLAYGROUND.sub(r"../playground.html\1)", markdown)


def on_page_content(content: str, page: Any, **_: Any) -> str:
    if re.search(r"<p>(?:(?!</p>).)*\n(- |1\. |\| ---)", content, re.DOTALL):
        raise PluginError(f"{page.file.src_uri}: a list or a table needs an empty line before it")
    return content


class _Links(html.parser.HTMLParser):
    def __init__(self, page: Path) -> None:
        super().__init__()
        self.targets: List[str] = []
        self.anchors: Set[str] = set()
        self.feed(page.read_text("utf-8"))

    def handle_starttag(self, tag: str, attrs: List[Tuple[str, Optional[str]]]) -> None:
        self.targets += [value for name, value in attrs if name in ("href", "src") and value]
        self.anchors.update(value for name, value in attrs if name == "id" and value)


def _write_listing(folder: Path) -> None:
    items = "".join(f'<li><a href="{urllib.parse.quote(entry.name)}">{html.escape(entry.name)}</a></li>' for entry in sorted(folder.iterdir()))
    (folder / "index.html").write_text(f'<!doctype html><meta charset="utf-8"><title>{html.escape(folder.name)}</title><ul>{items}</ul>\n', "utf-8")


def on_post_build(config: Any) -> None:
    site = Path(config["site_dir"]).resolve()
    for folder in (site / path.relative_to(ROOT) for path in _sources() if path.is_dir()):
        if folder.is_dir() and not (folder / "index.html").exists():
            _write_listing(folder)
    pages = {page: _Links(page) for page in site.rglob("*.html") if page.name not in ("playground.html", "404.html")}
    broken = []
    for page, links in pages.items():
        for link in map(urllib.parse.urlsplit, links.targets):
            target = (page.parent / urllib.parse.unquote(link.path)).resolve() if link.path else page
            target = target / "index.html" if target.is_dir() else target
            has_anchor = not link.fragment or target not in pages or link.fragment in pages[target].anchors
            if not link.scheme and not (target.is_file() and has_anchor):
                broken.append(f"{page.relative_to(site)}: {link.geturl()}")
    if broken:
        raise PluginError("broken links:\n" + "\n".join(broken))
