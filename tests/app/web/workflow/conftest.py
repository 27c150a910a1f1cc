"""A browser that is logged in with the owner's key."""

import pytest

from tests.app.web.application import KEY


@pytest.fixture
def client(browser):
    browser.get(f"/?kunci={KEY}")
    return browser
