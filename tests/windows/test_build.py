"""The build's own logic, without Wine, micromamba or a network. test_release.py tries what it builds."""

import json
import re
import shutil
import subprocess
import sys
import zipfile
from configparser import ConfigParser

import pytest
from packaging.requirements import Requirement

from windows import interpreter, libraries, packing
from windows.licences import INDEX, Component, list_embedded_texts, list_page_components, write_licences
from windows.tools import PROJECT, BuildError


def write_wheel(folder, name, *requirements, files=()):
    lines = [f"Name: {name}", "Version: 1.0", "License: MIT", *(f"Requires-Dist: {one}" for one in requirements)]
    with zipfile.ZipFile(folder / f"{name}.whl", "w") as wheel:
        wheel.writestr(f"{name}-1.0.dist-info/METADATA", "\n".join(lines))
        for file in files:
            wheel.writestr(file, f"Text of {file}")
    return folder / f"{name}.whl"


def resolve(folder, requirement, pins):
    wheels = libraries.resolve_wheels([Requirement(requirement)], pins, lambda name, _: folder / f"{name}.whl")
    return [wheel.stem for wheel in wheels]


def test_missing_tools_are_named_before_any_work(tmp_path):
    shutil.copy(PROJECT / "dev.py", tmp_path)
    shutil.copytree(PROJECT / "windows", tmp_path / "windows")
    command = [sys.executable, "-S", tmp_path / "dev.py", "windows"]  # without any library, as on a fresh clone
    done = subprocess.run(command, env={"PATH": str(tmp_path)}, capture_output=True, text=True, check=False)
    assert done.returncode == 2
    assert re.fullmatch(r"makensis is not .*apt install nsis\nmicromamba is not .*https://\S+\n", done.stderr)
    assert sorted(path.name for path in tmp_path.iterdir()) == ["dev.py", "windows"]


def test_every_conda_package_is_pinned_by_its_digest():
    explicit, *pins = (line for line in interpreter.PINS.read_text().splitlines() if not line.startswith("#"))
    assert explicit == "@EXPLICIT"
    assert pins
    assert [pin for pin in pins if not re.fullmatch(r"https://\S+/conda-forge/win-64/\S+#[0-9a-f]{64}", pin)] == []


def test_our_requirements_on_windows_are_pinned_and_lack_durable_rules(tmp_path):
    setup = ConfigParser()
    setup.read(PROJECT / "setup.cfg", encoding="utf-8")
    lines = f"{setup['options']['install_requires']}\n{setup['options.extras_require']['web']}".splitlines()
    wanted = libraries.list_requirements(write_wheel(tmp_path, "ours", *filter(None, lines)), "")
    wheels = libraries.resolve_wheels(wanted, libraries.read_pins(), lambda name, _: write_wheel(tmp_path, name))
    names = {wheel.stem for wheel in wheels}
    assert {"docxtpl", "fastapi", "openpyxl", "ruamel-yaml"} <= names
    assert "durable-rules" not in names


def test_markers_and_extras_are_read_as_on_windows(tmp_path):
    needs = {
        "colour": 'platform_system == "Windows"',
        "loop": 'sys_platform != "win32"',
        "backport": 'python_version < "3.12"',
        "asked": 'extra == "one"',
        "unasked": 'extra == "other"',
    }
    write_wheel(tmp_path, "top", *(f"{name}; {marker}" for name, marker in needs.items()))
    for name in needs:
        write_wheel(tmp_path, name, "top")
    assert resolve(tmp_path, "Top[one]", dict.fromkeys(["top", *needs], "1.0")) == ["asked", "colour", "top"]


@pytest.mark.parametrize(("pins", "found"), [({}, "no version"), ({"zones": "1.0"}, "1.0")])
def test_a_library_without_a_fitting_pin_stops_the_build(tmp_path, pins, found):
    write_wheel(tmp_path, "top", 'zones >= 2; os_name == "nt"')
    with pytest.raises(BuildError, match=f"Windows needs zones>=2, but constraints.txt pins {found}"):
        resolve(tmp_path, "top", {"top": "1.0", **pins})


