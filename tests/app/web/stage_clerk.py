"""Fills in a few stage forms in the browser with given values, and counts clicks.

A whole package is the work of the clerk in `days/clerks.py`.
"""

from tests.app.web.clerk import TICK, Clerk
from tests.app.web.places import find_value

_BLANKS = "#kosong :is(input, select, textarea):not([name^='pihak:'], [name='tanpa_butir'])"


class StageClerk(Clerk):
    """Issues whatever the package has reached before answering its next question.

    ``values`` may hold a whole table as ``tempel:PLACE``. ``clicks`` counts links and buttons.
    ``refusals``: what each refusal said. ``checks`` counts the check pages; each must issue at the first press.
    """

    def __init__(self, page, values, answers):
        super().__init__(page, values, answers)
        self.clicks = self.checks = 0
        self.refusals = []
        self._sent = ""

    def follow(self, control):
        self.clicks += 1
        super().follow(control)

    def work(self, look=lambda: None):
        """``look`` is called on each form and check page, before it is sent."""
        for _ in range(40):
            if not self.take_step(look):
                return
        raise AssertionError(self.page.locator("main").inner_text())

    def take_step(self, look=lambda: None):
        """Do what the page offers next; return False if it offers nothing."""
        page = self.page
        if page.locator("#tahap").count() and not self._waits_for_answer():
            self.fill_stage()
            look()
            self.issue_stage(look)
        elif (link := page.get_by_role("link", name="Isi dan terbitkan bersama")).count():
            self.follow(link)
        elif page.locator("#pertanyaan").count():
            self.answer_question()
        else:
            return False
        return True

    def _waits_for_answer(self):
        """Return whether every paper of the form depends on the question above it."""
        can_issue = self.page.get_by_role("button", name="Periksa dan terbitkan").count()
        return not can_issue and self.page.locator("#pertanyaan").count()

    def fill_stage(self):
        page = self.page
        names = page.locator(_BLANKS).evaluate_all("fields => fields.map(field => field.name)")
        tables = [name.removeprefix("tempel:") for name in names if name.startswith("tempel:") and name in self.values]
        for name in dict.fromkeys(names):  # radio buttons share theirs
            is_table, is_pasted = name.startswith("tempel:"), name.startswith(tuple(f"{one}[" for one in tables))
            if not is_pasted and (text := self.values.get(name) if is_table else find_value(self.values, name)):
                self.enter(page.locator(f'[name="{name}"]').first, name, text)
        self.fill_results()

    def fill_results(self):
        """Pass each bidder that has no result, unless ``values`` says otherwise by exact place.

        A pattern in ``values`` fills only the cells that are demanded.
        """
        for field in self.page.locator("#hasil-peserta :is(input, select)").all():
            place = field.get_attribute("name")
            value = self.values.get(place, "ya" if place.endswith(".memenuhi") else "")
            if not value and field.get_attribute("aria-invalid"):
                value = find_value(self.values, place)
            if value and not field.evaluate("field => new FormData(field.form).get(field.name)"):
                self.enter(field, place, value)

    def issue_stage(self, look=lambda: None):
        """Send the form, and issue if that leads to the check page."""
        page = self.page
        sent = page.locator("#tahap").evaluate("form => new URLSearchParams(new FormData(form)).toString()")
        assert sent != self._sent, page.locator("main").inner_text()
        self._sent = sent
        self.follow(page.get_by_role("button", name="Periksa dan terbitkan"))
        self.refusals += page.get_by_role("alert").all_inner_texts()
        if page.locator("#periksa").count():
            self.checks += 1
            look()
            self._confirm()

    def _confirm(self):
        page = self.page
        papers = page.locator('[name="naskah"]').evaluate_all("fields => fields.map(field => field.value)")
        for box in page.locator(TICK).all():
            self.enter(box, box.get_attribute("name"), True)
        self.follow(page.get_by_role("button", name="Terbitkan bersama"))
        assert page.locator("#terbit").count(), page.locator("main").inner_text()
        self.issued += papers
