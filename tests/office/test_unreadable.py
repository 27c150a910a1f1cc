"""What an office has and cannot read is an error on every route; only what it never had is the shipped one."""

import json
import pickle
import shutil
import sys

import pyarrow as pa
import pytest

from pbj_rules import Desk, Engine, InputError, Office, OfficeError, Offices, RuleError, StoreUnavailableError
from pbj_rules.bulk import evaluate_batches
from pbj_rules.bulk.task import Task, lines, take
from pbj_rules.cli.main import main
from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import default_profile
from tests.support.users import ordinary_user, public_folder

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="needs POSIX permissions and setresuid")

CASE = {
    "kasus": "a",
    "sop": "prakualifikasi",
    "tanggal": "2020-04-01",
    "fakta": {"jumlah_peserta": 5, "jumlah_lulus": 2},
}
FOLDERS = ["aturan", "naskah", "naskah/lain", "blok", "isian", "isian/bagian"]
FILES = [
    "aturan/parameter.yaml", "naskah/hps.docx", "blok/kop.docx", "isian/hps.yaml", "profil.yaml", "logo.png",
    "daftar-hitam.json", "definisi.yaml", "isian.yaml", "impor.yaml", "wewenang.yaml",
]  # fmt: skip
BATCH = pa.record_batch({"berkas": [json.dumps(CASE)]})
ROUTES = {
    "evaluate": lambda office: office.evaluate(CASE),
    "engine": lambda office: office.engine,
    "profile": lambda office: office.profile,
    "templates": lambda office: office.templates,
    "server": lambda office: Offices(get_parts(office).folder.parent, recover=True)[get_parts(office).folder.name],
    "desk": lambda office: Desk.open(get_parts(office).folder).begin(CASE, "x"),
    "arrow": lambda office: list(evaluate_batches([BATCH], office)),
}


@pytest.fixture
def folder():
    with public_folder() as parent:
        home = parent / "kantor"
        (home / "aturan").mkdir(parents=True)
        (home / "aturan/parameter.yaml").write_text("parameter:\n  - {id: kuorum_lulus, nilai: 2}\n")
        (home / "profil.yaml").write_text("kantor: {nama: K, tempat: Kota Contoh, laman_spse: x}\nkop: {nama: K}\n")
        yield home


def spoil(path, how, is_folder):
    shutil.rmtree(path) if path.is_dir() else path.unlink(missing_ok=True)
    path.parent.mkdir(parents=True, exist_ok=True)
    if how in ("broken link", "loop"):
        path.symlink_to(path.name if how == "loop" else "tiada")
        return
    path.mkdir() if is_folder == (how == "forbidden") else path.touch()
    if how == "forbidden":
        path.chmod(0)


def assert_refused(office, named):
    for route, use in ROUTES.items():
        with ordinary_user(), pytest.raises(OfficeError) as refused:
            use(pickle.loads(pickle.dumps(office)))
        assert named in str(refused.value), route


@pytest.mark.parametrize("how", ["forbidden", "broken link", "loop", "wrong kind"])
@pytest.mark.parametrize("name", [*FOLDERS, *FILES])
def test_unreadable_part(folder, name, how):
    if how == "wrong kind" and "/" in name:
        name = name.partition("/")[0]  # below these, any name may be a note or a subfolder
    office = Office.open(folder)
    spoil(folder / name, how, name in FOLDERS)
    assert_refused(office, name)


@pytest.mark.parametrize(
    "how", ["gone", "empty mount point", "broken link", "forbidden", "unlisted", "forbidden parent"]
)
def test_lost_folder(folder, how):
    office = Office.open(folder)
    if how == "forbidden parent":
        folder.parent.chmod(0)
    elif how == "unlisted":
        folder.chmod(0o111)
    elif how in ("broken link", "forbidden"):
        spoil(folder, how, True)
    else:
        shutil.rmtree(folder)
        if how != "gone":
            folder.mkdir()
    assert_refused(office, str(folder.parent) if how == "forbidden parent" else "kantor")


def test_rule_folder_that_is_listed_but_not_entered_is_a_rule_error(folder):
    (folder / "aturan").chmod(0o444)
    with ordinary_user(), pytest.raises(RuleError, match=r"parameter\.yaml: tidak dapat dibaca: tidak ada izin"):
        Office.open(folder).evaluate(CASE)


