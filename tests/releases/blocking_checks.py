"""List the checks that block final papers.

Run this file in a release's checkout to print that release's ``blocking-checks.json``.
"""

import json

from pbj_rules import Office
from pbj_rules.documents.fields.levels import Level
from pbj_rules.version import VERSION


def list_blocking_checks():
    """Return the ids of each shipped law's checks that are `salah`, or whose warning stops a paper."""
    office, blocking = Office.open(), {}
    terms = office.templates.definitions.findings
    for law, regulation in sorted(office.engine.regulations.items()):
        blocking[law] = sorted(
            check.id
            for check in regulation.pemeriksaan.values()
            if check.tingkat.value == "salah" or terms.get_level(check.id) is Level.STOP
        )
    return blocking


if __name__ == "__main__":
    print(json.dumps({"version": VERSION, "checks": list_blocking_checks()}, indent=1))
