"""Requests take turns, and none holds up the others for long."""

import asyncio

import pytest

from pbj_rules.app.web import turns


def run_pair(first_path="/a", *, more_body=False):
    """Return the order of events when the first request ends only after the second, or after a pause."""
    events, second_done = [], asyncio.Event()

    async def app(scope, receive, _send):
        events.append(((await receive())["body"], "start"))
        if scope["path"] == "/b":
            second_done.set()
        else:
            await asyncio.wait([asyncio.ensure_future(second_done.wait())], timeout=0.05)
            events.append((b"first", "end"))

    async def request(middleware, path, body, more):
        async def receive():
            return {"type": "http.request", "body": body, "more_body": more}

        await middleware({"type": "http", "path": path}, receive, None)

    async def both():
        middleware = turns.Turns(app)
        await asyncio.gather(
            request(middleware, first_path, b"first", more_body), request(middleware, "/b", b"second", False)
        )

    asyncio.run(both())
    return events


def test_a_request_waits_for_its_turn(monkeypatch):
    monkeypatch.setattr(turns, "_SECONDS", 60)
    assert run_pair() == [(b"first", "start"), (b"first", "end"), (b"second", "start")]


@pytest.mark.parametrize(
    ("seconds", "path", "more_body"), [(0, "/a", False), (60, "/a", True), (60, "/api/sehat", False)]
)
def test_a_slow_request_a_slow_sender_and_the_health_check_hold_no_turn(monkeypatch, seconds, path, more_body):
    monkeypatch.setattr(turns, "_SECONDS", seconds)
    assert run_pair(path, more_body=more_body) == [(b"first", "start"), (b"second", "start"), (b"first", "end")]
