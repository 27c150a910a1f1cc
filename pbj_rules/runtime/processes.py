"""What every child process is started with."""

from __future__ import annotations

import sys
from typing import Final

__all__ = ["NO_WINDOW"]

# CREATE_NO_WINDOW, as `creationflags`: without it, a server that has no console flashes one for each child.
NO_WINDOW: Final = 0x08000000 if sys.platform == "win32" else 0
