"""Plots the frames of ``tables`` in a common style: one point or line per row, with invalid rows marked."""

import os
import pathlib
import textwrap

import matplotlib.pyplot as plt
import matplotlib.ticker as ticker
import numpy as np
import pandas as pd

_DASHES = ["-", (0, (5, 2)), (0, (1, 1.5)), (0, (5, 2, 1, 2))]
_MARKERS = ["o", "s", "^", "D", "v", "P", "X", "<", ">", "h", "*"]
# From the palette of Okabe and Ito.
_RUN_COLOURS = ["#0072B2", "#D55E00", "#009E73", "#CC79A7", "#E69F00", "#56B4E9"]
_UNCERTAIN, _INVALID = "uncertain", "INVALID row"
_saved = set()


def series_label(row, name=None):
    """Returns the row's ``series`` or another name for it, and says if the row is invalid."""
    return (name or row.series) + ("" if row.valid else " (INVALID)")


def series_style(row, rows):
    """Returns the colour, dash pattern and marker of a row among others. Series remain distinct in greyscale."""
    names = list(rows.series.unique())
    same_colour = rows.series[rows.colour == row.colour].unique()
    return {
        "color": row.colour,
        "linestyle": _DASHES[sorted(same_colour, key=lambda s: (len(s), s)).index(row.series) % len(_DASHES)],
        "marker": _MARKERS[sorted(names).index(row.series) % len(_MARKERS)],
    }


def _series(row, rows):
    """Returns the label and style of a row. Among rows of several runs, the colour identifies the run."""
    names, runs = list(rows.series.unique()), list(rows.run.unique())
    options = series_style(row, rows)
    if len(runs) == 1:
        return row.series, options
    options["color"] = _RUN_COLOURS[runs.index(row.run) % len(_RUN_COLOURS)]
    options["linestyle"] = _DASHES[names.index(row.series) % len(_DASHES)]
    return f"{row.run}: {row.series}", options


def style():
    """Configures matplotlib and pandas. Call it once, before the first chart."""
    plt.rcParams.update(
        {
            "figure.figsize": (7.2, 4.2),
            "figure.dpi": 110,
            "figure.constrained_layout.use": True,
            "axes.grid": True,
            "axes.axisbelow": True,
            "axes.spines.top": False,
            "axes.spines.right": False,
            "grid.color": "#dddddd",
            "grid.linewidth": 0.6,
            "font.size": 10,
            "legend.frameon": False,
            "lines.linewidth": 1.6,
            "lines.markersize": 5,
            "svg.fonttype": "none",
            "svg.hashsalt": "fizeau",
        }
    )
    pd.set_option("display.max_colwidth", 120)
    pd.set_option("display.precision", 3)


_TIMES = [(1e9, "s"), (1e6, "ms"), (1e3, "us"), (1, "ns")]
_COUNTS = [(1e9, "G"), (1e6, "M"), (1e3, "k"), (1, "")]


def _scaled(value, units):
    if value == 0:
        return "0"
    value = float(f"{value:.3g}")  # rounding can reach the next unit
    factor, unit = next(((f, u) for f, u in units if abs(value) >= f), units[-1])
    return f"{value / factor:.3g}{' ' if len(unit) > 1 or unit == 's' else ''}{unit}"


def time_text(ns):
    """Formats a duration with its unit, such as 8.3 us."""
    return _scaled(ns, _TIMES)


def count_text(value):
    """Formats a number with an SI prefix, such as 25k."""
    return _scaled(value, _COUNTS)


def _set_log_ticks(axis):
    axis.set_major_locator(ticker.LogLocator(base=10, subs=(1.0,)))
    axis.set_minor_formatter(ticker.NullFormatter())
    low, high = axis.get_view_interval()
    if high / low < 1.2:  # ticks would have equal labels
        low, high = low / 1.1, high * 1.1
        axis.axes.set(**{f"{axis.axis_name}lim": (low, high)})
    if high / low < 5:
        axis.set_major_locator(ticker.MaxNLocator(nbins=4))
    elif high / low < 30:
        axis.set_major_locator(ticker.LogLocator(base=10, subs=(1.0, 2.0, 5.0)))
    elif high / low < 100:  # the axis may have only one power of ten
        axis.set_major_locator(ticker.LogLocator(base=10, subs=(1.0, 3.0)))


def _format_axis(axis, label, units, log):
    if log:
        axis.axes.set_yscale("log") if axis.axis_name == "y" else axis.axes.set_xscale("log")
        _set_log_ticks(axis)
    axis.set_major_formatter(ticker.FuncFormatter(lambda v, _: _scaled(v, units)))
    axis.set_label_text(label)


def time_axis(axis, label, log=True):
    """Formats an axis of nanosecond values with a unit on each tick. Call it after plotting."""
    _format_axis(axis, label, _TIMES, log)


def count_axis(axis, label, log=True):
    """Formats an axis of counts or rates with SI prefixes. Call it after plotting."""
    _format_axis(axis, label, _COUNTS, log)


