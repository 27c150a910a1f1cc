"""The seal of a file: what it says, and whether it still says it. Papers, review drafts and review sheets bear one.

Two digests (SHA-256): of the words that a reader sees, printed in short on every page; and of every byte of
every part, which also tells of a changed picture or format. Both stand in full in the file's properties. Neither is
a signature: whoever changes a paper could compute them anew, so only rendering the case again proves who made it.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Final, NamedTuple

from pbj_rules.documents.ooxml.page_text import NOTE_KINDS, PageText
from pbj_rules.documents.ooxml.resaving import drop_empty_lines, list_unpadded, trim_pages
from pbj_rules.inputs.formats import parse_version

__all__ = [
    "CODE_MARK", "QR_PICTURE", "SEAL_PART", "SEAL_TYPE", "Seal", "VerificationCode", "content_digest", "digest_of",
    "digest_sealed", "empty_seal", "file_digest", "have_same_words", "list_digests", "qr_picture", "read_seal",
    "seal_part", "short_code", "swapped",
]  # fmt: skip

SEAL_PART: Final = "docProps/custom.xml"
SEAL_TYPE: Final = "application/vnd.openxmlformats-officedocument.custom-properties+xml"
# The part of the picture that every paper's own QR code replaces.
QR_PICTURE: Final = "word/media/qr.png"
# What stands in place of the code while digests are taken: a noncharacter, so no text of a user's.
CODE_MARK: Final = "\ufdde"
_HEAD: Final = (
    '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n'
    '<Properties xmlns="http://schemas.openxmlformats.org/officeDocument/2006/custom-properties" '
    'xmlns:vt="http://schemas.openxmlformats.org/officeDocument/2006/docPropsVTypes">'
)
_FORMAT: Final = "{D5CDD505-2E9C-101B-9397-08002B2CF9AE}"
_PROPERTY: Final = re.compile(r'name="(pbj-[a-z]+)"[^>]*>\s*<(?:\w+:)?lpwstr>([^<]*)</')
_VALUES: Final = {
    "pbj-naskah": re.compile(r"[a-z0-9-]{1,100}"),
    "pbj-isi": re.compile(r"[0-9a-f]{64}"),
    "pbj-berkas": re.compile(r"[0-9a-f]{64}"),
}


class Seal(NamedTuple):
    """What a paper's properties say of it: the id of its kind and both digests, in full."""

    paper: str
    content: str
    file: str


class VerificationCode:
    """What a template prints as ``{{ kode_verifikasi }}``: the place of a code that is only known afterwards."""

    def __html__(self) -> str:
        return CODE_MARK

    __str__ = __html__


def short_code(digest: str) -> str:
    """The first 64 bits of a digest as they are printed: ``1a2b-3c4d-5e6f-7a8b``."""
    return f"{digest[:4]}-{digest[4:8]}-{digest[8:12]}-{digest[12:16]}"


def content_digest(pages: Iterable[PageText]) -> str:
    """The digest of the words of a paper: its body, then its headers and footers, the same one once.

    It does not change when a word processor saves the file anew and names or repeats these as it likes.
    """
    return _hash_pages(trim_pages(pages))


def list_digests(pages: Sequence[PageText]) -> tuple[str, ...]:
    """Return every digest that may seal these words.

    Empty paragraphs are left out where saving moves them; earlier releases counted trailing spaces but no notes.
    """
    without_notes = [pages[0], *(page for page in pages[1:] if page.kind not in NOTE_KINDS)]
    exact = (digest(one) for one in list_unpadded(without_notes) for digest in (content_digest, _hash_pages))
    return content_digest(drop_empty_lines(pages)), *exact


def have_same_words(one: Iterable[PageText], other: Iterable[PageText]) -> bool:
    """Return whether two papers differ at most in what saving changes."""
    return content_digest(drop_empty_lines(one)) == content_digest(drop_empty_lines(other))


def _hash_pages(pages: Iterable[PageText]) -> str:
    body, *others = pages
    made = hashlib.sha256()
    for kind, words in (body, *sorted(set(others))):
        made.update(f"{kind}\0{words}\0".encode())
    return made.hexdigest()


def digest_of(data: bytes) -> bytes:
    """The digest of one part."""
    return hashlib.sha256(data).digest()


def file_digest(digests: Mapping[str, bytes]) -> str:
    """The digest of all parts, from the digest of each; the seal itself is none of them.

    Of the QR code only its name counts: its picture is drawn from a digest and must not change one.
    """
    names = [name for name in sorted(digests) if name != SEAL_PART]
    listed = [name.encode() + b"\0" + (b"" if name == QR_PICTURE else digests[name]) for name in names]
    return hashlib.sha256(b"".join(listed)).hexdigest()


def empty_seal() -> bytes:
    """The properties of a template, which has no digests yet."""
    return f"{_HEAD}</Properties>".encode()


def seal_part(seal: Seal) -> bytes:
    """The file's properties that hold a seal."""
    values = {"pbj-naskah": seal.paper, "pbj-isi": seal.content, "pbj-berkas": seal.file}
    properties = "".join(
        f'<property fmtid="{_FORMAT}" pid="{number}" name="{name}"><vt:lpwstr>{value}</vt:lpwstr></property>'
        for number, (name, value) in enumerate(values.items(), 2)
    )
    return f"{_HEAD}{properties}</Properties>".encode()


def read_seal(data: bytes) -> Seal | None:
    """The seal in a file's properties, however a word processor wrote them; None where there is none."""
    found = dict(_PROPERTY.findall(data.decode("utf-8", "replace")))
    parse_version(found.get("pbj-skema"), "segel")  # the first version writes none
    if not all(shape.fullmatch(found.get(name, "")) for name, shape in _VALUES.items()):
        return None
    return Seal(found["pbj-naskah"], found["pbj-isi"], found["pbj-berkas"])


def swapped(name: str, data: bytes, old: str, new: str) -> bytes:
    """A part with the code in place of its mark, or the other way; pictures may hold these bytes by chance."""
    return data.replace(old.encode(), new.encode()) if name.endswith(".xml") else data


def qr_picture(paper: str, digest: str) -> bytes:
    """The QR code of a paper: its kind and the digest of its words, as a PNG picture."""
    import io

    import segno

    made = io.BytesIO()
    segno.make(f"pbj:{paper}:{digest}", error="m", micro=False).save(made, kind="png", scale=4, border=1)
    return made.getvalue()


def digest_sealed(parts: Mapping[str, bytes], seal: Seal) -> str:
    """Return the `file_digest` of parts that already print the code of ``seal``."""
    code = short_code(seal.content)
    return file_digest({name: digest_of(swapped(name, data, code, CODE_MARK)) for name, data in parts.items()})
