"""What a request brings, read as case files are: with every fault at once, in the words of this program."""

from __future__ import annotations

from typing import Any

from fastapi import Depends, Request

from pbj_rules.errors import InputError
from pbj_rules.inputs import read_text
from pbj_rules.inputs.shapes import Shape, parse_shape
from pbj_rules.web.access import Asking

__all__ = ["sent"]


def sent(shape: Shape) -> Any:
    """A dependency: the JSON that a program sends, which must have this shape. Nobody else's is even read."""

    async def received(request: Request, _: Asking) -> Any:
        try:
            text = (await request.body()).decode("utf-8-sig")
        except UnicodeDecodeError:
            raise InputError.of("kiriman ini bukan UTF-8", expected="JSON", kode="bukan-utf-8") from None
        return parse_shape(shape, read_text(text, None, is_json=True), None)

    return Depends(received)
