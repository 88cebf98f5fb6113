"""Loads Fizeau runs into pandas and plots them in a common style.

All values, validity flags and verdicts come from ``./fizeau export``, ``show`` and ``compare``. This module computes
only the median and range over forks. It plots one point or line per row and marks invalid rows.

It reads the runs passed to ``load``. The default is the environment variable FIZEAU_RUNS (a directory of runs, or a
colon-separated list of runs), and then ``results/reference`` in this source tree.
"""

import atexit
import dataclasses
import io
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import zlib

import matplotlib.pyplot as plt
import matplotlib.ticker as ticker
import numpy as np
import pandas as pd

HOME = pathlib.Path(os.environ.get("FIZEAU_HOME", pathlib.Path(__file__).resolve().parent.parent))
REFERENCE = HOME / "results" / "reference"

_DASHES = ["-", (0, (5, 2)), (0, (1, 1.5)), (0, (5, 2, 1, 2))]
_MARKERS = ["o", "s", "^", "D", "v", "P", "X", "<", ">", "h", "*"]


class Missing(Exception):
    """Raised if the runs lack the data that a notebook needs. The message names the command that produces it."""


@dataclasses.dataclass
class Data:
    """The tables that ``./fizeau export`` writes for a set of runs.

    In ``rows``, the column ``rate`` (the offered rate) is renamed to ``offered``.
    """

    runs: pd.DataFrame
    rows: pd.DataFrame
    forks: pd.DataFrame
    percentiles: pd.DataFrame
    brackets: pd.DataFrame
    folders: dict

    def select_run(self, benchmark, command, run=None, prefer=None):
        """Returns a run that contains the benchmark: ``run`` if given, else ``prefer``, else the latest.

        ``benchmark`` is a substring of ``Class.method``. ``command`` is the command that produces such a run.
        """
        matching = self.rows[self.rows.benchmark.str.contains(benchmark, regex=False)].run.unique()
        if run is not None and run not in matching:
            raise Missing(f"{run} has no {benchmark} results; run: {command}")
        if len(matching) == 0:
            raise Missing(f"no run has {benchmark} results; run: {command}")
        if run is None and prefer in matching:
            run = prefer
        if run is None:
            started = self.runs[self.runs.run.isin(matching)].sort_values("started_at")
            run = started.run.iloc[-1]
        return run

    def describe(self, run):
        """Returns a one-line summary of the run's metadata."""
        r = self.runs[self.runs.run == run].iloc[0]
        commit = "" if pd.isna(r.commit) else f", commit {str(r.commit)[:10]}"
        incomplete = "" if r.complete else f"; INCOMPLETE: {r.incomplete_reason}"
        return (
            f"{run}: {str(r.started_at)[:16].replace('T', ' ')} UTC, {r.cpu}, {r.cpus:.0f} CPUs,"
            f" JDK {r.jdk}, {r.topology}{commit}{incomplete}"
        )

    def rows_of(self, run, benchmark, **filters):
        """Returns the rows of a benchmark in a run, filtered by columns or parameters such as ``mode="sample"``."""
        rows = self.rows[(self.rows.run == run) & self.rows.benchmark.str.contains(benchmark, regex=False)]
        for name, value in filters.items():
            rows = rows[rows[name] == value if name in rows else rows.params.map(lambda p: p.get(name)) == value]
        return rows

    def values(self, rows, metric):
        """Returns one record for each fork of the rows that has a value for the metric."""
        keys = rows[["run", "row"]]
        forks = self.forks[self.forks.metric == metric].merge(keys, on=["run", "row"])
        return forks.dropna(subset=["value"])

    def summary(self, rows, *metrics):
        """Returns the rows with the median, min and max over forks of each metric m, as m, m_low and m_high."""
        out = rows.copy()
        for metric in metrics:
            by_row = self.values(rows, metric).groupby(["run", "row"]).value
            spread = by_row.agg(["median", "min", "max"]).reset_index()
            spread.columns = ["run", "row", metric, f"{metric}_low", f"{metric}_high"]
            out = out.merge(spread, on=["run", "row"], how="left")
        return out

    def find_rows(self, run, benchmark, params):
        """Returns the rows of a run with this benchmark and these parameters, given as JSON."""
        rows = self.rows[(self.rows.run == run) & (self.rows.benchmark == benchmark)]
        params = json.loads(params)
        return rows[rows.params.map(lambda p: p == params)]

    def invalid(self, rows):
        """Returns a table of the invalid rows and their reasons."""
        invalid = rows[~rows.valid]
        table = invalid[["benchmark", "transport", "message_bytes", "offered", "impair", "reasons"]]
        table = table.replace("", np.nan).dropna(axis="columns", how="all").reset_index(drop=True)
        return left_aligned(table) if len(table) else "All plotted rows are valid."


