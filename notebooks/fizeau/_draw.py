"""Draws chart descriptions with matplotlib. The Javadoc of ``Chart.toJson`` defines their format."""

from __future__ import annotations

import math
import os
import re
import textwrap
from collections.abc import Sequence
from typing import NamedTuple

import matplotlib.pyplot as plt
import numpy as np
from matplotlib import dates, ticker, transforms
from matplotlib.artist import Artist
from matplotlib.axes import Axes
from matplotlib.axis import Axis
from matplotlib.lines import Line2D

from . import _text

INVALID, VALID, UNCERTAIN, UNSUSTAINED = range(4)
MAX_PANELS = 36

_DASHES = ("-", (0, (5, 2)), (0, (5, 2, 1, 2)), (0, (2, 2)), (0, (8, 2)))
_MARKERS = "os^Dv<>Ph*"
_MAX_MARKED_POINTS, _MAX_BANDS = 40, 6
_POINTS_PER_INCH = 72
_MAX_LINES, _MAX_OVERHANG = 5, 3
# A long name breaks after punctuation, or between the words of its camel case.
_NAME_BREAK = re.compile(r"(?<=[_?&+/:,=-])|(?<=\D\.)|(?<=[a-z])(?=[A-Z])")
# The mean width of a character and the distance of two lines, relative to the font size.
_CHARACTER_WIDTH, _LINE_HEIGHT = 0.58, 1.5
# A narrower figure has its legend below the axes.
_MIN_WIDTH_FOR_SIDE_LEGEND = 6


class Mark(NamedTuple):
    """One point of a line. Without ``y`` it is a gap."""

    x: float
    y: float = math.nan
    low: float = math.nan
    high: float = math.nan
    kind: int = VALID
    note: str = ""
    row: int | None = None


def panels(
    charts: Sequence[dict], ax: Axes | None = None, columns: int | None = None, share: bool = False
) -> Axes | np.ndarray:
    """Draws each chart on its own axes, with one legend. Returns the axes, as an array if there are several."""
    if ax is None and any("below" in chart for chart in charts):
        return _stacked(charts)
    if ax is not None and len(charts) > 1:
        raise ValueError(f"these are {len(charts)} panels, but ax holds one: omit ax, or select rows with query()")
    if len(charts) > MAX_PANELS:
        raise ValueError(f"these are {len(charts)} panels; the limit is {MAX_PANELS}: select rows with query()")
    if plt.rcParams["figure.figsize"][0] < _MIN_WIDTH_FOR_SIDE_LEGEND:
        columns = columns or 1
    columns = min(columns or (3 if len(charts) == 3 and share else 2), len(charts))
    axes = [ax] if ax is not None else _new_axes(charts, columns, share)
    figure = axes[0].figure
    if ax is not None and getattr(figure, "get_layout_engine", lambda: True)() is None:
        figure.set_layout_engine("constrained")  # makes room for the legend
    handles = {}
    for each, chart in zip(axes, charts):
        handles.update(_draw_lines(each, chart))
    for each, chart in zip(axes, charts):
        peers = charts if share else [chart]
        _format(each, chart, peers)
    if share:
        for index, each in enumerate(axes):
            if index % columns:
                each.set_ylabel("")
    handles = {**dict(zip(_without_shared_class(list(handles)), handles.values())), **_special_handles(charts)}
    width = _inches(axes[0]) * columns
    is_beside = width >= _MIN_WIDTH_FOR_SIDE_LEGEND and not any(_side_notes(chart, width) for chart in charts)
    _legend(axes, columns, handles, is_beside, may_grow=ax is None)
    return axes[0] if len(axes) == 1 else np.array(axes, dtype=object)


def _stacked(charts: Sequence[dict]) -> np.ndarray:
    """Draws each chart with its panel below it, on one x axis."""
    parts = [
        {key: value for key, value in part.items() if key != "below"}
        for chart in charts
        for part in (chart, {**chart["below"], "title": ""})
    ]
    axes = panels(parts, columns=1)
    for upper, lower in zip(axes[::2], axes[1::2]):
        lower.sharex(upper)
        upper.set_xlabel("")
    return axes


def _marks(line: dict) -> list[Mark]:
    return [Mark(*mark) for mark in line["marks"]]


