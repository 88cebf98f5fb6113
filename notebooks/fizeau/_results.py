"""Loads the tables of ``fizeau export``."""

from __future__ import annotations

import functools
import glob
import io
import json
import os
import re
import shutil
import tempfile
import warnings
import weakref
from collections.abc import Iterable
from pathlib import Path
from typing import Union

import numpy as np
import pandas as pd
from matplotlib.axes import Axes

from . import _draw, _launcher, _plot, _text
from ._charts import Chart, Charts, restricted
from ._comparison import Comparison

Run = Union[str, os.PathLike]

_KEY = ["run", "row"]
_TABLES = [
    *("comparisons", "findings", "forks", "histograms", "iterations", "pauses", "percentiles", "timelines"),
    *("brackets", "effects", "variants"),
]
_FORMULA = re.compile(r"'+\s*(=|[-+@].*[(|!])", re.DOTALL)
# The export repeats these columns of a row in other tables. Here the parameters replace them.
_REPEATED = ["benchmark", "variant", "transport", "message_bytes", "rate", "impair"]
_LEADING = ["run", "side", "suite", "benchmark", "name"]
_TRAILING = [
    *("title", "mode", "jdk", "jvm_args", "wait_strategy", *_plot.LINK_COLUMNS),
    *("limited_by", "choice", "reasons", "lead_metric", "colour", "started_at", "row"),
]
_VALUES = ["metric", "value", "low", "high", "unit", "valid", "uncertain", "lower_bound"]
_DETAILS = ["interval", "min", "max", "forks", "jmh_score", "jmh_error", "better", "label", "text"]
# A name such as 1 or true must stay text, and a column without any value must keep its type.
_TEXT_COLUMNS = """run side label jdk commit location name title scenario suite benchmark benchmark_full mode jvm_args
    parameter text unit metric metric_label lead_metric result baseline baseline_run value_text outcome interval reasons
    description latency kind variant transport impair limited_by wait_strategy choice reference condition against
    java plugins collector client_jvm server_jvm incomplete_reason preset topology host_name cpu kernel command hosts
    params warnings workload transport_name transport_options top_layer congestion link_without_loss evidence colour
    server_jvm_args severity details better verdict state reason version host_state project_commit""".split()
# The columns whose type depends on their table.
_TYPES = {"effects": {"value": str}, "variants": {"baseline": bool}}


def load(*runs: Run | Iterable[Run], **sides: Run | Iterable[Run]) -> Results:
    """Reads runs of Fizeau and JSON files of JMH.

    A run is a run folder, a ZIP archive of one, a JMH file, a directory of these, a glob pattern, the name or label of
    a run in ``results/runs``, or ``"latest"``, which is the default.

    Args:
        *runs: runs, or lists of them. They are named by their label, or by what differs, such as the CPU or the JDK.
        **sides: runs by name. The runs of a list form one side of a comparison, and are numbered.

    Raises:
        FizeauError: if a run does not exist or cannot be read. An unreadable run in a directory, or a copy of another
            run, is skipped with a warning.
    """
    arguments = [os.fspath(run) for each in runs for run in _listed(each)]
    for name, each in sides.items():
        if "=" in name:
            raise ValueError(f"the name {name!r} must not contain '='")
        arguments += [f"{name}={os.fspath(run)}" for run in _listed(each)]
    if not arguments and (runs or sides):
        raise ValueError("the list of runs is empty")
    export = _Export(arguments or ["latest"])
    return Results(export, export.rows)


def _listed(runs: Run | Iterable[Run]) -> list[str | os.PathLike]:
    paths = map(os.path.expanduser, [runs] if isinstance(runs, (str, os.PathLike)) else runs)
    return [match for path in paths for match in ([] if os.path.exists(path) else sorted(glob.glob(path))) or [path]]


def _warn(errors: str, stacklevel: int) -> None:
    """Passes on what the launcher has skipped. Its lines of progress have no prefix."""
    for line in errors.splitlines():
        if line.startswith("fizeau: "):
            warnings.warn(line, stacklevel=stacklevel)


def _lacks_named_run(errors: str, arguments: list[str]) -> bool:
    """Returns whether an error is about a run that the caller has named, and not only about an entry of a directory."""
    names = {*arguments, *(argument.partition("=")[2] for argument in arguments)} - {""}
    paths = {path for name in names for path in (name, Path(name), str(Path(name)).removesuffix(".zip"))}
    prefixes = tuple(f"fizeau: {path}: " for path in paths)
    return any(line.startswith(prefixes) and "as a duplicate of" not in line for line in errors.splitlines())


