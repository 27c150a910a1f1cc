"""Amounts, dates, numbers and names: parsed from what people type, and formatted for papers."""
