"""A backup of an earlier release, restored and ready for new papers."""

from tests.office.old_folders import restore_desk
from tests.releases.full_office import WHO, YEARS


def resume_desk(archive, home):
    """Restore a backup and continue its series as they stand, or each asks whether its next number is free."""
    desk = restore_desk(archive, home)
    for year in YEARS:
        desk.continue_series(1, WHO, year=year)
    return desk
