"""Types given values into the papers of a small purchase in the browser, where scripts do the saving.

A whole package is the work of the clerk in `days/clerks.py`.
"""

from collections import Counter
from fnmatch import fnmatchcase

from playwright.sync_api import expect

from tests.app.web.places import KIND

TICK = ".pertanyaan input[type=checkbox]"
DATE_TICK = f"{TICK}[name^='alasan:tanggal-k']"
_CHANGE_TICK = f"{TICK}[name^='alasan:nilai-berubah-k']"
_ASKED = """#utama :is(
    select:invalid, input[name=nilai][value='']:not([placeholder^='Bila dikosongkan'], [placeholder='Isi bila berubah'])
)"""


class Clerk:
    """Fills in only what the page asks for, and fails on a question that the test did not foresee.

    ``values``: text by place (`isian.hps.rincian[1].uraian`); `*` matches anything, and the first match wins.
    The kind of spending is ordinary goods unless they name another.
    ``answers``: the option or text, by words of the question; a list answers repeated questions in turn.
    ``entered`` lists every value, clicked choices included; ``typed`` only those that were typed as text.
    """

    def __init__(self, page, values, answers):
        self.page, self.values, self.answers = page, {KIND: "barang biasa"} | values, answers
        self.entered, self.typed, self.issued = [], [], []
        self.package_url = ""
        self._asked = Counter()

    def begin(self, fields):
        """Fill in the new-package form by label; True ticks the option with that label."""
        self.page.goto("/baru")
        for label, value in fields.items():
            self.enter(self.page.get_by_label(label, exact=value is True).first, label, value)
        self.follow(self.page.get_by_role("button", name="Mulai"))
        self.package_url = self.page.url.partition("?")[0]

    def choose_method(self, method):
        self.enter(self.page.locator(f'input[name="metode"][value="{method}"]'), "metode", True)
        self.follow(self.page.get_by_role("button", name="Pakai metode ini"))

    def answer_questions(self):
        self.page.goto(self.package_url)
        while self.page.locator('form[action$="/jawaban"]').count():
            self.answer_question()
            if "/tahap" in self.page.url:  # a sitting's questions lead to its form
                self.page.goto(self.package_url)

    def answer_question(self):
        form, question = self.page.locator('form[action$="/jawaban"]'), self.page.locator("#pertanyaan").inner_text()
        answer = self._find_answer(question)
        if form.locator(".ya-tidak").count():
            self.entered.append(question)
            self.follow(form.locator(f'button[value="{answer}" i]'))
            return
        if form.locator(".pilihan").count():
            option = form.locator(f'input[name="nilai"][value="{answer}"]')
            self.enter(option if option.count() else form.get_by_label(answer).first, question, True)
        else:
            self.enter(form.locator('[name="nilai"]'), question, answer)
        self.follow(form.locator("button.utama"))

    def issue_papers(self):
        self.page.goto(self.package_url)
        links = self.page.locator(".naskah-paket .kelompok li:not(:has(.terbit)) a")
        for url in links.evaluate_all("links => links.map(link => link.href)"):
            self.page.goto(url)
            self.fill_paper()
            self.issue_paper()

    def fill_paper(self):
        """Fill in the open paper's blanks. Numbers come from the register."""
        self.fill_blanks()
        while self.page.locator(_ASKED).count():
            self.answer_beside_paper()
            self.fill_blanks()

    def answer_beside_paper(self):
        """Answer what the side column asks outright, and leave its optional fields alone."""
        for field in self.page.locator(_ASKED).element_handles():
            place = field.evaluate("field => field.parentElement.querySelector('[name=tempat]').value")
            self.enter(field, place, self._find_value(place))
        self.follow(self.page.locator("#utama").get_by_role("button", name="Simpan"))

    def choose_kind(self):
        form = self.page.locator("#utama")
        self.enter(form.get_by_label("Apa yang dibeli"), KIND, self.values[KIND])
        self.follow(form.get_by_role("button", name="Simpan"))

    def fill_blanks(self):
        while (button := self.page.locator("[data-berikut]")).count():
            if not self.page.locator(".sunting").count():
                button.click()
            field = self.page.locator(".sunting > :is(input, textarea, select)").element_handle()
            place = field.evaluate("field => field.parentElement.previousElementSibling.dataset.p")
            self.enter(field, place, self._find_value(place))
            field.press("Tab")
            self.page.wait_for_function("field => !field.isConnected || field.ariaInvalid", arg=field)
            assert not field.get_attribute("aria-invalid"), self.page.locator(".sunting").inner_text()

    def issue_paper(self):
        button = self.page.locator("form.tindakan [data-terbit]")
        assert button.count(), f"{self.page.url}: {self.page.locator('#samping').inner_text()}"
        name = self.page.url.rpartition("/")[2]
        for box in self.page.locator(DATE_TICK).all():  # a test does months of work in a minute
            box.check()
        for box in self.page.locator(_CHANGE_TICK).all():
            box.check()
        self.follow(button)
        expect(self.page.locator("#samping")).to_contain_text("Langkah berikut")
        self.issued.append(name)

    def enter(self, field, name, value):
        """Enter one value in any control, and count it."""
        self.entered.append(name)
        if value is True:
            field.check()
        elif field.get_attribute("type") == "radio":
            self.page.locator(f'[name="{field.get_attribute("name")}"][value="{value}"]').check()
        elif field.evaluate("field => field.tagName") == "SELECT":
            options = field.evaluate("field => [...field.options].flatMap(option => [option.value, option.label])")
            assert value in options, f"{name} has no option {value!r}"
            field.select_option(value)
        else:
            field.fill(value)
            self.typed.append(name)

    def follow(self, control):
        with self.page.expect_navigation():
            control.click()

    def _find_value(self, place):
        assert place not in self.entered[-1:], f"{place} is still blank after it was filled in"
        for pattern, value in self.values.items():
            if fnmatchcase(place, pattern.replace("[", "[[]")):
                return value
        raise AssertionError(f"{self.page.url} asks for {place}, after {self.entered}")

    def _find_answer(self, question):
        given = next((answer for words, answer in self.answers.items() if words in question), [])
        answers = given if isinstance(given, list) else [given]
        self._asked[question] += 1
        assert self._asked[question] <= len(answers), f"no answer left for: {question}"
        return answers[self._asked[question] - 1]
