from tests.support.desk_fixtures import (
    desk_at_years_end,  # noqa: F401
    key_as_program,  # noqa: F401
)
