"""Two ways to read and send the pages: as a browser without scripts would, and in Chromium."""

from urllib.parse import urljoin

from lxml import html

_FOLDED = "ancestor-or-self::*[@hidden or parent::details[not(@open)] and not(self::summary)]"
_TICK = "input[@type='checkbox'][starts-with(@name, 'alasan:')]"
_INPUTS = "*[self::input[not(@type='hidden')] or self::select or self::textarea][@name]"


class Reader:
    """Sends the pages' own forms through an HTTP client. ``page`` is the latest answer."""

    def __init__(self, client):
        self.client = client
        self.url = str(client.base_url)

    def _show(self, response):
        assert response.status_code < 500
        self.status, self.url, self.page = response.status_code, str(response.url), html.fromstring(response.text)
        return self

    def open(self, path):
        return self._show(self.client.get(path))

    def find_visible(self, test):
        return self.page.xpath(f"//main//{test}[not({_FOLDED})]")

    @property
    def text(self):
        return " ".join(" ".join(self.find_visible("text()")).split())

    @property
    def fields(self):
        """What each input says that is neither hidden nor folded away, by name."""
        return {field.name: field.value or "" for field in self.find_visible(_INPUTS)}

    @property
    def ticks(self):
        """What to send for ticking every question that takes a tick."""
        return {box.name: box.get("value") for box in self.find_visible(_TICK)}

    def find_button(self, words):
        buttons = [button for button in self.find_visible("button") if button.text_content().strip().startswith(words)]
        assert buttons, f"no button {words!r}: {self.text}"
        return buttons[0]

    def press(self, words, typed=None):
        button = self.find_button(words)
        form = next(button.iterancestors("form"))
        sent = {}
        for name, value in form.form_values():
            sent.setdefault(name, []).append((value or "").removeprefix("\n"))
        sent |= typed or {}
        if button.get("name"):
            sent[button.get("name")] = button.get("value", "")
        target = urljoin(self.url, button.get("formaction") or form.get("action") or "")
        return self._show(self.client.post(target, data=sent))


class ChromiumReader(Reader):
    """Types and clicks in a tab. ``look`` is called before each form is sent."""

    def __init__(self, tab, look):
        self.tab, self.look = tab, look

    def _read(self):
        self.url, self.page = self.tab.url, html.fromstring(self.tab.content())
        return self

    def open(self, path):
        self.tab.goto(path)
        return self._read()

    def press(self, words, typed=None):
        for name, value in (typed or {}).items():
            self._enter(name, value)
        self.look()
        with self.tab.expect_navigation():
            self.tab.locator("main button:visible", has_text=words).first.click()
        return self._read()

    def _enter(self, name, value):
        control = self.page.xpath("//*[@name=$name]", name=name)[-1]
        if control.tag == "select":
            self.tab.select_option(f'[name="{name}"]', value)
        elif control.get("type") in ("radio", "checkbox"):
            for choice in value if isinstance(value, list) else [value]:
                self.tab.check(f'[name="{name}"][value="{choice}"]')
        else:
            self.tab.fill(f'[name="{name}"]', value)