def test_every_licence_text_of_a_wheel_is_kept_and_listed(tmp_path):
    texts = ["lib-1.0.dist-info/licenses/LICENSE", "lib-1.0.dist-info/licenses/vendored/LICENSE"]
    wheel = write_wheel(tmp_path, "lib", files=[*texts, "lib/license.py", "lib-1.0.data/scripts/lib"])
    write_licences([libraries.unpack_wheel(wheel, tmp_path / "site")], tmp_path / "lisensi")
    (copy,) = (tmp_path / "lisensi/lib").iterdir()
    assert (copy.name, copy.read_text()) == ("LICENSE.txt", "".join(f"Text of {name}" for name in texts))
    assert sorted(path.name for path in (tmp_path / "site").iterdir()) == ["lib", "lib-1.0.dist-info"]
    index = (tmp_path / "lisensi" / INDEX).read_text("utf-8")
    assert index.splitlines()[-1].split() == ["lib", "1.0", "MIT"]
    assert "belum memilih lisensi" in index


def test_a_component_without_a_licence_text_stops_the_build(tmp_path):
    static = shutil.copytree(PROJECT / "pbj_rules/app/web/static", tmp_path / "static")
    for name in ("chart.min.js", "serif.woff2", "blank.LICENSE"):
        (static / name).write_text("\n")
    components = [
        libraries.unpack_wheel(write_wheel(tmp_path, "bare", files=["bare/license.py"]), tmp_path / "site"),
        Component("docxtpl", "1.0", "LGPL-2.1-only"),  # whose text we keep
        *list_page_components(static),
    ]
    with pytest.raises(BuildError) as raised:
        write_licences(components, tmp_path / "lisensi")
    assert re.findall(r"windows/licences/(\w+)\.txt", str(raised.value)) == ["bare", "blank", "chart", "serif"]
    assert "Open Font License" in (tmp_path / "lisensi/public-sans/public-sans.LICENSE.txt").read_text("utf-8")
    assert "LESSER GENERAL PUBLIC" in (tmp_path / "lisensi/docxtpl/docxtpl.txt").read_text("utf-8")


def test_the_list_for_removal_names_a_folder_after_its_files(tmp_path):
    (tmp_path / "a/b").mkdir(parents=True)
    (tmp_path / "a/b/c.py").touch()
    assert packing.list_contents(tmp_path) == ["a\\b\\c.py", "a\\b\\", "a\\"]


def test_a_long_path_stops_the_build(tmp_path):
    (tmp_path / ("x" * 160)).touch()
    with pytest.raises(BuildError, match="Shorten these paths to 159"):
        packing.list_contents(tmp_path)


def test_a_large_installer_stops_the_build(tmp_path):
    with (tmp_path / "pasang.exe").open("wb") as installer:
        installer.truncate(40_000_001)
    with pytest.raises(BuildError, match="40,000,001 bytes, and may have 40,000,000"):
        packing.check_size(tmp_path / "pasang.exe")


def test_pillow_brings_the_texts_of_its_own_parts(tmp_path):
    wheel = write_wheel(tmp_path, "pillow", files=["pillow-1.0.dist-info/licenses/LICENSE"])
    part = {"name": "libimagequant", "scope": "optional", "licenses": [{"license": {"id": "GPL-3.0-or-later"}}]}
    with zipfile.ZipFile(wheel, "a") as archive:
        archive.writestr("pillow-1.0.dist-info/sboms/pillow.cdx.json", json.dumps({"components": [part]}))
    component = libraries.unpack_wheel(wheel, tmp_path / "site")
    assert [text.name for text in component.texts] == ["LICENSE"]


def test_what_is_compiled_into_a_wheel_gets_its_licence(tmp_path):
    def write_bill(licence):
        part = {"name": "bagian", "version": "1.0", "author": "Pembuat", "licenses": [{"expression": licence}]}
        (tmp_path / "isi.json").write_text(json.dumps({"components": [part]}))
        return tmp_path / "isi.json"

    listing, *texts = list_embedded_texts(write_bill("(Unlicense OR MIT) AND Zlib"))
    assert listing.read_text() == "bagian 1.0: (Unlicense OR MIT) AND Zlib; Pembuat\n"
    assert [text.name for text in texts] == ["MIT.txt", "Zlib.txt"]
    with pytest.raises(BuildError, match=r"bagian needs a text of `GPL-3\.0-only`"):
        list_embedded_texts(write_bill("MIT AND GPL-3.0-only"))
