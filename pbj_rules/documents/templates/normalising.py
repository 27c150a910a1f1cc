"""The one step between an office's Word file and a template: fix what is safe to fix, and list each change."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final, NamedTuple

from lxml import etree

from pbj_rules.documents.fields.blanks import DOTS
from pbj_rules.documents.ooxml.markup import A, Element, R, W, parse, w
from pbj_rules.documents.ooxml.package import SETTINGS, Package, write
from pbj_rules.documents.ooxml.packing import BODY, NOT_WORD, pack, read_archive
from pbj_rules.documents.ooxml.page_text import COUNTED
from pbj_rules.documents.ooxml.part_names import convert_dotx, standardise_names
from pbj_rules.documents.ooxml.prefixes import standardise_prefixes
from pbj_rules.documents.ooxml.revisions import CHANGED, DELETED, INSERTED, resolve_revisions
from pbj_rules.documents.ooxml.word_fields import WordField, find_fields, remove_node, unwrap_node
from pbj_rules.documents.templates.code_footers import spread_code
from pbj_rules.documents.templates.dressing import protect_pictures
from pbj_rules.documents.templates.field_results import REFRESHED, FieldResults
from pbj_rules.documents.templates.jinja.editor_marks import undo_editor_marks
from pbj_rules.documents.templates.jinja.printing import TemplateFaultError
from pbj_rules.documents.templates.letterheads import prepare_block
from pbj_rules.documents.templates.raw_blocks import expand_raw_blocks
from pbj_rules.documents.templates.signposts import part_words
from pbj_rules.documents.templates.validation import LIVE_FIELDS, name_places, validate_content, validate_xml

__all__ = ["Change", "Normalised", "normalise_template"]

_DATES: Final = frozenset({"DATE", "TIME", "CREATEDATE", "SAVEDATE", "PRINTDATE"})
# Left in place for the validation to refuse: their content is elsewhere.
_UNSAFE: Final = frozenset(
    {"DATABASE", "DDE", "DDEAUTO", "EMBED", "IMPORT", "INCLUDE", "INCLUDEPICTURE", "INCLUDETEXT", "LINK", "MACROBUTTON"}
)
# Fields that stay without a notice: page numbers, and those that print nothing but what the sheet shows.
_QUIET: Final = frozenset({*COUNTED, "ADVANCE", "FORMCHECKBOX", "FORMDROPDOWN", "FORMTEXT", "TC", "XE"})
# Objects whose stored picture would hide a document's content.
_DOCUMENTS: Final = re.compile(
    r"excel|et\.|word\.(?!picture)|wps|opendocument|powerpoint|acro|package|$", re.IGNORECASE
)
_MAIL_MERGE: Final = "sambungan ke sumber data surat massal dilepas"
# Relations that no page shows, with what to report.
_UNUSED: Final = {
    "attachedTemplate": "sambungan ke templat Word di komputer pembuatnya dilepas",
    "printerSettings": "setelan pencetak dibuang",
    "keyMapCustomizations": "setelan pintasan papan ketik dibuang",
    **dict.fromkeys(("mailMergeSource", "mailMergeHeaderSource", "recipientData"), _MAIL_MERGE),
    **dict.fromkeys(("comments", "commentsExtended", "commentsIds", "commentsExtensible", "people"), ""),
}
_REMOTE: Final = re.compile(r"(?!file:)[a-z]{2,}:|(file:/*)?\\\\|(file:)?//[^/]", re.IGNORECASE)
_ID: Final = f"{{{R}}}id"
_Edits = Iterator[tuple[Element, str]]


class Change(NamedTuple):
    """A change made on loading. ``place``: as a Word user finds it; empty for the whole file."""

    place: str
    message: str

    def __str__(self) -> str:
        return ": ".join(filter(None, self))


class Normalised(NamedTuple):
    """A Word file that is safe to use as a template, and how it differs from the original."""

    parts: dict[str, bytes]
    changes: tuple[Change, ...]

    @property
    def data(self) -> bytes:
        return pack(self.parts)


def normalise_template(data: bytes, name: str = "", *, block: str = "") -> Normalised:
    """Normalise a template, or the block called ``block``. Parts that need nothing keep their bytes.

    Raises TemplateFaultError for an unsafe or damaged file; ``name`` is the place of a file that does not open.
    """
    try:
        package = Package(read_archive(data))
    except ValueError as error:
        raise TemplateFaultError(str(error), name) from error
    validate_xml(package.parts)
    changes = []
    if standardise_prefixes(package.parts):
        changes.append(Change("", "awalan XML di dalam berkas dibakukan; tampilannya tetap"))
    if standardise_names(package):
        validate_xml(package.parts)  # the limits depend on the names
        changes.append(Change("", "nama bagian di dalam berkas dibakukan; tampilannya tetap"))
    if convert_dotx(package.parts):
        changes.append(Change("", "Templat Word (.dotx) dibaca sebagai Dokumen Word (.docx)"))
    if BODY not in package.parts:
        raise TemplateFaultError(NOT_WORD, name)
    changes += _drop_unused(package)
    words = part_words(package.parts)
    for part in sorted(package.parts):
        if part.startswith("word/") and part.endswith(".xml") and part in package.parts:
            changes += _normalise_part(package, part, words.get(part, ""))
    validate_content(package.parts)
    protect_pictures(package)
    changes += map(Change._make, prepare_block(package, block) if block else spread_code(package))
    return Normalised(package.parts, tuple(dict.fromkeys(changes)))


def _drop_unused(package: Package) -> Iterator[Change]:
    for part in (BODY, SETTINGS, "word/glossary/settings.xml"):
        for identifier, (kind, target) in (package.related(part) | package.external(part)).items():
            if kind in _UNUSED and target != BODY and not (kind == "attachedTemplate" and _REMOTE.match(target)):
                package.unrelate(part, {identifier})
                if _UNUSED[kind]:
                    yield Change("", _UNUSED[kind])


def _normalise_part(package: Package, part: str, words: str) -> list[Change]:
    original = package.parts[part]
    root = parse(original)
    paragraphs = list(root.iter(w("p")))
    steps = (
        _accept_revisions(root),
        _flatten_objects(package, part, root),
        _unlink_fields(package, part, root),
        _unlink_targets(package, part, root),
        _strip(root),
        _drop_prompts(root),
        ((node, "isi `raw` dicetak apa adanya") for node in expand_raw_blocks(root)),
        undo_editor_marks(root),
        _close(root),
    )
    edits = [
        (next(node.iterancestors(w("p")), None), message)  # each step yields a node before it removes it
        for step in steps
        for node, message in step
    ]
    if not edits:
        return []
    package.parts[part] = write(root)
    places = dict(zip(paragraphs, name_places(parse(original), words).values(), strict=True))
    return [Change(places.get(paragraph, words), message) for paragraph, message in edits if message]


def _accept_revisions(root: Element) -> _Edits:
    revisions = list(root.iter(*INSERTED, *DELETED, *CHANGED))
    for node in revisions:
        text = "".join(node.itertext(w("t"), w("delText"))).strip()
        what = f"“{text[:60]}” {'dihapus' if node.tag in DELETED else 'disisipkan'}" if text else "format atau susunan"
        yield node, f"perubahan terlacak diterima: {what}"
    if revisions:
        resolve_revisions(root, DELETED)


def _flatten_objects(package: Package, part: str, root: Element) -> _Edits:
    """Keep the stored picture of a pasted object, such as an emblem from Paint, and drop the object."""
    for node in list(root.iter("{urn:schemas-microsoft-com:office:office}OLEObject", w("objectEmbed"))):
        holder, program = node.getparent(), node.get("ProgID") or node.get(w("progId"), "")
        if _DOCUMENTS.match(program) or holder.find(f".//{{*}}imagedata[@{_ID}]") is None:
            continue  # the validation refuses it
        yield node, "objek tempelan dicetak dari gambarnya yang tersimpan; objeknya dibuang"
        package.unrelate(part, {node.get(_ID)})
        holder.remove(node)
        holder.tag = w("pict")
        holder.attrib.clear()
        etree.strip_attributes(holder, "{urn:schemas-microsoft-com:office:office}ole")


def _unlink_fields(package: Package, part: str, root: Element) -> _Edits:
    """Turn fields into text, except those that are refreshed with each paper or that only Word can fill."""
    fields = find_fields(root)
    refreshed = [field for field in fields if field.kind in REFRESHED]
    roots = [parse(package.parts[BODY]), root] if refreshed and part != BODY else [root]
    results = FieldResults(package.parts, roots)
    computable = {field.start for field in refreshed if results.can_compute(field)}
    for field in fields:
        has_picture = any(node.tag in (w("drawing"), w("pict")) for node in field.result)
        is_unsafe = field.kind in _UNSAFE and not (has_picture and field.kind in ("INCLUDEPICTURE", "EMBED"))
        if not field.closed or field.kind in _QUIET or is_unsafe:
            continue
        if field.start.getparent() is None:
            continue  # it went with the instruction of an outer field
        fixed, name = f"menjadi teks tetap “{field.text[:60]}”", _name_field(field)
        if field.start in computable:
            yield field.start, f"{name} diisi ulang pada setiap naskah, lalu dicetak sebagai teks"
            continue
        if field.kind in REFRESHED:
            message = f"{name} tidak dapat diisi ulang dan {fixed}; bila harus mengikuti paket, ganti dengan tanda"
        elif field.kind in LIVE_FIELDS:
            yield field.start, f"{name} diisi oleh Word dan dapat berbeda dari lembar; periksa pada cetakannya"
            continue
        elif field.kind in _DATES:
            message = f"tanggal otomatis {fixed}; untuk tanggal naskah tulis `{{{{ tanggal | tanggal_panjang }}}}`"
        elif field.kind == "MERGEFIELD":
            message = f"bidang surat massal (MERGEFIELD) {fixed}; ganti dengan tanda templat bila harus diisi"
        elif field.kind == "HYPERLINK":
            message = f"tautan {fixed}"
        else:
            message = f"{name} {fixed if field.text else 'dilepas; tampilannya tetap'}"
        yield field.start, message
        field.unlink()


def _name_field(field: WordField) -> str:
    return f"bidang Word `{' '.join(field.code.split())[:60] if field.kind in REFRESHED else field.kind[:30]}`"


def _unlink_targets(package: Package, part: str, root: Element) -> _Edits:
    """Remove hyperlinks, and the second source of a picture that is also stored as a bitmap."""
    external = package.external(part)
    links = {key: target for key, (kind, target) in (package.related(part) | external).items() if kind == "hyperlink"}
    dropped = set(links)
    for node in list(root.iter(etree.Element)) if links or external else ():
        if node.get(_ID) in links:
            yield node, f"tautan ke {links[node.get(_ID)][:100]} dilepas; tulisannya tetap"
            (unwrap_node if node.tag == w("hyperlink") else remove_node)(node)
        stored = node.get(f"{{{R}}}embed") or node.get(_ID)
        for source in (f"{{{R}}}link", f"{{{R}}}href"):
            if stored and stored not in external and node.get(source) in external:
                yield node, "tautan gambar dilepas; gambar yang tersimpan dalam berkas dipakai"
                dropped.add(node.attrib.pop(source))
    for node in root.findall(f".//{{{A}}}blip[@{{{R}}}embed]/{{{A}}}extLst/{{{A}}}ext/{{*}}svgBlip"):
        yield node, "gambar SVG dicetak dari salinan PNG-nya"  # SVG can hold scripts and links
        dropped.add(node.get(f"{{{R}}}embed"))
        remove_node(node.getparent())
    if dropped:
        package.unrelate(part, dropped)


def _strip(root: Element) -> _Edits:
    messages = {
        w("commentReference"): "komentar dibuang",
        w("mailMerge"): _MAIL_MERGE,
        w("trackRevisions"): "Lacak Perubahan dimatikan",
        # Word would overwrite the printed value with the bound one.
        w("dataBinding"): "kontrol isi dilepas dari properti dokumen; tulisannya tetap",
    }
    silent = map(w, ("commentRangeStart", "commentRangeEnd", "attachedTemplate", "printerSettings"))
    for node in list(root.iter(*messages, *silent)):
        yield node, messages.get(node.tag, "")
        remove_node(node)


def _drop_prompts(root: Element) -> _Edits:
    """Put dots in place of what Word shows in an empty content control. A prompt that is a mark or a tag stays."""
    for flag in list(root.iter(w("showingPlcHdr"))):
        control = flag.getparent().getparent()
        texts = control.findall(f"{w('sdtContent')}//{w('t')}")
        prompt = "".join(text.text or "" for text in texts).strip()
        is_mark = re.search(r"[\[{<«]", prompt)
        if prompt and not is_mark and flag.get(w("val")) not in ("0", "false"):
            yield texts[0], f"kontrol isi masih kosong; petunjuknya, “{prompt[:60]}”, dicetak sebagai titik-titik"
            for position, text in enumerate(texts):
                text.text = "" if position else DOTS
            remove_node(flag)


def _close(root: Element) -> _Edits:
    """End the last section with a paragraph, as Word does; without one LibreOffice ignores that section's page."""
    path = "w:body[w:p/w:pPr/w:sectPr]/w:sectPr/preceding-sibling::*[1][self::w:tbl]"
    for table in root.xpath(path, namespaces={"w": W}):
        yield table, "alinea kosong ditambahkan sesudah tabel terakhir agar halamannya tetap"
        table.addnext(etree.Element(w("p")))
