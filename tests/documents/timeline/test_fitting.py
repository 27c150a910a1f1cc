"""Links narrow the days of open dates, and count days as the checks do."""

from datetime import date, timedelta
from itertools import product

import pytest

from pbj_rules.documents.timeline.fitting import Fitting, Key, Link
from pbj_rules.office.model import get_parts
from tests.documents.timeline.cases import OFFICE

CALENDAR = get_parts(OFFICE).calendar
A, B, C = (Key(name, 1, "tanggal") for name in "abc")


def august(day):
    """The 15th is a Saturday; Monday the 17th and Tuesday the 25th are holidays."""
    return date(2026, 8, day)


def fit(stated, *links):
    fitting = Fitting(CALENDAR, stated)
    for link in links:
        assert fitting.add_link(link)
    return fitting


@pytest.mark.parametrize(("wish", "day"), [(1, 5), (7, 7), (20, 11)])
def test_a_date_settles_nearest_to_its_wish(wish, day):
    fitting = fit({A: august(3), C: august(14)}, Link(A, B, 2), Link(B, C, 3))
    assert fitting.settle(B, august(wish)) == august(day)


def test_settling_spreads_along_a_chain():
    fitting = fit({}, Link(B, C, 3), Link(A, B, 2))
    fitting.settle(A, august(3))
    assert fitting.earliest[C] == (august(8), A)


def test_a_refused_link_names_the_stated_dates_and_leaves_no_trace():
    fitting = fit({A: august(3), C: august(7)}, Link(A, B, 2))
    bounds = dict(fitting.earliest), dict(fitting.latest)
    assert not fitting.add_link(Link(B, C, 3))
    assert fitting.clash == (A, C)
    assert (fitting.earliest, fitting.latest) == bounds
    assert fitting.settle(B, august(20)) == august(20)


def test_a_contradictory_circle_is_refused():
    assert not fit({A: august(3)}, Link(A, B), Link(B, C, 1)).add_link(Link(C, B))


@pytest.mark.parametrize(("first", "last", "day"), [(10, 20, 18), (10, 17, 14), (15, 17, 16)])
def test_a_day_off_is_chosen_only_where_no_working_day_fits(first, last, day):
    fitting = fit({A: august(first), C: august(last)}, Link(A, B), Link(B, C))
    fitting.require_working_day(B)
    assert fitting.settle(B, august(16)) == august(day)


@pytest.mark.parametrize("working", [False, True])
@pytest.mark.parametrize("days", [1, 3, 5, 14])
def test_a_link_holds_exactly_where_the_calendar_says(days, working):
    for start, gap in product(range(10, 27), range(28)):
        stated = {A: august(start), B: august(start) + timedelta(gap)}
        counted = CALENDAR.between(stated[A], stated[B], working=working)
        assert fit(stated).add_link(Link(A, B, days, working)) is (counted >= days), stated
        last_day = CALENDAR.after(stated[A], days, working=working)
        assert fit(stated).add_link(Link(B, A, -days, working)) is (stated[B] <= last_day), stated


@pytest.mark.parametrize("days", [1, 3, 5, 14])
def test_a_deadline_on_a_day_off_lasts_until_the_next_working_day(days):
    for start, gap in product(range(10, 27), range(28)):
        stated = {A: august(start), B: august(start) + timedelta(gap)}
        last_day = CALENDAR.open_from(stated[A] + timedelta(days))
        assert fit(stated).add_link(Link(B, A, -days, rolls=True)) is (stated[B] <= last_day), stated


@pytest.mark.parametrize("days", [1, 3, 14])
def test_the_bounds_of_a_working_day_link_are_its_limits(days):
    links = Link(A, B, days, True), Link(B, A, -days, True)
    after = CALENDAR.after
    for stated in map(august, range(10, 27)):
        near = [stated + timedelta(gap) for gap in range(-30, 30)]
        last_day = after(stated, days, working=True)
        forward = fit({A: stated}, *links)
        assert (forward.earliest[B].day, forward.latest[B].day) == (last_day, last_day)
        if before := [day for day in near if after(day, days, working=True) == stated]:
            backward = fit({B: stated}, *links)
            assert (backward.earliest[A].day, backward.latest[A].day) == (before[0], before[-1])
        else:  # no count of working days ends on a day off
            assert not fit({B: stated}, links[0]).add_link(links[1])
