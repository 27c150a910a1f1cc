"""The stage form, as a person without scripts sees and sends it."""

from lxml import html

from pbj_rules.documents.papers.printed_values import index_place

_FOLDED = "ancestor-or-self::*[@hidden or self::details[not(@open)]]"
_INPUTS = "*[self::input[not(@type='hidden')] or self::select or self::textarea][@name]"


class Stage:
    """The form for some papers of a package. It shows the answer to whatever was sent last."""

    def __init__(self, client, number, papers):
        self.client = client
        self._show(client.get(f"/paket/{number}/tahap", params={"hanya": ",".join(papers)}))

    def _show(self, response):
        assert response.status_code < 500
        self.page = html.fromstring(response.text)

    @property
    def text(self):
        return " ".join(self.page.get_element_by_id("isi").text_content().split())

    @property
    def open_inputs(self):
        """What each input says that is neither hidden nor folded away, by place."""
        inputs = self.page.xpath(f"//*[@id='tahap']//{_INPUTS}[not({_FOLDED})]")
        return {index_place(field.name): (field.value or "") for field in inputs}

    @property
    def open_guesses(self):
        """The places of the guesses that stand open."""
        listed = self.page.xpath(f"//*[@id='ditawarkan']//*[not({_FOLDED})]/@data-usulan")
        return [index_place(place) for place in " ".join(listed).split()]

    @property
    def repeated_inputs(self):
        """The places of the folded cells whose stage, column and proposal stand in an open table too."""
        shown = {_describe_cell(field) for field in self.page.xpath(f"//table//input[not({_FOLDED})]")}
        folded = self.page.xpath("//*[@id='ulangan']//table//input")
        return [index_place(field.name) for field in folded if _describe_cell(field) in shown]

    @property
    def required(self):
        return self._list_inputs("aria-required")

    @property
    def refused(self):
        return self._list_inputs("aria-invalid")

    @property
    def questions(self):
        """The names of the controls that take the answers to the gate's questions."""
        return self.page.xpath("//*[contains(@class, 'pertanyaan')]//@name")

    def _list_inputs(self, mark):
        names = dict.fromkeys(self.page.xpath(f"//*[@{mark}='true']/@name"))  # radio buttons share theirs
        return [index_place(name) for name in names]

    def list_suggestions(self, place):
        (name,) = self.page.xpath("//*[@name=$place]/@list", place=place)
        return self.page.xpath("//datalist[@id=$name]/option/@value", name=name)

    def press(self, button, typed=None, value=""):
        """Type in inputs that the form has, and press a button."""
        form = self.page.get_element_by_id("tahap")
        names = {index_place(name): name for name in form.xpath(".//@name")}
        sent = {}
        for name, text in form.form_values():
            sent.setdefault(name, []).append((text or "").removeprefix("\n"))
        for place, text in (typed or {}).items():
            sent[names[index_place(place)]] = text
        self._show(self.client.post(form.action, data=sent | {button: value}))

    def issue(self, typed=None):
        """Type, go on through the check page, and return whether the papers were issued."""
        self.press("terbitkan", typed, "periksa")
        if self.page.xpath("//*[@id='periksa']"):
            self.press("terbitkan")
        return bool(self.page.xpath("//*[@id='terbit']"))


def _describe_cell(field):
    """Return a cell's row and column without the row's number, and its proposal."""
    return field.get("aria-label", "").partition(". ")[2], field.get("placeholder")
