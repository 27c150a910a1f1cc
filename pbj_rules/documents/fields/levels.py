"""What a warning means for a final paper."""

from __future__ import annotations

from enum import IntEnum
from typing import Final


class Level(IntEnum):
    """A final paper is issued with a note, waits for the answer to an ask, and waits until a stop is mended."""

    NOTE = 0
    ASK = 1
    STOP = 2


LEVELS: Final = {"catat": Level.NOTE, "tanya": Level.ASK, "tahan": Level.STOP}
