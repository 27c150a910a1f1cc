"""Reaches what the public classes hold, for tests of the steps behind them."""


def get_view(prepared):
    """Return the `CaseView` of a prepared case, as it was typed."""
    return prepared._registered.view
