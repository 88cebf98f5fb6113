"""Reads a store, which may have runs whose folders are gone."""

from __future__ import annotations

import io
import os

import pandas as pd

from . import _launcher
from ._results import _read_csv


def query(sql: str, store: str | os.PathLike[str] | None = None) -> pd.DataFrame:
    """Returns the result of a SELECT statement, as ``fizeau query`` does, and with its default store.

    Raises ``FizeauError`` if there is no store, or if the statement is wrong.
    """
    options = [] if store is None else [f"--store={os.fspath(store)}"]
    process = _launcher.call("query", "--format=csv", *options, "--", sql)
    if process.returncode != 0:
        raise _launcher.FizeauError(process.stderr.strip())
    return _read_csv(io.StringIO(process.stdout))