def _read_csv(source: object, **types: type) -> pd.DataFrame:
    types = {**dict.fromkeys(_TEXT_COLUMNS, str), **types}
    table = pd.read_csv(source, dtype=types, keep_default_na=False, na_values=[""], float_precision="round_trip")
    for name in table.select_dtypes(exclude=["number", "bool"]):
        # The export puts an apostrophe before what a spreadsheet would take for a formula.
        texts = {text: text[1:] for text in table[name].unique() if isinstance(text, str) and _FORMULA.match(text)}
        if texts:
            table[name] = table[name].replace(texts)
    return table


class _Export:
    """A temporary CSV export, whose tables are read on demand."""

    def __init__(self, arguments: list[str]) -> None:
        self.directory = Path(tempfile.mkdtemp(prefix="fizeau-tables-"))
        weakref.finalize(self, shutil.rmtree, self.directory, ignore_errors=True)
        self._tables = {}
        process = _launcher.call("export", "--format", "csv", "--out", self.directory, "--", *arguments)
        count = len(self.table("runs")) if (self.directory / "runs.csv").exists() else 0
        if process.returncode != 0 and (count == 0 or _lacks_named_run(process.stderr, arguments)):
            raise _launcher.FizeauError(process.stderr.replace(f"{self.directory}: ", "").strip())
        _warn(process.stderr, stacklevel=4)
        runs = self.table("runs")
        self.runs = runs.assign(**{name: _times(runs, name) for name in ("started_at", "ended_at", "project_date")})
        self.units = {"started_at": "date", "link_delay_ns": "ns", "link_loss_percent": "%", "link_bits_per_s": "bit/s"}
        parameters = self._parameters()
        self.parameters = list(parameters.columns.drop(_KEY))
        rows = self.table("rows").drop(columns=_REPEATED[1:]).merge(self.runs[["run", "side", "started_at"]], on="run")
        rows["benchmark"] = rows.benchmark.where(
            rows.groupby("benchmark").benchmark_full.transform("nunique") == 1, rows.benchmark_full
        )
        rows["name"] = rows.name.fillna(rows.benchmark)
        rows["mode"] = rows["mode"].where(rows.suite.isna())  # in a suite, JMH's mode only drives the load
        self.identities = rows[[*_KEY, "benchmark_full", "params"]]
        self.rows = rows[[*_LEADING, *_TRAILING, "valid"]].merge(parameters, on=_KEY, how="left")
        self.rows = self.rows[[*_LEADING, *self.parameters, *_TRAILING, "valid"]]

    def table(self, name: str) -> pd.DataFrame:
        if name not in self._tables:
            self._tables[name] = _read_csv(self.directory / f"{name}.csv", **_TYPES.get(name, {}))
        return self._tables[name]

    def _parameters(self) -> pd.DataFrame:
        """Returns a column per parameter. It is numeric if all values are distinct numbers of one unit."""
        frame = self.table("rows")[_KEY]
        columns = {}
        for name, records in self.table("parameters").dropna(subset=["parameter", "text"]).groupby("parameter"):
            is_number = (
                records.number.notna().all()
                and records.unit.nunique(dropna=False) == 1
                and not records.drop_duplicates(["run", "text"]).duplicated(["run", "number"]).any()  # 1.1 and 1.10
            )
            values = frame.merge(records, on=_KEY, how="left")["number" if is_number else "text"]
            column = f"param_{name}" if name in {*_LEADING, *_TRAILING, *_VALUES, *_DETAILS} else name
            if is_number:
                self.units[column] = records.unit.fillna("").iloc[0]
                values = values.astype("int64") if (values % 1 == 0).all() and values.abs().max() < 2**53 else values
            elif set(values) <= {"true", "false"}:
                values = values == "true"
            columns[column] = values
        return pd.concat([frame, pd.DataFrame(columns, index=frame.index)], axis="columns")


@functools.cache
def _declared(params: str) -> frozenset:
    """Returns a row's parameters without JMH's mode, which a comparison adds if another run has a different one."""
    return frozenset((key, value) for key, value in json.loads(params).items() if key != "jmh.mode")


def _times(runs: pd.DataFrame, column: str) -> pd.Series:
    return pd.to_datetime(runs[column].map(pd.Timestamp), utc=True)


