"""A paragraph or row that a reviewer adds prints where it was typed, and can be taken out again."""

from copy import deepcopy

import pytest
from lxml import html

from pbj_rules import InputError
from tests.app.records.paper_review.typing_in_word import WordDraft, list_paragraphs
from tests.app.records.paper_review.wordings import SPK
from tests.app.web.forms import load_sample
from tests.support.covering_samples import SAMPLES
from tests.support.staff import load_tender
from tests.support.trials import subset
from tests.support.yaml_files import load_yaml

# For each paper: where a paragraph is added after one, and beside which row a row with so many cells is added.
PLACES = {
    "kontrak": (
        {
            "preamble": "Penyedia menyatakan memiliki keahlian",
            "article": "Penyedia berhak menerima pembayaran",
            "list": "menghentikan pekerjaan tanpa persetujuan",
            "closing": "Demikian Kontrak ini",
        },
        {"Jabatan": 3, "Penyesuaian harga": 2},
    ),
    "spk": (
        {
            "preamble": "Pejabat Penandatangan Kontrak, yang bertindak",
            "article": "Syarat umum dalam lampiran",
            "list": "dinyatakan pailit",
            "closing": "Demikian SPK ini",
        },
        {"Satuan Kerja": 3},
    ),
    "sk-pokja": (
        {
            "preamble": "bahwa untuk melaksanakan persiapan",
            "list": "Undang-Undang Nomor 30 Tahun 2014",
            "dictum": "Dalam melaksanakan tugasnya",
            "closing": "Keputusan ini mulai berlaku",
            "copies": "Sekretaris Daerah Kabupaten Balangan",
        },
        {"Memperhatikan": 3, "KETIGA": 3, "Kode RUP": 3},
    ),
    "sppbj": (
        {"preamble": "Yth.", "article": "Dengan ini kami beritahukan", "closing": "Demikian", "copies": "Tembusan:"},
        {"Sifat": 3, "Kode RUP": 3},
    ),
    "bahp": (
        {"preamble": "Pada hari ini", "article": "B. Dasar", "list": "Dokumen Pemilihan Nomor", "closing": "Demikian"},
        {"Nama Paket": 3},
    ),
}
TRIED = [(paper, is_tracked) for paper in PLACES for is_tracked in (True, False)]
ARTICLE = ("Pasal 6", "Tenaga Kerja Lokal", "Penyedia mengutamakan tenaga kerja dari Kabupaten Balangan.")
DICTUM = "Kelompok Kerja melaporkan tugasnya setiap bulan."
SEQUENCE = "pasal-atau-diktum-tidak-berurutan"


@pytest.fixture
def tender(desk):
    desk.begin(load_tender(), "Staf")


def download(desk, paper, **options):
    return WordDraft(desk.download(1, paper, draft=True), **options)


def read_lines(desk, paper):
    return list_paragraphs(desk.download(1, paper, draft=True))


def upload(desk, draft):
    return desk.remarks.upload(1, "Sari", "draf.docx", draft.save())[1]


def accept_in_place(desk, draft):
    for point in upload(desk, draft):
        desk.remarks.accept(1, "Sari", point.id, only_here=True)


def show_point(client, paper, point):
    page = html.fromstring(client.get(f"/paket/1/tinjauan?hanya={paper}").text)
    return page.get_element_by_id(f"butir-{point.id}")


def read_state(shown):
    return shown.xpath("string(h3/span)")


def read_passage(shown):
    return [
        " ".join(line.text_content().split()) for line in shown.xpath("(div[@class='hasil-ubahan'])[1]//blockquote/p")
    ]


def press_main_button(client, shown):
    (button,) = shown.xpath(".//button[contains(@class, 'utama')]")
    answer = client.post(button.getparent().get("action"), data={button.get("name"): button.get("value")})
    assert answer.status_code == 200
    return html.fromstring(answer.text).get_element_by_id(shown.get("id"))


def accept_as_shown(client, desk, paper, point):
    """Press the page's main button, and hold the paper to what the page showed."""
    shown = show_point(client, paper, point)
    assert read_state(shown) == "Belum tercetak", point.remark
    passage = "".join("".join(read_passage(shown)).split())
    assert read_state(press_main_button(client, shown)) == "Sudah tercetak"
    assert passage
    assert passage in "".join("".join(read_lines(desk, paper)).split())