def _side_notes(chart: dict, inches: float) -> dict[float, str]:
    """Returns the texts that stand to the right of a horizontal chart, by position."""
    notes = {}
    for line in chart["lines"] if chart.get("horizontal") else []:
        for mark in _marks(line):
            if mark.note:
                notes.setdefault(mark.x, []).append(mark.note)
    return {x: _wrap("; ".join(dict.fromkeys(texts)), 0.4 * inches) for x, texts in notes.items()}


def _font_inches() -> float:
    return plt.rcParams["font.size"] / _POINTS_PER_INCH


def _inches(ax: Axes) -> float:
    """Returns the width of an axes' share of its figure, including the labels."""
    spec = ax.get_subplotspec() if hasattr(ax, "get_subplotspec") else None
    fraction = len(spec.colspan) / spec.get_gridspec().ncols if spec else ax.get_position().width
    return fraction * ax.figure.bbox.width / ax.figure.dpi


def _wrap(text: str, inches: float) -> str:
    width = max(12, int(inches / (_CHARACTER_WIDTH * _font_inches())))
    first, comma, second = text.rpartition(", ")
    if len(text) > width and comma and max(len(first), len(second)) < width:
        return f"{first},\n{second}"
    lines = [""]
    for word in re.split(r"(?<= )", text):
        for part in [word] if len(word.rstrip()) <= width else _NAME_BREAK.split(word):
            if lines[-1] and len((lines[-1] + part).rstrip()) > width:
                lines.append("")
            lines[-1] += part
    # Only a word without any structure, and far too long, is cut.
    lines = [part for line in lines for part in textwrap.wrap(line, width + _MAX_OVERHANG)]
    return "\n".join(lines if len(lines) <= _MAX_LINES else [*lines[: _MAX_LINES - 1], "..." + lines[-1]])


def _without_shared_class(names: Sequence[str]) -> list[str]:
    """Drops the package, class, method and parameters with which the names of all JMH rows begin."""
    shared = re.match(r"(?:(?:\w+\.)*[A-Z][\w$]*\.(?:\S+ )*)?", os.path.commonprefix(list(names)))[0]
    return [name[len(shared) :] or name for name in names] if len(set(names)) > 1 else list(names)


def _category_names(chart: dict, inches: float) -> list[str]:
    room = 0.42 * inches if chart.get("horizontal") else 0.7 * inches / max(1, len(chart["names"]))
    return [_wrap(name, room) for name in _without_shared_class(chart["names"])]


def _height(chart: dict, width: float) -> float:
    if not chart.get("horizontal"):
        return plt.rcParams["figure.figsize"][1]
    offsets = {round(mark.x - round(mark.x), 3) for line in chart["lines"] for mark in _marks(line)}
    name_lines = max(name.count("\n") + 1 for name in _category_names(chart, width))
    note_lines = max((note.count("\n") + 1 for note in _side_notes(chart, width).values()), default=0.6)
    lines = max(name_lines, len(offsets) * note_lines, 1.3)
    return (5 + len(chart["names"]) * lines) * _LINE_HEIGHT * _font_inches()


def _new_axes(charts: Sequence[dict], columns: int, share: bool) -> list[Axes]:
    width = plt.rcParams["figure.figsize"][0]
    if width >= _MIN_WIDTH_FOR_SIDE_LEGEND:
        width = max(width, 7.5) * (1 + 0.3 * (columns - 1))
    rows = math.ceil(len(charts) / columns)
    height = max(_height(chart, width / columns) for chart in charts)
    if len(charts) > 1 and not charts[0].get("horizontal"):
        height *= 0.8 if rows == 1 else 0.65 if columns > 1 else 0.9
    figure, grid = plt.subplots(
        rows, columns, figsize=(width, rows * height), layout="constrained", squeeze=False, sharex=share, sharey=share
    )
    for unused in grid.flat[len(charts) :]:
        unused.remove()
    axes = list(grid.flat[: len(charts)])
    for ax in axes:
        ax.spines[["top", "right"]].set_visible(False)
        ax.tick_params(labelbottom=True)
    figure.align_labels()
    return axes


def _position(percentile: float | np.ndarray) -> np.ndarray:
    """Returns the place of a percentile on a log 1/(1-q) axis."""
    return -np.log10(np.maximum(1 - np.asarray(percentile) / 100, 1e-15))