def left_aligned(table):
    """Returns the table styled with left-aligned text and no index."""
    return table.style.hide(axis="index").set_properties(**{"text-align": "left"}).set_table_styles(
        [{"selector": "th", "props": [("text-align", "left")]}]
    ).format(lambda v: "" if pd.isna(v) else f"{v:g}" if isinstance(v, float) else v)


def _call(*arguments):
    command = [str(HOME / "fizeau"), *map(str, arguments)]
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)


def _stderr_tail(process):
    return "\n".join([line for line in process.stderr.splitlines() if line.strip()][-5:])


def fizeau(*arguments):
    """Runs ./fizeau and returns its standard output. Raises RuntimeError with its error message if it fails."""
    process = _call(*arguments)
    if process.returncode not in (0, 1, 3):
        raise RuntimeError(_stderr_tail(process) or f"./fizeau {arguments[0]} exited with {process.returncode}")
    return process.stdout


def _packed(path):
    """Returns the ZIP file of a packed run, whose path may omit ``.zip``."""
    return path if path.suffix == ".zip" else path.with_name(path.name + ".zip")


def _is_run(path):
    """Returns whether the path is a run folder. Run files are untrusted, so only ``./fizeau`` opens them."""
    return any(os.path.lexists(path / name) for name in ("manifest.json", "job.json"))


def folders(*names):
    """Resolves run names to paths, in order. The path of a packed run omits ``.zip``, as in the tables."""
    given = list(names) or [p for p in os.environ.get("FIZEAU_RUNS", "").split(os.pathsep) if p]
    found = []
    for each in given or [REFERENCE]:
        candidates = [pathlib.Path(each), REFERENCE / each, HOME / "results" / "runs" / each]
        path = next((p for p in candidates if p.exists() or _packed(p).is_file()), candidates[0])
        if path.suffix == ".zip" and not path.with_suffix("").exists():
            path = path.with_suffix("")
        if _is_run(path) or path.is_file() or not path.exists() and _packed(path).is_file():
            found.append(path)
        elif path.is_dir():
            children = {p for p in path.iterdir() if _is_run(p)}
            found += sorted(children | {p.with_suffix("") for p in path.glob("*.zip")})
        else:
            raise Missing(f"run folder not found: {each}")
    if not found:
        raise Missing(f"no run folder in {', '.join(map(str, given))}: create one with ./fizeau run")
    return found


def load(*names):
    """Returns the tables of runs given by path or name. Reports and skips unreadable runs."""
    paths = folders(*names)
    exported = os.environ.get("FIZEAU_EXPORTED")
    if names or not exported:
        exported = export(paths)
    return read(exported, {p.name: p for p in paths})


def export(paths):
    """Exports the runs to a temporary directory, which is deleted at exit, and returns its path."""
    out = tempfile.mkdtemp(prefix="fizeau-notebook-")
    atexit.register(shutil.rmtree, out, ignore_errors=True)
    process = _call("export", "--format", "csv", "--out", out, *paths)
    if not (pathlib.Path(out) / "runs.csv").exists():
        raise RuntimeError(_stderr_tail(process) or f"./fizeau export exited with {process.returncode}")
    for line in process.stderr.splitlines():
        if line.startswith("fizeau: "):
            print(line)
    return out


