"""Finds the numbers in a template's tags that Jinja reads otherwise than an Indonesian does."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import Final

from attrs import evolve

from pbj_rules.errors import Problem

__all__ = ["describe_decimal_commas", "describe_dotted_number", "list_dotted_numbers", "list_stopping", "mark_dotted"]

_CODE: Final = "angka-bertitik"
# Broken templates are read too. A search stops at the next opening, or many of them would take the square of the time.
_TAG: Final = re.compile(r"\{\{(?:(?!\{\{).)*?\}\}|\{%(?:(?!\{%).)*?%\}", re.DOTALL)
_QUOTED: Final = re.compile(r"""["“”][^"“”]*["“”]|['\u2018\u2019][^'\u2018\u2019]*['\u2018\u2019]""")
_DOTTED: Final = re.compile(r"(?<![\w.])[1-9][0-9]{0,2}(?:\.[0-9]{3})+(?![\w.])")
_CONDITION: Final = re.compile(r"\{%(?:p|tr|tc|r)?[-+]?\s*(?:el)?if\b")
_BRACKETED: Final = re.compile(r"(?:(?<=\w)|(?<=\bin\s))\([^()]*\)|\[[^\[\]]*\]")  # there a comma separates
_COMMA: Final = re.compile(r"(?<![\w.])[0-9]+,[0-9]+")
_COMPARED: Final = re.compile(rf"[<>=]\s*-?({_COMMA.pattern})|({_COMMA.pattern})\s*(?:[<>]|[=!]=)")


def describe_decimal_commas(text: str) -> Iterator[tuple[str, str]]:
    """Yield the fault and the remedy of each number such as ``2,6`` in a condition. Jinja reads two numbers there."""
    for tag in _TAG.findall(text):
        code = _QUOTED.sub("", tag) if _COMMA.search(tag) else ""
        while _BRACKETED.search(code):
            code = _BRACKETED.sub("", code)
        compared = [first or second for first, second in _COMPARED.findall(code)] if " if " in code else []
        for number in _COMMA.findall(code) if _CONDITION.match(code) else compared:
            yield f"koma dalam `{number}` dibaca sebagai pemisah dua bilangan", f"tulis `{number.replace(',', '.')}`"


def list_dotted_numbers(text: str) -> list[str]:
    """Return each number such as ``150.000`` that stands in a tag, outside quotes."""
    tags = (_QUOTED.sub("", tag) for tag in _TAG.findall(text))
    return list(dict.fromkeys(number for tag in tags for number in _DOTTED.findall(tag)))


def describe_dotted_number(number: str) -> tuple[str, str]:
    """Return what is wrong with such a number, and what to write in its place."""
    remedy = f"tulis `{number.replace('.', '')}`"
    if number.count(".") == 1 and not number.endswith("00"):
        remedy += f"; bila memang pecahan, tulis `{number}0`"
    return f"titik dalam `{number}` dibaca sebagai tanda desimal, bukan pemisah ribuan", remedy


def mark_dotted(problem: Problem) -> Problem:
    """Return the problem of such a number with its own code."""
    return evolve(problem, kode=_CODE)


def list_stopping(problems: Iterable[Problem]) -> list[Problem]:
    """Return the faults of a template that stop its paper. A dotted number may be meant as a fraction, so it warns."""
    return [problem for problem in problems if problem.kode != _CODE]