def _percentile(position: float | np.ndarray) -> np.ndarray:
    return 100 * (1 - 10.0 ** -np.asarray(position))


class _PercentileLocator(ticker.Locator):
    """Puts a tick at as many percentiles in view as have room for their labels, starting with the most common ones."""

    def __call__(self) -> list[float]:
        start, end = self.axis.get_transform().transform(self.axis.get_view_interval())
        inches = self.axis.axes.bbox.width / self.axis.axes.figure.dpi
        character = _CHARACTER_WIDTH * _font_inches() * (end - start) / inches  # in units of the axis
        ticks = {}
        for name in ["99", "50", "90", *("99." + "9" * nines for nines in range(1, 10))]:
            place = _position(float(name))
            gaps = (abs(place - other) - (len(name) + len(text) + 2) / 2 * character for text, other in ticks.items())
            if start - 1e-6 <= place <= end + 1e-6 and min(gaps, default=1) > 0:
                ticks[name] = place
        return sorted(map(float, ticks))


def _draw_lines(ax: Axes, chart: dict) -> dict:
    """Returns the legend's handle for each name."""
    handles, stacked = {}, {}
    is_percentile = chart["x"]["scale"] == "percentile"
    for line in chart["lines"]:
        marks = _marks(line)
        if line["kind"] == "intervals":
            handle = _draw_intervals(ax, line, marks)
        elif line["kind"] == "reference":
            handle = _draw_reference(ax, chart, line, marks)
        elif line["kind"] == "area":
            x, y = _columns(marks)[:2]
            ax.plot(x, y, color=line["colour"], linewidth=0.5)
            handle = ax.fill_between(x, y, color=line["colour"], alpha=0.3, linewidth=0)
        elif line["kind"] == "marker":
            # Above the axes, because a vertical line without a label would look like a drop of the row's line.
            place = {"transform": ax.get_xaxis_transform(), "clip_on": False}
            handle = ax.plot(marks[0].x, 1, "v", color=line["colour"], **place)[0]
        elif line["kind"] == "bars":
            handle = _draw_bars(ax, chart, line, marks, stacked)
        elif is_percentile:
            handle = _draw_percentiles(ax, line, marks, len(chart["lines"]) <= _MAX_BANDS)
        else:
            handle = _draw_points(ax, chart, line, marks)
        if line["name"] and handle is not None:
            handles.setdefault(line["name"], handle)
    for x, note in _side_notes(chart, _inches(ax)).items():
        ax.annotate(
            _text.label(note),
            (1, x),
            (6, 0),
            xycoords=("axes fraction", "data"),
            textcoords="offset points",
            va="center",
        )
    return handles


def _columns(marks: Sequence[Mark]) -> np.ndarray:
    """Returns x, y, low, high and kind. A mark without a range has that of its value."""
    x, y, low, high, kind = np.array([mark[:5] for mark in marks], dtype=float).reshape(-1, 5).T
    return np.array([x, y, np.fmin(low, y), np.fmax(high, y), kind])


def _draw_intervals(ax: Axes, line: dict, marks: Sequence[Mark]) -> Artist | None:
    spans = [
        ax.axvspan(start.x, end.x, color=line["colour"], alpha=0.15, linewidth=0)
        for start, end in zip(marks[::2], marks[1::2])
    ]
    return spans[0] if spans else None


def _draw_reference(ax: Axes, chart: dict, line: dict, marks: Sequence[Mark]) -> Artist | None:
    draw = ax.axvline if chart.get("horizontal") else ax.axhline
    dashes = _DASHES[line["style"] % len(_DASHES)]
    drawn = [draw(mark.y, color=line["colour"], linestyle=dashes, linewidth=0.8, zorder=1.5) for mark in marks]
    return drawn[0] if drawn else None


def _draw_bars(ax: Axes, chart: dict, line: dict, marks: Sequence[Mark], stacked: dict) -> Artist | None:
    marks = [mark for mark in marks if not math.isnan(mark.y)]
    x, y, _, _, kind = _columns(marks)
    positions = np.unique([mark[0] for each in chart["lines"] if each["kind"] == "bars" for mark in each["marks"]])
    thickness = min([0.7, *0.9 * np.diff(positions)])
    base = np.array([stacked.get(each, 0) for each in x])
    stacked.update(zip(x, base + y))
    bars = (ax.barh if chart.get("horizontal") else ax.bar)(x, y, thickness, base, color=line["colour"])
    _draw_crosses(ax, chart, x, base + y, kind)
    return bars[0] if marks else None


