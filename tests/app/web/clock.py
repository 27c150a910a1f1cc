"""The clock of the browser tests. Run as a script, this is the `pbj` command with that clock."""

import sys
from datetime import UTC, datetime
from pathlib import Path
from unittest.mock import patch

from pbj_rules.cli.main import main
from pbj_rules.office.parts import OfficeParts

# A working day in every zone, early enough for a contract to end within its budget year.
NOW = datetime(2026, 10, 5, 3, tzinfo=UTC)
PBJ = [sys.executable, "-P", str(Path(__file__))]


def fix_clock(now=NOW):
    """Return a context that stops the clock which `Desk.open`, `create_app` and `pbj serve` give to their desk."""
    return patch.object(OfficeParts, "now", lambda _: now)


if __name__ == "__main__":
    with fix_clock():
        sys.exit(main(sys.argv[1:]))
