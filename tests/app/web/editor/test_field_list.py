"""Every field and table of every paper is reached from the page, starting from an empty package."""

import re
from urllib.parse import unquote

import lxml.html
import pytest

from pbj_rules import Office
from pbj_rules.app.editor.field_list import FieldList
from pbj_rules.app.editor.filling import Filling
from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.packages.places import entry_of
from pbj_rules.app.stage_forms.stage_screen import StageScreen
from pbj_rules.app.workflow.drafts import list_requestable
from pbj_rules.documents.fields.declared import BIDDERS
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.inputs.places import strip_indexes, values_at_places
from pbj_rules.runtime.resources import samples_directory
from tests.app.web.editor.forms import parse, submit
from tests.app.web.workflow.drafts import TYPED, WHO, begin
from tests.support.internals import get_view
from tests.support.trials import draw, scale, sizes

CONTRACT = "/paket/1/tahap?hanya=kontrak"

USUAL_PAPERS = ("hps", "surat-pesanan", "ba-pembayaran")


def list_leaves(place, entries):
    for entry in entries:
        if entry.name not in ("koreksi", "ubah_kata"):  # begun on an issued paper, or by a reviewer's remark
            inner = f"{place}.{entry.name}"
            yield from list_leaves(inner, entry.columns) if entry.columns else [inner]


def list_empty_cases(office):
    """Yield the samples' answers, without anything that is typed on papers."""
    for file in sorted(samples_directory().glob("*/*.yaml")):
        if file.name == "harapan.yaml" or "\nsop:" not in file.read_text():
            continue
        case = office.engine.read(file).to_dict()
        kept = ("jenis", "metode", "pagu", "bentuk_kontrak")
        about = {key: value for key, value in case.get("paket", {}).items() if key in kept}
        yield {key: case[key] for key in ("kasus", "sop", "regulasi", "tanggal", "fakta") if key in case} | {
            "paket": about
        }


def fill_everything(desk, client, number, address, wanted):
    """Start every table and type in every field that is still wanted. Return the places that were stored."""
    editor = parse(client.get(address))
    package = desk.package(number)
    offered = {place: entry_of(package, place) for place in editor.xpath("//@data-p")}
    assert [place for place, entry in offered.items() if entry is None or entry.columns] == [], address
    page = parse(client.get(editor.xpath("//a[.='Formulir']/@href")[0]))
    for link in set(editor.xpath("//a[contains(@href, '&p=')]/@href")):
        awaited = re.sub(r"\[1\]\.[\w.]+$", "", unquote(link.partition("#")[2]))
        assert awaited in page.xpath("//@id") or awaited in parse(client.get(link)).xpath("//@id"), link
    while rows := [
        row
        for row in page.xpath("//button[@name='tambah']/@value")
        if row.endswith("[1]") and any(one.startswith(f"{strip_indexes(row)}.") for one in wanted)
    ]:
        page = parse(submit(client, page, {"tambah": rows[0]}))
        assert page.xpath("//fieldset[@id=$row]", row=rows[0])
    # A number typed for a cited paper would add that paper, so each is filled in on its own page.
    own = page.xpath("//*[@id='isian-lain']/fieldset/@id")[0]
    mine = (f"{own}.", "penyedia", *(f"isian.{name}." for name in package.office.templates.fields.shared))

    def select_wanted(places):
        return [place for place in places if strip_indexes(place) in wanted and place.startswith(mine)]

    paper = address.rpartition("/")[2]
    computed = StageScreen.propose(desk, desk.package(number), [paper], "").preview.computed
    type_values(client, package, page, select_wanted(page.forms[-1].fields))
    for place in select_wanted(proposal.item.places[0] for proposal in computed):  # each has its input on request
        opened = parse(client.get(f"/paket/{number}/tahap", params={"hanya": paper, "p": place}))
        type_values(client, package, opened, [place])
    return {strip_indexes(place) for place, _ in values_at_places(desk.package(number).stored.file)}


def type_values(client, package, page, names):
    """Save a value in each of these inputs of a form."""
    entries = {name: entry_of(package, name) for name in names}
    values = {name: one.choices[0] if one.choices else TYPED.get(one.kind, "Contoh") for name, one in entries.items()}
    for name, entry in entries.items():
        choices = ("ya", "tidak") if entry.kind == "ya-tidak" else entry.choices
        if choices and page.forms[-1].fields[name] == values[name]:  # left as offered, it would stay a proposal
            values[name] = next(choice for choice in choices if choice != values[name])
    parse(submit(client, page, values))


@sizes("only", USUAL_PAPERS, scale((*USUAL_PAPERS, *draw(SHIPPED.files, 6)), None))
def test_every_field_and_table_of_every_paper_is_reached_from_an_empty_package(desk, program, only):
    office = desk.office()
    fields, papers = office.templates.fields, set(only or office.templates.files)
    wanted = {leaf for name in papers for leaf in list_leaves(f"isian.{name}", fields.entries_of(name))}
    for name in ["kontrak"] if only else fields.shared:
        wanted.update(list_leaves(f"isian.{name}", fields.shared[name].entries))
    for case in list_empty_cases(office):
        view = get_view(Office(office).prepare(case))
        decided = {one.id: one.nilai for one in office.engine.evaluate(case).keputusan}
        extras = {name for name in papers if fields.papers[name].extra and fields.papers[name].is_decided(decided)}
        made = {one.id for one in view.productions} & papers
        made |= {document.id for document in view.evaluated.dokumen} & fields.on_request & papers
        for paper in sorted(made | (extras if case["sop"] == "proses-utama" else set())):
            package = desk.begin(case | {"kasus": paper}, WHO)
            home = f"/paket/{package.id}"
            if paper not in {one.id for one in package.produced.values()}:
                offered = [*desk.drafts.list_addable(package.id), *list_requestable(package)]
                assert paper in [draft.id for draft in offered]
                program.post(f"{home}/pelengkap", data={"naskah": paper}, follow_redirects=False)
            wanted -= fill_everything(desk, program, package.id, f"{home}/naskah/{paper}", wanted)
            papers.remove(paper)
        if not papers:
            break
    assert (papers, wanted) == (set(), set())


