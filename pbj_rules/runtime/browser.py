"""Opens an address in the user's browser."""

from __future__ import annotations

import sys
from subprocess import DEVNULL, Popen, TimeoutExpired
from threading import Thread
from typing import Final

__all__ = ["open_browser"]

_PROGRAM: Final = "import sys, webbrowser; sys.exit(not webbrowser.open(sys.argv[1]))"


def open_browser(address: str, seconds: float) -> bool:
    """Return False if no browser could be started. One that still runs after ``seconds`` is left to run.

    A process of its own keeps the browser from holding our output, printing the key there, or ending with our Ctrl-C.
    """
    command = [sys.executable, "-I", "-c", _PROGRAM, address]
    try:
        opener = Popen(command, stdin=DEVNULL, stdout=DEVNULL, stderr=DEVNULL, start_new_session=True)
    except OSError:
        return False
    try:
        return opener.wait(seconds) == 0
    except TimeoutExpired:
        Thread(target=opener.wait, daemon=True).start()  # or it would stay as a zombie
        return True
