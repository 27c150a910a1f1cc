"""The page names files in the rule folder that are not read."""

import pytest


@pytest.mark.usefixtures("own_folder")
def test_banner_follows_the_folder(desk, program):
    assert "aturan-tak-dibaca" not in program.get("/").text
    (desk.office().folder / "aturan/parameter.yaml.txt").touch()
    assert "tidak berlaku: aturan/parameter.yaml.txt" in program.get("/").text


@pytest.mark.usefixtures("own_folder")
def test_the_advice_never_overwrites_a_rule_file(desk, program):
    for name in ("parameter.yaml", "parameter.yaml.txt"):
        (desk.office().folder / "aturan" / name).write_text("parameter: []", encoding="utf-8")
    assert "butirnya ke parameter.yaml" in program.get("/").text
