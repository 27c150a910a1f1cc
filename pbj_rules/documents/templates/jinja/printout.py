"""The record of one rendering of a page: what it printed, made of which names, in which item of which list.

Blanks, comments, statements and forms are all read off it. It also counts, so that no template runs or grows
without end.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Any, Final, NamedTuple, Protocol

from jinja2 import Undefined

from pbj_rules.documents.fields.blanks import ABSENT, Blank
from pbj_rules.documents.templates.jinja.printing import find_special, told
from pbj_rules.documents.templates.jinja.sentences import choose_lead_word, choose_stop
from pbj_rules.documents.templates.jinja.source_names import is_ruled

__all__ = ["BEGIN", "END", "PICTURES", "VOCABULARY", "Item", "Printed", "Printout"]

# The rounds of all loops of one part together: sixty bidders by twenty requirements are 1,200.
MAX_ROUNDS: Final = 2_000_000
# The signs of one part; a paper of a hundred pages has some hundred thousand.
MAX_SIGNS: Final = 20_000_000
# Where words that a rule decided begin and end, in a page that is to be commented.
BEGIN: Final = "<?pbj-mulai {}?>"
END: Final = "<?pbj-akhir {}?>"


# Around a value, or the words that a decision chose, in a page whose other words may be changed.
GUARD: Final = "<?pbj-jaga {}?>"
# The key of a context's `Vocabulary`; no template can name it.
VOCABULARY: Final = "_kosakata"
# Likewise that of its `CasePictures`.
PICTURES: Final = "_gambar"


class Vocabulary(Protocol):
    """What a paper's fields know about the names in its template."""

    @property
    def is_reworded(self) -> bool:
        """Whether the case changes words of the template."""

    def reword(self, body: str) -> str:
        """Return the body with those changes, and without its `GUARD` marks."""

    def is_decided(self, names: tuple[str, ...]) -> bool:
        """Return whether a decision that the case took is among the names, or behind them."""

    def list_rule_inputs(self, names: tuple[str, ...]) -> tuple[str, ...]:
        """Return the decisions, facts and parameters among the names, or behind them."""

    def make_blank(self, names: tuple[str, ...], row: int) -> Blank | None:
        """Return the blank for an optional value; None if no case can state it. ``row``: the pass of its loop."""


class Item(NamedTuple):
    """A round of a loop: of which list, and the how-manieth; ``2.1`` is the first within the second of another."""

    of: str
    number: str


class Printed(NamedTuple):
    """A value that was printed: the names it was made of, its text, and the innermost round it stands in."""

    names: tuple[str, ...]
    text: str
    item: Item | None


# A round, with the one around it; its number is 0 before the first.
_Round = tuple[str, int, Any]


