"""A desk on a day after the papers of the samples, since a later date is asked about."""

from tests.support.desk_fixtures import desk_in_december  # noqa: F401
