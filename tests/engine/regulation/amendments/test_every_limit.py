"""A limit is written once: checks, decisions, proposals and papers all follow a change to it."""

import random
import re
from functools import cache

import pytest

from pbj_rules import Office, with_values
from pbj_rules.cli.main import main
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import cases_in, samples_directory
from pbj_rules.values.formatting import angka
from tests.documents.checks.packages import OFFICE, package
from tests.documents.reading_word import whole_text
from tests.documents.timeline.cases import load
from tests.engine.regulation.amendments.limit_probes import APPEAL, LAW, LEAST, MOST, PROBES, QUICK, REFUSED, Period
from tests.support.internals import get_view
from tests.support.trials import subset
from tests.support.yaml_files import dump_yaml

RULES = get_parts(OFFICE).library[LAW]
PARAMETERS = RULES.parameter
DECIDING = [parameter.id for parameter in RULES.list_deciding_parameters()]
DEADLINES = {name: deadline for name, deadline in RULES.tenggat.items() if deadline.lama}
TEMPLATES = samples_directory().with_name("doc_templates")
LIMIT = re.compile(r"(?<![\w.,/-])\d+(?: \([a-z ]+\))? (?:hari|bulan|tahun)\b|\b\d+[%‰]|\b\d/1000|Rp\d")

OWN_TERM = "a term of our own contract, not of the law"
EXEMPT = {  # the words of a template or a message that keep their number
    "28 (dua puluh delapan) hari berturut-turut": OWN_TERM,
    "28 (dua puluh delapan) hari setelah": OWN_TERM,
    "30 (tiga puluh) hari se": OWN_TERM,
    "syarat_swakelola": "our own terms; the periods of the law are for contracts with a supplier",
    "MUTUAL CHECK 0%": "the name of an inspection",
    "nilai-kinerja-salah-hitung": "its 1% only divides by a hundred",
    "100%": "the whole",
    "pajak-": "tax",
    "tarif-umkm-tidak-berlaku": "tax",
    "50% (kontrak Rp50 juta sampai Rp200 juta) atau 30% (sampai Rp2,5 miliar)": "what PP 7/2021 says",
    "yang berlaku 1/1000 (satu permil)": "said only while the parameter is 1",
    "bobot teknisnya bukan 80%": "the weight that we propose, not the limit",
}
PRINTED = {  # a sample and a paper that print the parameter
    "umur_hps_hari": ("barang", "hps"),
    "masa_sanggah_banding_hari": (APPEAL, "jawaban-sanggah"),
    "jaminan_sanggah_banding_persen": (APPEAL, "jawaban-sanggah"),
    "denda_harian_permil": ("kontrak-sampai-pembayaran", "perhitungan-denda"),
    "jeda_pemutusan_hari": ("kontrak-diputus", "pemutusan-kontrak"),
    "besar_retensi_persen": ("jalan", "kontrak"),
    "pencairan_jaminan_hari": ("jalan", "kontrak"),
    "pengembalian_jaminan_hari": ("jalan", "kontrak"),
    "tambahan_kontrak_persen": ("jalan", "kontrak"),
    "pemberian_kesempatan_hari": ("jalan", "kontrak"),
    "pemberitahuan_kahar_hari": ("jalan", "kontrak"),
    "kritis_batas_periode_persen": ("jalan", "kontrak"),
    "kritis_periode_pertama_persen": ("jalan", "kontrak"),
    "kritis_periode_kedua_persen": ("jalan", "kontrak"),
    "kegagalan_bangunan_tahun": ("jalan", "kontrak"),
}
HEADCOUNTS = {  # a sample, its check, the last limit that it keeps, and the first that it breaks
    "pokja_terkecil_orang": ("barang", "pokja-tidak-gasal", 3, 4),
    "tenaga_ahli_swakelola_persen": ("swakelola-tipe-i-lengkap", "swakelola-tenaga-ahli-melampaui", 50, 49),
}
PERIODS = [name for name, probe in PROBES.items() if isinstance(probe, Period)]


def each(names, count):
    """Run a test for every name in the trials, and for a seeded few in CI."""
    names = sorted(names)
    return pytest.mark.parametrize("name", subset(names, random.Random(75).sample(names, count)))


def open_office(folder, file, rules):
    assert main(["init", str(folder)]) == 0
    (folder / "aturan").mkdir(exist_ok=True)
    (folder / "aturan" / file).write_text(dump_yaml(rules), encoding="utf-8")
    return Office.open(folder)


