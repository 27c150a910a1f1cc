"""The case on a sample page is one case: in its file, in its practice package and at its address."""

import json
import re

import pytest
import yaml
from attrs import evolve
from lxml.html import fromstring
from starlette.testclient import TestClient

from pbj_rules.app.gallery.scenarios import list_scenarios
from pbj_rules.cli.main import main
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.app.web.workflow.cards import list_edits, open_real_office
from tests.documents.reading_word import whole_text
from tests.support.desk_fixtures import JANUARY, connect_with_key
from tests.support.trials import subset

CARDS = subset(list(list_scenarios()), ["kuorum", "penetapan", "daftar-hitam", "masa-audit", "pengadaan-langsung"])
NAME = "penyedia[1].nama"


def open_card(client, card, values):
    response = client.get(f"/contoh/{card}", params=values)
    assert response.status_code == 200, response.text
    return fromstring(response.text)


def download_case(client, page, folder):
    (link,) = page.xpath("//a[contains(., 'YAML')]/@href")
    file = folder / "kasus.yaml"
    file.write_bytes(client.get(link).content)
    return file


def run_case(file, capsys, *flags):
    capsys.readouterr()
    assert main(["run", str(file), "--json", *map(str, flags)]) == 0
    return json.loads(capsys.readouterr().out)


def practise(client, page):
    form = page.get_element_by_id("latihan")
    opened = client.post(form.action, data=dict(form.form_values()))
    assert opened.status_code == 200, fromstring(opened.text).xpath("string(//main)")
    return client.get(f"/api/kasus/{opened.url.path.rpartition('/')[2]}").json()


def list_decisions(result):
    return [(decision["id"], decision["nilai"]) for decision in result["keputusan"]]


def check_verdict(card, page, result):
    """The page's headline is the one that the card has for the result's decision."""
    last = [value for decision, value in list_decisions(result) if decision in card.keputusan][-1]
    (verdict,) = [outcome["artinya"] for outcome in card.hasil if outcome["nilai"] == last]
    assert page.xpath("string(//*[@id='keputusan']/h2)").startswith(verdict.partition("{")[0])


def check_words(client, page, file, folder):
    """A draft has the page's words. Only its numbers wait for a register."""
    assert main(["run", str(file), "--out", str(folder)]) == 0
    for link in page.xpath("//a[starts-with(., 'Unduh Word')]/@href"):
        shown = client.get(link)
        name = re.search(r'filename="([^"]+)"', shown.headers["content-disposition"])[1]
        draft = (folder / name).read_bytes()
        lines = zip(whole_text(draft).splitlines(), whole_text(shown.content).splitlines(), strict=True)
        for drafted, printed in lines:
            parts = re.split(r"(?i)\[nomor[^]]*\]", drafted)
            assert re.fullmatch(r"\d+".join(map(re.escape, parts)), printed), name


@pytest.mark.parametrize("start", subset(["", "4 Januari 2027"], [""]))
@pytest.mark.parametrize("name", CARDS)
def test_page_file_and_package_decide_alike(desk, program, tmp_path, capsys, name, start):
    card = list_scenarios()[name]
    place, texts = list_edits(desk.office(), card)
    for number, text in enumerate(texts):
        page = open_card(program, name, {place: text} | ({"tanggal": start} if start else {}))
        if not page.xpath("//*[@id='keputusan']"):  # the law of that day asks something else first
            assert start
            continue
        file = download_case(program, page, tmp_path)
        result = run_case(file, capsys)
        check_verdict(card, page, result)
        assert list_decisions(practise(program, page)["hasil"]) == list_decisions(result)
        assert [warning for warning in result["peringatan"] if "tidak terpakai" in warning] == []
        check_words(program, page, file, tmp_path / str(number))
        shared = fromstring(program.get(page.get_element_by_id("alamat-kasus").get("href")).text)
        assert shared.xpath("string(//main)") == page.xpath("string(//main)")


