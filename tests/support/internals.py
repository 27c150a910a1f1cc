"""Reaches what the public classes hold, for tests of the steps behind them."""

from pbj_rules import Office
from pbj_rules.office.hosting.papers import issue_case
from pbj_rules.office.parts import OfficeParts

# An entry holds its profile and engine, so that their ids in the key are not reused.
_OFFICES = {}


def get_view(prepared):
    """Return the `CaseView` of a prepared case, as it was typed."""
    return prepared._registered.view


def open_with_profile(profile, engine=None):
    """Return an office without a store that uses a `Profile`, and an `Engine` if one is given.

    The latest ones are kept, because an office compiles its checks once.
    """
    key = id(profile), id(engine)
    if key not in _OFFICES:
        if len(_OFFICES) >= 8:
            del _OFFICES[next(iter(_OFFICES))]
        _OFFICES[key] = Office(OfficeParts(profile.templates.own).using(profile=profile, engine=engine))
    return _OFFICES[key]


def give_no_number(_letter, _new):
    """The number function of a host whose cases state whole numbers."""


def issue_in_transaction(prepared, numbers, only=None):
    """Return final papers numbered by an open `Store.numbering`, as the command and the page issue them."""
    return issue_case(prepared._registered, only, numbers)
