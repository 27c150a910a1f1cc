"""Buttons, folded parts and pasting in Chromium."""

PASTE = """(field, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    field.dispatchEvent(new ClipboardEvent("paste", {clipboardData, cancelable: true}));
}"""


def unfold(control):
    """Open the folded part of the page that holds a control, and return the control."""
    for summary in control.locator("xpath=ancestor::details[not(@open)][1]/summary").all():
        summary.click()
    return control


def press(page, button):
    with page.expect_navigation():
        page.get_by_role("button", name=button, exact=True).click()
