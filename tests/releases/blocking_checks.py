"""List the checks that block final papers.

Run this file in a release's checkout to print that release's ``blocking-checks.json``.
"""

import json

from pbj_rules import Office
from pbj_rules.version import VERSION


def list_blocking_checks():
    """Return the ids of the `salah` checks of each shipped law."""
    blocking = {}
    for law, regulation in sorted(Office.open().engine.regulations.items()):
        blocking[law] = sorted(check.id for check in regulation.pemeriksaan.values() if check.tingkat.value == "salah")
    return blocking


if __name__ == "__main__":
    print(json.dumps({"version": VERSION, "checks": list_blocking_checks()}, indent=1))
