"""Cache, atomic writes, logs, background jobs and the paths of the shipped files."""
