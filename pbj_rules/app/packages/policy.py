"""The roles, duties and secrets of an office: the shipped `wewenang.yaml`, overlaid with its own."""

from __future__ import annotations

from collections.abc import Mapping
from functools import lru_cache
from pathlib import Path
from typing import Final

from attrs import frozen

from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs import Node, merge_nodes, node_from_python, read_file
from pbj_rules.inputs.declarations import Made, key
from pbj_rules.inputs.places import value_at
from pbj_rules.inputs.shapes import Choice, MapOf, Text, TupleOf, parse_shape
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.open_files import read_whole
from pbj_rules.runtime.resources import rules_directory

__all__ = ["REVIEWER", "RIGHTS", "Policy", "Role", "Secret", "load_policy"]

RIGHTS: Final = ("mengisi", "meninjau", "mengelola", "menugaskan", "mengaudit")
REVIEWER: Final = "bagian-hukum"  # the actor of every role that may review
_FILE: Final = "wewenang.yaml"
_NAMES: Final = TupleOf(Text())


@frozen(kw_only=True)
class Role:
    """A role that an account can hold."""

    nama: str = key(Text())
    boleh: tuple[str, ...] = key(TupleOf(Choice(RIGHTS)), "hak selain membaca", ())
    lingkup: str = key(Choice(("kantor", "unit", "kelompok")), "paket yang dapat dibukanya", "")
    pelaku: tuple[str, ...] = key(_NAMES, "pelaksana dalam peraturan yang dipegangnya", ())
    menyiapkan: tuple[str, ...] = key(_NAMES, "pelaksana yang isiannya boleh diketiknya, selain jawaban", ())


@frozen(kw_only=True)
class Secret:
    """Values and papers that only some roles may read."""

    nama: str = key(Text())
    peran: tuple[str, ...] = key(_NAMES, "peran yang boleh membacanya")
    tempat: tuple[str, ...] = key(_NAMES, "tempat dalam berkas kasus", ())
    naskah: tuple[str, ...] = key(_NAMES, "naskah, dengan isiannya selain nomor dan tanggal", ())
    diulang_di: tuple[str, ...] = key(_NAMES, "tempat yang mengulang nilainya, sampai sebuah naskah terbuka terbit", ())
    terbuka_setelah: tuple[str, ...] = key(_NAMES, "naskah yang penerbitannya mengakhiri kerahasiaan", ())


@frozen(kw_only=True)
class Policy:
    """The whole file."""

    peran: Mapping[str, Role] = key(MapOf(Made(Role)))
    peran_contoh: tuple[str, ...] = key(_NAMES, "peran yang diganti seluruhnya bila kantor memberinya nama", ())
    tempat: Mapping[str, tuple[str, ...]] = key(MapOf(_NAMES))
    bebas_saat_dibuat: tuple[str, ...] = key(_NAMES)
    lainnya: tuple[str, ...] = key(_NAMES)
    tindakan: Mapping[str, tuple[str, ...]] = key(MapOf(_NAMES))
    naskah: Mapping[str, tuple[str, ...]] = key(MapOf(_NAMES))
    naskah_menurut_keputusan: Mapping[str, str] = key(MapOf(Text()))
    naskah_menurut_hasil: Mapping[str, Mapping[str, tuple[str, ...]]] = key(MapOf(MapOf(_NAMES)))
    pelaku_menurut_keputusan: Mapping[str, str] = key(MapOf(Text()))
    naskah_terbuka: tuple[str, ...] = key(_NAMES)
    rahasia: Mapping[str, Secret] = key(MapOf(Made(Secret)))


def load_policy(office: OfficeParts) -> Policy:
    """Return the policy as its files are now. Raises InputError for an invalid one."""
    own = office.folder / _FILE if office.folder is not None else None
    return _parse_policy(own, read_whole(own)) if own is not None and own.is_file() else _parse_policy(None, b"")


@lru_cache(maxsize=16)
def _parse_policy(own: Path | None, _content: bytes) -> Policy:
    shipped = rules_directory() / _FILE
    node, file = read_file(shipped), str(own or shipped)
    problems: list[Problem] = []
    if own is not None:
        overlay = read_file(own)
        node = merge_nodes(_drop_redefined(node, overlay), overlay, file, problems)
    policy: Policy = parse_shape(Made(Policy), node, file)
    problems += (
        Problem(f"peran `{role}` tidak ada", file, path=f"rahasia.{name}.peran", expected=", ".join(policy.peran))
        for name, secret in policy.rahasia.items()
        for role in secret.peran
        if role not in policy.peran
    )
    if problems:
        raise InputError(problems)
    return policy


def _drop_redefined(shipped: Node, own: Node) -> Node:
    """An office may have had a role before one of that id was shipped. It must not gain rights or secrets by that."""
    policy, given = shipped.plain(), own.plain()
    roles = [role for role in policy["peran_contoh"] if value_at(given, f"peran.{role}.nama")]
    if not roles:
        return shipped
    secrets = {
        name: {"peran": [role for role in secret["peran"] if role not in roles]}
        for name, secret in policy["rahasia"].items()
    }
    return merge_nodes(shipped, node_from_python({"peran": {"hapus": roles}, "rahasia": secrets}), _FILE, [])