def add_everywhere(draft, paper):
    """Return the words that identify each paragraph and each row that was added."""
    paragraphs, rows = PLACES[paper]
    for kind, words in paragraphs.items():
        draft.enter(words, f"Sisipan peninjau di {kind}.")
    for number, (words, width) in enumerate(rows.items(), 1):
        draft.add_row(words, *["Catatan", ":"][: width - 1], f"Baris peninjau {number}", below=number % 2)
    return [f"peninjau di {kind}." for kind in paragraphs], [f"Baris peninjau {at}" for at in range(1, len(rows) + 1)]


@pytest.mark.parametrize(
    ("paper", "is_tracked"), subset(TRIED, [("kontrak", True), ("sk-pokja", True), ("sppbj", False)])
)
def test_an_insertion_prints_between_its_neighbours_until_it_is_deleted(desk, client, paper, is_tracked):
    desk.begin(load_sample(SPK) if paper == "spk" else load_tender(), "Staf")
    original = read_lines(desk, paper)
    draft, wanted = download(desk, paper, is_tracked=is_tracked), download(desk, paper, is_tracked=False)
    add_everywhere(wanted, paper)
    paragraphs, rows = add_everywhere(draft, paper)

    insertions = upload(desk, draft)
    for point in insertions:
        accept_as_shown(client, desk, paper, point)

    assert read_lines(desk, paper) == list_paragraphs(wanted.save())

    draft = download(desk, paper, is_tracked=is_tracked).strike(*paragraphs)
    for words in rows:
        draft.strike_row(words)
    for point in upload(desk, draft):
        accept_as_shown(client, desk, paper, point)

    assert read_lines(desk, paper) == original
    review = desk.review(1)
    assert not any(review.arrivals[point.id] for point in insertions)
    assert review.unapplied == []
    assert read_state(show_point(client, paper, insertions[0])) == "Diubah lagi oleh catatan lain"


@pytest.mark.parametrize("is_tracked", [True, False])
@pytest.mark.usefixtures("tender")
def test_a_basis_and_a_recipient_can_be_struck_but_not_a_dictum_with_values(desk, client, is_tracked):
    struck = ("Undang-Undang Nomor 30 Tahun 2014", "Sekretaris Daerah Kabupaten Balangan")
    draft = download(desk, "sk-pokja", is_tracked=is_tracked).strike(*struck).strike_row("KEEMPAT")
    basis, dictum, recipient = upload(desk, draft)
    for point in (basis, recipient):
        accept_as_shown(client, desk, "sk-pokja", point)
    assert not [line for line in read_lines(desk, "sk-pokja") if line.startswith(struck)]
    assert "sebuah nilai" in dictum.remark.keterangan
    assert read_state(show_point(client, "sk-pokja", dictum)) == "Belum tercetak"


@pytest.mark.usefixtures("tender")
def test_a_paragraph_is_not_deleted_by_a_change_of_its_value(desk):
    (point,) = upload(desk, download(desk, "sk-pokja").strike("Segala biaya yang timbul"))
    desk.fill(1, "Staf", {"paket.sumber_dana": "DAK Fisik"})
    assert "DAK Fisik" in " ".join(read_lines(desk, "sk-pokja"))
    assert desk.review(1).arrivals == {point.id: False}


@pytest.mark.usefixtures("tender")
def test_an_old_draft_does_not_delete_a_renamed_recipient(desk):
    old_draft = download(desk, "sk-pokja").strike("Sekretaris Daerah Kabupaten Balangan")
    accept_in_place(desk, download(desk, "sk-pokja").retype("Sekretaris Daerah Kabupaten Balangan", "Asisten Daerah"))
    (point,) = upload(desk, old_draft)
    assert desk.review(1).arrivals[point.id] is False
    with pytest.raises(InputError, match="sudah berubah sejak draf"):
        desk.remarks.accept(1, "Sari", point.id)


@pytest.mark.usefixtures("tender")
def test_the_items_of_another_list_keep_the_numbers_that_the_lawyer_saw(desk):
    draft = download(desk, "sk-pokja")
    numbering = draft.find("bahwa untuk melaksanakan persiapan").pPr.numPr
    draft.enter("Dalam melaksanakan tugasnya", "gudang;", "listrik.")
    for item in ("gudang;", "listrik."):
        added = next(found for found in draft.document.element.iter("{*}p") if item in "".join(found.itertext()))
        added.pPr.pStyle.addnext(deepcopy(numbering))
    accept_in_place(desk, draft)
    lines = read_lines(desk, "sk-pokja")
    assert lines[lines.index("d. gudang;") + 1] == "e. listrik."


