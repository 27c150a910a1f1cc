"""MkDocs hooks: add the root pages, and generate the references and the outcome book."""

from __future__ import annotations

import ast
import inspect
import io
import json
import re
from collections.abc import Iterable, Iterator
from contextlib import redirect_stdout, suppress
from functools import cache
from pathlib import Path
from pkgutil import resolve_name
from typing import TYPE_CHECKING, Any

import yaml

from pbj_rules import Desk, Office, create_app
from pbj_rules.cli.commands import parse

if TYPE_CHECKING:  # the tests import this file without MkDocs
    from mkdocs.config.defaults import MkDocsConfig
    from mkdocs.structure.files import Files
    from mkdocs.structure.pages import Page

ROOT = Path(__file__).parents[1]
ROOT_PAGES = ("README.md", "CONTRIBUTING.md", "CHANGELOG.md")
PUBLIC_API = yaml.safe_load((ROOT / "docs/public-names.yaml").read_bytes())
SCHEMAS = ("kasus", "sop", "fakta", "parameter", "pemeriksaan", "waktu", "rujukan", "lapisan", "harapan", "wewenang")
OUTCOME_BOOK = ROOT / "tests/documents/outcomes/__snapshots__/test_book"
INDONESIAN = ("staf/", "kantor/", "hukum/")


def on_files(files: Files, config: MkDocsConfig) -> None:
    from mkdocs.structure.files import File

    for name in ROOT_PAGES:
        text = (ROOT / name).read_text(encoding="utf-8").replace("](docs/", "](")
        files.append(File.generated(config, name, content=text))


def on_page_markdown(markdown: str, **_: object) -> str:
    sections = {
        "api": generate_api,
        "cli": generate_cli,
        "deprecated": generate_deprecated,
        "keys": generate_keys,
        "names": generate_names,
        "outcomes": generate_outcomes,
        "papers": generate_papers,
        "recap": generate_recap,
        "routes": generate_routes,
    }
    return re.sub(r"<!-- generated: (\w+) -->", lambda found: "\n\n".join(sections[found[1]]()), markdown)


def on_post_page(html: str, page: Page, **_: object) -> str:
    """The theme has one language; screen readers and translators need each page's own."""
    return html.replace('<html lang="en"', '<html lang="id"') if page.file.src_uri.startswith(INDONESIAN) else html


def format_table(headings: tuple[str, ...], rows: Iterable[tuple[str, ...]]) -> str:
    lines = []
    for row in (headings, ("---",) * len(headings), *rows):
        cells = [" ".join(cell.split()) for cell in row]
        lines.append(f"| {' | '.join(cells)} |")
    return "\n".join(lines)


def format_names(names: Iterable[object]) -> str:
    return ", ".join(f"`{name}`" for name in names)


def read_summary(documented: object) -> str:
    """Return the first sentence of a docstring."""
    return re.split(r"(?<=\.)\s", inspect.getdoc(documented) or "")[0]


def list_public_names() -> dict[str, list[str]]:
    """Return each public name with its listed members."""
    names = {}
    for group in PUBLIC_API["names"].values():
        names.update(group)
    return names


def generate_names() -> Iterator[str]:
    """Yield a table of public names for each subject, and one of the desk's services."""
    for subject, names in PUBLIC_API["names"].items():
        rows = []
        for name, members in names.items():
            public = resolve_name(":".join(f"pbj_rules.{name}".rsplit(".", 1)))
            link = f"[`{name}`](../reference/api.md#pbj_rules.{name})"
            rows.append((link, read_summary(public), format_names(members)))
        yield f"## {subject}"
        yield format_table(("Name", "Purpose", "Members"), rows)
    rows = []
    for name, service in PUBLIC_API["services"].items():
        link = f"[`desk.{name}`](../reference/api.md#{service['class']})"
        rows.append((link, read_summary(getattr(Desk, name)), format_names(service["methods"])))
    yield "## Services of a desk"
    yield format_table(("Service", "Purpose", "Methods"), rows)


def generate_api() -> Iterator[str]:
    for name, members in list_public_names().items():
        yield f"::: pbj_rules.{name}" + (f"\n    options:\n      members: {members}" if members else "")
    for name, service in PUBLIC_API["services"].items():
        options = {"members": service["methods"], "heading": f"desk.{name}", "toc_label": f"desk.{name}"}
        yield f"::: {service['class']}\n    options: {json.dumps(options)}"


