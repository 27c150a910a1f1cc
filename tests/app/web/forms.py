"""Opens and sends stage forms, and names their inputs as a screen reader does."""

from collections import defaultdict

from pbj_rules.runtime.resources import samples_directory
from tests.app.stage_forms.stages import Screen
from tests.app.web.sittings.readers import Reader
from tests.support.yaml_files import load_yaml


def load_sample(name):
    return load_yaml((samples_directory() / f"{name}.yaml").read_bytes())


def load_bidders(count):
    """Return a tender whose bidders, from "PT Contoh 1" on, have no result yet."""
    bidders = []
    for number in range(1, count + 1):
        bid = {"nomor": str(number), "tanggal": "2020-06-15", "harga": 7_500_000_000 + number}
        bidders.append({"nama": f"PT Contoh {number}", "npwp": f"00.101.{200 + number}.3-735.000", "penawaran": bid})
    return load_sample("mulai/pemenang-oleh-pokja") | {"penyedia": bidders}


def open_form(client, papers="", number=1, place=""):
    screen = Screen(client, client.get(f"/paket/{number}/tahap", params={"hanya": papers, "p": place}))
    assert screen.status == 200, screen.text
    return screen


def follow_schedule(client):
    """Empty the form's date box and save, so that the papers keep the days of the schedule and none waits."""
    saved = Reader(client).open("/paket/1/tahap").press("Simpan", {"tanggal_naskah": ""})
    assert saved.status == 200, saved.text


def save(screen, typed):
    """Save values through inputs that the form has."""
    names = screen.page.xpath("//*[@id='tahap']//@name")
    assert typed.keys() <= set(names), " ".join(names)
    return screen.send("simpan", typed)


def read_alert(screen):
    return _join(screen.page.xpath("//*[@role='alert']//text()"))


def find_namesakes(screen):
    """Return, by accessible name with its groups, the inputs that share it or have none."""
    labels = {one.get("for"): one.text_content() for one in screen.page.iter("label")}
    named = defaultdict(list)
    for one in screen.page.xpath("//main//input[not(@type='hidden')] | //main//select | //main//textarea"):
        own = [one.get("aria-label") or labels.get(one.get("id", ""), ""), *one.xpath("ancestor::label//text()")]
        for source in one.get("aria-labelledby", "").split():
            own.append(screen.page.get_element_by_id(source).text_content())
        groups = one.xpath("ancestor::fieldset/legend//text() | ancestor::*[self::details or self::table]/@aria-label")
        name = _join([*groups, *own]).lower() if _join(own) else ""
        named[name].append(one.name)
    return {name: inputs for name, inputs in named.items() if len(inputs) > 1 or not name}


def _join(texts):
    return " ".join(" ".join(texts).split())
