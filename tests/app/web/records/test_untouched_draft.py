"""A review draft that comes back as it was sent."""

from io import BytesIO

from docx import Document

from tests.app.packages_in_work import PURCHASE, WHO, load_unnumbered


def test_its_own_findings_are_no_remarks(desk):
    number = desk.begin(load_unnumbered(PURCHASE), WHO).id
    package = desk.fill(number, WHO, {"isian.kuitansi.jumlah_pembayaran": 99_000_000})
    (draft,) = (one.draft for one in package.prepared.reference.reviews if one.paper.id == "kuitansi")
    assert any("Temuan (" in one.text for one in Document(BytesIO(draft.content)).comments)
    assert not desk.remarks.upload(number, WHO, draft.name, draft.content)[0].catatan
    desk.fill(number, WHO, {"isian.kuitansi.jumlah_pembayaran": None})
    assert not desk.remarks.upload(number, WHO, draft.name, draft.content)[0].catatan
