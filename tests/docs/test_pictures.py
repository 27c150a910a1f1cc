"""No picture in the manual can go stale for want of a way to take it again."""

import re

from docs.pictures import IMAGES, PICTURES
from tests.docs.harness import PAGES, ROOT


def test_the_command_takes_every_picture() -> None:
    stored = {file.stem for file in IMAGES.glob("*.png")}
    assert stored == set(PICTURES)


def test_a_page_shows_every_picture() -> None:
    shown = set()
    for page, text in PAGES.items():
        folder = (ROOT / page).parent
        for target in re.findall(r"!\[[^]]*\]\((\S+\.png)\)", text):
            shown.add((folder / target).resolve())
    assert shown == set(IMAGES.resolve().glob("*.png"))
