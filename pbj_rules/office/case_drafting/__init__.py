"""What the drafts of an evaluated case are made from: its planned dates, its papers and its profile."""
