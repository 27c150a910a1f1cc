"""The forms that upload a returned draft and close its remarks, in Chromium."""


def upload(page, *files):
    page.get_by_label("Draf yang dikembalikan").set_input_files(files)
    page.get_by_role("button", name="Unggah draf").click()
    return page.locator("#butir").inner_text()


def close(page, number, button, reason):
    page.fill(f"#alasan-{number}", reason)
    page.locator(f"#butir-{number}").get_by_role("button", name=button).click()
    page.locator(f"#butir-{number}:not(.terbuka)").wait_for()
