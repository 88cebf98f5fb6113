"""Describes a chart of one metric against columns of the frame."""

from __future__ import annotations

import re
import warnings
from collections.abc import Mapping, Sequence

import pandas as pd
from matplotlib import dates

from . import _draw, _text

# The palette of Okabe and Ito without yellow and black, followed by Paul Tol's muted scheme.
COLOURS = "#0072B2 #D55E00 #009E73 #CC79A7 #E69F00 #56B4E9 #332288 #882255 #117733 #999933 #44AA99 #AA4499".split()
LINK_COLUMNS = ["link_delay_ns", "link_loss_percent", "link_bits_per_s"]

_MIN_LOG_RANGE = 10
_AXIS_UNITS = {"ns": "time", "ns/op": "time", "1/s": "count", "%": "percent", "B": "bytes", "date": "date"}
_ERROR_BARS = {"ci": "95% CI within a run", "range": "min to max of forks", "jmh": "JMH's 99.9% CI", None: ""}
_MISSING = "none"
# The ticks of these axes have the unit.
_AXIS_LABELS = {
    "link_delay_ns": "one-way delay",
    "link_loss_percent": "packet loss",
    "link_bits_per_s": "link rate",
    "messageBytes": "message size",
    "rate": "offered rate",
    "started_at": "start of the run",
    "jmh.threads": "threads",
}


def describe(
    frame: pd.DataFrame,
    factors: Sequence[str],
    units: Mapping[str, str],
    *,
    x: str | None,
    hue: str | None,
    style: str | None,
    col: str | None,
    errorbar: str | None,
    logx: bool | None,
    logy: bool | None,
) -> list[dict]:
    """Returns a description for each panel. The frame has the records of one metric, each with a value."""
    if frame.unit.nunique() > 1:
        raise ValueError(f"the rows have different units ({_values(frame.unit)}): select some with query()")
    if x is None:
        frame, x = frame.assign(_label=_row_labels(frame, factors, [hue, style, col])), "_label"
    is_numeric = pd.api.types.is_numeric_dtype(frame[x]) and frame[x].dtype != bool or units.get(x) == "date"
    if is_numeric:
        if frame[x].isna().all():
            raise ValueError(f"no row with this metric has a value for {x!r}")
        if frame[x].isna().any():
            warnings.warn(f"{frame[x].isna().sum()} rows have no value for {x!r}, and are not drawn", stacklevel=3)
        frame = frame.dropna(subset=[x])
    _refuse_to_join(frame, factors, x, is_numeric, [hue, style, col])
    if errorbar == "auto":
        errorbar = "jmh" if frame.jmh_error.notna().all() else "ci" if frame.low.notna().any() else "range"
    frame = _with_error_bars(frame, errorbar).assign(
        _hue=_texts(frame, hue, units), _style=_texts(frame, style, units), _col=_texts(frame, col, units)
    )
    first = frame.iloc[0]
    unit = _AXIS_UNITS.get(first.unit, "number")
    label = first.label + (f" ({first.unit})" if unit == "number" and first.unit else "")
    has_bars = (frame._low < frame._high).any()
    chart = {
        "y": {
            "label": label + (f", {_ERROR_BARS[errorbar]}" if has_bars else ""),
            "unit": unit,
            "scale": _scale(pd.concat([frame.value, frame._high]), logy),
        }
    }
    series = _series(frame, hue)
    keys = _legend_keys(series) if hue and style and hue != style else []
    if is_numeric:
        is_date = units.get(x) == "date"
        frame = frame.assign(_x=dates.date2num(frame[x].to_numpy("datetime64[us]")) if is_date else frame[x])
        x_unit = _AXIS_UNITS.get(units.get(x, ""), "number")
        x_label = _words(x) + (f" ({units[x]})" if x_unit == "number" and units.get(x) else "")
        chart["x"] = {"label": x_label, "unit": x_unit, "scale": "linear" if is_date else _scale(frame._x, logx)}
    else:
        texts = _texts(frame, x, units)
        names = list(dict.fromkeys(texts))
        # The series of a category stand side by side, unless each has its own.
        is_shared = frame.assign(_x=texts).duplicated(["_col", "_x"]).any()
        offsets = {key: 0.8 * ((i + 0.5) / len(series) - 0.5) * is_shared for i, key in enumerate(series)}
        places = [names.index(text) + offsets[key] for text, key in zip(texts, zip(frame._hue, frame._style))]
        frame = frame.assign(_x=places)
        chart.update(horizontal=True, names=names, x={"label": "", "unit": "number", "scale": "names"})
    kind = "errorbars" if is_numeric else "points"
    return [
        {
            **chart,
            "title": title if col else ", ".join(_shared_title_parts(frame)),
            "lines": [
                {
                    **series[key],
                    "kind": kind,
                    "marks": [_mark(record) for _, record in line.sort_values("_x").iterrows()],
                }
                for key, line in panel.groupby(["_hue", "_style"], sort=False)
            ]
            + [{**key, "kind": kind, "marks": []} for key in keys],
        }
        for title, panel in frame.groupby("_col", sort=False)
    ]


