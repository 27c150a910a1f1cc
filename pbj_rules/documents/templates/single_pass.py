"""A `DocxTemplate` that renders no part twice, so that text which a value brought in is never read as a tag."""

from __future__ import annotations

import re
from typing import Any, Final

from docxtpl import DocxTemplate

from pbj_rules.documents.ooxml.packing import NOTES

_DECLARATION: Final = re.compile(r"\A<\?xml[^>]*>\s*")


def read_page(content: bytes) -> str:
    """Return the XML of a part that docxtpl has rendered, without its declaration."""
    return _DECLARATION.sub("", content.decode())


class SinglePassTemplate(DocxTemplate):  # type: ignore[misc]  # docxtpl ships no types
    """The base of every `DocxTemplate` that is given the values of a case."""

    docx: Any  # python-docx's document

    def get_headers_footers(self, uri: str) -> list[tuple[str, Any]]:
        """List them before any is replaced: two sections may share one."""
        return list(super().get_headers_footers(uri))

    def render_footnotes(self, context: dict[str, Any], jinja_env: Any = None) -> None:
        """Render footnotes and endnotes once. docxtpl renders the footnotes again for each section."""
        for part in self.list_notes():
            xml = self.patch_xml(part.blob.decode())
            part._blob = self.render_xml_part(xml, part, context, jinja_env).encode()

    def list_notes(self) -> list[Any]:
        """Return the parts with footnotes or endnotes that are to be rendered."""
        return [part for part in self.docx.part.package.iter_parts() if part.partname.membername in NOTES]
