"""File names that every system takes, and those that systems and editors leave in a folder."""

from __future__ import annotations

import hashlib
import os
import re
import sys
from pathlib import Path
from typing import Final

from pbj_rules.errors import InputError

__all__ = ["SERVER_STATE", "is_litter", "is_safe_name", "make_safe_name", "quote_path", "require_usable_path"]

SERVER_STATE: Final = ".server"  # hidden, so no part of the office
MAX_NAME: Final = 100  # characters; leaves room in Windows' 259 for the user's folder and for a paper's name
_MAX_BYTES: Final = 230
_MAX_PATH: Final = 259
_MAX_FOLDER: Final = 218  # leaves room for the drafts that are written below it
_FORBIDDEN: Final = r'[<>:"/\\|?*\x00-\x1f]'
_DEVICE: Final = r"(?i)(con|prn|aux|nul|conin\$|conout\$|(com|lpt)[0-9¹²³]) *(\.|$)"
_LITTER: Final = frozenset(
    {"desktop.ini", "thumbs.db", "ehthumbs.db", "ehthumbs_vista.db", "$recycle.bin", "system volume information"}
    | {".ds_store", ".localized", "icon\r", "__macosx", ".directory", "@eadir"}
)


def is_litter(name: str) -> bool:
    """Whether a system or an editor made this entry of a folder, as Word makes ``~$name`` beside an open file."""
    return name.lower() in _LITTER or name.startswith(("~$", ".~lock.", "._"))


def is_safe_name(name: str) -> bool:
    """Whether `make_safe_name` leaves a name as it is."""
    return make_safe_name(name) == name


def make_safe_name(name: str, limit: int = MAX_NAME) -> str:
    """Return a name for a file or folder on any system. One that has to change gets a digest, to stay distinct."""
    encoded = name.encode(errors="replace")
    if not _is_refused_by_windows(name) and len(name) <= limit and len(encoded) <= _MAX_BYTES:
        return name
    stem, suffix = os.path.splitext(re.sub(_FORBIDDEN, "-", name).rstrip(". "))
    if not re.fullmatch(r"\.[A-Za-z0-9]{1,5}", suffix):
        stem, suffix = stem + suffix, ""
    if re.match(_DEVICE, stem):  # Windows looks only at what stands before the first dot
        stem = stem.replace(".", "-")
    ending = f"-{hashlib.sha256(encoded).hexdigest()[:8]}{suffix}"
    return stem[: limit - len(ending)].encode(errors="replace")[: _MAX_BYTES - 15].decode(errors="ignore") + ending


def _is_refused_by_windows(name: str) -> bool:
    return not name or name.endswith((".", " ")) or bool(re.search(_FORBIDDEN, name) or re.match(_DEVICE, name))


def require_usable_path(file: Path) -> None:
    """Raise InputError for a file that Windows would refuse as "not found", or would take for a device."""
    if sys.platform != "win32" or str(file).startswith("\\\\?\\"):
        return
    names = (name for name in file.parts[bool(file.anchor) :] if name != "..")
    if refused := next(filter(_is_refused_by_windows, names), None):
        message, remedy = f"nama `{refused}` tidak dapat dipakai di Windows", "pilih nama lain"
        raise InputError.of(message, str(file), remedy=remedy, kode="berkas-tidak-dapat-ditulis")
    whole = Path(os.path.abspath(file))
    excess = max(_measure(whole) - _MAX_PATH, _measure(whole.parent) - _MAX_FOLDER)
    if excess > 0 and not _allows_long_paths():
        message = f"nama berkas beserta foldernya terlalu panjang bagi Windows: lebih {excess} huruf"
        remedy = "pilih folder yang lebih pendek, mis. C:\\PBJ, atau perpendek namanya"
        raise InputError.of(message, str(file), remedy=remedy, kode="berkas-tidak-dapat-ditulis")


def _measure(path: Path) -> int:
    return len(str(path).encode("utf-16-le", "surrogatepass")) // 2


def _allows_long_paths() -> bool:
    import ctypes

    ask = getattr(getattr(getattr(ctypes, "windll", None), "ntdll", None), "RtlAreLongPathsEnabled", None)
    return ask is not None and bool(ask() & 0xFF)


def quote_path(path: str | os.PathLike[str]) -> str:
    """Return a path as one word of a suggested command. Double quotes serve both cmd and sh."""
    text = os.fspath(path)
    text = os.path.join(os.curdir, text) if text.startswith("-") else text
    if re.fullmatch(r"[\w+:./-]+", text):
        return text
    if sys.platform == "win32":
        # A last backslash would escape the quote, and cmd expands %NAME% even within quotes.
        parts = text.split("%") if text.count("%") > 1 else [text]
        return "^%".join('"' + re.sub(r"(\\+)$", r"\1\1", part) + '"' for part in parts)
    return "'" + text.replace("'", "'\\''") + "'" if re.search(r'["$`\\!]', text) else f'"{text}"'
