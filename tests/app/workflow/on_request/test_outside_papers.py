"""Until somebody asks for it, a paper on request is one from outside: staff type its number and attach its scan."""

from pbj_rules.app.permissions.duties import Duties
from pbj_rules.app.records.package_files import load_files
from tests.app.workflow.on_request.cases import APPROVAL, WHO, load_preparation


def describe(desk):
    """Return who may type the approval's number, and whether its scan is expected."""
    with desk.open_access() as access:
        editors = Duties(access.policy, desk.package(1)).find_editors(f"isian.{APPROVAL}.nomor")
    expected = {slot.dokumen for slot in load_files(desk, 1).slots if slot.wajib}
    return editors, APPROVAL in expected


def test_a_request_makes_an_outside_paper_its_signers(desk):
    case = load_preparation()
    case["isian"].pop(APPROVAL, None)
    desk.begin(case, WHO)
    assert describe(desk) == ((), True)
    desk.fill(1, WHO, {f"isian.{APPROVAL}.diminta": True})
    editors, is_scan_expected = describe(desk)
    assert editors
    assert not is_scan_expected
