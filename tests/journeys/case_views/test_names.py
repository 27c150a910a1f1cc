"""Public objects say what they are, and a wrong argument says what is wrong with it."""

import subprocess
import sys

import pytest

from pbj_rules import Desk, InputError, Offices, missing, why_not, with_values
from pbj_rules.office.model import get_parts
from tests.journeys.case_views.hosts import AWARD, EXAMPLE, TENDER, WHO, create_office

WRONG_CALLS = [
    "office.render(case, only=[1])",
    "office.prepare(case, issued='teks')",
    "office.prepare(case, issued=True)",
    "office.prepare(case, issued=prepared.render(['bapp'])[0])",
    "office.fields(['bapp'])",
    "prepared.context(['bapp'])",
    "prepared.render(True)",
    "office.prepare(case, numbers=7).render(final=True)",
    "office.prepare(case, numbers={'bapp': 7}).render(final=True)",
    "prepared.form(None)",
    "prepared.find_skipped(['bapp'])",
    "prepared.find_examples(['bapp'])",
    "prepared.verify(prepared.render(['bapp'])[0])",
    "office.prepare(prepared)",
    "with_values(prepared, {'paket.lokasi': 'Paringin'})",
]


@pytest.mark.parametrize("call", WRONG_CALLS)
def test_a_wrong_argument_is_refused(call):
    names = {"office": EXAMPLE, "case": TENDER, "prepared": EXAMPLE.prepare(TENDER), "with_values": with_values}
    with pytest.raises(InputError) as raised:
        eval(call, names)
    assert raised.value.problems[0].kode in ("argumen-salah", "bukan-kasus")


def test_the_papers_to_render_may_follow_the_case():
    assert [paper.id for paper in EXAMPLE.render(TENDER, ["bapp"])] == ["bapp"]


def test_public_objects_have_a_readable_repr(office):
    prepared, waiting = office.prepare(TENDER), {**TENDER, "fakta": {}}
    (draft,) = prepared.render([AWARD])
    folder = get_parts(office).folder
    desk = Desk.open(folder)
    short = [office, office.engine, Offices(folder.parent), desk, desk.begin(TENDER, WHO), prepared, draft]
    short += prepared.reference, prepared.reference.sheet(), prepared.review()[0], prepared.verify(draft.content)
    short += office.engine.questions(waiting)[0], missing(office, waiting), prepared.result.pemenang
    short += office.fields("bapp")[0], draft.peringatan[0]
    long = [prepared.typed, prepared.result, prepared.form(AWARD), office.schedule(TENDER)]
    long.append(why_not(office.engine, TENDER, "kuorum-penawaran=kurang"))
    assert [type(value) for value in short + long if " at 0x" in repr(value)] == []
    assert [type(value) for value in short if len(repr(value)) > 1000] == []


def test_completion_offers_no_internal_member():
    offered = set(dir(EXAMPLE.prepare(TENDER)))
    assert {"typed", "result", "render", "context"} <= offered
    assert not {"with_values", "issue"} & offered


def test_a_papers_fields_are_listed():
    assert "isian.bapp.waktu" in [field.isi for field in EXAMPLE.fields("bapp")]
    with pytest.raises(InputError, match="`bapp`"):
        EXAMPLE.fields("bappp")


def test_a_rule_on_the_hps_is_not_pointed_to_the_budget(tmp_path):
    (tmp_path / "aturan").mkdir()
    fact = "{id: besar, judul: Besar, tipe: ya-tidak, turunan: {jika: paket.hps > 500000000, kutipan: tender}}"
    (tmp_path / "aturan/fakta.yaml").write_text(f"fakta: [{fact}]", "utf-8")
    try:
        told = create_office(tmp_path).prepare(TENDER).result.status
    except InputError as error:
        told = str(error)
    assert "maksudnya `paket.pagu`" not in told


OWN_REPRESENTER = """
import decimal, yaml
yaml.SafeDumper.add_representer(decimal.Decimal, lambda dumper, value: dumper.represent_str(str(value)))
from pbj_rules import Engine
case = {"kasus": "c", "sop": "prakualifikasi", "tanggal": "2020-04-01", "fakta": {"jumlah_peserta": 5}}
print(yaml.safe_dump(Engine.default().evaluate(case).keputusan[0].fakta))
"""


def test_a_host_may_extend_yaml_before_the_import():
    assert "jumlah_peserta: 5" in subprocess.check_output([sys.executable, "-c", OWN_REPRESENTER], text=True)