def _draw_percentiles(ax: Axes, line: dict, marks: Sequence[Mark], has_band: bool) -> Line2D:
    x, y, low, high, kind = _columns(marks)
    certain = next((index for index, mark in enumerate(marks) if mark.kind == UNCERTAIN), len(marks))
    dashes = _DASHES[line["style"] % len(_DASHES)]
    if has_band:
        ax.fill_between(x, low, high, color=line["colour"], alpha=0.12, linewidth=0)
    (solid,) = ax.plot(x[:certain], y[:certain], color=line["colour"], linestyle=dashes)
    ax.plot(x[max(0, certain - 1) :], y[max(0, certain - 1) :], color=line["colour"], linestyle=(0, (1, 1.5)))
    # The dotted part has lost the line's dashes, so marks tell it from other lines of its colour.
    marker = ("", "s", "^", "D")[line["style"] % 4]
    if marker:
        ax.plot(x[certain:], y[certain:], color=line["colour"], linestyle="", marker=marker, mfc="none")
    ax.plot(x[-1:], y[-1:], color=line["colour"], marker=".")  # the maximum
    if (kind == INVALID).any():
        _draw_crosses(ax, {}, x[-1:], y[-1:], np.array([INVALID]))
    return solid


def _draw_points(ax: Axes, chart: dict, line: dict, marks: Sequence[Mark]) -> Line2D:
    x, y, low, high, kind = _columns(marks)
    is_horizontal, shape, colour = bool(chart.get("horizontal")), line["kind"], line["colour"]
    named = [each["name"] for each in chart["lines"] if each["name"] and each["kind"] == shape]
    index = list(dict.fromkeys(named)).index(line["name"]) if line["name"] else 0
    marker = _MARKERS[line.get("marker", index) % len(_MARKERS)]
    if shape == "model":
        tick = {"marker": "|" if is_horizontal else "_", "markersize": 2.6 * plt.rcParams["lines.markersize"]}
        style = {"linestyle": "", "markeredgewidth": 1.6, **tick} if "names" in chart else {"linestyle": ":"}
    elif shape == "events":
        # Not a ring, because a hollow mark means an uncertain value.
        style = {"linestyle": "", "marker": "o", "markeredgewidth": 0, "alpha": 0.45}
        style["markersize"] = (0.7 if is_horizontal else 1) * plt.rcParams["lines.markersize"]
    elif shape == "points":
        style = {"linestyle": "", "marker": marker}
    else:
        has_markers = len(marks) <= _MAX_MARKED_POINTS
        style = {"linestyle": _DASHES[line["style"] % len(_DASHES)], "marker": marker if has_markers else ""}
    if shape == "measured":
        (ax.fill_betweenx if is_horizontal else ax.fill_between)(x, low, high, color=colour, alpha=0.15, linewidth=0)
    elif shape in ("errorbars", "points") and (low < high).any():
        (ax.hlines if is_horizontal else ax.vlines)(x, low, high, color=colour, linewidth=1)
    (drawn,) = ax.plot(*((y, x) if is_horizontal else (x, y)), color=colour, **style)
    hollow = (x[kind == UNCERTAIN], y[kind == UNCERTAIN])
    if len(hollow[0]):
        ax.plot(*hollow[:: -1 if is_horizontal else 1], color=colour, linestyle="", marker=marker, mfc="white")
    _draw_crosses(ax, chart, x, y, kind)
    return drawn


def _cross() -> dict:
    return {"color": "black", "linestyle": "", "marker": "x", "markersize": 1.5 * plt.rcParams["lines.markersize"]}


def _draw_crosses(ax: Axes, chart: dict, x: np.ndarray, y: np.ndarray, kind: np.ndarray) -> None:
    crossed = np.isin(kind, (INVALID, UNSUSTAINED))
    if crossed.any():
        ax.plot(*(x[crossed], y[crossed])[:: -1 if chart.get("horizontal") else 1], **_cross())


