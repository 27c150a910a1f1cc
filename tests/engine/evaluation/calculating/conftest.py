import pytest

from pbj_rules.engine.evaluation import durable


@pytest.fixture
def no_fallback(monkeypatch):
    """Make durable-rules fail where it would hand a step to the plain evaluator."""
    monkeypatch.setattr(durable, "PlainEvaluator", None)