class Results:
    """The results of one or more runs. ``load``, ``run`` and ``sweep`` create them.

    They display as the tables of ``fizeau show`` or ``fizeau compare``. A *row* is a benchmark with all its parameters
    in one run. Times are in nanoseconds, rates are per second, and NaN means unknown. Not thread-safe.
    """

    def __init__(self, export: _Export, rows: pd.DataFrame) -> None:
        """Selects rows of an export. Use ``load`` instead."""
        self._export = export
        self._rows = rows

    @functools.cached_property
    def df(self) -> pd.DataFrame:
        """One record per row and metric, with the value that the tables print.

        - ``run``, ``side``, ``suite``, ``benchmark``, and ``name``, the row's name in the tables.
        - A column per parameter, such as ``transport``, ``messageBytes`` or ``rate``. It is numeric if all its values
          are, with durations in nanoseconds; ``1m`` is a million. A parameter with the name of another column gets
          the prefix ``param_``.
        - ``metric``, ``value`` and ``unit``. ``low`` and ``high`` are the 95% confidence interval over the forks, which
          holds only within that run; ``min`` and ``max`` are their range.
        - ``valid`` is false if the row failed a check, and ``reasons`` says which. ``uncertain`` marks a percentile
          that the data do not support, and ``lower_bound`` a censored value.
        - ``jmh_score`` and ``jmh_error`` are JMH's own, for a JMH file.

        A row whose forks all failed has one record without a value. ``docs/exports.md`` has the other columns.
        """
        metrics = self._export.table("metrics").drop(columns=[*_REPEATED, "valid"])
        metrics = metrics.rename(columns={"within_run_low": "low", "within_run_high": "high"})
        frame = self._rows.merge(metrics, on=_KEY, how="left")
        frame["metric"] = frame.metric.fillna(frame.lead_metric)
        frame["interval"] = pd.Series("95% CI within the run", index=frame.index).where(frame.low.notna())
        for flag in ("uncertain", "lower_bound"):
            frame[flag] = frame[flag].eq(True)
        return frame[[*_LEADING, *self._export.parameters, *_VALUES, *_DETAILS, *_TRAILING]]

    @property
    def runs(self) -> pd.DataFrame:
        """One record per run, with its side, start time, CPU, kernel, JDK, commit and location."""
        runs = self._export.runs
        return runs[runs.run.isin(self._rows.run)].reset_index(drop=True)

    @functools.cached_property
    def charts(self) -> Charts:
        """The charts of the runs' HTML reports that show any of the rows, such as ``charts["timeline"]``."""
        rows_by_run = {run: set(rows.row) for run, rows in self._rows.groupby("run")}
        charts = []
        for record in self._export.table("charts").itertuples():
            whole = json.loads(record.description) if record.run in rows_by_run else None
            shown = whole and (restricted(whole, rows_by_run[record.run]) if self._is_selection else whole)
            if shown:
                title = f"{record.run}: {whole['title']}" if len(rows_by_run) > 1 else whole["title"]
                shown = {**shown, "title": title}
                charts.append(Chart(record.run, record.name, whole["title"], whole["caption"], shown))
        return Charts(charts)

    def table(self, name: str) -> pd.DataFrame:
        """Returns another table of the export, with the names and parameters of the rows.

        Args:
            name: ``forks``, ``iterations``, ``histograms``, ``percentiles``, ``timelines``, ``pauses``,
                ``comparisons``, ``effects``, ``findings``, ``brackets`` or ``variants``; see ``docs/exports.md``.

        Raises:
            ValueError: if the name is unknown.
        """
        if name not in _TABLES:
            raise ValueError(_text.unknown("table", name, _TABLES))
        table = self._export.table(name)
        if "row" not in table:
            return table[table.run.isin(self._rows.run)].reset_index(drop=True)
        rows = self._rows[[*_LEADING, *self._export.parameters, "row"]]
        table = table.drop(columns=_REPEATED, errors="ignore")
        return rows.rename(columns={each: f"param_{each}" for each in table.columns.drop(_KEY)}).merge(table, on=_KEY)

    def query(self, expr: str) -> Results:
        """Returns the results of only some rows.

        Args:
            expr: a condition of ``DataFrame.query`` on the parameters and the other columns of ``df`` that describe a
                row, such as ``"suite == 'roundtrip' and messageBytes <= 1024 and valid"``.

        Raises:
            ValueError: if a column is unknown, or no row matches.
        """
        try:
            rows = self._rows.query(expr, level=1, engine="python")
        except NameError as error:
            raise ValueError(f"{error}. The columns are: {', '.join(self._rows)}") from None
        if rows.empty:
            named = [name for name in self._rows if name in expr]
            values = "".join(
                f"; {name} has {', '.join(map(str, self._rows[name].dropna().unique()))}" for name in named
            )
            raise ValueError(f"no row matches {expr!r}{values}")
        return Results(self._export, rows)

    def plot(
        self,
        y: str | Iterable[str] | None = None,
        *,
        x: str | None = None,
        hue: str | None = None,
        style: str | None = None,
        col: str | None = None,
        col_wrap: int | None = None,
        errorbar: str | None = "auto",
        logx: bool | None = None,
        logy: bool | None = None,
        ax: Axes | None = None,
    ) -> Axes | np.ndarray:
        """Draws a metric by other columns. A cross marks an invalid row, and a hollow point an uncertain value.

        Args:
            y: a metric, such as ``p99`` or ``throughput``. Several get a panel each. The default is the rows'
                primary metric.
            x: a column of ``df``. A numeric one gives lines, and any other a dot per category. The default is a dot
                per row.
            hue: the column whose values get different colours.
            style: the column whose values get different dashes and markers.
            col: the column whose values get different panels.
            col_wrap: the number of columns of panels.
            errorbar: ``ci`` for the 95% confidence interval within a run, ``range`` for the forks' min and max, ``jmh``
                for JMH's error, or None. The default is JMH's error if every row has one, and otherwise ``ci``.
            logx: whether the axis of ``x`` is logarithmic; by default if it spans a factor of ten.
            logy: the same for the metric.
            ax: the axes to draw on, instead of a new figure.

        Returns:
            The axes; an array of them if there are several panels.

        Raises:
            ValueError: if a name is unknown, or if a line or a dot would join rows that differ in a parameter, run or
                benchmark that no argument names.
        """
        for column in (x, hue, style, col):
            if column is not None and column not in self._rows:
                raise ValueError(_text.unknown("column", column, self._rows))
        if x is None and "run" not in (style, col) and self._rows.run.nunique() > 1:
            hue = hue or "run"
        metrics = [y] if y is None or isinstance(y, str) else list(y) or [None]
        charts = []
        for metric in metrics:
            charts += _plot.describe(
                self._records_of(metric),
                ["run", "benchmark", "mode", *self._export.parameters],
                self._export.units,
                x=x,
                hue=hue,
                style=style,
                col=col,
                errorbar=errorbar,
                logx=logx,
                logy=logy,
            )
        columns = col_wrap or (1 if charts[0].get("horizontal") else None)
        return _draw.panels(charts, ax, columns, share=len(metrics) == 1)

    def _records_of(self, metric: str | None) -> pd.DataFrame:
        frame = self.df.dropna(subset=["value"])
        if metric is None:
            leads = self._rows.lead_metric.unique()
            if len(leads) > 1:
                raise ValueError(f"the rows have different primary metrics: name one of {', '.join(leads)}")
            metric = leads[0]
        if metric not in set(frame.metric) and frame.metric[frame.label == metric].nunique() == 1:
            metric = frame.metric[frame.label == metric].iloc[0]
        if metric not in set(frame.metric):
            raise ValueError(_text.unknown("metric", metric, frame.metric))
        frame = frame[frame.metric == metric]
        # A suite can report a metric only as a by-product, such as the rate at which it plants losses.
        is_result = frame.better != "neither"
        return frame[is_result] if is_result.any() else frame

    def percentiles(self, *, col_wrap: int | None = None, ax: Axes | None = None) -> Axes | np.ndarray:
        """Draws the whole latency distributions: the report's percentile charts, with a panel per scenario.

        Each curve is the merged histogram of a row, reaches the maximum, and is dotted where it is uncertain. The band
        is the range of its forks. The curves of several runs share a panel, and all panels share their axes. The x
        axis is in percent, so ``ax.set_xlim(right=99.9)`` and ``ax.axvline(99)`` work.

        Args:
            col_wrap: the number of columns of panels.
            ax: the axes to draw on, if there is one scenario.

        Returns:
            The axes; an array of them if there are several panels.

        Raises:
            ValueError: if no row has a histogram.
        """
        runs, merged = list(self.runs.run), {}
        for chart in (chart for chart in self.charts.values() if chart.name == "percentiles"):
            lines = merged.setdefault(chart.title, {**chart.description, "title": chart.title, "lines": []})["lines"]
            lines += [{**line, "run": chart.run} for line in chart.description["lines"]]
        for chart in merged.values() if len(runs) > 1 else []:
            self._name_differences(chart["lines"])
        if not merged:
            raise ValueError("no row has a histogram; that needs a suite with latencies, or JMH's mode sample")
        if len(runs) > 1:
            _plot.tell_runs_apart([line for chart in merged.values() for line in chart["lines"]], runs)
        return _draw.panels(list(merged.values()), ax, col_wrap, share=True)

    def _name_differences(self, lines: list[dict]) -> None:
        """Adds to each name the parameters that differ between runs, which a title omits if its run has one value."""
        rows = self._rows.set_index(_KEY)[self._export.parameters]
        for name in {line["name"] for line in lines}:
            namesakes = [line for line in lines if line["name"] == name]
            values = rows.loc[[(line["run"], line["row"]) for line in namesakes]]
            differing = values.loc[:, values.nunique() > 1]
            for line, (_, own) in zip(namesakes, differing.astype(object).iterrows()):
                line["name"] = " ".join([name, *(f"{key}={value}" for key, value in own.dropna().items())])

    def compare(
        self,
        baseline: str | None = None,
        *,
        metric: str | Iterable[str] = (),
        threshold: str | None = None,
        force: bool = False,
    ) -> Comparison:
        """Compares the rows within each run, and the sides with each other, as ``fizeau compare`` does.

        Selecting rows with ``query`` changes no verdict: a correction for multiple comparisons still counts all rows.

        Args:
            baseline: a transport, variant, parameter value or JMH method that the other rows of its run are compared
                with; or the name of the side that the other sides are compared with. The defaults are each run's own
                baseline, and the first side.
            metric: the metrics to compare, such as ``p99.9``, instead of the suites' primary ones.
            threshold: the equivalence margin, such as ``"2%"``.
            force: whether to compare the values of sides whose machines, topologies or parameter values differ.

        Raises:
            FizeauError: if the baseline or every metric is unknown. The message lists the known ones. Rows and single
                metrics that cannot be compared cause a warning.
        """
        is_side = baseline in set(self._export.runs.side) and baseline not in set(self._rows.name)
        ids = dict(zip(self.df.label, self.df.metric)) | dict(zip(self.df.metric, self.df.metric))
        metrics = [ids.get(each, each) for each in ([metric] if isinstance(metric, str) else metric)]
        options = [f"--metric={each}" for each in metrics]
        options += [f"--baseline={baseline}"] if baseline and not is_side else []
        options += [f"--threshold={threshold}"] if threshold else []
        options += ["--force"] if force and len(self._export.runs) > 1 else []
        first_side = baseline if is_side else None
        process = _launcher.call("compare", "--format=csv", *options, "--", *self._arguments(first_side))
        if not process.stdout:
            raise _launcher.FizeauError(process.stderr.strip())
        _warn(process.stderr, stacklevel=3)
        records = _read_csv(io.StringIO(process.stdout), row=str)
        if not self._is_selection:
            return Comparison(records, lambda: self._printed(options, first_side), metrics)
        selected = self._export.identities.merge(self.df[[*_KEY, "side", "metric"]])
        keys = {
            (owner, record.benchmark_full, _declared(record.params), record.metric)
            for record in selected.itertuples()
            for owner in (record.run, record.side)
        }
        owners = records.run.where(records.kind == "within", records.side)
        is_selected = [
            key in keys for key in zip(owners, records.benchmark_full, map(_declared, records.params), records.metric)
        ]
        return Comparison(records[is_selected].reset_index(drop=True), None, metrics)

    @property
    def _is_selection(self) -> bool:
        return len(self._rows) < len(self._export.rows)

    def _arguments(self, first_side: str | None = None) -> list[str]:
        """Names the runs by their locations, because ``latest`` may be another run by now."""
        runs = sorted(self._export.runs.itertuples(), key=lambda run: run.side != first_side)
        return [f"{run.side}={os.path.relpath(run.location)}" for run in runs]

    @functools.cached_property
    def _tables(self) -> str:
        if self._is_selection:
            lead = self.df[self.df.metric == self.df.lead_metric]
            return lead[["run", "title", "name", "metric", "text", "valid"]].fillna("").to_string(index=False)
        return self._printed([])

    def _printed(self, options: list[str], first_side: str | None = None) -> str:
        """Returns what the terminal prints, with any errors and the outcome of a regression gate first."""
        if len(self.runs) > 1:
            process = _launcher.call("compare", *options, "--", *self._arguments(first_side))
        else:
            process = _launcher.call("show", *options, "--", os.path.relpath(self.runs.location[0]))
        return f"{process.stderr}\n{process.stdout}".strip()

    def __repr__(self) -> str:
        """Returns the tables of the terminal, or the lead metric of each selected row."""
        return self._tables

    def _repr_html_(self) -> str:
        return _text.preformatted(self._tables)