def _special_handles(charts: Sequence[dict]) -> dict:
    kinds = {mark.kind for chart in charts for line in chart["lines"] for mark in _marks(line)}
    handles = {}
    if UNCERTAIN in kinds:
        is_curve = charts[0]["x"]["scale"] == "percentile"
        style = {"linestyle": (0, (1, 1.5))} if is_curve else {"linestyle": "", "marker": "o", "mfc": "white"}
        handles["uncertain"] = Line2D([], [], color="black", **style)
    if any(line["kind"] == "marker" for chart in charts for line in chart["lines"]):
        handles["length of the outage"] = Line2D([], [], color="black", linestyle="", marker="v")
    crosses = [name for kind, name in ((INVALID, "invalid"), (UNSUSTAINED, "not sustained")) if kind in kinds]
    if crosses:
        handles[" or ".join(crosses)] = Line2D([], [], **_cross())
    return handles


def _format(ax: Axes, chart: dict, peers: Sequence[dict]) -> None:
    is_horizontal, inches = bool(chart.get("horizontal")), _inches(ax)
    x_axis, y_axis = (ax.yaxis, ax.xaxis) if is_horizontal else (ax.xaxis, ax.yaxis)
    lines = [line for peer in peers for line in peer["lines"]]
    texts = [_category_names(chart, inches), _side_notes(chart, inches).values()] if is_horizontal else []
    margin = sum(max((len(line) for text in each for line in text.split("\n")), default=0) for each in texts)
    is_narrow = inches / _font_inches() - _CHARACTER_WIDTH * margin < (30 if is_horizontal else 45)
    _format_numbers(y_axis, chart["y"], [], is_narrow and is_horizontal)
    if chart["y"]["scale"] == "linear" and "covered" not in chart["y"]:
        _include_zero(y_axis)
    if chart["x"]["scale"] == "names":
        names = _category_names(chart, inches)
        x_axis.set_ticks(range(len(names)), [_text.label(name) for name in names])
        limits = (-0.5, len(names) - 0.5)
        ax.set(**{"ylim": limits[::-1]} if is_horizontal else {"xlim": limits})
    elif chart["x"]["scale"] == "percentile":
        # The 100th percentile has no place on this scale. As a limit, it means the end of the longest curve.
        end = _position(max((mark[0] for line in lines for mark in line["marks"]), default=99))
        ax.set_xscale("function", functions=(lambda x: np.where(np.asarray(x) < 100, _position(x), end), _percentile))
        x_axis.set_major_locator(_PercentileLocator())
        x_axis.set_major_formatter(lambda value, _: f"{value:.12g}")
    elif chart["x"]["unit"] == "date":
        locator = dates.AutoDateLocator()
        x_axis.set(major_locator=locator, major_formatter=dates.ConciseDateFormatter(locator))
    else:
        measured = {mark[0] for line in lines if line["kind"] in ("measured", "errorbars") for mark in line["marks"]}
        _format_numbers(x_axis, chart["x"], sorted(measured), is_narrow)
    height = ax.get_position().height * ax.figure.bbox.height / ax.figure.dpi
    if not is_horizontal:
        x_axis.set_label_text(_text.label(_wrap(_axis_label(chart["x"]), 0.8 * inches)))
    y_axis.set_label_text(_text.label(_wrap(_axis_label(chart["y"]), 0.55 * inches if is_horizontal else height)))
    y_axis.grid(True, color="#dddddd", linewidth=0.6)
    x_axis.grid(chart["x"]["scale"] != "names")
    ax.tick_params(grid_color="#dddddd", grid_linewidth=0.6)
    ax.set_axisbelow(True)
    title = _wrap(chart["title"].removesuffix("."), (0.55 if is_horizontal else 0.75) * inches)
    ax.set_title(_text.label(title), loc="left", fontsize="medium")


def _axis_label(axis: dict) -> str:
    return axis["label"] + (" (Mbit/s)" if axis["unit"] == "mbit" else "")


def _set_limits(axis: Axis, low: float, high: float) -> None:
    axis.axes.set(**{f"{axis.axis_name}lim": (low, high)})


def _include_zero(axis: Axis) -> None:
    low, high = axis.get_data_interval()
    if low >= 0 and high > 0:
        _set_limits(axis, -0.02 * high if low == 0 and axis.axis_name == "y" else 0, 1.05 * high)


