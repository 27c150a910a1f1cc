"""The widths of screens, and pictures of a page."""

from __future__ import annotations

import os
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from playwright.sync_api import Page

DESK, TABLET, PHONE = 1440, 820, 390


def photograph(page: Page, path: Path | str) -> None:
    """Save a picture of the whole page for a person to look at, if PBJ_TEST_PICTURES is set. No test reads it."""
    if os.environ.get("PBJ_TEST_PICTURES"):
        page.screenshot(path=path, full_page=True)
