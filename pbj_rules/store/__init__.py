"""The office's one store: a file in its folder, or a database by its address; the same code for both.

Official numbers, issued papers, cases with their history, signed reviews and people stand in it. Importing this loads
SQLAlchemy, so it is imported only where a store is used.
"""

from pbj_rules.store.cases import Change, StoredCase
from pbj_rules.store.events import Event, EventPage
from pbj_rules.store.numbers import GivenNumber, Numbering
from pbj_rules.store.opening import Kept, Store
from pbj_rules.store.people import Person
from pbj_rules.store.signoffs import SignOff

__all__ = [
    "Change",
    "Event",
    "EventPage",
    "GivenNumber",
    "Kept",
    "Numbering",
    "Person",
    "SignOff",
    "Store",
    "StoredCase",
]
