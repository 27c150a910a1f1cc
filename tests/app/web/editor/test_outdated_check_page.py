"""A check page whose package its own reader has changed since."""

from tests.app.packages_in_work import WHO, read_words
from tests.app.web.forms import open_form, save
from tests.support.reviewer import load_short_case


def test_an_edit_in_another_tab_is_shown_before_it_issues(desk, program):
    desk.begin(load_short_case(), WHO)
    checked = open_form(program, "hps").check()
    assert checked.has("periksa")
    save(open_form(program, "hps", place="paket.pagu"), {"paket.pagu": "2.450.000.000"})
    again = checked.send()
    assert "terbit" not in [paper.keadaan for paper in desk.package(1).papers]
    assert "isian berubah sejak halaman ini dibuka" in again.text
    assert "2.450.000.000" in again.text
    assert again.post("terbitkan").has("terbit")
    assert "2.450.000.000" in read_words(desk, 1, "hps")