def set_limit(case, name, number):
    return with_values(case, {f"parameter.{name}": number})


def find(check, case, office=OFFICE):
    """Return what one check finds, also where another finding tells of the same problem."""
    view = get_view(office.prepare(case))
    return [finding for finding in view.findings if finding.id == check]


def count_mentions(number, text):
    written = re.escape(angka(number))
    return len(re.findall(rf"(?<![\w.,/-]){written}(?:[%‰]|/1000| \(| hari| bulan)|Rp{written}(?!\.?\d)", text))


def list_scheduled_cases():
    """Return cases under national law whose dates are proposed."""
    values = {"isian": {"jadwal": {}}}
    samples = ("tender-menurut-pedoman", "pedoman-perselisihan-diputus-menerima", APPEAL, REFUSED)
    cases = [package(sample) | values for sample in samples]
    cases.append(with_values(package(QUICK) | values, {"paket.jenis": "konstruksi"}))
    cases.append(
        with_values(cases[0], {"fakta.metode_kualifikasi": "pascakualifikasi", "fakta.perubahan_dokumen": ["lainnya"]})
    )
    return [*cases, load("silent-pa") | values]


def find_end(office, case, deadline):
    for stage in office.schedule(case).tahap:
        for limit in stage.tenggat:
            if limit.id == deadline:
                return limit.selesai
    return None


@cache
def list_decided_samples():
    cases = [OFFICE.engine.read(file) for file in cases_in(samples_directory())]
    return [(case.to_dict(), OFFICE.engine.evaluate(case).keputusan) for case in cases]


def test_every_parameter_and_deadline_is_tried():
    scheduled = {deadline.parameter for deadline in DEADLINES.values()}
    assert {*PROBES, *PRINTED, *HEADCOUNTS, *DECIDING, *scheduled} == set(PARAMETERS)


@each(PROBES, 10)
def test_a_check_turns_at_the_new_limit(name):
    probe, old = PROBES[name], PARAMETERS[name].nilai
    for new in {old + 4, max(old - 2, 1)} - {old}:
        assert not find(probe.check, set_limit(probe.build(new), name, new))
        findings = find(probe.check, set_limit(probe.build(new + probe.step), name, new))
        assert findings
        if new > old:  # else the case's own distance can be the old number
            assert not count_mentions(old, findings[0].pesan)


@each(HEADCOUNTS, 1)
def test_a_check_of_people_turns_at_the_new_limit(name):
    sample, check, kept, broken = HEADCOUNTS[name]
    assert not find(check, set_limit(package(sample), name, kept))
    assert str(broken) in find(check, set_limit(package(sample), name, broken))[0].pesan


@pytest.mark.lama
@pytest.mark.parametrize("name", DECIDING)
def test_a_decision_follows_the_new_limit(name):
    parameter = PARAMETERS[name]
    for case, decisions in list_decided_samples():
        if not any(name in decision.parameter for decision in decisions):
            continue
        for new in (parameter.minimum, parameter.nilai * 10):
            changed = OFFICE.engine.evaluate(set_limit(case, name, new)).keputusan
            if [(one.nilai, one.hasil) for one in changed] != [(one.nilai, one.hasil) for one in decisions]:
                return
    pytest.fail("no sample is decided differently")


@each(PERIODS, 2)
def test_proposals_keep_a_stricter_period(name):
    probe = PROBES[name]
    new = PARAMETERS[name].nilai + 9 if probe.step == LEAST else 2
    for case in list_scheduled_cases():
        assert not find(probe.check, set_limit(case, name, new)), case["kasus"]


@each(PRINTED, 3)
def test_a_paper_prints_the_new_number_in_place_of_the_old(name):
    sample, paper = PRINTED[name]
    old, new = PARAMETERS[name].nilai, 17
    before = whole_text(OFFICE.prepare(package(sample)).render([paper])[0].content)
    after = whole_text(OFFICE.prepare(set_limit(package(sample), name, new)).render([paper])[0].content)
    gained = count_mentions(new, after) - count_mentions(new, before)
    assert gained == count_mentions(old, before) - count_mentions(old, after) > 0


