"""The separation of duties, through the service layer."""

import json
import re
from datetime import UTC, datetime
from pathlib import Path

import pytest
from attrs import evolve

from pbj_rules import InputError
from pbj_rules.app.desk import StaleError, UnknownPackageError
from pbj_rules.app.editor.filling import Filling
from pbj_rules.app.packages.policy import load_policy
from pbj_rules.app.packages.refusals import NotAllowedError, ReasonRequiredError
from pbj_rules.app.permissions.duties import Duties
from tests.support.answering import plan_answers, refuse
from tests.support.staff import GROUP, OTHER_GROUP, PASSWORD, UNIT, create_staffed_desk, load_tender

TENDER, DISPUTE = 1, 2
SECRETS = re.compile(r"512\.?000\.?000|2\.?318\.?000\.?000|merek bulan Juni|2\.138\.181\.818")
NEW = {"kasus": "baru", "sop": "pelaksanaan-kontrak", "tanggal": "2020-07-06", "paket": {"perangkat_daerah": UNIT}}


@pytest.fixture(scope="module")
def prepared(tmp_path_factory):
    with pytest.MonkeyPatch.context() as patch:
        desk = create_staffed_desk(tmp_path_factory.mktemp("tugas") / "kantor", patch)
        desk = evolve(desk, now=lambda: datetime(2020, 12, 21, 3, tzinfo=UTC))  # after the tender's last paper
        desk.begin(load_tender(), "Staf")
        about = {"perangkat_daerah": "DINAS  KESEHATAN", "kelompok_kerja": GROUP.upper()}
        facts = {"hasil_disetujui": False, "sepakat": False}
        desk.begin({**NEW, "kasus": "selisih", "paket": about, "fakta": facts}, "Staf")
        desk.accounts.separate_duties("administrator")
        yield desk, (desk.office().folder / "berkas.sqlite").read_bytes()


@pytest.fixture
def desk(prepared):
    desk, store = prepared
    (desk.office().folder / "berkas.sqlite").write_bytes(store)
    (desk.office().folder / "wewenang.yaml").unlink(missing_ok=True)
    return desk


@pytest.mark.parametrize(
    ("actor", "number", "act"),
    [
        ("pa-kpa", DISPUTE, lambda desk: desk.answer(DISPUTE, "pokja", "keputusan_pa", "menerima")),
        ("pa-kpa", DISPUTE, lambda desk: desk.fill(DISPUTE, "pokja", {"fakta.keputusan_pa[1]": "menerima"})),
        ("pejabat-penandatangan-kontrak", DISPUTE, lambda desk: desk.fill(DISPUTE, "pokja", {"fakta": None})),
        ("pokja", TENDER, lambda desk: desk.reconsider(TENDER, "ppk", "sanggah_diterima", 1, True)),
        ("kepala-ukpbj", DISPUTE, lambda desk: desk.fill(DISPUTE, "pokja", {"parameter": {"kuorum_penawaran": 1}})),
        ("ppk", DISPUTE, lambda desk: desk.fill(DISPUTE, "pokja", {"paket.pagu": 5})),
        ("pokja", TENDER, lambda desk: desk.fill(TENDER, "ppk", {"penyedia[3].penawaran.harga": 2_319_000_000})),
        ("pa-kpa", 3, lambda desk: desk.begin({**NEW, "fakta": {"keputusan_pa": "menerima"}}, "ppk")),
        (
            "ppk",
            TENDER,
            lambda desk: Filling(desk, 1, "hps", "pokja").paste("isian.hps.rincian[1].uraian", "A\t3 unit"),
        ),
        ("ppk", TENDER, lambda desk: desk.issue(TENDER, "pokja", "hps")),
        ("ppk", TENDER, lambda desk: desk.issue(TENDER, "nama tanpa akun", "hps.1")),
    ],
)
def test_another_actors_duty_needs_a_recorded_reason(desk, actor, number, act):
    for caller in (desk, desk.acting_for(actor, " - "), desk.acting_for("auditor", "cuti")):
        with pytest.raises(ReasonRequiredError) as refused:
            act(caller)
        assert list(refused.value.actors) == [actor]
    assert [one.stored.revision for one in desk.packages()] == [1, 1]
    act(desk.acting_for(actor, "Surat kuasa 12"))
    change = desk.history(number)[0]
    assert (change.acting_for, change.reason) == (refused.value.actors[actor], "Surat kuasa 12")


