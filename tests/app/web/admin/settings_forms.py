"""The forms of an office's set-up and settings."""

from lxml.html import fromstring
from starlette.testclient import TestClient

from tests.app.web.application import ADDRESS, KEY, create_app

ANSWERS = {"daerah": "pemerintah kota rimba", "alamat": ["Jalan Ulin 1"], "tempat": "Rimba", "laman_spse": "rimba.test"}
OTHER_FORMS = ("/cadangan/pulihkan", "/paket/1/tinjauan", "/paket/1/catatan")


def connect(desk):
    return TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})


def submit(client, address, values):
    """Send the form of a page with some values changed."""
    forms = fromstring(client.get(address).text).forms
    (form,) = (one for one in forms if not (one.action or "").startswith(OTHER_FORMS))
    return client.post(address, data=dict(form.form_values()) | values)
