"""Adds a dated change to an office's rule files, and removes it again. Other entries and comments stay."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, Final

from attrs import asdict, frozen

from pbj_rules.engine.regulation.citations import Setting
from pbj_rules.errors import InputError
from pbj_rules.inputs import node_from_python
from pbj_rules.inputs.files import clean_pasted, text_in
from pbj_rules.inputs.shapes import Day, read_shape
from pbj_rules.office.layout import RULES
from pbj_rules.office.profile_file import parse_profile, rewrite_profile
from pbj_rules.values.formatting import tanggal_panjang

__all__ = ["CHECK", "DECISION", "PARAMETER", "RuleChange", "add_change", "has_change", "remove_change"]

PARAMETER: Final = "parameter"
CHECK: Final = "pemeriksaan"
DECISION: Final = "keputusan"


@frozen
class RuleChange:
    """A new ``nilai`` from a date on: a number, a check's level, or the conditions by branch of the row ``baris``."""

    jenis: str
    id: str
    judul: str
    nilai: Any
    sejak: date
    dasar_hukum: str
    baris: str = ""
    hanya_daerah: bool = False

    @classmethod
    def from_dict(cls, values: Mapping[str, Any]) -> RuleChange:
        return cls(**{**values, "sejak": date.fromisoformat(values["sejak"])})

    def to_dict(self) -> dict[str, Any]:
        return asdict(self) | {"sejak": self.sejak.isoformat()}

    def matches(self, setting: Setting) -> bool:
        """Return whether a loaded setting changes the same thing from the same date."""
        kind, names = ("aturan", self.nilai) if self.jenis == DECISION else (self.jenis, (self.id,))
        return (setting.jenis, setting.sejak) == (kind, self.sejak) and setting.id in names

    @property
    def file(self) -> str:
        """The name of the rule file that holds it."""
        return f"{self.id}-{self.sejak}.yaml" if self.jenis == DECISION else f"{self.jenis}.yaml"

    @property
    def entry(self) -> dict[str, Any]:
        """What is written: an entry of that file's list, or for a decision the whole file."""
        terms: dict[str, Any] = {"sejak": self.sejak.isoformat(), "dasar_hukum": self.dasar_hukum}
        if self.jenis != DECISION:
            return {"id": self.id, "tingkat" if self.jenis == CHECK else "nilai": self.nilai, **terms}
        terms |= {"hanya_daerah": True} if self.hanya_daerah else {}
        sop, _, label = self.baris.partition("/")
        branches = [{"aturan": name, "jika": text, **terms} for name, text in self.nilai.items()]
        return {"sop": sop, "baris": [{"label": label, "keputusan": [{"id": self.id, "cabang": branches}]}]}


def add_change(files: Mapping[str, bytes], change: RuleChange) -> dict[str, bytes]:
    """Return the files with the change. Raises InputError if they already change the same on that date."""
    values = _parse(files, change)
    if _find_entry(values, change):
        message = f"aturan ini sudah diubah mulai {tanggal_panjang(change.sejak)}"
        remedy = f"pilih tanggal lain, atau tarik dahulu perubahan itu ({RULES}/{change.file})"
        raise InputError.of(message, path="sejak", remedy=remedy)
    if change.jenis == DECISION:
        return _write(files, change, change.entry)
    return _write(files, change, {**values, change.jenis: [*(values.get(change.jenis) or ()), change.entry]})


def has_change(files: Mapping[str, bytes], change: RuleChange) -> bool:
    """Return whether the files hold the change as it was written."""
    return _find_entry(_parse(files, change), change) == change.entry


def remove_change(files: Mapping[str, bytes], change: RuleChange) -> dict[str, bytes]:
    """Return the files without the change. Raises InputError if somebody has edited its entry."""
    values = _parse(files, change)
    if not (entry := _find_entry(values, change)):
        return dict(files)
    is_commented = b"#" in files[change.file].replace(change.dasar_hukum.encode(), b"")
    if entry != change.entry or (change.jenis == DECISION and is_commented):
        message = f"perubahan ini sudah disunting dalam {RULES}/{change.file}"
        raise InputError.of(message, remedy="minta administrator menghapusnya dari berkas itu, lalu tarik lagi")
    if change.jenis == DECISION or (values == {change.jenis: [entry]} and not is_commented):
        return {name: content for name, content in files.items() if name != change.file}
    values[change.jenis].remove(entry)
    return _write(files, change, values)


def _find_entry(values: dict[str, Any], change: RuleChange) -> dict[str, Any]:
    if change.jenis == DECISION:
        return values
    dated = (one for one in values.get(change.jenis) or () if one.get("id") == change.id and "sejak" in one)
    return next(
        (one for one in dated if read_shape(Day(), node_from_python(one["sejak"]), None)[0] == change.sejak), {}
    )


def _read(files: Mapping[str, bytes], name: str) -> bytes:
    return clean_pasted(text_in(files[name], name)).encode() if name in files else b""


def _parse(files: Mapping[str, bytes], change: RuleChange) -> dict[str, Any]:
    try:
        return parse_profile(_read(files, change.file)) or {}
    except InputError:
        raise _refuse_layout(change) from None


def _write(files: Mapping[str, bytes], change: RuleChange, values: Mapping[str, Any]) -> dict[str, bytes]:
    try:
        return {**files, change.file: rewrite_profile(_read(files, change.file), values)}
    except InputError:
        raise _refuse_layout(change) from None


def _refuse_layout(change: RuleChange) -> InputError:
    message = f"susunan {RULES}/{change.file} tidak dapat diubah program"
    return InputError.of(message, remedy="minta administrator mengubahnya langsung dalam berkas itu")
