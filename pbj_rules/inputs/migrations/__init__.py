"""Upgrades of the rule folders, templates, results and review sheets of earlier releases."""