def test_goods_of_135_miliar_stay_with_the_pa_in_the_package(program):
    page = open_card(program, "penetapan", {"paket.jenis": "barang", "paket.pagu": "135 miliar"})
    package = practise(program, page)
    assert (package["kasus"]["paket"]["jenis"], package["kasus"]["paket"]["pagu"]) == ("barang", 135 * 10**9)
    assert ("penetap-pemenang", "pa-kpa") in list_decisions(package["hasil"])


def test_two_practice_packages_of_one_card_are_both_issued(desk):
    program = connect_with_key(evolve(desk, now=lambda: JANUARY))
    page = open_card(program, "daftar-hitam", {})
    for _ in range(2):
        number = practise(program, page)["id"]
        issued = program.post(f"/api/kasus/{number}/naskah/hasil-daftar-hitam/terbit")
        assert issued.status_code == 200, issued.text


@pytest.mark.parametrize("text", ["ya", "null", "007", "1e3", "2020-01-01", "a: b # c", "{{ x }}", "*a", '"CV" \\ é'])
def test_typed_text_stays_text_in_the_file(desk, program, tmp_path, text):
    file = download_case(program, open_card(program, "daftar-hitam", {NAME: text}), tmp_path)
    assert yaml.safe_load(file.read_bytes())["penyedia"][0]["nama"] == text
    assert desk.office().engine.read(file).penyedia[0]["nama"] == text


def test_a_bad_value_opens_no_package_and_gives_no_file(desk, program):
    typed = {"fakta.jumlah_penawaran": "banyak"}
    for response in (
        program.post("/contoh/kuorum", data=typed),
        program.get("/contoh/kuorum", params=typed | {"unduh": "yaml"}),
    ):
        assert response.status_code == 422
        assert fromstring(response.text).xpath("//*[@aria-invalid]/@value") == ["banyak"]
    assert desk.packages() == ()


def test_an_office_under_national_law_runs_the_file_as_its_page_decided(tmp_path, capsys):
    desk = open_real_office(tmp_path / "kantor")
    client = TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})
    page = open_card(client, "kuorum", {"fakta.jumlah_penawaran": "2"})
    result = run_case(download_case(client, page, tmp_path), capsys, "--kantor", tmp_path / "kantor")
    check_verdict(list_scenarios()["kuorum"], page, result)
    assert not page.xpath("//*[@id='latihan']")
    assert client.post("/contoh/kuorum", data={"fakta.jumlah_penawaran": "2"}).status_code == 422


@pytest.mark.needs("Chromium")
def test_a_value_that_was_typed_but_not_tried_reaches_the_package(screen):
    screen.goto("/contoh/penetapan")
    screen.get_by_label("Pagu anggaran").fill("135 miliar")
    assert "135+miliar" in screen.get_by_role("link", name="Unduh berkas kasus").get_attribute("href")
    with screen.expect_navigation():
        screen.get_by_role("button", name="Berlatih").click()
    assert "Rp135.000.000.000" in screen.locator("main").inner_text()


@pytest.mark.parametrize("answer", ["tidak-sepakat", "tidak-menawar", "tidak-memenuhi-syarat"])
def test_a_failed_invitation_leaves_no_payment_in_the_file(program, tmp_path, capsys, answer):
    page = open_card(program, "pengadaan-langsung", {"fakta.hasil_penawaran": answer})
    file = download_case(program, page, tmp_path)
    assert "ba-pembayaran" not in yaml.safe_load(file.read_text("utf-8"))["isian"]
    assert [found["id"] for found in run_case(file, capsys)["pemeriksaan"] if found["tingkat"] == "salah"] == []


@pytest.mark.parametrize("day", range(1, 8))
def test_what_preceded_the_start_still_does_on_any_weekday(program, tmp_path, day):
    page = open_card(program, "penetapan", {"tanggal": f"{day} Februari 2027"})
    case = yaml.safe_load(download_case(program, page, tmp_path).read_text("utf-8"))
    assert case["isian"]["dok-pemilihan"]["tanggal"] <= case["isian"]["pengumuman-tender"]["tanggal"]
