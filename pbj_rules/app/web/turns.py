"""Lets the requests of one process take turns.

Python runs one thread at a time, and switching among many at every query costs two thirds more CPU. A turn is short,
so a request that waits for a lock, a disk or LibreOffice holds up the others only for that long.
"""

from __future__ import annotations

from asyncio import AbstractEventLoop, Lock, get_running_loop
from typing import Final

from starlette.types import ASGIApp, Message, Receive, Scope, Send

__all__ = ["Turns"]

_SECONDS: Final = 0.2


class Turns:
    """ASGI middleware. It orders work and protects nothing: the store has its own locks."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app
        self._queue: tuple[AbstractEventLoop, Lock] | None = None

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http" or scope["path"].startswith(("/static/", "/api/sehat")):
            return await self._app(scope, receive, send)
        try:
            loop = get_running_loop()
        except RuntimeError:  # a host that runs on Trio
            return await self._app(scope, receive, send)
        unread = [await receive()]

        async def replay() -> Message:
            return unread.pop() if unread else await receive()

        if unread[0].get("more_body"):  # a slow sender must not hold a turn
            return await self._app(scope, replay, send)
        if self._queue is None or self._queue[0] is not loop:
            self._queue = loop, Lock()
        held = [self._queue[1]]
        await held[0].acquire()

        def end_turn() -> None:
            if held:
                held.pop().release()

        timer = loop.call_later(_SECONDS, end_turn)
        try:
            return await self._app(scope, replay, send)
        finally:
            timer.cancel()
            end_turn()
