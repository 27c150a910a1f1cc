"""A purchase that does not say what kind of thing is bought is refused."""

from tests.app.web.places import KIND
from tests.app.web.workflow.purchases import FIRST, Screen, row
from tests.support.desk_fixtures import desk_for_purchases  # noqa: F401

REAMS = FIRST | {"tempelan": "", "aksi": "terbit"} | row("Kertas HVS", "50 rim", "55.500")


def test_a_post_without_the_kind_is_refused(client, desk):
    screen = Screen(client)
    for act in ("periksa", "terbit"):
        sent = screen.fields | REAMS
        del sent[KIND]
        screen.answer = client.post("/belanja", data=sent | {"aksi": act})
    assert (screen.answer.status_code, desk.packages()) == (422, ())
    assert "Apa yang dibeli" in screen.tree.get_element_by_id("ringkas").text_content()


def test_a_form_whose_kind_is_left_empty_is_refused(client, desk):
    screen = Screen(client)
    assert screen.tree.xpath("//select[@name=$name]", name=KIND)  # unlike radio buttons, it is always sent
    client.post("/belanja", data=screen.fields | REAMS | {KIND: ""})
    assert desk.packages() == ()
