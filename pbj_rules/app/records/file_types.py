"""Which files may be attached, judged by their content, and the name under which they are stored."""

from __future__ import annotations

import io
import re
import unicodedata
from typing import Final

from pbj_rules.errors import InputError

__all__ = ["MAX_FILE_MB", "MEDIA_TYPES", "TYPE_NAMES", "clean_name", "validate_file"]

MAX_FILE_MB: Final = 20
TYPE_NAMES: Final = "PDF, JPEG, PNG, TIFF, Word (.docx), Excel (.xlsx), atau ZIP"
MEDIA_TYPES: Final = {
    "pdf": "application/pdf",
    "jpg": "image/jpeg",
    "jpeg": "image/jpeg",
    "png": "image/png",
    "tif": "image/tiff",
    "tiff": "image/tiff",
    "docx": "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
    "xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    "zip": "application/zip",
}
_SIGNATURES: Final = {
    "pdf": rb"(\xef\xbb\xbf)?\s{0,1000}%PDF-",
    "jpg": rb"\xff\xd8\xff",
    "png": rb"\x89PNG\r\n\x1a\n",
    "tif": rb"II\*\x00|MM\x00\*",
    "zip": rb"PK\x03\x04",
}
_NAME_BYTES: Final = 120  # leaves room for folders within the path limit of Windows


def clean_name(name: str) -> str:
    """Return a file name without folders and without characters that some system refuses."""
    base = " ".join(re.split(r"[/\\]", unicodedata.normalize("NFC", name))[-1].split())
    return re.sub(r'[<>:"|?*]', "_", "".join(filter(str.isprintable, base))).strip(". ")


def validate_file(name: str, content: bytes) -> tuple[str, str]:
    """Return a safe name, whose suffix fits the content, and the media type. Raises InputError."""
    name = clean_name(name) or "lampiran"
    label = f"berkas “{name:.120}”"
    if not content:
        raise InputError.of(f"{label} kosong", remedy="pilih berkasnya lagi", kode="berkas-kosong")
    if len(content) > MAX_FILE_MB * 2**20:
        expected, remedy = f"paling besar {MAX_FILE_MB} MB", "pindai dengan resolusi lebih rendah, atau bagi berkasnya"
        raise InputError.of(f"{label} terlalu besar", expected=expected, remedy=remedy, kode="berkas-terlalu-besar")
    kind = _detect_type(content)
    if not kind:
        message = f"isi {label} rusak, bermakro, atau bukan jenis yang diterima"
        raise InputError.of(message, expected=TYPE_NAMES, remedy="simpan sebagai PDF", kode="berkas-tidak-terbaca")
    stem, _, suffix = name.rpartition(".")
    if not stem or MEDIA_TYPES.get(suffix.lower()) != MEDIA_TYPES[kind]:
        stem, suffix = name, kind
    return f"{stem.encode()[:_NAME_BYTES].decode(errors='ignore')}.{suffix}", MEDIA_TYPES[kind]


def _detect_type(content: bytes) -> str:
    kind = next((kind for kind, start in _SIGNATURES.items() if re.match(start, content)), "")
    if kind != "zip":
        return kind
    from zipfile import ZipFile

    try:
        with ZipFile(io.BytesIO(content)) as archive:  # only the directory is read; nothing is inflated
            parts = {name.lower().replace("\\", "/") for name in archive.namelist()}  # as on Windows
            has_backslash = any("\\" in member.orig_filename for member in archive.infolist())
    except Exception:  # zipfile raises many kinds for a damaged directory
        return ""
    if any(part.endswith("vbaproject.bin") for part in parts):
        return ""
    if parts.isdisjoint(("[content_types].xml", "mimetype", "meta-inf/manifest.mf")):  # no other format in disguise
        return "zip"
    if has_backslash:  # programs disagree on what such a document holds
        return ""
    mains = {"docx": "word/document", "xlsx": "xl/workbook.xml"}
    return next((kind for kind, main in mains.items() if any(part.startswith(main) for part in parts)), "")
