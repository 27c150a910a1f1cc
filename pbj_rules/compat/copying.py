"""``pbj_rules.store.copying`` as it was before a backup held the office's files."""

from __future__ import annotations

from pathlib import Path

from pbj_rules.office import backup
from pbj_rules.office.model import Office
from pbj_rules.store import Store

__all__ = ["back_up", "restore"]


def back_up(store: Store, file: Path) -> None:
    """Deprecated: use `pbj_rules.back_up`."""
    backup.back_up(Office(register=_format_address(store)), file)


def restore(file: Path, store: Store) -> None:
    """Deprecated: use `pbj_rules.restore`."""
    backup.restore(file, database=_format_address(store))


def _format_address(store: Store) -> str:
    return store.name if store.is_file else store.address.render_as_string(hide_password=False)
