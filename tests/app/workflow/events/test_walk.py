"""Whatever happens to a package, it can be finished, its papers in force agree, and its ledger adds up."""

import pytest

from pbj_rules import Office, with_values
from pbj_rules.values.formatting import rupiah
from tests.app.workflow.events.cases import PRICE
from tests.app.workflow.events.routes import split_name, with_position
from tests.app.workflow.events.walk import MonthlyWalk, TenderWalk, choose_walk, count_marks, flatten, read_day
from tests.documents.reading_word import whole_text
from tests.support.trials import subset

DAY = r"\d{1,2} (?:Jan|Feb|Mar|Apr|Mei|Jun|Jul|Agu|Sep|Okt|Nov|Des)[a-z]* 20\d\d"
PAYMENTS = ("kuitansi", "ba-pembayaran", "ba-uang-muka", "pembayaran-swakelola")
WITHOUT_STORE = Office.open()


@pytest.mark.parametrize("seed", subset(range(23), [0, 2]))
@pytest.mark.sample(2)
def test_a_walk_ends_with_papers_that_agree(desk, seed):
    walk = choose_walk(desk, seed)
    walk.run()
    copies = desk.list_issued(walk.package.id)
    assert {copy.paper.kode: copy.paper.content for copy in copies} == walk.issued
    in_force = [copy for copy in copies if not copy.superseded_by]
    from_file = Office(desk.office()).render(walk.package.file, final=True, only=[copy.name for copy in in_force])
    assert {paper.content for paper in from_file} == {copy.paper.content for copy in in_force}
    check_against_fresh_papers(walk, in_force)
    check_ledger(walk, in_force)
    if isinstance(walk, MonthlyWalk):
        check_accounts(walk, in_force)
    if isinstance(walk, TenderWalk):
        check_supplier(walk)


def check_against_fresh_papers(walk, in_force):
    """Each paper has the amounts, firms, dates and texts of one made afresh from what was known on its day."""
    case = walk.package.file
    values = {place.removesuffix(".nomor"): None for place in flatten(case) if place.endswith(".koreksi.nomor")}
    now = walk.package.now
    values |= {f"{now.place_of(*split_name(copy.name))}.tanggal": copy.day for copy in in_force}
    case = with_values(case, values)
    prepared = {}
    for copy in in_force:
        if copy.paper.id == "sppbj" and split_name(copy.name)[1] < walk.package.count("sppbj"):
            continue  # the next one revoked it
        changes = undo_later_events(case, copy.day) | recall_payments(walk, copy)
        if repr(changes) not in prepared:
            prepared[repr(changes)] = WITHOUT_STORE.prepare(with_values(case, changes))
        (fresh,) = prepared[repr(changes)].render([with_position(copy.name)])
        assert count_marks(copy.paper.content, case, DAY) == count_marks(fresh.content, case, DAY), copy.name
        for text in walk.replaced:
            assert text not in whole_text(copy.paper.content) or text in whole_text(fresh.content), copy.name


def undo_later_events(case, day):
    changes = {}
    for place, value in flatten(case).items():
        is_event = place.endswith(".keluar.tanggal") or place == "isian.adendum-kontrak[1].tanggal"
        if is_event and read_day(value) > day:
            changes[place.removesuffix(".tanggal")] = None
    return changes


def recall_payments(walk, copy):
    """Return the earlier payments as they stood when a payment's amount was last computed."""
    kind, position = split_name(copy.name)
    if kind != "ba-pembayaran" or not isinstance(walk, MonthlyWalk):
        return {}
    paid, then, own = {}, {}, None
    for paper in walk.package.binding.issued:
        if paper.letter.paper != kind:
            continue
        place = f"isian.{kind}[{paper.letter.production}]"
        amounts = [paper.values.get(f"{place}.{name}") for name in ("bruto", "dibayar_sebelumnya")]
        if paper.letter.production < position:
            paid[f"{place}.bruto"] = amounts[0]
            if paper.letter.corrects:  # only what a correction changed is made up later
                paid[f"{place}.koreksi"] = {"sebab": "Salah ketik"}
        elif paper.letter.production == position and amounts != own:
            then, own = dict(paid), amounts
    return then


def check_ledger(walk, in_force):
    """The recap counts each payment once. The months add up, or a finding names what the next one settles."""
    rows = []
    for year in {copy.day.year for copy in in_force}:
        rows += walk.desk.recap.read(year).pembayaran
    numbers = [copy.paper.nomor for copy in in_force if copy.paper.id in PAYMENTS]
    assert sorted(row.nomor for row in rows) == sorted(numbers)
    if not isinstance(walk, MonthlyWalk):
        return
    package = walk.package
    month = flatten(package.file)[PRICE]
    assert [row.bruto for row in rows] == package.list_gross()
    if difference := abs(len(rows) * month - sum(package.list_gross())):
        assert rupiah(difference).removesuffix(",00") in package.findings["selisih-sesudah-koreksi"]
    package.add("ba-pembayaran", "2026-05-04", tagihan="5/TAG")  # its draft proposes what settles them
    assert sum(package.list_gross()) == 4 * month


def check_accounts(walk, in_force):
    values = flatten(walk.package.file)
    changed = next(copy.day for copy in in_force if copy.paper.id == "adendum-kontrak")
    old = values["isian.kontrak.rekening.nomor"]
    new = next(value for place, value in values.items() if place.endswith(".rekening_baru.nomor"))
    for copy in in_force:
        if copy.paper.id == "ba-pembayaran":
            assert (new if copy.day >= changed else old) in whole_text(copy.paper.content), copy.name


def check_supplier(walk):
    package = walk.package
    supplier = package.file["penyedia"][package.result.pemenang.ke - 1]
    assert "keluar" not in supplier
    for name in (f"sppbj.{package.count('sppbj') or 1}", "kontrak"):
        assert supplier["nama"] in package.read(name)
        assert rupiah(supplier["penawaran"]["harga"]) in package.read(name)
