"""Which law a package follows: the office's regulation as written, or as national law in force changes it."""

from __future__ import annotations

from attrs import frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.permissions.access import require_reason
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.impact import Impact, preview_impact
from pbj_rules.engine.regulation.in_force import IN_FORCE
from pbj_rules.errors import InputError
from pbj_rules.inputs import node_from_python
from pbj_rules.inputs.shapes import Choice, parse_shape
from pbj_rules.office.parts import OfficeParts

__all__ = ["Laws", "name_law"]


@frozen
class Laws:
    """The choice of a package's ``regulasi``; get it from `Desk.laws`. Arguments are as for `Desk`."""

    _session: Session

    def list_choices(self) -> dict[str, str]:
        """Return the names, by id, of the laws to choose from; the proposed one comes first."""
        office = self._session.office()
        laws = (*(() if office.stands_alone else (IN_FORCE,)), office.engine.regulation.id, office.profile.regulasi)
        return {law: name_law(office, law) for law in laws if law}

    def preview(self, number: int, law: str) -> Impact:
        """Return what another law would change in a package, and store nothing. Raises InputError."""
        return _preview(self._session.package(number), law)

    def change(self, number: int, who: str, law: str, reason: str, seen: int | None = None) -> Package:
        """Put a package under another law and record why. Issued papers stay. Raises InputError."""
        reason = require_reason(reason)
        with self._session.edit(number, who, seen) as (access, package):
            impact = _preview(package, law)
            if impact.obstacles:
                raise InputError(impact.obstacles)
            if law == package.typed.regulasi and not package.typed.regulasi_bawaan:
                return access.view(package)
            details = impact.summarize() | {"ringkasan": f"Kini mengikuti: {name_law(package.office, law)}"}
            return self._session.record_act(
                access,
                package,
                "ganti-hukum",
                details,
                duty="mengganti hukum paket",
                reason=reason,
                case=impact.after.typed,
            )


def name_law(office: OfficeParts, law: str) -> str:
    """Return what staff call a value of ``regulasi``."""
    if law == IN_FORCE:
        return "Hukum yang berlaku pada tanggal paket"
    known = office.engine.regulations
    if (district := office.engine.regulation.daerah) and law in (district.id, office.engine.regulation.id):
        return f"{district.judul} apa adanya"
    short = office.templates.definitions.short_titles.get(law)
    return f"{short} apa adanya" if short else known[law].judul if law in known else law


def _preview(package: Package, law: str) -> Impact:
    parse_shape(Choice((IN_FORCE, *package.office.engine.regulations)), node_from_python(law), None, path="regulasi")
    return preview_impact(package, package.office, {"regulasi": law})
