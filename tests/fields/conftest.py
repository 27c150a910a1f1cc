"""These tests render papers too."""

from tests.documents.conftest import office, render

__all__ = ["office", "render"]