@pytest.mark.usefixtures("tender")
def test_a_reference_to_a_renumbered_dictum_is_a_finding(desk):
    draft = download(desk, "sk-pokja")
    accept_in_place(desk, draft.retype(draft.find("KESATU"), "KEDUA"))
    (finding,) = list_sequence_findings(desk)
    assert "“diktum KESATU” masih dirujuk, padahal kini KEDUA" in finding


def list_sequence_findings(desk):
    return [finding.pesan for finding in desk.package(1).result.pemeriksaan if finding.id == SEQUENCE]


@pytest.mark.usefixtures("tender")
def test_a_new_ground_for_termination_stays_in_its_list_also_for_a_program(desk):
    ground = "mengalihkan seluruh pekerjaan kepada pihak lain."
    (point,) = upload(desk, download(desk, "kontrak").enter("menghentikan pekerjaan tanpa", f"h. {ground}"))
    desk.remarks.accept(1, "Staf", point.id)
    lines = read_lines(desk, "kontrak")
    assert lines[lines.index(ground) - 1].startswith("menghentikan pekerjaan tanpa")


@pytest.mark.parametrize(
    ("paper", "words", "is_offered"),
    [
        ("kontrak", "Penyedia berhak menerima pembayaran", True),
        ("kontrak", "Penyedia menyatakan memiliki keahlian", False),
        ("kontrak", "Demikian Kontrak ini", False),
        ("sk-pokja", "Dalam melaksanakan tugasnya", True),
        ("sk-pokja", "Sekretaris Daerah Kabupaten Balangan", False),
    ],
)
@pytest.mark.usefixtures("tender")
def test_only_its_place_makes_a_paragraph_an_additional_term(desk, paper, words, is_offered):
    for text in ("Kepala Bagian Hukum menerima laporannya.", "cukup jelas"):
        draft = download(desk, paper).enter(words, text)
        (remark,) = desk.remarks.read(1, "draf.docx", draft.save()).catatan
        assert (remark.adds_clause, bool(remark.ubah_kata)) == (is_offered, True)


@pytest.mark.usefixtures("tender")
def test_the_page_shows_an_additional_term_where_it_would_print(desk, client):
    (point,) = upload(desk, download(desk, "sk-pokja").enter("Dalam melaksanakan tugasnya", f"KELIMA: {DICTUM}"))
    second = show_point(client, "sk-pokja", point).xpath("div[@class='hasil-ubahan']")[1]
    assert f"KELIMA : {DICTUM}" in second.xpath(".//ins/text()")


@pytest.mark.parametrize("is_tracked", [True, False])
@pytest.mark.parametrize("only_here", [True, False])
@pytest.mark.usefixtures("tender")
def test_a_new_dictum_and_its_renumbering_are_one_edit(desk, only_here, is_tracked):
    draft = download(desk, "sk-pokja", is_tracked=is_tracked)
    label = draft.find("KELIMA")
    (point,) = upload(desk, draft.add_row(label, "KELIMA", ":", DICTUM).retype(label, "KEENAM"))
    desk.remarks.accept(1, "Staf", point.id, only_here=only_here)
    lines = read_lines(desk, "sk-pokja")
    assert lines[lines.index("KELIMA") :][:4] == ["KELIMA", ":", DICTUM, "KEENAM"]
    assert desk.review(1).arrivals == {point.id: True}
    assert list_sequence_findings(desk) == []


@pytest.mark.usefixtures("tender")
def test_articles_keep_the_numbers_that_the_lawyer_gave_them(desk):
    draft = download(desk, "kontrak")
    fourth, fifth = draft.find("Pasal 4"), draft.find("Pasal 5")
    draft.type_above(fourth, "Pasal 4", *ARTICLE[1:]).retype(fourth, "Pasal 5").retype(fifth, "Pasal 6")
    accept_in_place(desk, draft)
    lines = read_lines(desk, "kontrak")
    titles = [lines[lines.index(f"Pasal {number}") + 1] for number in (4, 5, 6)]
    assert titles == [ARTICLE[1], "Hak dan Kewajiban", "Masa Kontrak dan Pembayaran"]
    assert list_sequence_findings(desk) == []


