"""Runs real experiments, one of them in a Jupyter kernel that is interrupted."""

import contextlib
import io
import json
import os
import subprocess
import unittest
from pathlib import Path

from jupyter_client.manager import start_new_kernel

import fizeau

from .support import HERE
from .test_package import temporary_directory

SHORT = {"suites": "roundtrip", "transports": ["tcp-nio", "tcp-blocking"], "jmh": "-wi 1 -w 200ms -i 1 -r 200ms"}
TIMEOUT_SECONDS = 300


def processes_of(directory):
    """Returns the command lines that name a directory, as those of a coordinator and its forks do."""
    lines = subprocess.check_output(["ps", "-A", "-ww", "-o", "args="], text=True).splitlines()
    return [line for line in lines if str(directory) in line]


class ExperimentTest(unittest.TestCase):
    def test_the_keys_define_the_run_and_progress_is_shown(self):
        before = set(Path().iterdir())
        with contextlib.redirect_stdout(io.StringIO()) as progress:
            results = fizeau.run(
                out=temporary_directory(self), sizes=range(32, 65, 32), rounds=1, no_slices=True, **SHORT
            )

        self.assertEqual(len(results.df.query("metric == 'p50'").groupby(["transport", "messageBytes"])), 4)
        self.assertIn("tcp-blocking", progress.getvalue())
        self.assertEqual(set(Path().iterdir()), before)

    def test_a_wrong_key_names_the_right_one(self):
        with contextlib.redirect_stdout(io.StringIO()), self.assertRaises(fizeau.FizeauError) as raised:
            fizeau.run(transport="tcp-nio", out=temporary_directory(self))

        self.assertIn("transports", str(raised.exception))
        self.assertNotIn(".yaml", str(raised.exception))

    def test_interrupting_the_kernel_keeps_the_complete_rounds_and_stops_all_processes(self):
        out = temporary_directory(self)
        manager, client = start_new_kernel(cwd=out, env={**os.environ, "PYTHONPATH": str(HERE.parent)})
        self.addCleanup(manager.shutdown_kernel, now=True)
        self.addCleanup(client.stop_channels)
        client.execute(f"import fizeau; fizeau.run(out={str(out)!r}, rounds=100, **{SHORT!r})")
        while not any(json.loads(path.read_text())["rounds"]["finished"] for path in out.glob("*/manifest.json")):
            message = client.get_iopub_msg(timeout=TIMEOUT_SECONDS)
            self.assertNotEqual(message["msg_type"], "error", message["content"])
        self.assertTrue(processes_of(out))

        manager.interrupt_kernel()

        self.assertEqual(client.get_shell_msg(timeout=TIMEOUT_SECONDS)["content"]["ename"], "KeyboardInterrupt")
        self.assertEqual(processes_of(out), [])
        results = fizeau.load(out)
        self.assertFalse(results.runs.complete.item())
        self.assertEqual(results.df.query("metric == 'p50'").forks.nunique(), 1)