def test_worker_elsewhere_gets_the_same_office(folder, monkeypatch):
    monkeypatch.chdir(folder.parent)
    sent = pickle.dumps((Office.open("kantor", register="nomor.sqlite"), Engine.default("kantor/aturan")))
    monkeypatch.chdir("/")
    office, engine = pickle.loads(sent)
    assert (office.evaluate(CASE).status, office.profile.kantor.tempat) == ("selesai", "Kota Contoh")
    assert get_parts(office).register == str(folder.parent / "nomor.sqlite")
    assert engine.evaluate(CASE | {"regulasi": "perpres-16-2018"}).keputusan[-1].parameter == {"kuorum_lulus": 2}


def test_folder_lost_between_two_parts(folder):
    shutil.rmtree(folder / "aturan")
    office, desk = Office.open(folder), Desk.open(folder)
    assert office.engine.evaluate(CASE).status == "gagal"  # rules that it never had are the shipped ones
    shutil.rmtree(folder)
    for use in (lambda: office.render(CASE), lambda: office.store, desk.office):
        with pytest.raises(OfficeError, match="folder kantor tidak ada"):
            use()


def test_lost_parent_is_not_an_unknown_name(folder):
    with pytest.raises(OfficeError):
        Offices(folder / "tiada").get("kantor")
    assert Offices(folder.parent).get("tiada") is None


@pytest.mark.parametrize("how", ["forbidden", "broken link", "wrong kind"])
def test_unreadable_store_is_not_an_empty_one(folder, how):
    import pbj_rules.office.location  # noqa: F401  # while its files can be read

    spoil(folder / "berkas.sqlite", how, False)
    with ordinary_user(), pytest.raises(StoreUnavailableError):
        Office.open(folder).numbers()


@pytest.mark.parametrize("how", ["gone", "forbidden", "broken link"])
def test_named_folders(folder, how):
    named = folder.parent / "disebut"
    if how != "gone":
        spoil(named, how, True)
    for use in (Engine.default, Engine.from_directory):
        with ordinary_user(), pytest.raises(RuleError, match="disebut"):
            use(named)
    for part in ("files", "fields"):
        with ordinary_user(), pytest.raises(OfficeError, match="disebut"):
            getattr(TemplateFolder(named), part)


@pytest.mark.parametrize("command", ["check", "sop", "facts", "register", "serve", "run kasus.yaml", "batch a --out b"])
def test_commands(folder, command, capsys):
    arguments = [*command.split(), "--kantor", str(folder)]
    spoil(folder / "aturan", "broken link", True)
    assert main(arguments) == 2
    assert "aturan: tidak dapat dibaca: tautannya putus" in capsys.readouterr().err
    folder.chmod(0o333)  # `serve` must not take it for an empty one
    with ordinary_user():
        assert main(arguments) == 2
    assert "kantor: tidak dapat dibaca: tidak ada izin" in capsys.readouterr().err


def test_batch_worker_stops_instead_of_refusing_each_case(folder, monkeypatch):
    monkeypatch.setattr("pbj_rules.bulk.task.gc", type("gc", (), {"freeze": int, "set_threshold": int}))
    task = Task(get_parts(Office.open(folder)), None, False, False, {})
    shutil.rmtree(folder)
    take(task)
    with pytest.raises(OfficeError):
        lines([(1, b"{}")])


@pytest.mark.parametrize("name", ["profil.yaml", "daftar-hitam.json", "isian.yaml", "definisi.yaml"])
def test_invalid_file_is_the_offices_fault(folder, name):
    shutil.rmtree(folder / "aturan")
    (folder / name).write_text("salah: [")
    with pytest.raises(OfficeError) as refused:
        Office.open(folder).render(CASE)
    assert type(pickle.loads(pickle.dumps(refused.value))) is OfficeError


def test_bad_case_is_the_callers_fault():
    with pytest.raises(InputError) as refused:
        Office.open(profile=str(default_profile())).evaluate(CASE | {"sop": "tiada"})
    assert not isinstance(refused.value, OfficeError)
