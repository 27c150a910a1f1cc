"""Random edits of a case file, drawn from the values that it states or that its papers propose."""

from datetime import date, timedelta

from pbj_rules.inputs.places import value_at, values_at_places
from tests.support.internals import get_view


def list_printed(office, file):
    drafts = get_view(office.prepare(file)).drafts
    proposed = {place: value for draft in drafts for place, value in draft.usulan.items()}
    places = [*values_at_places({**file, "isian": office.engine.read(file).isian})]
    places += (cell for place, value in proposed.items() for cell in values_at_places(value, place))
    return [(place, value) for place, value in places if value not in (None, [], {}, ())]


def choose_edit(random, file, printed, papers):
    """Change, type as proposed, or remove a value; remove or repeat a row or paper; add one of ``papers``."""
    kinds = {}
    for place, value in printed:
        kind = "outside" if not place.startswith("isian.") else type(value)
        kinds.setdefault("number" if place.endswith(".nomor") else kind, []).append((place, value))
    place, value = random.choice(random.choice(list(kinds.values())))
    parent, roll = place.rpartition(".")[0] or place, random.random()
    if roll < 0.03:
        return {f"isian.{random.choice(list(papers))}": {}}
    if roll < 0.07:
        return {parent: None}
    if roll < 0.12:
        return {f"{parent.removesuffix('[1]')}[2]": value_at(file, parent)}
    if roll < 0.3:
        return {place: random.choice([None, None, value, [1]])}
    if isinstance(value, date):
        day = value + timedelta(random.choice([-90, -7, -1, 1, 7, 90]))
        return {place: day.isoformat() if roll < 0.9 else f"{day.day}/{day.month}/{day.year}"}
    if isinstance(value, str):
        return {place: random.choice([f"{value} lain", "7", value.replace("1", "2")])}
    return {place: not value if isinstance(value, bool) else random.choice([int(value) * 3, int(value) // 2])}
