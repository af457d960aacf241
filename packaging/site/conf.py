"""Sphinx's settings. The Markdown is written for the repository, so what only the site needs is added while it is read."""

import re
from pathlib import Path

from sphinx.application import Sphinx

ROOT = Path(__file__).resolve().parents[2]
CONTENTS = ROOT / "docs/README.md"
FILES = ROOT / "target/site-files"
JAVADOC_PAGE = "packaging/site/javadoc"
LINK = re.compile(r"\[([^\]]+)\]\(([^)#:]+)\)")

project = html_title = "Quorate"
root_doc = "README"
extensions = ["myst_parser"]
include_patterns = ["*.md", "docs/**.md", "proto/*.md", "benchmarks/*.md", "comparisons/*.md", "samples/*/README.md", JAVADOC_PAGE + ".md"]
exclude_patterns = [".git", "runs", "target", "**/target", "**/src"]
myst_heading_anchors = 6
highlight_language = "text"
# It would make a dash of the two hyphens of an option.
smartquotes = False
# Some blocks are excerpts, which a lexer cannot parse.
suppress_warnings = ["misc.highlighting_failure"]

html_theme = "furo"
html_search_scorer = str(Path(__file__).with_name("scorer.js"))
html_extra_path = [str(FILES)]
html_copy_source = html_show_copyright = html_use_index = False


def name_of(page: Path) -> str:
    return page.resolve().relative_to(ROOT).with_suffix("").as_posix()


def sidebar() -> str:
    """The pages in the order of the manual's own list. Sphinx fails on a page that is in no section."""
    _, *parts = CONTENTS.read_text(encoding="utf-8").split("\n## ")
    sections: dict[str, list[str]] = {}
    for part in parts:
        sections[part.partition("\n")[0]] = [name_of(CONTENTS.parent / target) for _, target in LINK.findall(part)]
    sections["Samples"] = sorted(map(name_of, ROOT.glob("samples/*/README.md")))
    sections["Project"] = [JAVADOC_PAGE, "CHANGELOG", "SECURITY", name_of(CONTENTS)]
    return "".join(
        "\n".join(["\n```{toctree}", ":hidden:", f":caption: {title}", "", *pages, "```\n"]) for title, pages in sections.items()
    )


def without_folders(link: re.Match[str], page: Path) -> str:
    """A site cannot show a folder. So a link to one leads to its README, or becomes its path."""
    text, target = link.groups()
    folder = (page.parent / target).resolve()
    if not folder.is_dir():
        return link[0]
    if (folder / "README.md").exists():
        return f"[{text}]({target.rstrip('/')}/README.md)"
    path = folder.relative_to(ROOT).as_posix()
    return text if path in text else f"{text} (`{path}`)"


def adapt(_: Sphinx, name: str, source: list[str]) -> None:
    source[0] = LINK.sub(lambda link: without_folders(link, ROOT / name), source[0])
    if name == root_doc:
        source[0] += sidebar()
    elif name == JAVADOC_PAGE:
        for folder in sorted(FILES.glob("javadoc/*")):
            source[0] += f'\n- <a href="../../javadoc/{folder.name}/index.html">{folder.name}</a>'


def setup(app: Sphinx) -> None:
    app.connect("source-read", adapt)