def read(directory, paths=None):
    """Reads the tables of an existing export."""
    directory = pathlib.Path(directory)
    colours_file = directory / "colours.json"
    if colours_file.exists():
        _COLOURS.update(json.loads(colours_file.read_text()))

    def table(name, **dtypes):
        frame = pd.read_csv(directory / f"{name}.csv", dtype=dtypes, keep_default_na=False, na_values=[""])
        if {"transport", "variant"} <= set(frame.columns):
            # Charts group by transport, so each variant needs a distinct name.
            frame["transport"] = frame.transport + (" [" + frame.variant + "]").fillna("")
        return frame

    text = {c: "string" for c in ("benchmark", "variant", "transport", "impair", "run")}
    rows = table("rows", params="string", reasons="string", warnings="string", wait_strategy="string", **text)
    rows = rows.rename(columns={"rate": "offered"})
    rows["params"] = rows.params.map(json.loads)
    rows["impair"] = rows.impair.fillna("")
    rows["reasons"] = rows.reasons.fillna("")
    forks = table("forks", metric="string", unit="string", **text)
    return Data(
        table("runs", run="string", label="string", incomplete_reason="string", commit="string", jdk="string"),
        rows,
        forks,
        table("percentiles", latency="string", **text),
        table("brackets", state="string", reason="string", **text),
        paths or {},
    )


def compare(base, candidate, *options):
    """Returns the records of ``./fizeau compare`` for two runs: one per row and metric."""
    out = fizeau("compare", folders(base)[0], folders(candidate)[0], "--format", "csv", *options)
    return pd.read_csv(io.StringIO(out), keep_default_na=False, na_values=[""])


def show(run, *options):
    """Returns the records of ``./fizeau show``: one per row and metric, with its baseline, ratio and verdict."""
    out = fizeau("show", folders(run)[0], "--format", "csv", *options)
    return pd.read_csv(io.StringIO(out), keep_default_na=False, na_values=[""])


# Chart style.

_COLOURS = {}
_COLOURS_FILE = HOME / "results/src/main/resources/io/fizeau/results/report/colours.json"
if _COLOURS_FILE.exists():
    _COLOURS.update(json.loads(_COLOURS_FILE.read_text()))


def _family(transport):
    return str(transport).split(" [")[0].split("?")[0].split("+")[0]


def colour(transport):
    """Returns the transport's colour, which is the same in every chart. Options and layers do not change it."""
    family = _family(transport)
    if family in _COLOURS:
        return _COLOURS[family]
    fallback = _COLOURS["*"]  # Same rule as the HTML report.
    return fallback[zlib.crc32(family.encode()) % len(fallback)]


def series_style(transport, transports=()):
    """Returns the colour, dash pattern and marker of a transport. Series remain distinct in greyscale."""
    families = sorted({_family(t) for t in transports} | {_family(transport)})
    same_family = {t for t in transports if _family(t) == _family(transport)} | {transport}
    variants = sorted(same_family, key=lambda t: (len(t), t))
    return {
        "color": colour(transport),
        "linestyle": _DASHES[variants.index(transport) % len(_DASHES)],
        "marker": _MARKERS[families.index(_family(transport)) % len(_MARKERS)],
    }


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
    factor, unit = next(((f, u) for f, u in units if abs(value) >= f * 0.9999), units[-1])
    return f"{value / factor:.3g}{' ' if len(unit) > 1 or unit == 's' else ''}{unit}"


def time_text(ns):
    """Formats a duration with its unit, such as 8.3 us."""
    return _scaled(ns, _TIMES)


def count_text(value):
    """Formats a number with an SI prefix, such as 25k."""
    return _scaled(value, _COUNTS)