@pytest.mark.usefixtures("tender")
def test_a_repeated_article_is_told_to_the_reviewer_and_the_signer(desk, client):
    (point,) = upload(desk, download(desk, "kontrak").type_above("Demikian Kontrak ini", *ARTICLE))
    desk.remarks.accept(1, "Staf", point.id)
    draft = download(desk, "kontrak")
    assert draft.find("Pasal 6").style == draft.find("Pasal 5").style
    assert list_sequence_findings(desk) == []

    desk.fill(1, "Staf", {"isian.kontrak.ketentuan_tambahan": ["Penyedia memasang papan nama proyek."]})

    for page in ("/paket/1/tinjauan?hanya=kontrak", "/paket/1/naskah/kontrak"):
        assert "Pasal 6 tercetak dua kali" in client.get(page).text


@pytest.mark.usefixtures("tender")
def test_a_deleted_article_leaves_a_finding(desk):
    article = (
        "Pasal 4",
        "Hak dan Kewajiban",
        "Pejabat Penandatangan Kontrak berhak mengawasi",
        "Penyedia berhak mener",
    )
    accept_in_place(desk, download(desk, "kontrak").strike(*article))
    (finding,) = list_sequence_findings(desk)
    assert "sesudah Pasal 3 tercetak Pasal 5" in finding


@pytest.mark.usefixtures("tender")
def test_what_is_inserted_in_a_draft_contract_reaches_the_contract(desk):
    desk.fill(1, "Staf", {"isian.rancangan-kontrak.diminta": True})
    draft = download(desk, "rancangan-kontrak").type_above("Demikian Kontrak ini", *ARTICLE)
    draft.add_row("Penyesuaian harga", "Bahasa", "Bahasa Indonesia")

    found, points = desk.remarks.upload(1, "Sari", "draf.docx", draft.save())
    for point in points:
        desk.remarks.accept(1, "Sari", point.id, only_here=True)

    assert "juga tercetak dalam kontraknya" in found.peringatan[0]
    lines = read_lines(desk, "kontrak")
    assert tuple(lines[lines.index("Pasal 6") :][:3]) == ARTICLE
    assert lines[lines.index("Bahasa Indonesia") + 1] == "Penyesuaian harga"


@pytest.mark.parametrize("label", ["Jaminan pelaksanaan", "Berdasarkan"])
@pytest.mark.usefixtures("tender")
def test_a_row_reaches_the_contract_though_its_neighbour_reads_otherwise_there(desk, label):
    desk.fill(1, "Staf", {"isian.rancangan-kontrak.diminta": True})
    draft = download(desk, "rancangan-kontrak")
    cell = draft.document.element.xpath(f".//w:tc[normalize-space() = '{label}']")[0]
    cells = ["Bentuk", ":"][: len(cell.getparent().tc_lst) - 1]
    accept_in_place(desk, draft.add_row(cell.p_lst[0], *cells, "Bank garansi", below=True))
    lines = read_lines(desk, "kontrak")
    assert label in lines[: lines.index("Bank garansi")][-5:]


@pytest.mark.parametrize("kind", ["paragraph", "row"])
@pytest.mark.parametrize("is_accepted_first", [True, False])
@pytest.mark.usefixtures("tender")
def test_going_on_in_the_same_file_prints_each_insertion_once(desk, client, kind, is_accepted_first):
    draft = download(desk, "kontrak", is_tracked=False)

    def insert(neighbour, text):
        if kind == "row":
            return upload(desk, draft.add_row(neighbour, "Catatan", text, below=True))
        return upload(desk, draft.enter(neighbour, text))

    (first,) = insert("Penyesuaian harga" if kind == "row" else "Penyedia berhak menerima pembayaran", "Sisipan satu.")
    if is_accepted_first:
        accept_as_shown(client, desk, "kontrak", first)
    (second,) = insert("Sisipan satu.", "Sisipan dua.")
    accept_as_shown(client, desk, "kontrak", second)
    if not is_accepted_first:
        desk.remarks.accept(1, "Sari", first.id, only_here=True)

    assert read_lines(desk, "kontrak") == list_paragraphs(draft.save())
    assert desk.review(1).arrivals == {first.id: True, second.id: True}