def generate_deprecated() -> Iterator[str]:
    """Yield the table of the names that the adapters warn about."""
    rows = []
    for file in sorted(ROOT.glob("pbj_rules/compat/*.py")):
        for node in ast.walk(ast.parse(file.read_bytes())):
            match node:
                case ast.Call(ast.Name("warn_deprecated"), [ast.Constant(str(old)), ast.Constant(str(new))]):
                    rows.append((f"`{old}`", f"`{new}`"))
    yield format_table(("Old", "New"), sorted(rows))


@cache
def load_routes() -> dict[str, Any]:
    """Return the operations of the OpenAPI description, by path and method."""
    return dict(create_app(Office.open()).openapi()["paths"])


def list_query(operation: dict[str, Any]) -> dict[str, str]:
    """Return the description of each query parameter."""
    parameters = operation.get("parameters", ())
    return {one["name"]: one.get("description", "") for one in parameters if one.get("in") == "query"}


def generate_routes() -> Iterator[str]:
    rows = []
    for path, operations in sorted(load_routes().items()):
        for method, operation in operations.items():
            route = f"`{method.upper()} {path.removeprefix('/api')}`"
            rows.append((route, operation["description"], format_names(list_query(operation))))
    yield format_table(("Route", "Purpose", "Query"), rows)


def generate_recap() -> Iterator[str]:
    query = list_query(load_routes()["/api/rekap"]["get"])
    yield format_table(("Parameter", "Selects"), [(f"`{name}`", meaning) for name, meaning in query.items()])


def list_keys(schema: object, prefix: str = "") -> Iterator[tuple[str, str, str]]:
    """Yield the path, description and choices of each key of a JSON Schema, at any depth."""
    if not isinstance(schema, dict):
        return
    for key, value in schema.get("properties", {}).items():
        choices = value.get("items", value).get("enum", ())
        words = [choice for choice in choices if choice and isinstance(choice, str)]
        yield f"`{prefix}{key}`", value.get("description", ""), format_names(words)
        if key != "ubah":  # a layer's changes repeat the keys of all other files
            yield from list_keys(value, f"{prefix}{key}.")
    for part in (schema.get("items"), *schema.get("anyOf", ())):
        yield from list_keys(part, prefix)
    yield from list_keys(schema.get("additionalProperties"), f"{prefix}NAME.")


def generate_keys() -> Iterator[str]:
    for name in SCHEMAS:
        schema = json.loads((ROOT / f"rules/skema/{name}.schema.json").read_bytes())
        if name == "kasus":  # `pbj facts` and `pbj fields` list its other parts
            schema = {"properties": {key: schema["properties"][key] for key in ("paket", "penyedia")}}
        rows = list(dict.fromkeys(list_keys(schema)))
        if name == "harapan":  # its keys without a description are the ids of decisions and papers
            rows = [row for row in rows if row[1]]
        yield f"## {name}"
        yield format_table(("Key", "Meaning", "Choices"), rows)


def generate_outcomes() -> Iterator[str]:
    """Yield each chapter of the outcome book as a section."""
    for file in sorted(OUTCOME_BOOK.glob("test_chapter*.md")):
        chapter = re.sub(r"(?m)^#", "##", file.read_text(encoding="utf-8"))
        yield re.sub(r"(?m)^( +)- ", r"\1\1- ", chapter)  # MkDocs nests lists by four spaces


def generate_papers() -> Iterator[str]:
    """Yield the table of the shipped papers."""
    office = Office.open()
    rows = ["| Id | Title | Made |", "|---|---|---|"]
    documents = {}
    for regulation in office.templates.regulations:
        documents.update(regulation.dokumen)
    for paper, declared in sorted(office.templates.fields.papers.items()):
        if declared.extra:
            rows.append(f"| `{paper}` | {declared.extra.title} | {declared.extra.when} |")
        else:
            rows.append(f"| `{paper}` | {documents[paper].judul} | by a row |")
    yield "\n".join(rows)


def read_help(*command: str) -> str:
    with redirect_stdout(io.StringIO()) as printed, suppress(SystemExit):
        parse([*command, "--help"])
    return printed.getvalue()


def generate_cli() -> Iterator[str]:
    overview = read_help()
    yield f"```text\n{overview}```"
    for command in re.findall(r"^  ([a-z][a-z-]+)  ", overview, re.MULTILINE):
        yield f"## pbj {command}\n\n```text\n{read_help(command)}```"
