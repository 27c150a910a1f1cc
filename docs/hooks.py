"""MkDocs hooks: add the pages outside docs/, the API with its cross-references, and the whole outcome book."""

from __future__ import annotations

import json
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING

sys.path.append(str(Path(__file__).parents[1]))  # MkDocs loads this file outside its package

from docs.references import PUBLIC_API, ROOT, fill_section, list_chapters, list_public_names

if TYPE_CHECKING:  # the tests import this file without MkDocs
    from mkdocs.config.defaults import MkDocsConfig
    from mkdocs.structure.files import Files
    from mkdocs.structure.pages import Page

ROOT_PAGES = (
    "README.md",
    "CONTRIBUTING.md",
    "CHANGELOG.md",
    "benchmarks/README.md",
    "rules/README.md",
    "doc_templates/README.md",
    "samples/README.md",
    "tests/README.md",
)
DATA_LINK = re.compile(r"\[([^]]+)\]\(([\w./-]+\.(?:yaml|docx))\)")
INDONESIAN = ("staf/", "kantor/", "hukum/")


def on_files(files: Files, config: MkDocsConfig) -> None:
    from mkdocs.structure.files import File

    for name in ROOT_PAGES:
        text = (ROOT / name).read_text(encoding="utf-8")
        text = text.replace("](docs/", "](").replace("](../docs/", "](../")
        text = DATA_LINK.sub(r"`\1`", text)  # the site holds no rules, samples or templates
        files.append(File.generated(config, name, content=text))


def on_page_markdown(markdown: str, **_: object) -> str:
    markdown = fill_section(markdown, "api", generate_api)
    markdown = fill_section(markdown, "outcomes", generate_outcomes)
    markdown = markdown.replace("](../../rules/README.md", "](../rules/README.md")
    markdown = markdown.replace("](../../CONTRIBUTING.md", "](../CONTRIBUTING.md")
    return markdown.replace("](../../benchmarks/", "](../benchmarks/")


def on_post_page(html: str, page: Page, **_: object) -> str:
    """The theme has one language; screen readers and translators need each page's own."""
    return html.replace('<html lang="en"', '<html lang="id"') if page.file.src_uri.startswith(INDONESIAN) else html


def generate_api() -> Iterator[str]:
    for name, members in list_public_names().items():
        yield f"::: pbj_rules.{name}" + (f"\n    options:\n      members: {members}" if members else "")
    for name, service in PUBLIC_API["services"].items():
        options = {"members": service["methods"], "heading": f"desk.{name}", "toc_label": f"desk.{name}"}
        yield f"::: {service['class']}\n    options: {json.dumps(options)}"


def generate_outcomes() -> Iterator[str]:
    """Yield each chapter of the outcome book as a section."""
    for file in list_chapters():
        chapter = re.sub(r"(?m)^#", "##", file.read_text(encoding="utf-8"))
        yield re.sub(r"(?m)^( +)- ", r"\1\1- ", chapter)  # MkDocs nests lists by four spaces
