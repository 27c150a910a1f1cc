"""Lets tests that begin alike take their first steps once."""

from copy import deepcopy
from functools import wraps
from hashlib import sha256


def shared_journey(journey):
    """Decorate a function whose first argument is a desk, and which changes nothing but that office's folder.

    It runs once in a process for each state of the folder, day and further arguments. A later call gets a copy of the
    files that it left and of its result. So call it before the test patches anything, and give it only plain values.
    """
    taken = {}

    @wraps(journey)
    def take(desk, *arguments, **options):
        office = desk.office()
        assert office.register is None, "only a store in the office's folder can be copied"
        before = _read_files(office.folder)
        start = (_digest_files(before), desk.now().date(), desk.login, repr(arguments), repr(options))
        if start not in taken:
            result = journey(desk, *arguments, **options)
            taken[start] = (_read_changes(office.folder, before), desk, _copy_result(result, desk, desk))
            return result
        changes, first_desk, result = taken[start]
        for file, content in changes.items():
            file.write_bytes(content)
        return _copy_result(result, first_desk, desk)

    return take


def _read_files(folder):
    return {file: file.read_bytes() for file in sorted(folder.rglob("*")) if file.is_file()}


def _digest_files(files):
    return tuple((file, sha256(content).digest()) for file, content in files.items())


def _read_changes(folder, before):
    after = _read_files(folder)
    assert before.keys() <= after.keys(), "a shared journey may not remove a file"
    return {file: content for file, content in after.items() if content != before.get(file)}


def _copy_result(result, old_desk, new_desk):
    """Return a deep copy that holds the new desk and its office wherever the result holds the old ones."""
    return deepcopy(result, {id(old_desk): new_desk, id(old_desk.office()): new_desk.office()})