MAX_RATIO = 5.0  # A confidence interval is drawn up to this factor from its ratio.


def ratio_axis(axis, label):
    """Formats a logarithmic axis of ratios, which covers all that is plotted. Call it after plotting."""
    axis.axes.set_xscale("log")
    low, high = axis.get_view_interval()
    low, high = min(low, 0.9), max(high, 1.1)
    axis.axes.set_xlim(low, high)
    steps = [0.2, 0.25, 0.33, 0.5, 0.67, 0.8, 0.9, 1, 1.1, 1.25, 1.5, 2, 3, 4, 5]
    if high / low > 5:
        steps = [m * 10.0**e for e in range(-6, 7) for m in ((1, 2, 5) if high / low < 300 else (1,))]
    axis.set_major_locator(ticker.FixedLocator([s for s in steps if low <= s <= high]))
    axis.set_major_formatter(ticker.FuncFormatter(lambda v, _: f"{v:g}"))
    axis.set_minor_locator(ticker.NullLocator())
    axis.set_label_text(label)


def plot_ratio(ax, y, record, color, marker="o", filled=True):
    """Plots a ratio and its 95% confidence interval at height ``y``. An arrow marks a clipped interval."""
    low, high = record.ratio / MAX_RATIO, record.ratio * MAX_RATIO
    if record.ratio_low > 0 and record.ratio_high > 0:
        ax.plot([max(record.ratio_low, low), min(record.ratio_high, high)], [y, y], color=color, linewidth=2)
        for is_clipped, limit, arrow in ((record.ratio_low < low, low, "<"), (record.ratio_high > high, high, ">")):
            if is_clipped:
                ax.plot([limit], [y], marker=arrow, color=color, clip_on=False)
    ax.plot([record.ratio], [y], marker=marker, color=color, markersize=7,
            fillstyle="full" if filled else "none")


def sizes_axis(axis, sizes):
    """Formats a logarithmic axis of message sizes, with a tick at each measured size."""
    axis.axes.set_xscale("log")
    axis.set_major_locator(ticker.FixedLocator(sorted(set(sizes))))
    axis.set_major_formatter(ticker.FuncFormatter(lambda v, _: f"{v:g}"))
    axis.set_minor_locator(ticker.NullLocator())
    axis.set_label_text("message size (bytes)")


def percentile_position(percentile):
    """Returns the position of a percentile on a 1/(1-q) axis: 10 for p90, 100 for p99."""
    return 1.0 / (1.0 - np.minimum(np.asarray(percentile, dtype=float), 99.999999) / 100.0)


def percentile_axis(ax, highest=99.9):
    """Formats a logarithmic 1/(1-q) axis from the median to the highest percentile."""
    ax.set_xscale("log")
    ticks = [p for p in (50, 90, 99, 99.9, 99.99, 99.999) if p <= highest]
    ax.xaxis.set_major_locator(ticker.FixedLocator([float(percentile_position(p)) for p in ticks]))
    ax.xaxis.set_major_formatter(ticker.FixedFormatter([f"{p:g} %" for p in ticks]))
    ax.xaxis.set_minor_locator(ticker.NullLocator())
    ax.set_xlim(float(percentile_position(50)) * 0.95, float(percentile_position(highest)) * 1.15)
    ax.set_xlabel("percentile (log 1/(1-q))")


def _curves(data, rows, latency):
    """Returns each row's curve, from the median. All end at the same percentile, as in the report.

    That is the highest one which every row reaches, and which is certain in one. If the row with fewer samples ended
    earlier, the faster row would seem to have the worse tail.
    """
    points = data.percentiles.merge(rows[["run", "row"]]).query("latency == @latency and 50 <= percentile < 100")
    curves = points.query("beyond > 0 or percentile == 50").sort_values("percentile")
    reached_by_all = curves.groupby(["run", "row"]).percentile.max().min()
    certain_in_one = max(curves.percentile[~curves.uncertain], default=50)
    return curves[curves.percentile <= min(reached_by_all, certain_in_one)]


def _plot_uncertain(ax, x, y, options):
    """Plots hollow points, and adds them to the legend if there are any."""
    if len(x):
        ax.plot(x, y, **{**options, "linestyle": ""}, markerfacecolor="white", zorder=3)
        ax.plot([], [], linestyle="", marker="o", color="black", markerfacecolor="white", label=_UNCERTAIN)


def plot_percentiles(ax, data, rows, latency, label):
    """Plots the percentile curve of each row, with a band from its lowest to its highest fork.

    Hollow points are uncertain. Invalid rows are faded and end in a cross.
    """
    curves = _curves(data, rows, latency)
    for row in rows.itertuples():
        curve = curves[(curves.run == row.run) & (curves.row == row.row)]
        if curve.empty:
            continue
        x = percentile_position(curve.percentile)
        name, options = _series(row, rows)
        ax.fill_between(x, curve.min_ns, curve.max_ns, color=options["color"], alpha=0.18, linewidth=0)
        ax.plot(x, curve.value_ns, label=series_label(row, name), alpha=1 if row.valid else 0.55, markevery=[-1], **options)
        _plot_uncertain(ax, x[curve.uncertain], curve.value_ns[curve.uncertain], options)
        if not row.valid:
            ax.plot(x[-1:], curve.value_ns.iloc[-1:], marker="x", color=options["color"], markersize=8, linestyle="")
    time_axis(ax.yaxis, label)
    percentile_axis(ax, max([90, *curves.percentile]))


