"""What a draft prints where a value is missing, and the list of what it printed so.

A blank prints ``[nama penyedia ............]`` between two marks that no user's text may contain;
printing turns the marks into highlighted runs. A blank notes its
path the moment a template prints or tests it, so values that a paper does not use are not listed.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from typing import Any, Final, Self

from attrs import frozen
from markupsafe import escape

__all__ = [
    "ABSENT",
    "CLOSE",
    "MARKED",
    "OPEN",
    "Blank",
    "Blanks",
    "Missing",
    "MissingList",
    "NotReached",
    "OpenList",
    "PartlyBlank",
    "PlacedBlank",
    "RespelledBlank",
    "Undecided",
    "Withheld",
]

# Noncharacters: valid in XML, never in a text that people write (reading refuses them, see context).
OPEN: Final = "\ufdd0"
CLOSE: Final = "\ufdd2"
MARKED: Final = re.compile(f"{OPEN}([^{CLOSE}]*){CLOSE}")
DOTS: Final = "............"


class Blanks:
    """The blanks of one paper, in the order in which they were met.

    ``note_guess``: is told the path of a blank that a formula passes over, and the value that it goes by.
    """

    def __init__(self, note_guess: Callable[[str, str], None] | None = None) -> None:
        self.met: list[Blank] = []
        self.note_guess = note_guess

    def blank(self, path: str, title: str, *, reason: str = "") -> Blank:
        """A blank for ``path``; ``reason`` says what is wrong with a value that was given."""
        return Blank(self, path, title, reason)

    def rows(self, path: str, title: str, row: dict[str, Any]) -> MissingList:
        """One row of blanks in place of a missing list; the list is what gets noted."""
        return MissingList(self.blank(path, title), row)

    def paths(self) -> tuple[str, ...]:
        """The paths met, each once."""
        return tuple(dict.fromkeys(blank.path for blank in self.met))


class Blank:
    """A value that the case does not give. It is printed as a mark, and false where it is tested."""

    def __init__(self, blanks: Blanks, path: str, title: str, reason: str = "") -> None:
        self._blanks = blanks
        self.path = path
        self.title = title
        self.reason = reason

    def note(self) -> None:
        self._blanks.met.append(self)

    def guess(self, value: str) -> None:
        """Record that a computation goes on as if this value had been stated here."""
        if self._blanks.note_guess is not None:
            self._blanks.note_guess(self.path, value)

    def as_operand(self) -> Blank:
        """The same blank within a calculation: it keeps its title, as typing there does not state the result."""
        return _Operand(self._blanks, self.path, self.title, self.reason)

    def named(self, title: str) -> Blank:
        """The same blank under another title."""
        return Blank(self._blanks, self.path, title, self.reason)

    @property
    def text(self) -> str:
        """What a draft prints in its place."""
        return f"[{self.reason or f'{self.title} {DOTS}'}]"

    def __str__(self) -> str:
        self.note()
        return f"{OPEN}{self.text}{CLOSE}"

    def __html__(self) -> str:
        return str(escape(str(self)))

    def __bool__(self) -> bool:
        self.note()
        return False

    def __eq__(self, other: object) -> bool:
        if other is self:
            return True
        self.note()
        return False

    def _propagate(self, *_: object) -> Blank:
        """What is computed from a missing value, or ordered against it, is missing too."""
        self.note()
        return self

    __lt__ = __le__ = __gt__ = __ge__ = __add__ = __radd__ = __sub__ = __rsub__ = __neg__ = _propagate

    def __contains__(self, _: object) -> bool:
        return bool(self)

    def __hash__(self) -> int:
        return hash(self.path)

    def __repr__(self) -> str:
        return f"Blank({self.path!r})"


class Undecided(Blank):
    """A decision or answer that the case has not come to. It is not known to differ from anything either."""

    def __ne__(self, other: object) -> bool:
        return bool(self)


class _Operand(Blank):
    def as_operand(self) -> Blank:
        return self

    def named(self, title: str) -> Blank:  # noqa: ARG002
        return self


class RespelledBlank(Blank, str):  # type: ignore[misc]  # it compares as a blank
    """What a text filter has made of a blank: a text for further work on it, and still that blank for a form."""

    __slots__ = ()

    def __new__(cls, _blank: Blank, marked: str) -> RespelledBlank:
        return str.__new__(cls, marked)

    def __init__(self, blank: Blank, _marked: str) -> None:
        super().__init__(blank._blanks, blank.path, blank.title, blank.reason)

    def __str__(self) -> str:
        return str.__str__(self)


@frozen
class PartlyBlank:
    """A text of which some pieces are blanks; they are noted when the text is printed."""

    pieces: tuple[Any, ...]

    def __str__(self) -> str:
        return "".join(str(piece) for piece in self.pieces)

    def __html__(self) -> str:
        return str(escape(str(self)))


class Withheld(str):
    """What a paper says in place of a value that it must not tell, whatever form that would have."""

    __slots__ = ()


class Missing(Withheld):
    """The text of a blank, where nothing keeps a list of blanks. It is false, and filters leave it alone."""

    __slots__ = ()

    def __bool__(self) -> bool:
        return False

    def _propagate(self, *_: object) -> Any:
        return self

    __lt__ = __le__ = __gt__ = __ge__ = __sub__ = __rsub__ = __mul__ = __rmul__ = __truediv__ = _propagate

    def __getitem__(self, _part: object) -> str:
        return self  # a piece of a blank would not look like one

    def __add__(self, other: object) -> str:
        return f"{self}{other}" if isinstance(other, str) else self

    def __radd__(self, other: object) -> str:
        return f"{other}{self}" if isinstance(other, str) else self


class PlacedBlank(Missing):
    """The text of a blank that knows its ``place`` in the case."""

    place = ""

    @classmethod
    def of(cls, blank: Blank) -> Self:
        """Return the text of a blank."""
        text = cls(blank.text)
        text.place = blank.path
        return text


class NotReached(Missing):
    """The text of an `Undecided`. It too is not known to differ from anything."""

    __slots__ = ()

    def __ne__(self, other: object) -> bool:
        return False


# What a filter makes of an optional value that was left out.
ABSENT: Final = Missing(f"[{DOTS}]")


class MissingList(list[Any]):
    """A list that the case does not give: true, of one row, and noted when a template walks it."""

    def __init__(self, blank: Blank, row: dict[str, Any]) -> None:
        super().__init__([row])
        self.blank = blank

    def __iter__(self) -> Iterator[Any]:
        self.blank.note()
        return super().__iter__()

    def __reversed__(self) -> Iterator[Any]:
        self.blank.note()
        return super().__reversed__()

    def __contains__(self, row: object) -> bool:
        self.blank.note()
        return super().__contains__(row)

    @property
    def row(self) -> dict[str, Any]:
        """The one row, without noting that it was looked at."""
        row: dict[str, Any] = self[0]
        return row


class OpenList(MissingList):
    """The rows of a table, while a missing value leaves open whether one of them belongs.

    A template walks ``shown``: the rows that hold, and ``row`` in the place of those that are open.
    """

    def __init__(self, blank: Blank, row: dict[str, Any], shown: Sequence[dict[str, Any]] = ()) -> None:
        super().__init__(blank, row)
        self[:] = shown or [row]
        self._row = row

    def __bool__(self) -> bool:
        self.blank.note()  # it may turn out empty
        return True

    @property
    def row(self) -> dict[str, Any]:
        return self._row
