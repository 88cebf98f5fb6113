"""Runs experiments through the launcher."""

from __future__ import annotations

import contextlib
import json
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

from . import _launcher
from ._results import Results, load


def run(source: str | os.PathLike | None = None, /, *, out: str | os.PathLike | None = None, **keys: object) -> Results:
    """Measures as ``fizeau run`` does, and returns the results. Blocks until the end, and prints the progress.

    A ``KeyboardInterrupt`` stops all processes of the run, and is then raised again. The run folder keeps the complete
    rounds, which ``load("latest")`` reads. A failed fork or a regression raises nothing; the results show it.

    Args:
        source: a JMH jar to measure instead of Fizeau's suites, or an experiment file in place of the keys.
        out: the parent of the new run folder; ``results/runs`` by default.
        **keys: the keys of an experiment file, such as ``transports=["tcp-nio", "aeron-udp"]``, ``sizes=[32, 1024]``,
            ``rounds=4`` or ``jmh="-r 2s"``; see ``docs/experiments.md``. ``skip_tck`` stands for ``skipTck``.
            Relative paths start at the working directory.

    Raises:
        FizeauError: if a key or a value is wrong, another measurement is running, or nothing could be measured.
    """
    return _measure("run", source, out, keys)


def sweep(
    source: str | os.PathLike | None = None, /, *, out: str | os.PathLike | None = None, **keys: object
) -> Results:
    """Finds the max sustainable rates as ``fizeau sweep`` does. Arguments and errors are those of ``run``."""
    return _measure("sweep", source, out, keys)


def _measure(command: str, source: str | os.PathLike | None, out: str | os.PathLike | None, keys: dict) -> Results:
    parent = Path(out) if out is not None else _launcher.work() / "results" / "runs"
    earlier = _folders(parent)
    with _experiment_file(keys) as file, tempfile.TemporaryFile("w+", errors="replace") as tables:
        arguments = [command, "--out", parent, *(each for each in (source, file) if each is not None)]
        with _launcher.start(arguments, stdout=tables, stderr=subprocess.PIPE) as process:
            try:
                last_line = _relay(process, file)
            except BaseException:
                _stop(process, file)
                for folder in _folders(parent) - earlier:
                    print(f"The complete rounds are kept: fizeau.load({os.path.relpath(folder)!r})", file=sys.stderr)
                raise
        created = sorted(_folders(parent) - earlier)
        if process.returncode not in _launcher.HAS_RESULT or not created:
            tables.seek(0)
            raise _launcher.FizeauError("\n".join([*tables.read().splitlines()[-5:], last_line]).strip())
    return load(created[-1])


def _folders(parent: Path) -> set[Path]:
    return {path for path in parent.glob("[!.]*") if path.is_dir()}


@contextlib.contextmanager
def _experiment_file(keys: dict) -> Iterator[str | None]:
    """Writes the keys as JSON, which is YAML. The file's paths start at its directory, so that is the current one."""
    if not keys:
        yield None
        return
    camel_case = {re.sub(r"_(\w)", lambda match: match[1].upper(), key.rstrip("_")): keys[key] for key in keys}
    given = {key: value for key, value in camel_case.items() if value is not None}
    directory = "." if os.access(".", os.W_OK) else None
    with tempfile.NamedTemporaryFile("w", encoding="utf-8", prefix=".fizeau-", suffix=".yaml", dir=directory) as file:
        json.dump(given, file, default=_plain, ensure_ascii=False)
        file.flush()
        yield file.name


def _plain(value: object) -> object:
    """Converts a value that JSON lacks: a path, a value of NumPy, or any collection."""
    if isinstance(value, os.PathLike):
        return os.path.abspath(value)
    return value.tolist() if hasattr(value, "tolist") else list(value)


def _relay(process: subprocess.Popen, file: str | None) -> str:
    """Prints the progress until the process has ended, and returns its last line."""
    line = ""
    for text in process.stderr:
        line = re.sub(re.escape(file) + r":\d+: ", "", text) if file else text
        print(line, end="", file=sys.stdout, flush=True)
    process.wait()
    return line


def _stop(process: subprocess.Popen, file: str | None) -> None:
    """Ends a run as Ctrl-C does. The launcher bounds the wait, and killing it instead could lose rounds."""
    process.terminate()
    while process.returncode is None:
        with contextlib.suppress(KeyboardInterrupt):
            _relay(process, file)