def _words(column: str) -> str:
    return _AXIS_LABELS.get(column) or re.sub(r"(?<=[a-z])[A-Z](?=[a-z])", lambda hump: f" {hump[0].lower()}", column)


def _values(column: pd.Series) -> str:
    values = [_MISSING if pd.isna(value) else str(value) for value in column.drop_duplicates()]
    return ", ".join(values[:3] + ["..."] * (len(values) > 3))


def _varying(frame: pd.DataFrame, candidates: Sequence[str], keys: Sequence[str | None]) -> list[str]:
    """Returns the candidates that differ between rows which agree in all keys."""
    keys = list(dict.fromkeys(key for key in keys if key))
    count = len(frame[keys].drop_duplicates()) if keys else 1
    return [name for name in candidates if name not in keys and len(frame[[*keys, name]].drop_duplicates()) > count]


def _refuse_to_join(
    frame: pd.DataFrame, factors: Sequence[str], x: str, is_line: bool, keys: Sequence[str | None]
) -> None:
    """Raises unless the rows of a line differ only in x, and each point is one row."""
    hidden = _varying(frame, factors, [x, *keys])
    if is_line:
        source = "impair" if x in LINK_COLUMNS else "run" if x == "started_at" else x
        along = [*factors, *(LINK_COLUMNS if x in LINK_COLUMNS else [])]
        hidden += _varying(frame, [name for name in along if name not in (x, source, *hidden)], keys)
    if "benchmark" in hidden:  # which explains why its parameters differ
        hidden = ["suite" if frame.suite.nunique() > 1 else "benchmark"]
    if hidden:
        differences = " and ".join(f"{name} ({_values(frame[name])})" for name in hidden)
        raise ValueError(f"the rows also differ in {differences}: name it in hue, style or col, or use query()")


def _row_labels(frame: pd.DataFrame, factors: Sequence[str], keys: Sequence[str | None]) -> pd.Series:
    """Labels each row with as few columns as tell it from the others."""
    chosen = []
    for name in ["run", "title", "name", *factors]:
        chosen += _varying(frame, [name], [*keys, *chosen])
    shared = _shared_title_parts(frame)
    frame = frame.assign(
        title=[", ".join(part for part in parts if part not in shared) or None for parts in _title_parts(frame)]
    )
    return frame[chosen or ["name"]].apply(lambda values: ", ".join(map(str, values.dropna())), axis="columns")


