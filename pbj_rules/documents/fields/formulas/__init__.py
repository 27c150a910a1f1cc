"""The formulas of derived values. Each class is both the shape of its declaration and its computation.

A formula over a blank gives that blank. An optional value that is absent adds nothing.
"""