def test_old_rights_hold_until_the_switch_and_undoing_is_an_answer(desk):
    desk.accounts.separate_duties("administrator", False)
    desk.as_account("pokja-lain").answer(DISPUTE, "pokja-lain", "keputusan_pa", "menerima")
    desk.reconsider(DISPUTE, "pokja", "keputusan_pa", 1, "tender-ulang")
    desk.accounts.separate_duties("administrator")
    with pytest.raises(ReasonRequiredError):
        desk.undo(DISPUTE, "pokja")
    assert [one.enabled for one in desk.accounts.list_switches()] == [True, False, True]


@pytest.mark.lama
def test_the_actors_take_a_tender_to_its_end_without_any_reason(desk):
    package, policy = desk.package(TENDER), load_policy(desk.office())
    issuers = {}
    for paper in package.produced:
        actors = Duties(policy, package).find_issuers(paper) or ("pokja",)
        who = issuers[paper] = next(name for name, role in policy.peran.items() if actors[0] in role.pelaku)
        desk.as_account(who).issue(TENDER, who, paper)
    wanted = {"sk-pokja": "ukpbj", "sppbj": "ppk", "ba-penetapan-pemenang": "pokja", "jawaban-sanggah": "pokja"}
    assert wanted.items() <= issuers.items()
    assert not any(change.acting_for for change in desk.history(TENDER))
    inspector = desk.as_account("pjphp-pphp")
    assert "penawaran" not in inspector.package(TENDER).withheld
    names = {one.name for one in inspector.list_issued(TENDER)}
    assert names >= {"kontrak", "pengumuman-pemenang", "ba-periksa-administratif"}
    assert names.isdisjoint({"hps", "ba-evaluasi"})


def test_the_pa_determines_the_winner_above_the_threshold(desk):
    desk.fill(TENDER, "ppk", {"paket.pagu": 100_000_000_001})
    with pytest.raises(ReasonRequiredError, match="tugas PA/KPA"):
        desk.issue(TENDER, "pokja", "ba-penetapan-pemenang")


def test_a_returned_package_is_issued_only_with_a_reason(desk):
    desk.sign(TENDER, "hukum", desk.review(TENDER).seal, agreed=False, note="Harga 512.000.000 terlalu tinggi")
    (question,) = refuse(lambda: desk.issue(TENDER, "ppk", "hps"))
    assert "dikembalikan hukum" in question.message
    desk.fill(TENDER, "ppk", plan_answers([question], "Sudah disurvei ulang"))
    desk.issue(TENDER, "ppk", "hps")
    reason = desk.history(TENDER)[0].reason
    assert "dikembalikan hukum" in reason
    assert reason.endswith("Alasan: Sudah disurvei ulang")


def test_secrets_stay_out_of_state_findings_history_and_errors(desk):
    desk.fill(TENDER, "ppk", {"isian.hps.rincian[1].jumlah": 7, "paket.hps": 2_390_000_000})
    assert SECRETS.search(desk.package(TENDER).result.to_json())
    reader = desk.as_account("ukpbj")
    assert not SECRETS.search(json.dumps(reader.package(TENDER).to_dict()) + repr(reader.history(TENDER)))
    with pytest.raises(InputError, match="dirahasiakan") as blocked:
        reader.issue(TENDER, "ukpbj", "sk-pokja")
    desk.fill(TENDER, "ppk", {"isian.hps.rincian[1].harga_satuan": 5})
    with pytest.raises(StaleError) as stale:
        reader.fill(TENDER, "ukpbj", {}, seen=1)
    assert not SECRETS.search(f"{blocked.value} {stale.value.changes}")
    for values in ({"isian.hps.rincian[1].harga_satuan": 5}, {"isian.hps": None}):
        with pytest.raises(NotAllowedError, match="dirahasiakan"):
            reader.acting_for("ppk", "cuti").fill(TENDER, "ukpbj", values)
    assert not SECRETS.search(repr(reader.fill(TENDER, "ukpbj", {"isian.sk-pokja.nomor": "1"}).stored))
    assert SECRETS.search(repr(desk.package(TENDER).stored))


