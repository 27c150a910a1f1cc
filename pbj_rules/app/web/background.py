"""Keeps the package list evaluated while the application is served."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from contextlib import suppress
from contextvars import Context

from attrs import define, field
from starlette.types import ASGIApp, Receive, Scope, Send

from pbj_rules.app.packages.summaries import evaluate_in_background
from pbj_rules.office.parts import OfficeParts

__all__ = ["BackgroundWork"]


@define
class BackgroundWork:
    """Runs from the first event until the server's event loop ends, because a mounted application gets no lifespan."""

    app: ASGIApp
    get_office: Callable[[], OfficeParts]
    _task: asyncio.Task[None] | None = field(default=None, init=False)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if self._task is None or self._task.done():
            with suppress(RuntimeError):  # not asyncio: lists then evaluate the packages that they show
                self._task = asyncio.get_running_loop().create_task(self._run(), context=Context())
        await self.app(scope, receive, send)

    async def _run(self) -> None:
        with evaluate_in_background(self.get_office):
            await asyncio.Event().wait()  # a loop cancels its tasks when it ends
