"""The remarks in a returned draft."""

from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.review.remarks.reader import Versions, read_returned
from tests.support.reviewer import Draft


def read(draft, state=None):
    content = draft.save() if isinstance(draft, Draft) else draft
    return read_returned(open_paper(content), state and Versions([state])).catatan