def test_a_hidden_value_is_no_finding_and_no_blank(desk):
    whole, seen = desk.package(TENDER), desk.as_account("ukpbj").package(TENDER)
    assert [one.id for one in seen.result.pemeriksaan] == [one.id for one in whole.result.pemeriksaan]
    for redacted, paper in zip(seen.to_dict()["naskah"], whole.to_dict()["naskah"], strict=True):
        warned = [{warning["kode"] for warning in described.pop("peringatan", ())} for described in (redacted, paper)]
        assert redacted == paper
        assert warned[0] <= warned[1]


def test_an_issued_paper_that_prints_a_secret_is_withheld(desk):
    (desk.office().folder / "wewenang.yaml").write_text(
        "rahasia: {rincian-hps: {naskah: [], tempat: [isian.hps.rincian]}}"
    )
    assert desk.as_account("ukpbj").download(TENDER, "hps") != desk.download(TENDER, "hps")
    desk.issue(TENDER, "ppk", "hps")
    with pytest.raises(NotAllowedError):
        desk.as_account("ukpbj").download(TENDER, "hps")


def test_assignment_moves_a_package_between_groups(desk):
    with pytest.raises(NotAllowedError):
        desk.assign_group(DISPUTE, "pokja-lain", OTHER_GROUP)
    desk.assign_group(DISPUTE, "administrator", OTHER_GROUP.lower())
    listed = {who: [one.id for one in desk.as_account(who).search().kasus] for who in ("pokja", "pokja-lain", "ppk")}
    assert listed == {"pokja": [TENDER], "pokja-lain": [DISPUTE], "ppk": [DISPUTE, TENDER]}
    with pytest.raises(UnknownPackageError):
        desk.as_account("pokja").history(DISPUTE)


def test_a_role_counts_only_in_its_own_packages(desk):
    desk.accounts.add("dua", "dua", PASSWORD, ["pa-kpa", "pokja"], groups=[GROUP])
    with pytest.raises(ReasonRequiredError):
        desk.as_account("dua").answer(DISPUTE, "pa-kpa", "keputusan_pa", "menerima")
    with pytest.raises(NotAllowedError, match="bukan milik"):
        desk.begin(NEW, "ppk-lain")


def test_a_copy_is_unassigned_and_needs_no_reason(desk):
    assert "kelompok_kerja" not in desk.as_account("ppk").copy(TENDER, "ppk", "Lagi").stored.file["paket"]
    with pytest.raises(UnknownPackageError):
        desk.copy(TENDER, "ppk-lain", "Salinan")


def test_an_office_adds_an_actor_by_data(desk):
    manual = (Path(__file__).parents[3] / "docs/kantor/mengatur.md").read_text("utf-8")
    example = re.search(r"(?s)test_duties.py -->\n```yaml\n(.*?)```", manual)[1]
    (desk.office().folder / "wewenang.yaml").write_text(example)
    desk.accounts.add("kasir", "kasir", PASSWORD, ["kasir"], [UNIT])
    with pytest.raises(ReasonRequiredError, match="tugas Kasir"):
        desk.fill(DISPUTE, "ppk", {"isian.ba-pembayaran": {}})
    assert "rincian HPS" in desk.fill(DISPUTE, "kasir", {"isian.ba-pembayaran": {}}).withheld
    assert "rincian HPS" not in desk.as_account("ukpbj").package(DISPUTE).withheld


def test_the_shipped_policy_gives_every_question_and_extra_paper_to_a_role(desk):
    policy, office = load_policy(desk.office()), desk.office()
    held = {actor for role in policy.peran.values() for actor in role.pelaku}
    duties, regulations = Duties(policy, desk.package(DISPUTE)), office.engine.regulations.values()
    facts = {name for rules in regulations for name in rules.fakta if "." not in name}
    assert [name for name in facts if held.isdisjoint(duties.find_editors(f"fakta.{name}"))] == []
    of_rows = {paper.id for rules in regulations for row in rules.rows() for paper in row.dokumen}
    papers = office.templates.fields.papers.keys()
    assert papers - of_rows <= policy.naskah.keys() <= papers
    assert {actor for actors in (*policy.naskah.values(), *policy.tempat.values()) for actor in actors} <= held