def _format_log_axis(axis, units):
    axis.set_major_locator(ticker.LogLocator(base=10, subs=(1.0,)))
    axis.set_major_formatter(ticker.FuncFormatter(lambda v, _: _scaled(v, units)))
    axis.set_minor_formatter(ticker.NullFormatter())
    low, high = axis.get_view_interval()
    if high / low < 30:
        axis.set_major_locator(ticker.LogLocator(base=10, subs=(1.0, 2.0, 5.0)))


def time_axis(axis, label, log=True):
    """Formats an axis of nanosecond values with a unit on each tick. Call it after plotting."""
    if log:
        axis.axes.set_yscale("log") if axis.axis_name == "y" else axis.axes.set_xscale("log")
        _format_log_axis(axis, _TIMES)
    else:
        axis.set_major_formatter(ticker.FuncFormatter(lambda v, _: _scaled(v, _TIMES)))
    axis.set_label_text(label)


def count_axis(axis, label, log=True):
    """Formats an axis of counts or rates with SI prefixes. Call it after plotting."""
    if log:
        axis.axes.set_yscale("log") if axis.axis_name == "y" else axis.axes.set_xscale("log")
        _format_log_axis(axis, _COUNTS)
    else:
        axis.set_major_formatter(ticker.FuncFormatter(lambda v, _: _scaled(v, _COUNTS)))
    axis.set_label_text(label)


MAX_RATIO = 5.0


def ratio_axis(axis, label):
    """Formats a logarithmic axis of ratios, clipped to MAX_RATIO in both directions. Call it after plotting."""
    axis.axes.set_xscale("log")
    low, high = axis.get_view_interval()
    low, high = max(min(low, 0.9), 1 / MAX_RATIO), min(max(high, 1.1), MAX_RATIO)
    axis.axes.set_xlim(low, high)
    steps = [0.2, 0.25, 0.33, 0.5, 0.67, 0.8, 0.9, 1, 1.1, 1.25, 1.5, 2, 3, 4, 5]
    if high / low > 3:
        steps = [0.2, 0.33, 0.5, 0.67, 1, 1.5, 2, 3, 5]
    axis.set_major_locator(ticker.FixedLocator([s for s in steps if low <= s <= high]))
    axis.set_major_formatter(ticker.FuncFormatter(lambda v, _: f"{v:g}"))
    axis.set_minor_locator(ticker.NullLocator())
    axis.set_label_text(label)