def plot_lines(ax, summary, x, y):
    """Plots one line per series: the values of the tables, with error bars from min to max.

    Hollow points are uncertain, and crosses mark invalid rows.
    """
    for _, group in summary.dropna(subset=[y]).groupby(["run", "series"], sort=False):
        group = group.sort_values(x)
        name, options = _series(group.iloc[0], summary)
        spread = [(group[y] - group[f"{y}_low"]).clip(lower=0), (group[f"{y}_high"] - group[y]).clip(lower=0)]
        ax.errorbar(group[x], group[y], yerr=spread, capsize=3, elinewidth=1, label=name, **options)
        if f"{y}_uncertain" in group:
            uncertain = group[group[f"{y}_uncertain"].astype(bool)]
            _plot_uncertain(ax, uncertain[x], uncertain[y], options)
        invalid = group[~group.valid]
        ax.plot(invalid[x], invalid[y], linestyle="", marker="x", color="black", markersize=9, markeredgewidth=1.4)
    mark_invalid(ax, summary)


def mark_invalid(ax, summary):
    """Adds the cross to the legend if any row is invalid."""
    if (~summary.valid).any():
        ax.plot([], [], linestyle="", marker="x", color="black", markersize=8, label=_INVALID)


def plot_ranges(ax, summary, metric, text=time_text, higher_is_better=False):
    """Plots one metric as a dot per row, with its range over forks. The best valid row is at the top."""
    plotted = summary.dropna(subset=[metric]).sort_values(["valid", metric], ascending=[True, higher_is_better])
    plotted = plotted.reset_index(drop=True)
    for y, row in plotted.iterrows():
        _, options = _series(row, summary)
        low, high = row[f"{metric}_low"], row[f"{metric}_high"]
        ax.plot([low, high], [y, y], color=options["color"], linewidth=5, alpha=0.3, solid_capstyle="butt")
        ax.plot([row[metric]], [y], color=options["color"], marker="o" if row.valid else "x", markersize=8)
        ax.annotate(text(row[metric]), (row[metric], y), (0, 7), textcoords="offset points", ha="center")
    ax.set_yticks(range(len(plotted)), [series_label(row, _series(row, summary)[0]) for row in plotted.itertuples()])
    ax.set_ylim(-0.6, len(plotted) - 0.3)
    ax.margins(x=0.1)
    ax.grid(axis="y", visible=False)


def range_chart(summary, metric, title, label, is_rate=False):
    """Returns a figure with ``plot_ranges`` of a time, or of a rate."""
    figure, ax = plt.subplots(figsize=(7.8, 1.3 + 0.45 * len(summary)))
    plot_ranges(ax, summary, metric, count_text if is_rate else time_text, higher_is_better=is_rate)
    (count_axis if is_rate else time_axis)(ax.xaxis, label)
    set_title(ax, title)
    return figure


def percentile_chart(data, rows, latency, title, label):
    """Returns a figure with ``plot_percentiles``, or says in a line that the rows support only the median."""
    if not (_curves(data, rows, latency).percentile > 50).any():
        print(f"{title}: no percentile above p50 is certain; measure for longer, or on an idle machine.")
        return None
    figure, ax = plt.subplots(figsize=(8.4, 4.2))
    plot_percentiles(ax, data, rows, latency, label)
    set_title(ax, title)
    legend(ax)
    return figure


def set_title(ax, title):
    """Sets a left-aligned title, and wraps it."""
    ax.set_title(textwrap.fill(title, 64), loc="left", fontsize=10)


def legend(ax, title=None, axes=None):
    """Places the legend outside the axes, where it covers no data. ``axes`` lists the axes that share it."""
    handles = {}
    for each in axes if axes is not None else [ax]:
        for handle, label in zip(*each.get_legend_handles_labels()):
            handles.setdefault(label, handle)
    # The special markers come last.
    labels = sorted(handles, key=lambda label: label in (_UNCERTAIN, _INVALID))
    ax.legend(
        [handles[label] for label in labels], [textwrap.fill(label, 36) for label in labels], title=title,
        loc="upper left", bbox_to_anchor=(1.01, 1.0), borderaxespad=0,
    )


def save(figure, name):
    """Saves the figure as NAME.svg in the directory FIZEAU_FIGURES, if set. Only the first figure of a name is saved."""
    directory = os.environ.get("FIZEAU_FIGURES")
    if directory and name not in _saved:
        _saved.add(name)
        pathlib.Path(directory).mkdir(parents=True, exist_ok=True)
        figure.savefig(
            pathlib.Path(directory) / f"{name}.svg", metadata={"Date": None, "Creator": None}, facecolor="white"
        )
