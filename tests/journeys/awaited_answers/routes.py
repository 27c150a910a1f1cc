"""The cases of these tests, and the page on which a person issues their papers."""

from pathlib import Path

from lxml.html import fromstring
from starlette.testclient import TestClient

from pbj_rules import with_values
from pbj_rules.runtime.resources import samples_directory
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.app.web.pages import words_of
from tests.support.yaml_files import load_yaml

WHO = "Staf"
AWARD, PAYMENT = "ba-penetapan-pemenang", "ba-pembayaran"
BEFORE_AWARD = ["pengumuman-tender", "bapp", "ba-evaluasi", "ba-klarifikasi-negosiasi", "bahp"]
CHOSEN = {"isian.belanja.jenis": "barang biasa"}


def load(name, values=None):
    """Return a file of ``inputs/``, or the sample ``folder/name``, with other values at some places."""
    folder = samples_directory() if "/" in name else Path(__file__).with_name("inputs")
    return with_values(load_yaml((folder / f"{name}.yaml").read_text("utf-8")), values or {})


def list_levels(result, check):
    return [one.tingkat for one in result.pemeriksaan if one.id == check]


def list_tasks(desk, number):
    (row,) = (one for one in desk.search().kasus if str(one.id) == str(number))
    return [task.jenis for task in row.pekerjaan]


class Page:
    """The pages of the first package."""

    def __init__(self, desk):
        self.client = TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})

    def read(self, path=""):
        return words_of(self.client.get(f"/paket/1{path}").text, "main")

    def read_doubts(self, paper):
        """A doubt that only quotes a finding points to it, so that finding is read too."""
        page = self._check(paper, {}).text
        doubts = words_of(page, "ragu")
        return f"{doubts} {words_of(page, 'temuan')}" if "Periksa lagi yang diragukan" in doubts else doubts

    def issue(self, paper, answer=None, **typed):
        """Send a paper's form and its check page as a browser would, and return whether it was issued.

        ``answer``: for the only question of the check page.
        """
        checked = fromstring(self._check(paper, typed).text)
        if not checked.xpath("//*[@id='periksa']"):
            return False
        answers = {}
        if answer is not None:
            (question,) = checked.xpath("//*[contains(@class, 'pertanyaan')]//@name")
            answers[question] = answer
        return bool(fromstring(self._send(checked, "", answers).text).xpath("//*[@id='terbit']"))

    def _check(self, paper, typed):
        """Type in a paper's form, and press its main button."""
        shown = fromstring(self.client.get(f"/paket/1/tahap?hanya={paper}").text)
        return self._send(shown, "periksa", typed)

    def _send(self, page, button_value, typed):
        (form,) = page.xpath("//form[.//button[@name='terbitkan']]")
        assert set(typed) <= set(form.inputs.keys())
        data = {"terbitkan": button_value}
        for name, value in form.form_values():
            data.setdefault(name, []).append((value or "").removeprefix("\n"))
        return self.client.post(form.action, data=data | typed)