@pytest.mark.lama
@pytest.mark.parametrize("name", ["masa_sanggah_hari", "jeda_pemutusan_hari", "tambahan_kontrak_persen"])
def test_an_office_sets_a_parameter_as_a_case_does(name, tmp_path):
    probe = PROBES[name]
    office = open_office(tmp_path / "kantor", "parameter.yaml", {"parameter": [{"id": name, "nilai": 17}]})
    assert not find(probe.check, probe.build(17), office)
    assert find(probe.check, probe.build(17 + probe.step), office)
    if name in PRINTED:
        sample, paper = PRINTED[name]
        assert "(tujuh belas" in whole_text(office.prepare(package(sample)).render([paper])[0].content)


@each(DEADLINES, 3)
def test_a_deadline_follows_its_parameter(name):
    deadline = DEADLINES[name]
    case = next(case for case in list_scheduled_cases() if find_end(OFFICE, case, name))
    longer = set_limit(case, deadline.parameter, deadline.lama + 9)
    assert find_end(OFFICE, longer, name) > find_end(OFFICE, case, name)


def assert_law_still_holds(office, deadline):
    probe = PROBES[deadline.parameter]
    unlawful = probe.build(deadline.lama + probe.step) | {"regulasi": LAW}
    levels = {finding.tingkat for finding in find(probe.check, unlawful)}
    assert levels
    assert levels <= {finding.tingkat for finding in find(probe.check, unlawful, office)}


@each(DEADLINES, 1)
def test_a_stricter_deadline_moves_proposals_and_only_warns(name, tmp_path):
    deadline = DEADLINES[name]
    step = MOST if deadline.batas == "paling-lambat" else LEAST
    days = deadline.lama // 3 if step == MOST else deadline.lama + 9
    office = open_office(tmp_path / "kantor", "waktu.yaml", {"tenggat": [{"id": name, "lama": days}]})
    case = next(case for case in list_scheduled_cases() if find_end(OFFICE, case, name))
    assert find_end(office, case, name) != find_end(OFFICE, case, name)
    probe = PROBES.get(deadline.parameter)
    if probe is None:  # only the schedule reads it
        return
    assert not find(probe.check, case, office)
    assert_law_still_holds(office, deadline)
    if probe.step == step:  # else the check binds the other party, who must wait or answer in that time
        assert not find(probe.check, probe.build(days) | {"regulasi": LAW}, office)
        findings = find(probe.check, probe.build(days + step) | {"regulasi": LAW}, office)
        assert {finding.tingkat for finding in findings} == {"periksa"}


@pytest.mark.lama
def test_laxer_deadlines_weaken_no_check(tmp_path):
    entries = [{"id": name, "lama": 60 if one.batas == "paling-lambat" else 1} for name, one in DEADLINES.items()]
    office = open_office(tmp_path / "kantor", "waktu.yaml", {"tenggat": entries})
    for deadline in DEADLINES.values():
        if deadline.parameter in PROBES:
            assert_law_still_holds(office, deadline)


def list_findings():
    for law in get_parts(OFFICE).library.values():
        for check in law.pemeriksaan.values():
            for finding in check.temuan:
                yield check.id, finding


def test_no_template_or_message_holds_a_limit_of_its_own():
    texts = {(check, finding.pesan) for check, finding in list_findings()}
    texts.update((file.stem, whole_text(file.read_bytes())) for file in TEMPLATES.rglob("*.docx"))
    texts.update((name, fact.pertanyaan) for name, fact in RULES.fakta.items())
    exempt = re.compile("|".join(map(re.escape, EXEMPT)))
    used, literals = set(), []
    for name, text in texts:
        used.update(exempt.findall(f"{name} {text}"))
        if not exempt.match(name):
            literals += [(name, number) for number in LIMIT.findall(exempt.sub("", text))]
    assert not literals
    assert used == set(EXEMPT)


def test_no_check_or_spacing_counts_days_against_a_literal():
    for check, finding in list_findings():
        spans = [name for name, term in finding.nilai.items() if term.startswith("hari ")]
        days = "|".join([r"sampai \S+", r"\S*hari\w*", *spans])
        assert not re.search(rf"(?:{days})(?: \+ \d+)?\s+[<>!=]+ (?![01]\b)\d", finding.bila), check
    for check, spacings in get_parts(OFFICE).checks(RULES)._read.spacings.items():
        for spacing in spacings:
            assert {spacing.least, spacing.most} <= {None, 0, 1, *PARAMETERS}, check
