import os
import sys

# Containers often turn bytecode off; every worker and every `pbj` subprocess would then compile the package again.
os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
sys.dont_write_bytecode = False
