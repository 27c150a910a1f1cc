"""Issues the papers of a stored package for `pbj run --final`, under the permissions that the page applies."""

from __future__ import annotations

from attrs import evolve

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.refusals import NotAllowedError
from pbj_rules.app.permissions.access import Access, Reasons
from pbj_rules.app.permissions.session import store_recovered
from pbj_rules.errors import InputError
from pbj_rules.office.issuing.consent import NEEDS_REASON
from pbj_rules.office.issuing.stored import Authorize, IssueRecord
from pbj_rules.office.model import Office
from pbj_rules.office.store import Kept, StoredCase

__all__ = ["open_for_command"]

_NAME_ACCOUNT = "tugas di kantor ini dipisahkan: sebutkan nama akun penerbitnya dengan --oleh, atau pakai halaman"


def open_for_command(
    office: Office, kept: Kept, stored: StoredCase, who: str, reason: str
) -> tuple[Package, Authorize]:
    """Return a package, and the guard for issuing it, to a command that holds the write lock. Raises InputError.

    Once duties are separated, ``who`` must be the name of an account. ``reason``: why a returned package is issued.
    """
    package = Package(stored, office)

    def authorize(paper: str) -> IssueRecord:
        try:
            access = Access.load(office, kept, None, who, Reasons(returned=reason))
            note = access.authorize_issue(package, paper)
        except NotAllowedError as error:
            problems = []
            for one in error.problems:
                problems.append(one if one.kode == NEEDS_REASON else evolve(one, expected="", remedy=_NAME_ACCOUNT))
            raise InputError(problems) from None
        return IssueRecord(paper, access.who, office.now(), **note)

    store_recovered(kept, package)
    return package, authorize
