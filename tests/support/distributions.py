"""What the distributions are built from, and programs that try them."""

from __future__ import annotations

import subprocess
from pathlib import Path

HOME = Path(__file__).resolve().parents[2]
SOURCES = ("pbj_rules", "rules", "doc_templates", "samples", "setup.cfg", "pyproject.toml", "README.md")
# As `pbj serve`, but with a fixed clock: the sample's sanction ends.
SERVE = """
import datetime, socket, sys, uvicorn, pbj_rules
from pbj_rules.app.web.app import application

assert pbj_rules.__file__.startswith(sys.prefix)
office, door = pbj_rules.Office.open("kantor"), socket.create_server(("127.0.0.1", 0))
desk = pbj_rules.Desk(lambda: office, lambda: datetime.datetime(2026, 12, 1, tzinfo=datetime.UTC))
print(door.getsockname()[1], flush=True)
uvicorn.Server(uvicorn.Config(application(desk, "kunci", "Staf Contoh"), log_config=None)).run([door])
"""


def run_command(*command: str | Path, at: Path) -> str:
    done = subprocess.run([str(part) for part in command], cwd=at, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout
