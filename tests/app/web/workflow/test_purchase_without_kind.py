"""A form of release 0.3 does not say what kind of thing is bought."""

from tests.app.packages_in_work import read_words
from tests.app.web.places import KIND
from tests.app.web.workflow.purchases import FIRST, PAPERS, Screen, list_issued, row
from tests.support.desk_fixtures import desk_for_purchases  # noqa: F401

REAMS = FIRST | {"tempelan": "", "aksi": "terbit"} | row("Kertas HVS", "50 rim", "55.500")


def test_a_post_without_the_kind_issues_and_names_the_assumed_tax(client, desk):
    screen = Screen(client)
    for act in ("periksa", "terbit"):
        sent = screen.fields | REAMS
        del sent[KIND]
        screen.answer = client.post("/belanja", data=sent | {"aksi": act})
        warning = screen.text.partition("pajaknya dianggap")[2][:200]
        for words in ("barang biasa", "Rp275.000,00", "Rp37.500,00"):
            assert words in warning, screen.text
    assert list_issued(desk, 1) == PAPERS
    assert "Rp37.500,00" in read_words(desk, 1, "kuitansi")


def test_todays_form_still_asks(client, desk):
    screen = Screen(client)
    assert screen.tree.xpath("//select[@name=$name]", name=KIND)  # unlike radio buttons, it is always sent
    client.post("/belanja", data=screen.fields | REAMS | {KIND: ""})
    assert desk.packages() == ()