@pytest.mark.usefixtures("tender")
def test_a_revised_insertion_warns_that_the_earlier_one_stays(desk, client):
    draft = download(desk, "kontrak", is_tracked=False).enter("Penyedia berhak menerima", "Garansi berlaku 12 bulan.")
    accept_in_place(desk, draft)
    draft.retype("Garansi berlaku 12 bulan.", "Garansi berlaku 24 bulan.")
    found, (point,) = desk.remarks.upload(1, "Sari", "draf.docx", draft.save())
    warning = "“Garansi berlaku 12 bulan.” disisipkan di tempat yang sama"
    assert warning in found.peringatan[0]
    assert warning in show_point(client, "kontrak", point).text_content()


@pytest.mark.parametrize(
    ("paper", "neighbour", "is_placed"),
    [("kontrak", "Penyedia berhak menerima", True), ("bahp", "Pada hari ini", False)],
)
@pytest.mark.usefixtures("tender")
def test_the_word_for_a_verdict_is_an_ordinary_word_in_a_contracts_new_term(desk, paper, neighbour, is_placed):
    (point,) = upload(desk, download(desk, paper).enter(neighbour, "Hak garansi gugur bila segel dibuka."))
    assert bool(point.remark.ubah_kata) == is_placed


@pytest.mark.usefixtures("tender")
def test_a_ground_for_termination_that_names_the_blacklist_can_be_struck(desk, client):
    (point,) = upload(desk, download(desk, "kontrak").strike("dinyatakan pailit"))
    accept_as_shown(client, desk, "kontrak", point)


@pytest.mark.parametrize("page", ["naskah/sk-pokja/tinjau", "tinjauan?hanya=sk-pokja"])
@pytest.mark.usefixtures("tender")
def test_the_downloaded_draft_says_why_it_exists_and_comes_back_with_only_what_was_typed(desk, client, page):
    (link,) = html.fromstring(client.get(f"/paket/1/{page}").text).xpath("//a[contains(., 'dikomentari')]/@href")
    draft = WordDraft(client.get(link).content)
    assert "baris" in next(iter(draft.document.comments)).text
    assert list_paragraphs(draft.save()) == read_lines(desk, "sk-pokja")

    (point,) = upload(desk, draft.enter("Dalam melaksanakan tugasnya", DICTUM))

    accept_as_shown(client, desk, "sk-pokja", point)


@pytest.mark.usefixtures("tender")
def test_an_upload_names_the_papers_that_compute_by_an_edited_term(desk):
    draft = download(desk, "kontrak").enter("Penyedia berhak menerima pembayaran", "Denda paling tinggi lima persen.")
    found, _ = desk.remarks.upload(1, "Sari", "draf.docx", draft.save())
    assert "pengenaan denda keterlambatan" in found.peringatan[0]


@pytest.mark.usefixtures("tender")
def test_a_row_of_a_filled_table_is_left_to_its_form(desk):
    (point,) = upload(desk, download(desk, "sk-pokja").add_row("Nama Anggota Pokja Satu", "4.", "Nama Anggota Baru"))
    assert not point.remark.ubah_kata
    assert "tambahkan barisnya di isian naskah" in point.remark.keterangan
    assert desk.review(1).arrivals == {point.id: False}


def show_reason(client, paper):
    return html.fromstring(client.get(f"/paket/1/naskah/{paper}/tinjau").text).get_element_by_id("mengapa-ada")


@pytest.mark.usefixtures("tender")
def test_the_margin_says_why_a_paper_exists(desk, client):
    desk.fill(1, "Staf", {"isian.daftar-hadir.tanggal": "2020-03-02"})
    assert "staf memintanya" in show_reason(client, "daftar-hadir").text_content()
    assert show_reason(client, "sppbj").xpath(".//a[@class='rujukan']")


def test_the_margin_names_the_decision_that_calls_for_a_paper(desk, client):
    desk.begin(load_yaml(SAMPLES["naskah-perubahan-ditolak-ppk"].read_bytes()), "Staf")
    assert "Dibuat karena keputusan" in show_reason(client, "nota-pengembalian").text_content()


def test_the_page_of_the_general_terms_names_what_an_own_version_changes(client):
    warning = html.fromstring(client.get("/templat/syarat_umum").text).get_element_by_id("naskah-lain").text_content()
    assert "pemutusan kontrak" in warning.partition("Karena itu")[2].lower()
