"""The stage screens without a browser, and a clerk's answers to them."""

from lxml import html

from tests.app.web.places import KIND, find_value

ANSWERS = {
    "metode_kualifikasi": "pascakualifikasi",
    "katalog_elektronik": "tidak-tersedia",
    "jumlah_penawaran": "3",
    "paket.hps": "333 juta",
    "perlu_*": "tidak",
    "ada_*": "tidak",
}
BIDDERS = "Nama\tHarga penawaran\nCV Aruna\t300.000.000\nCV Bayu\t310.000.000\nCV Candra\t320.000.000"
VALUES = {
    "*.npwp": "012345678901000",
    "*.nip": "199001012015032001",
    "*.volume*": "10 unit",
    "*.harga_satuan": "30 juta",
    "*.rincian[1].jumlah": "",
    "*.tahap_gugur": "",
    "*.kemajuan": "100",
    **{f"penyedia[{at}].penawaran.peringkat": str(at) for at in (1, 2, 3)},
    **{f"penyedia[{at}].wakil.nama": name for at, name in enumerate(("Indra", "Joko", "Kiki"), 1)},
}
BY_KIND = {"hari/bulan/tahun": "2/11/2026", "Rp": "300 juta"}


class Screen:
    """A page, whose form can be sent as a browser would."""

    def __init__(self, client, response):
        self.client, self.status, self.page = client, response.status_code, html.fromstring(response.text)
        self.text = " ".join(self.page.get_element_by_id("isi").text_content().split())

    def has(self, name):
        return bool(self.page.xpath("//*[@id=$name]", name=name))

    def read(self, name):
        return dict(self.page.get_element_by_id("tahap").form_values()).get(name)

    def check(self, typed=()):
        """Press the form's main button."""
        return self.post("terbitkan", typed, "periksa", tick=False)

    def send(self, button="terbitkan", typed=(), value="", *, tick=True, reason=""):
        """Press a button. By default issue, through the check page, whose questions are answered as by `post`."""
        if button != "terbitkan" or self.has("periksa"):
            return self.post(button, typed, value, tick=tick, reason=reason)
        answer = self.check(typed)
        if answer.status != 200 or not answer.has("periksa"):
            return answer
        return answer.post(button, tick=tick, reason=reason)

    def post(self, button, typed=(), value="", *, tick=True, reason=""):
        """``tick``: confirm the light questions. ``reason``: write it under each of the others."""
        form, fields = self.page.get_element_by_id("tahap"), {}
        for name, text in form.form_values():
            fields.setdefault(name, []).append(text)
        for control in self.list_questions():
            if control.tag == "textarea" and reason:
                fields[control.name] = [reason]
            elif control.tag == "input" and tick:
                fields[control.name] = [control.get("value")]
        if fields.get(KIND) == [""]:  # a person always chooses it
            fields[KIND] = ["barang biasa"]
        sent = fields | dict(typed) | {button: value}
        return Screen(self.client, self.client.post(form.action, data=sent))

    def list_questions(self):
        """Return the checkbox or text box of each question that issuing asks."""
        return self.page.xpath("//*[contains(@class, 'pertanyaan')]//*[starts-with(@name, 'alasan:')]")

    def fill(self, pasted):
        typed = {one.name: "Memang demikian" for one in self.page.xpath("//*[@id='temuan']//textarea")}
        typed |= dict.fromkeys(self.page.xpath("//*[@id='hasil-peserta']//select/@name[contains(., 'memenuhi')]"), "ya")
        blanks = self.page.xpath("//*[@id='kosong']//*[self::input or self::select or self::textarea]")
        demanded_cells = self.page.xpath("//*[@id='hasil-peserta']//*[@name][@aria-invalid]")
        for one in blanks + demanded_cells:
            if one.name == "tanpa_butir":
                continue
            if one.name.startswith(("tempel:", "pihak:")):
                typed[one.name] = pasted.get(one.name, "")
            elif (text := find_value(VALUES, one.name)) is not None:
                typed[one.name] = text
            elif one.get("type") == "radio":
                typed.setdefault(one.name, one.get("value"))
            else:
                typed[one.name] = (
                    one.value_options[1] if one.tag == "select" else BY_KIND.get(one.get("placeholder"), "10")
                )
        return {
            at: text for at, text in typed.items() if not (typed.get("tempel:penyedia") and at.startswith("penyedia"))
        }

    def answer(self, answers):
        (form,) = self.page.xpath("//form[contains(@action, '/jawaban')]")
        first = form.xpath(".//input[@type='radio']/@value | .//button[@name='nilai']/@value")[:1]
        sent = dict(form.form_values())
        sent["nilai"] = find_value(answers, sent["fakta"]) or first
        return Screen(self.client, self.client.post(form.action, data=sent))


def open_stage(client, query=""):
    return Screen(client, client.get(f"/paket/1/tahap{query}"))
