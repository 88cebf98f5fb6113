"""Reads a store, which may have runs whose folders are gone."""

from __future__ import annotations

import json
import os
import re

import pandas as pd

from . import _launcher

_INTEGER = re.compile(r"U?(TINYINT|SMALLINT|INTEGER|BIGINT|HUGEINT)")
_REAL = re.compile(r"FLOAT|DOUBLE|DECIMAL(\([\d, ]+\))?")
_TIME = re.compile(r"DATE|TIMESTAMP(_S|_MS|_NS| WITH TIME ZONE)?")


def query(sql: str, store: str | os.PathLike[str] | None = None) -> pd.DataFrame:
    """Returns the result of a SELECT statement, as ``fizeau query`` does, and with its default store.

    Each column has its type in the query. Integers and booleans with NULL get pandas' nullable types, times are in UTC,
    and a map is JSON text.

    Raises ``FizeauError`` if there is no store, or if the statement is wrong.
    """
    options = [] if store is None else [f"--store={os.fspath(store)}"]
    process = _launcher.call("query", "--typed", *options, "--", sql)
    if process.returncode != 0:
        raise _launcher.FizeauError(process.stderr.strip())
    names, types, *rows = json.loads("[" + process.stdout.strip().replace("\n", ",") + "]")
    columns = {index: _column([row[index] for row in rows], sql_type) for index, sql_type in enumerate(types)}
    # A name must select one column, so a repeated one is numbered, as by read_csv.
    unique = [
        f"{name}.{names[:index].count(name)}" if name in names[:index] else name for index, name in enumerate(names)
    ]
    return pd.DataFrame(columns).set_axis(unique, axis="columns")


def _column(values: list, sql_type: str) -> pd.Series:
    has_null = None in values
    if sql_type == "BOOLEAN":
        return pd.Series(values, dtype="boolean" if has_null else "bool")
    if _INTEGER.fullmatch(sql_type):
        fits = all(value is None or -(2**63) <= value < 2**63 for value in values)
        return pd.Series(values, dtype=("Int64" if has_null else "int64") if fits else object)
    if _REAL.fullmatch(sql_type):
        return pd.Series(values, dtype="float64")
    if _TIME.fullmatch(sql_type):
        return pd.to_datetime(pd.Series([pd.Timestamp(value) for value in values], dtype=object), utc=True)
    return pd.Series([_text(value) for value in values], dtype=object)


def _text(value: object) -> object:
    return json.dumps(value, ensure_ascii=False, separators=(",", ":")) if isinstance(value, dict) else value
