"""The import grid as a browser sends it, and the tables to import."""

from pathlib import Path

from lxml import html

from pbj_rules.app.admin.importing import import_packages
from pbj_rules.runtime.jobs import ignore_progress

TABLES = Path(__file__).with_name("tables")
HPS = "/paket/1/impor?ke=isian.hps.rincian"


class Preview:
    """Sends the form as a browser would."""

    def __init__(self, client, table, address="/impor"):
        self.client, self.address = client, address
        content = table
        if isinstance(table, str):
            content = table.encode() if "\n" in table else next(TABLES.glob(f"{table}-*")).read_bytes()
        self._show(client.post(address, files={"berkas": ("tabel", content)}))

    def _show(self, answer):
        self.answer, self.tree = answer, html.fromstring(answer.text)
        self.text = " ".join(self.tree.text_content().split())

    def send(self, **values):
        form = {}
        for name, value in self.tree.xpath("//main//form")[0].form_values():
            form.setdefault(name, []).append(value or "")
        self._show(self.client.post(self.address, data=form | values))
        return self

    def tick(self, *lines):
        for line in lines:
            (box,) = self.tree.xpath(f"//input[@name='baris'][@value='0:{line}']")
            box.checked = not box.checked
        return self

    def list_questions(self):
        return self.tree.xpath("//fieldset[contains(@class, 'tanya-tabel')]/legend/text()")

    def answer_all(self, reply="terbaca"):
        for choice in self.tree.xpath(f"//fieldset[contains(@class, 'tanya-tabel')]//input[@value='{reply}']"):
            choice.checked = True
        return self

    def take(self, how="baru"):
        self.send(ambil=how)
        assert self.answer.history, self.text

    def list_ticked(self):
        rows = self.tree.xpath("//tbody/tr[.//input[@checked]]")
        return [[cell.text_content() for cell in row.findall("td")] for row in rows]


def list_packages(desk):
    with desk.office().store.reading() as kept:
        return [one.package for one in sorted(kept.cases.list_heads(), key=lambda one: one.id)]


def run_import(desk, name, **answers):
    content = next(TABLES.glob(f"{name}-*")).read_bytes()
    return import_packages(desk, content, "Sari", "semua", ignore_progress, **answers)