def plot_ratio(ax, y, record, color, marker="o", filled=True):
    """Plots a ratio and its 95% confidence interval at height ``y``. An arrow marks a clipped interval."""
    low, high = 1 / MAX_RATIO, MAX_RATIO
    if record.ratio_low > 0 and record.ratio_high > 0:
        ax.plot([max(record.ratio_low, low), min(record.ratio_high, high)], [y, y], color=color, linewidth=2)
        for end, limit, arrow in ((record.ratio_low, low, "<"), (1 / record.ratio_high, 1 / high, ">")):
            if end < min(limit, 1 / limit):
                ax.plot([limit], [y], marker=arrow, color=color, clip_on=False)
    ax.plot([min(max(record.ratio, low), high)], [y], marker=marker, color=color, markersize=7,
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


def plot_percentiles(ax, data, rows, latency, label):
    """Plots the percentile curve of each row: the median over forks, with a band from min to max.

    Every fork contributes at every percentile. A curve ends where fewer than half of the forks have ten samples above
    the percentile. Invalid rows are faded and end in a cross.
    """
    transports = list(rows.transport.unique())
    highest = 50.0
    for _, row in rows.iterrows():
        points = data.percentiles[(data.percentiles.run == row.run) & (data.percentiles.row == row.row)]
        points = points[(points.latency == latency) & (points.percentile >= 50) & (points.percentile < 100)]
        if points.empty:
            continue
        has_enough_samples = (points.percentile == 50) | (points.beyond >= 10)
        is_plotted = has_enough_samples.groupby(points.percentile).mean() >= 0.5
        stats = points.groupby("percentile").value_ns.agg(["median", "min", "max"])[is_plotted]
        x = percentile_position(stats.index)
        options = series_style(row.transport, transports)
        options.pop("marker")
        ax.fill_between(x, stats["min"], stats["max"], color=options["color"], alpha=0.18, linewidth=0)
        label = row.transport if row.valid else f"{row.transport} (INVALID)"
        ax.plot(x, stats["median"], label=label, alpha=1 if row.valid else 0.55, **options)
        if not row.valid:
            ax.plot(x[-1:], stats["median"].iloc[-1:], marker="x", color=options["color"], markersize=8, linestyle="")
        highest = max(highest, float(stats.index.max()))
    time_axis(ax.yaxis, label)
    percentile_axis(ax, highest)


def plot_lines(ax, summary, x, y, by="transport", label=None):
    """Plots one line per transport: medians over forks, with error bars from min to max. Crosses mark invalid rows."""
    transports = list(summary.transport.unique())
    for key, group in summary.dropna(subset=[y]).groupby(by, sort=False):
        group = group.sort_values(x)
        options = series_style(group.transport.iloc[0], transports)
        options.update((label or {}).get(key, {}))
        name = options.pop("label", key)
        spread = [group[y] - group[f"{y}_low"], group[f"{y}_high"] - group[y]]
        ax.errorbar(group[x], group[y], yerr=spread, capsize=3, elinewidth=1, label=name, **options)
        invalid = group[~group.valid]
        ax.plot(invalid[x], invalid[y], linestyle="", marker="x", color="black", markersize=9, markeredgewidth=1.4)
    mark_invalid(ax, summary)


def mark_invalid(ax, summary):
    """Adds the cross to the legend if any row is invalid."""
    if (~summary.valid).any():
        ax.plot([], [], linestyle="", marker="x", color="black", markersize=8, label="INVALID row")


def plot_ranges(ax, summary, metric, text=time_text):
    """Plots one metric as a dot per row, with its range over forks. The lowest value is at the top."""
    plotted = summary.dropna(subset=[metric]).sort_values(metric, ascending=False).reset_index(drop=True)
    for y, row in plotted.iterrows():
        options = series_style(row.transport, list(plotted.transport))
        low, high = row[f"{metric}_low"], row[f"{metric}_high"]
        ax.plot([low, high], [y, y], color=options["color"], linewidth=5, alpha=0.3, solid_capstyle="butt")
        ax.plot([row[metric]], [y], color=options["color"], marker="o" if row.valid else "x", markersize=8)
        ax.annotate(text(row[metric]), (row[metric], y), (0, 7), textcoords="offset points", ha="center")
    ax.set_yticks(range(len(plotted)), plotted.transport)
    ax.set_ylim(-0.6, len(plotted) - 0.3)
    ax.grid(axis="y", visible=False)


def legend(ax, title=None, axes=None):
    """Places the legend outside the axes, where it covers no data. ``axes`` lists the axes that share it."""
    handles = {}
    for each in axes if axes is not None else [ax]:
        for handle, label in zip(*each.get_legend_handles_labels()):
            handles.setdefault(label, handle)
    # The marker for invalid rows comes last.
    labels = sorted(handles, key=lambda label: label == "INVALID row")
    ax.legend(
        [handles[label] for label in labels], labels, title=title,
        loc="upper left", bbox_to_anchor=(1.01, 1.0), borderaxespad=0,
    )


def save(figure, name):
    """Saves the figure as NAME.svg in the directory FIZEAU_FIGURES. Does nothing if that variable is unset."""
    directory = os.environ.get("FIZEAU_FIGURES")
    if directory:
        pathlib.Path(directory).mkdir(parents=True, exist_ok=True)
        figure.savefig(
            pathlib.Path(directory) / f"{name}.svg", metadata={"Date": None, "Creator": None}, facecolor="white"
        )
