"""An upgrade keeps what users changed in their folders, and names what it cannot carry over."""

import shutil

import pytest
import yaml

from pbj_rules import InputError
from pbj_rules.inputs.formats import KEY, current_tag
from pbj_rules.inputs.migrations.folders import upgrade_folder
from pbj_rules.inputs.migrations.merge import Merge
from pbj_rules.inputs.migrations.plan import Plan, drop_keys, parse_yaml
from pbj_rules.runtime.resources import LAYER_NAME, rules_directory, templates_directory
from tests.office.old_folders import edit, load, read_tree
from tests.releases.fixtures import PERBUP, unpack


def convert(folder, kind):
    """Upgrade without loading the result, which test_folders.py does."""
    return upgrade_folder(folder, kind, lambda _copy: None)


@pytest.fixture(scope="module")
def release(tmp_path_factory):
    return unpack("ca2de4e/files.tar.xz", tmp_path_factory.mktemp("release"))


@pytest.fixture
def rules(release, tmp_path):
    """An office's own small regulation in the first format."""
    folder = tmp_path / "kantor" / "aturan"
    folder.mkdir(parents=True)
    shutil.copy(release / "rules" / PERBUP / "naskah.txt", folder)
    head = load(release / "rules" / PERBUP / "regulasi.yaml") | {"id": "contoh", "sop": ["b.yaml", "a.yaml"]}
    (folder / "regulasi.yaml").write_text(yaml.safe_dump(head))
    rows = "[{label: '1', lanjut: {baris: '3', dasar: urutan}}, {label: '2'}, {label: '3'}]"
    for name in "ab":
        (folder / f"{name}.yaml").write_text(f"sop: {name}\nbaris: {rows}\n")
    for name in ("anomali", "dokumen", "parameter", "pelaksana"):
        (folder / f"{name}.yaml").write_text(f"{name}: []\n")
    (folder / "fakta.yaml").write_text("fakta: [{id: peserta, batas: {minimum: 2, maksimum: 9}}]\n")
    return folder


@pytest.mark.parametrize(
    ("base", "own", "new", "merged", "conflicts"),
    [
        ("[a, b]", "[a, x, b]", "[a, b, c]", "[a, x, b, c]", []),
        ("[a, b]", "[b]", "[a, b, c]", "[b, c]", []),
        ("[a, b]", "[a, b, x]", "[b]", "[b, x]", []),
        ("[a]", "[a, b, x]", "[a, b]", "[a, b, x]", []),
        ("[{id: a, n: 1}]", "[{id: a, n: 2}]", "[{id: a, n: 1, m: 3}]", "[{id: a, n: 2, m: 3}]", []),
        ("[{id: a, n: 1}]", "[{id: a, n: 2}]", "[{id: a, n: 3}]", "[{id: a, n: 2}]", ["k.a.n"]),
        ("[1]", "[1, 2]", "[1, 3]", "[1, 2]", ["k"]),
    ],
)
def test_lists_changed_on_both_sides_are_merged(base, own, new, merged, conflicts):
    *sides, expected = (parse_yaml(f"k: {text}".encode()) for text in (base, own, new, merged))
    merge = Merge()
    assert merge.apply(*sides) == expected
    assert merge.conflicts == conflicts


def test_comments_around_a_dropped_key_stay(tmp_path):
    document, plan = parse_yaml(b"a: 1  # satu\nb: 2  # dua\n# tiga\nc: 3\n"), Plan()
    drop_keys(document, "b")
    plan.save(tmp_path / "a.yaml", document)
    assert plan.read(tmp_path / "a.yaml") == b"a: 1  # satu\n# tiga\nc: 3\n"


def test_loose_templates_are_replaced_unless_edited(release, tmp_path):
    (folder := tmp_path / "naskah").mkdir()
    for name in ("hps.docx", "indeks.html"):
        shutil.copy(release / "doc_templates" / name, folder)
    shutil.copy(release / "doc_templates" / "bapp.docx", folder / "spmk.docx")
    done = convert(folder, "templat")
    assert [file.name for file in done.files] == ["hps.docx"]
    assert (folder / "hps.docx").read_bytes() == (templates_directory() / "hps.docx").read_bytes()
    assert "spmk.docx: suntingan Anda dipertahankan" in done.notes[0]


def test_own_yaml_file_among_current_templates_stays(tmp_path):
    (tmp_path / "isian.yaml").write_text(f"{KEY}: {current_tag('templat')}\n")
    (tmp_path / "catatan.yaml").write_text("kasus: milik kami\n")
    assert convert(tmp_path, "templat").files == ()


def test_office_regulation_keeps_jumps_and_names_what_changes(rules):
    notes = "\n".join(convert(rules.parent, "kantor").notes)
    assert load(rules / "a.yaml")["baris"][0]["lanjut"] == {"baris": "3", "dasar": "setelan-lokal"}
    assert "`batas` fakta `peserta` tidak diperiksa lagi" in notes
    assert "SOP kini diurutkan menurut nama berkasnya" in notes


def test_editor_schemas_are_refreshed(rules):
    (schemas := rules.with_name("skema")).mkdir()
    convert(rules.parent, "aturan")
    assert read_tree(schemas) == read_tree(rules_directory() / "skema")


@pytest.mark.parametrize("base", ["lapisan", "hilang"])
def test_layer_on_itself_or_on_nothing_is_refused(release, tmp_path, base):
    layer = shutil.copytree(release / "rules" / "perpres-12-2021", tmp_path / "lapisan")
    edit(file := layer / LAYER_NAME, f"\ndasar: {load(file)['dasar']}", f"\ndasar: {base}")
    with pytest.raises(InputError, match=f"{base}` tidak dapat menjadi dasar"):
        convert(layer, "aturan")
