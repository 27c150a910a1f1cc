import shutil

import pytest

from tests.journeys.letter_book.office import INPUTS


@pytest.fixture
def folder(same_path):
    (same_path / "kantor").mkdir()
    shutil.copy(INPUTS / "profil.yaml", same_path / "kantor")
    return same_path / "kantor"