def _format_numbers(axis: Axis, description: dict, positions: Sequence[float], is_narrow: bool) -> None:
    """Formats a numeric axis. It has a tick at each of a few positions if their labels fit."""
    is_log = description["scale"] == "log" and axis.get_data_interval()[1] > 0
    if is_log and axis.get_scale() != "log":
        axis.axes.set(**{f"{axis.axis_name}scale": "log"})
    low, high = axis.axes.get_xlim() if axis.axis_name == "x" else axis.axes.get_ylim()
    covered = description.get("covered", [])
    if covered:
        margin = 1.2 if is_log else 1
        low, high = min(low, min(covered) / margin), max(high, max(covered) * margin)
    if is_log and high / low < 1.2:  # the ticks would have equal labels
        low, high = low / 1.1, high * 1.1
    _set_limits(axis, low, high)
    spread = np.log(positions) if is_log and len(positions) and positions[0] > 0 else np.array(positions)
    if len(spread) > 1 and np.diff(spread).min() >= np.ptp(spread) / (5.5 if is_narrow else 8.5):
        locator = ticker.FixedLocator(positions)
    elif not is_log or high / low < 4:
        locator = ticker.MaxNLocator(4 if is_narrow else 5 if axis.axis_name == "x" else 6, steps=[1, 2, 5, 10])
    else:
        decades = math.log10(high / low) * (1.5 if is_narrow else 1)
        multiples = (1, 2, 5) if decades < 1.7 else (1, 3) if decades < 3 else (1,)
        locator = ticker.LogLocator(subs=multiples, numticks=20 if len(multiples) > 1 else 7)
    axis.set_major_locator(locator)
    axis.set_minor_locator(ticker.NullLocator())
    axis.set_major_formatter(lambda value, _: _text.label(_text.number(value, description["unit"])))


def _legend(axes: Sequence[Axes], columns: int, handles: dict, is_beside: bool, may_grow: bool) -> None:
    """Puts the legend outside the axes, where it covers no data."""
    if not handles:
        return
    figure, font = axes[0].figure, _font_inches()
    width = _inches(axes[0]) * columns
    labels = [_wrap(name, 0.3 * width if is_beside else 0.6 * width) for name in handles]
    text_lines = sum(label.count("\n") + 1 for label in labels)
    # A legend ignores a label that starts with an underscore.
    arguments = (list(handles.values()), [_text.label(" " * label.startswith("_") + label) for label in labels])
    if is_beside:
        owner = axes[columns - 1]
        legend = owner.legend(
            *arguments, loc="upper left", bbox_to_anchor=(1.01, 1), borderaxespad=0, frameon=False, handlelength=2.8
        )
        if may_grow and len(axes) == columns:
            figure.set_figheight(max(figure.get_figheight(), (text_lines + 4) * _LINE_HEIGHT * font))
        elif may_grow:  # the legend may be taller than its row
            legend.set_in_layout(False)
            needed = legend.get_window_extent().width / figure.bbox.width
            figure.get_layout_engine().set(rect=(0, 0, 0.98 - needed, 1))
        return
    longest = max(len(line) for label in labels for line in label.split("\n"))
    count = max(1, min(len(labels), int(0.85 * width / ((longest * _CHARACTER_WIDTH + 4) * font))))
    options = {"ncol": count, "frameon": False, "columnspacing": 1, "handlelength": 2.4, "handletextpad": 0.5}
    if may_grow:
        needed = (math.ceil(text_lines / count) + 0.6) * _LINE_HEIGHT * font
        figure.set_figheight(figure.get_figheight() + needed)
        figure.legend(*arguments, loc="lower center", borderaxespad=0, **options)
        fraction = needed / figure.get_figheight()
        figure.get_layout_engine().set(rect=(0, fraction, 1, 1 - fraction))
    else:
        label_lines = axes[0].get_xlabel().count("\n") + 1
        offset = transforms.ScaledTranslation(0, -(1.8 + 1.3 * label_lines) * font, figure.dpi_scale_trans)
        anchor = axes[0].transAxes + offset
        axes[0].legend(*arguments, loc="upper center", bbox_to_anchor=(0.5, 0), bbox_transform=anchor, **options)
