"""Runs a program in a network namespace that has only loopback, for engines that call other hosts by themselves."""

import os
import shutil
import subprocess

import pytest

# Whatever the program leaves running ends with it.
UNSHARE = ["unshare", "--map-root-user", "--net", "--pid", "--fork", "--mount-proc", "--kill-child"]
START = ["sh", "-c", 'PATH="$PATH:/usr/sbin:/sbin" ip link set lo up && "$@"', "sh"]


def require_namespace():
    """Skip the test where no namespace can be made. It must never run without one."""
    if not shutil.which("unshare"):
        pytest.skip("needs a network namespace (Debian, Ubuntu: apt install util-linux iproute2)")
    probe = subprocess.run([*UNSHARE, *START, "true"], capture_output=True, text=True, check=False)
    if probe.returncode:
        pytest.skip(f"needs a network namespace, which `unshare` and `ip` could not make: {probe.stderr.strip()}")


def run_confined(command, folder, variables=None):
    """Run a command in a folder, with a home folder of its own, and return what it printed."""
    require_namespace()
    home = folder / "home"
    home.mkdir(exist_ok=True)
    # Without this file Ray asks the metadata addresses of three clouds where it runs, even with its telemetry off.
    (home / "ray_bootstrap_config.yaml").write_text("max_workers: 0\n", encoding="utf-8")
    environment = os.environ | {"HOME": str(home), "RAY_USAGE_STATS_ENABLED": "0"} | (variables or {})
    confined = [*UNSHARE, *START, *command]
    return subprocess.check_output(confined, cwd=folder, env=environment, text=True, timeout=900)