def _texts(frame: pd.DataFrame, column: str | None, units: Mapping[str, str]) -> list[str]:
    if column is None:
        return [""] * len(frame)
    if pd.api.types.is_numeric_dtype(frame[column]) and frame[column].dtype != bool:
        unit = _AXIS_UNITS.get(units.get(column, ""), "number")
        prefix = f"{_AXIS_LABELS[column]} " if column in _AXIS_LABELS else f"{column}="
        return [f"{prefix}{_MISSING if pd.isna(v) else _text.number(v, unit)}" for v in frame[column]]
    return [f"{column}={_MISSING}" if pd.isna(value) else str(value) for value in frame[column]]


def _with_error_bars(frame: pd.DataFrame, errorbar: str | None) -> pd.DataFrame:
    if errorbar not in _ERROR_BARS:
        raise ValueError(_text.unknown("errorbar", errorbar, ["auto", *_ERROR_BARS]))
    low, high = {
        "ci": (frame.low, frame.high),
        "range": (frame["min"], frame["max"]),
        "jmh": (frame.value - frame.jmh_error, frame.value + frame.jmh_error),
        None: (frame.value, frame.value),
    }[errorbar]
    return frame.assign(_low=low.mask((low < 0) & (frame.value >= 0), 0), _high=high)


def _scale(values: pd.Series, is_log: bool | None) -> str:
    if is_log is None:
        is_log = values.min() > 0 and values.max() / values.min() >= _MIN_LOG_RANGE
    return "log" if is_log else "linear"


def _series(frame: pd.DataFrame, hue: str | None) -> dict:
    """Returns the look of each hue and style. A row has its colour of the report, if no other hue has it."""
    colours = {}
    if hue in ("name", "transport", "variant"):
        for name, colour in zip(frame._hue, frame.colour):
            if name not in colours and colour not in colours.values():
                colours[name] = colour
    hues, styles = list(dict.fromkeys(frame._hue)), list(dict.fromkeys(frame._style))
    for name in hues:
        colours.setdefault(name, min(COLOURS, key=list(colours.values()).count))
    return {
        (name, style): {
            "name": ", ".join(dict.fromkeys(filter(None, (name, style)))),
            "colour": colours[name],
            "style": styles.index(style),
            "marker": styles.index(style) if len(styles) > 1 else hues.index(name),
        }
        for name, style in dict.fromkeys(zip(frame._hue, frame._style))
    }


def _legend_keys(series: dict) -> list[dict]:
    """Replaces the names of all combinations by one entry per hue and one per style, as seaborn does."""
    hues = {hue: {"name": hue, "colour": look["colour"], "style": 0, "marker": 0} for (hue, _), look in series.items()}
    styles = {style: {**look, "name": style, "colour": "#444444"} for (_, style), look in series.items()}
    for look in series.values():
        look["name"] = ""
    return [*hues.values(), *styles.values()]


def _title_parts(frame: pd.DataFrame) -> list[list[str]]:
    return [[] if pd.isna(title) else title.split(", ") for title in frame.title]


def _shared_title_parts(frame: pd.DataFrame) -> list[str]:
    first, *others = _title_parts(frame)
    return [part for part in first if all(part in other for other in others)]


def _mark(record: pd.Series) -> list:
    is_uncertain = record.uncertain or record.lower_bound
    kind = _draw.INVALID if not record.valid else _draw.UNCERTAIN if is_uncertain else _draw.VALID
    return [record._x, record.value, record._low, record._high, kind]


def tell_runs_apart(lines: Sequence[dict], runs: Sequence[str]) -> None:
    """Gives the lines of several runs a colour per name and dashes per run. A single name gets a colour per run."""
    names = list(dict.fromkeys(line["name"] for line in lines))
    colours = {}
    for line in lines:
        is_free = line["colour"] not in colours.values()
        colours.setdefault(line["name"], line["colour"] if is_free else min(COLOURS, key=list(colours.values()).count))
    for line in lines:
        index = runs.index(line["run"])
        colour = colours[line["name"]] if len(names) > 1 else COLOURS[index % len(COLOURS)]
        line.update(name=f"{line['name']}, {line['run']}", colour=colour, style=index)
