"""Who signs a purchase for a post that nobody holds. They are added to its terms, so other days keep their holder."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date

from pbj_rules.engine.case.terms import Post


def list_first_days(post: Post, days: Iterable[date]) -> list[date]:
    """Return, for each gap between the terms of a post that has some of these days, the first of them."""
    people = [term.person for term in post.terms]
    first_days = []
    for day in sorted(days):
        if not Post.parse(post.role, people).list_serving(day):
            people.append({"mulai": day})
            first_days.append(day)
    return first_days