class Printout:
    """What one rendering of a page printed, and where a rule decided it.

    ``sites``: the names that each place of the page reads. ``first``: the number of the first comment, where the page
    is to have any. ``anchors``: of each comment, by its number, the names that it is about, and whether its words were
    chosen by them, rather than made of them.
    """

    __slots__ = ("_opened", "_round", "_signs", "_values", "_work", "anchors", "first", "guards", "sites", "vocabulary")

    def __init__(self, sites: Sequence[tuple[str, ...]] = (), first: int | None = None) -> None:
        self.sites = sites
        self.first = first
        self.guards = False  # whether to write `GUARD` marks
        self.anchors: dict[int, tuple[tuple[str, ...], bool]] = {}
        self._values: list[tuple[int, str, _Round | None]] = []
        self._opened: list[int | None] = []
        self.vocabulary: Vocabulary | None = None
        self._round: _Round | None = None
        self._work = MAX_ROUNDS
        self._signs = MAX_SIGNS

    def values(self) -> Iterator[Printed]:
        """The values in the order of the page."""
        for site, text, within in self._values:
            yield Printed(self.sites[site], text, _item(within))

    def value(self, value: Any, site: int) -> str:
        """Prints a value."""
        if type(value) is str and find_special(value) is None:
            text = xml = value
        elif isinstance(value, Undefined):
            return str(value)  # raises with its name; empty for an inline `if` without `else`
        elif value is None or value is ABSENT:
            row = self._round[1] if self._round else 1
            text, xml = told(self.vocabulary and self.vocabulary.make_blank(self.sites[site], row))
        else:
            text, xml = told(value)
        self._values.append((site, text, self._round))
        self._signs -= len(xml)
        if self._signs < 0:
            self.weigh("")
        return xml

    def stop(self) -> str:
        """Prints the full stop that follows a value, unless the value ends its sentence itself."""
        return choose_stop(self._values[-1][1] if self._values else "")

    def lead(self, words: str, value: Any) -> str:
        """Prints the words before a value, unless the value begins with them."""
        return choose_lead_word(value, words)

    def weigh(self, xml: str) -> None:
        """Counts what is printed. Raises ValueError when it is too much."""
        self._signs -= len(xml)
        if self._signs < 0:
            raise ValueError(f"naskah menjadi lebih panjang dari {MAX_SIGNS} huruf")

    def rounds(self, items: Iterable[Any]) -> list[Any]:
        """The items of a loop as a list. Raises ValueError when all loops together have had too many."""
        found = [*items]
        self._work -= len(found) + 1
        if self._work < 0:
            raise ValueError("perulangan templat terlalu banyak; kurangi `for` di dalam `for`")
        return found

    def loop(self, of: str) -> str:
        """A loop over a list begins."""
        self._round = (of, 0, self._round)
        return ""

    def item(self) -> str:
        """Its next round begins."""
        assert self._round is not None
        of, number, outer = self._round
        self._round = (of, number + 1, outer)
        return ""

    def loop_over(self) -> str:
        """It has ended."""
        assert self._round is not None
        self._round = self._round[2]
        return ""

    def commented(self, value: Any, site: int) -> str:
        """Prints a value, within the marks of a comment if a rule decided it."""
        if self.first is None and not self.guards:
            return self.value(value, site)
        return "".join((self.decided(site), self.value(value, site), self.end()))

    def chosen(self, site: int) -> str:
        """The words of a branch begin."""
        return self._begin(site, chosen=True)

    def decided(self, site: int) -> str:
        """A value begins."""
        return self._begin(site, chosen=False)

    def end(self) -> str:
        """They end."""
        number = None if self.first is None else self._opened.pop()
        mark = "" if number is None else END.format(number)
        return mark + GUARD.format("akhir") if self.guards else mark

    def _begin(self, site: int, *, chosen: bool) -> str:
        mark = ""
        if self.guards and self.vocabulary:
            kind = "cabang" if chosen else "nilai"
            if self.vocabulary.is_decided(self.sites[site]):
                kind += " diputuskan"
            listed = "" if _item(self._round) is None else " berulang"
            mark = GUARD.format(f"{kind}{listed} ={','.join(self.sites[site])}")
        if self.first is None:
            return mark
        names = self.sites[site]
        ruled = self.vocabulary.list_rule_inputs(names) if self.vocabulary else tuple(filter(is_ruled, names))
        if ruled:
            return mark + BEGIN.format(self.anchor(ruled, chosen=chosen))
        self._opened.append(None)
        return mark

    def anchor(self, names: tuple[str, ...], *, chosen: bool) -> int:
        """The number of a new comment, which is open from now on."""
        number = (self.first or 0) + len(self.anchors)
        self.anchors[number] = (names, chosen)
        self._opened.append(number)
        return number


def _item(within: _Round | None) -> Item | None:
    """The innermost round; a loop over nothing has none."""
    while within is not None and within[1] == 0:
        within = within[2]
    if within is None:
        return None
    of, number, outer = within
    around = _item(outer)
    return Item(of, f"{around.number}.{number}" if around else str(number))
