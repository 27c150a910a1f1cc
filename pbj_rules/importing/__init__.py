"""Turns uploaded and pasted tables into rows of a case file.

`headings` chooses the table and its columns, and `incoming` reads its rows. For a bill of quantities, `bill_reader`
lists the steps: `bill_rows` classifies the rows, `subtotals` and `file_totals` let the file's own totals judge that
reading, and `bill_checks` and `bill_taxes` word the doubts. `package_rows` reads a list of packages.
"""
