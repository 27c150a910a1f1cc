"""A package's page has one list of work, and leads to few other places."""

from lxml.html import fromstring

from tests.app.packages_in_work import WHO
from tests.app.web.pages import words_of

CASE = {"kasus": "uji", "sop": "prakualifikasi", "tanggal": "2020-04-01", "fakta": {"jumlah_peserta": 5}}


def test_papers_precede_their_question_and_the_next_task_is_first(desk, program):
    desk.begin(CASE, WHO)
    page = fromstring(program.get("/paket/1").text)
    first, *others = page.xpath("//*[@id='pekerjaan']/ol/li")
    assert set(first.classes) == {"tugas-naskah", "berikut"}
    assert first.xpath(".//a[contains(@class, 'utama')]/@href") == ["/paket/1/tahap"]
    assert [one for one in others if "berikut" in one.classes] == []
    assert others[-1].xpath(".//h3/@id") == ["pertanyaan"]
    assert page.xpath("//details[@id='diputuskan'][not(@open)]//li")
    assert page.xpath("//*[@class='naskah-paket']/details[@open]") == []


def test_four_menus_and_five_links_lead_to_what_the_old_addresses_show(desk, program):
    desk.begin(CASE, WHO)
    page = fromstring(program.get("/paket/1").text)
    assert page.xpath("//nav[@aria-label='Utama']/a/text()") == ["Paket", "Rekap", "Kantor", "Bantuan"]
    assert page.xpath("//*[@class='kepala-paket']//a/text()") == ["Jadwal", "Pejabat", "Berkas", "Hukum", "Riwayat"]
    parts = {"Hukum": {"hukum", "aturan", "tinjauan"}, "Berkas": {"terbit", "lampiran"}}
    for title, names in parts.items():
        for name in names:
            text = program.get(f"/paket/1/{name}").text
            assert words_of(text, "h1") == title
            assert names <= set(fromstring(text).xpath("//@id"))
    under_help = fromstring(program.get("/bantuan").text).xpath("//nav[@aria-label='Bantuan']/a/@href")
    for address in ("/peraturan", "/verifikasi"):
        assert address in under_help
        assert program.get(address).status_code == 200


def test_a_change_of_law_is_folded_unless_it_is_asked_for(desk, program):
    desk.begin(CASE, WHO)
    for query, is_open in (("", False), ("?ganti=1", True)):
        (change,) = fromstring(program.get(f"/paket/1/hukum{query}").text).xpath("//*[@id='hukum']/details")
        assert ("open" in change.attrib) == is_open
