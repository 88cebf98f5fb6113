"""Finds and calls the launcher. Runs are untrusted, so only the launcher opens their files."""

from __future__ import annotations

import os
import shlex
import shutil
import subprocess
from collections.abc import Iterable
from pathlib import Path

from ._text import unknown

# The format of the tables that this package reads. The launcher must write the same.
TABLE_FORMAT = "fizeau.store/16"
# The exit status for input that cannot be read or run.
BAD_INPUT = 2
# The exit statuses with a result: success, a regression or a failed fork, and an undecided gate.
HAS_RESULT = (0, 1, 3)


class FizeauError(RuntimeError):
    """The launcher is missing, belongs to another release, or has rejected its input."""


def home() -> Path:
    """Returns the directory of the launcher. Raises ``FizeauError`` if there is none."""
    if os.environ.get("FIZEAU_HOME"):
        candidates = [Path(os.environ["FIZEAU_HOME"])]
    else:
        on_path = shutil.which("fizeau")
        candidates = [Path(__file__).resolve().parents[2], *([Path(on_path).resolve().parent] if on_path else [])]
    for directory in candidates:
        if (directory / "fizeau").is_file():
            return directory.resolve()
    raise FizeauError("the launcher was not found: set FIZEAU_HOME to the directory that contains ./fizeau")


def work() -> Path:
    """Returns the parent of the launcher's outputs: the current directory, or the clone that contains it."""
    if os.environ.get("FIZEAU_WORK"):
        return Path(os.environ["FIZEAU_WORK"]).resolve()
    here = Path.cwd().resolve()
    return home() if here.is_relative_to(home()) and not (home() / "lib").is_dir() else here


def reference(name: str) -> Path:
    """Returns the path of a run that comes with Fizeau, such as ``overview``, ``sweep`` or ``balancing``.

    Raises ``ValueError`` for an unknown name, and lists the known ones.
    """
    runs = {path.stem: path for path in sorted((home() / "results" / "reference").glob("*.zip"))}
    if name not in runs:
        raise ValueError(unknown("reference run", name, runs))
    return runs[name]


def _require_same_format(directory: Path) -> None:
    """Asks before every command, because the launcher can be updated while a notebook is open."""
    answer = subprocess.run(
        [str(directory / "fizeau"), "table-format"],
        stdin=subprocess.DEVNULL,
        capture_output=True,
        encoding="utf-8",
        errors="replace",
    )
    written = answer.stdout.strip() if answer.returncode == 0 else "an earlier format"
    if written != TABLE_FORMAT:
        raise FizeauError(
            f"this package reads {TABLE_FORMAT}, but {directory / 'fizeau'} writes {written}: "
            f"run pip install {shlex.quote(str(directory / 'notebooks'))}, and restart Python"
        )


def start(arguments: Iterable[object], **streams: object) -> subprocess.Popen:
    """Starts the launcher. The commands that it prints name it without a directory."""
    _require_same_format(home())
    return subprocess.Popen(
        [str(home() / "fizeau"), *map(str, arguments)],
        stdin=subprocess.DEVNULL,
        encoding="utf-8",
        errors="replace",
        env={"FIZEAU_COMMAND": "fizeau", **os.environ},
        **streams,
    )


def call(*arguments: object) -> subprocess.CompletedProcess:
    """Runs a command to its end. Bad input can still give a result, so only a crash raises ``FizeauError``."""
    with start(arguments, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as process:
        try:
            output, errors = process.communicate()
        except BaseException:
            process.terminate()
            process.communicate()
            raise
    if process.returncode not in (*HAS_RESULT, BAD_INPUT):
        raise FizeauError(errors.strip() or f"fizeau {arguments[0]} exited with status {process.returncode}")
    return subprocess.CompletedProcess(process.args, process.returncode, output, errors)
