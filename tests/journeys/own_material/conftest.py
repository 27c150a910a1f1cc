"""A host's values are also tried on the desk that the tests of `app` use."""

from tests.app.conftest import desk

__all__ = ["desk"]
