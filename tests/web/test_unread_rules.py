"""The page names files in the rule folder that are not read."""


def test_banner_follows_the_folder(desk, program):
    assert "aturan-tak-dibaca" not in program.get("/").text
    (desk.office().folder / "aturan/parameter.yaml.txt").touch()
    assert "tidak berlaku: aturan/parameter.yaml.txt" in program.get("/").text