def test_a_firm_is_filled_in_in_any_order(desk, program):
    begin(desk, anggaran_tersedia=True)
    clerk = Filling(desk, 1, "kontrak", WHO)
    for name, text in {"wakil.nama": "Ani", "alamat": "Jalan A", "npwp": TYPED["npwp"]}.items():
        assert "penyedia[1].nama" in clerk.type({f"penyedia[1].{name}": text}, {}).blanks
    parse(program.get("/paket/1"))
    desk.copy(1, WHO, "Salinan")
    assert "penyedia[1].nama" not in clerk.type({"penyedia[1].nama": "CV A"}, {}).blanks
    assert set(list_leaves("penyedia[1]", BIDDERS)) <= set(parse(program.get(CONTRACT)).forms[-1].fields)


def test_a_refused_form_keeps_what_was_typed(desk, program):
    begin(desk, anggaran_tersedia=True)
    page = parse(program.get(CONTRACT))
    refused = submit(program, page, {"isian.kontrak.nilai": "banyak", "paket.lokasi": "<Hulu>"})
    assert refused.status_code == 422
    assert lxml.html.fromstring(refused.text).forms[-1].fields["paket.lokasi"] == "<Hulu>"
    desk.fill(1, "Rekan", {"paket.lokasi": "Hilir"})
    stale = submit(program, page, {"isian.kontrak.nilai": "2 juta"})
    assert stale.status_code == 200  # edits of different fields merge
    case = desk.package(1).typed
    assert (case.paket["lokasi"], case.isian["kontrak"]["nilai"]) == ("Hilir", 2_000_000)


@pytest.mark.lama
def test_a_long_table_is_paged_and_a_double_click_changes_one_row(desk, program):
    begin(desk, anggaran_tersedia=True)
    table = "isian.kontrak.barang"
    desk.fill(1, WHO, {table: [{"uraian": str(at)} for at in range(1, 251)]})
    first = parse(program.get(CONTRACT))
    last = parse(submit(program, first, {"tambah": f"{table}[251]"}))
    assert submit(program, first, {"tambah": f"{table}[251]"}).status_code == 200
    for _ in range(2):
        submit(program, last, {"hapus": f"{table}[249]"})
    assert desk.package(1).stored.file["isian"]["kontrak"]["barang"][247:] == [{"uraian": "248"}, {"uraian": "250"}, {}]


def test_proposed_rows_stay_when_one_cell_is_changed(desk, program):
    begin(desk, anggaran_tersedia=True)
    rows = [{"uraian": name, "volume": "2,5 ton", "harga_satuan": 1000} for name in "AB"]
    desk.fill(1, WHO, {"paket.jenis": "barang", "isian.hps.rincian": rows})
    parse(submit(program, parse(program.get(CONTRACT)), {"isian.kontrak.barang[1].harga_satuan": "900"}))
    rows = FieldList(desk.package(1), "kontrak").by_place
    cells = [rows[f"isian.kontrak.barang[{at}].{name}"] for at in (1, 2) for name in ("uraian", "kuantitas")]
    assert [(one.text, one.proposal) for one in cells] == [("", "A"), ("", "2,50"), ("", "B"), ("", "2,50")]


def test_a_contract_paid_in_instalments_needs_their_table(desk):
    begin(desk, anggaran_tersedia=True)
    sheet = Sheet(desk.fill(1, WHO, {"isian.kontrak.cara_bayar": "termin"}), "kontrak")
    assert {"isian.kontrak.termin[1].tahapan", "isian.kontrak.termin[1].persen"} <= set(sheet.blanks)


@pytest.mark.parametrize("lead", [("", ""), ("1\t", "2\t")])
def test_cells_without_headings_go_to_the_visible_columns(desk, lead):
    facts = {"dokumen_lengkap": True, "metode_kualifikasi": "pascakualifikasi"}
    package = desk.begin({"kasus": "a", "sop": "persiapan-pemilihan", "tanggal": "2027-01-04", "fakta": facts}, WHO)
    paper = next(name for name in package.produced if name.startswith("jadwal"))
    cell = next(place for place in Sheet(package, paper).form.values if place.startswith("isian.") and "[1]." in place)
    text = "{}Pengumuman tender\t11/1/2027\t18/1/2027\tkalender\n{}Penjelasan\t14/1/2027\t14/1/2027\tkalender"
    sheet, _ = Filling(desk, 1, paper, WHO).paste(cell, text.format(*lead))
    row = cell.rpartition(".")[0]
    stored = [value for place, value in values_at_places(sheet.package.stored.file) if place.startswith(row)]
    assert stored == ["Pengumuman tender", "2027-01-11", "2027-01-18", "kalender"]
