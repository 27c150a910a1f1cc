"""The clock of the browser tests. Run as a script, this is the `pbj` command with that clock."""

import os
import sys
from datetime import UTC, date, datetime
from pathlib import Path
from unittest.mock import patch

from pbj_rules import Office
from pbj_rules.cli.main import main

# A working day in every zone, early enough for a contract to end within its budget year.
NOW = datetime(2026, 10, 5, 3, tzinfo=UTC)
DAY_FILE = "PBJ_TEST_DAY_FILE"
PBJ = [sys.executable, "-P", str(Path(__file__))]


def fix_clock(now=NOW):
    """Return a context that stops `Office.now`, which `Desk.open`, `create_app` and `pbj serve` give to their desk."""
    return patch.object(Office, "now", lambda _: now)


def read_clock(_office):
    """Return `NOW`, or that hour on the day that the file named by `DAY_FILE` holds."""
    file = Path(os.environ.get(DAY_FILE, ""))
    return datetime.combine(date.fromisoformat(file.read_text()), NOW.timetz()) if file.is_file() else NOW


if __name__ == "__main__":
    with patch.object(Office, "now", read_clock):
        sys.exit(main(sys.argv[1:]))
