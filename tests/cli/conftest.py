from pathlib import Path

import pytest

from tests.cli.cases import KUORUM_KURANG


@pytest.fixture
def case_file(tmp_path: Path) -> Path:
    file = tmp_path / "kasus.yaml"
    file.write_text(KUORUM_KURANG, encoding="utf-8")
    return file
