"""A small purchase on one screen, and the plan lines that purchases draw on."""
