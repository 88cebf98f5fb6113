"""Reads runs into tidy pandas frames. Only the launcher opens run files, and it computes all verdicts."""

import atexit
import dataclasses
import io
import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile

import numpy as np
import pandas as pd
from IPython.display import Markdown


def _find_home():
    """Returns FIZEAU_HOME, else the tree that contains this file, else the directory of ``fizeau`` on PATH."""
    if os.environ.get("FIZEAU_HOME"):
        return pathlib.Path(os.environ["FIZEAU_HOME"])
    tree = pathlib.Path(__file__).resolve().parents[2]
    launcher = shutil.which("fizeau")
    return pathlib.Path(launcher).resolve().parent if launcher and not (tree / "fizeau").is_file() else tree


HOME = _find_home()
REFERENCE = HOME / "results" / "reference"
# The parent of runs and outputs. As in the launcher, a release never writes to its installation.
WORK = pathlib.Path(os.environ.get("FIZEAU_WORK") or ".").resolve() if (HOME / "lib").is_dir() else HOME


class Missing(Exception):
    """Raised if the runs lack the data that a notebook needs. The message names the command that produces it."""


@dataclasses.dataclass
class Data:
    """The tables that ``./fizeau export`` writes for a set of runs.

    In ``rows``, the column ``rate`` (the offered rate) is renamed to ``offered``. ``series`` is the label of a
    row in a chart, and ``colour`` is its colour.
    """

    runs: pd.DataFrame
    rows: pd.DataFrame
    metrics: pd.DataFrame
    forks: pd.DataFrame
    percentiles: pd.DataFrame
    brackets: pd.DataFrame
    folders: dict

    def select_run(self, *suites, run=None, prefer=None, command=None, metrics=()):
        """Returns a run with results of one of the suites: ``run`` if given, else ``prefer``, else the latest.

        ``command`` produces such a run; the default runs the suites. If ``metrics`` are given, a row must have one of them.
        """
        rows = self.rows[self.rows.suite.isin(suites) & (self.rows.forks_ok > 0)]
        if metrics:
            rows = rows.merge(self.metrics.loc[self.metrics.metric.isin(metrics), ["run", "row"]])
        matching = set(rows.run)
        if run is not None:
            matching &= {run}
        if not matching:
            command = command or f"./fizeau run --suites {','.join(suites)}"
            raise Missing(f"needs the suite {' or '.join(suites)}: {command}")
        if prefer in matching:
            return prefer
        return self.runs[self.runs.run.isin(matching)].sort_values("started_at").run.iloc[-1]

    def describe(self, run):
        """Returns a one-line summary of the run's metadata."""
        r = self.runs[self.runs.run == run].iloc[0]
        commit = "" if pd.isna(r.commit) or str(r.commit).startswith("unavailable") else f", commit {str(r.commit)[:10]}"
        incomplete = "" if r.complete else f"; INCOMPLETE: {r.incomplete_reason}"
        if pd.isna(r.started_at):
            return f"{run}: JMH results without a manifest"
        return (
            f"{run}: {str(r.started_at)[:16].replace('T', ' ')} UTC, {r.cpu}, {r.cpus:.0f} CPUs,"
            f" JDK {r.jdk}, {r.topology}{commit}{incomplete}"
        )

    def verdicts(self, run, *options):
        """Returns what ``./fizeau show`` prints, with the outcome of the regression gate first."""
        process = _checked_call("show", self.folders[run], *options)
        return f"{process.stderr}\n{process.stdout}".strip()

    def rows_of(self, run, suite):
        """Returns the rows of a suite in a run."""
        return self.rows[(self.rows.run == run) & (self.rows.suite == suite)]

    def values(self, rows, metric):
        """Returns one record for each fork of the rows that has a value for the metric."""
        keys = rows[["run", "row"]]
        forks = self.forks[self.forks.metric == metric].merge(keys, on=["run", "row"])
        return forks.dropna(subset=["value"])

    def summary(self, rows, *metrics):
        """Returns the rows with each metric m as the tables print it, with m_low and m_high over forks, and m_uncertain."""
        out = rows.copy()
        for metric in metrics:
            spread = self.metrics.loc[self.metrics.metric == metric, ["run", "row", "value", "min", "max", "uncertain"]]
            spread.columns = ["run", "row", metric, f"{metric}_low", f"{metric}_high", f"{metric}_uncertain"]
            out = out.merge(spread, on=["run", "row"], how="left")
        return out

    def history(self, metric):
        """Returns the ``summary`` of every row that has the metric, in chronological order.

        Only rows with equal ``machine`` and ``scenario`` belong in one chart. ``machine`` describes the host and the
        network, and ``scenario`` is the benchmark with all parameters except the transport and the variant.
        ``uncertain`` is true if tables mark the value with ``~``.
        """
        runs = self.runs.assign(started_at=pd.to_datetime(self.runs.started_at.map(pd.Timestamp), utc=True))
        runs["machine"] = [
            ", ".join(str(part) for part in (r.host_name, r.cpu, f"{r.cpus:.0f} CPUs", r.topology, r.hosts, r.kernel)
                      if pd.notna(part))
            for r in runs.itertuples()
        ]
        uncertain = self.metrics.query("metric == @metric")[["run", "row", "uncertain"]]
        rows = self.summary(self.rows, metric).merge(uncertain, on=["run", "row"])
        rows = rows.merge(runs[["run", "started_at", "machine"]].dropna(), on="run")
        rows["title"] = (rows.suite.fillna(rows.benchmark) + ", " + rows.scenario).str.strip(", ")
        rows["scenario"] = [
            " ".join([r.benchmark, *(f"{k}={v}" for k, v in sorted(r.params.items()) if k not in ("transport", "variant"))])
            for r in rows.itertuples()
        ]
        # An abbreviated label identifies a spec only within its run.
        rows["series"] = [
            re.sub(r"^\S*\(\S*( #\d+)?", lambda _, spec=r.transport: spec, r.series)
            if pd.isna(r.variant) and pd.notna(r.transport) else r.series
            for r in rows.itertuples()
        ]
        return rows.sort_values("started_at", kind="stable")

    def find_rows(self, run, benchmark, params):
        """Returns the rows of a run with this benchmark and these parameters, given as JSON."""
        rows = self.rows[(self.rows.run == run) & (self.rows.benchmark == benchmark)]
        params = json.loads(params)
        return rows[rows.params.map(lambda p: p == params)]

    def invalid(self, rows):
        """Returns a table of the invalid rows and their reasons."""
        invalid = rows[~rows.valid]
        table = invalid[[*(["run"] if rows.run.nunique() > 1 else []), "suite", "scenario", "name", "reasons"]]
        table = table.replace("", np.nan).dropna(axis="columns", how="all").reset_index(drop=True)
        return left_aligned(table) if len(table) else Markdown("All plotted rows are valid.")


def scenarios(rows, suite, metric, limit=4):
    """Returns the titles and rows of the first scenarios with a value of the metric. Says in a line what it omits."""
    rows = rows.dropna(subset=[metric]).sort_values(["message_bytes", "scenario"])
    groups = list(rows.groupby("scenario", sort=False))
    if not groups:
        print(f"This chart needs the suite {suite}, of which the run has no results.")
    elif len(groups) > limit:
        print(f"The first {limit} of {len(groups)} scenarios; ./fizeau show has all.")
    return groups[:limit]


def shared_title(rows):
    """Returns the settings that the headings of all rows have in common."""
    headings = [scenario.split(", ") for scenario in rows.scenario.unique()]
    return ", ".join(part for first in headings[:1] for part in first if all(part in each for each in headings))


def across(rows, *parameters):
    """Prepares rows for a chart with these parameters on an axis: ``series`` names whatever else separates its rows."""
    settings = []
    for row in rows.itertuples():
        own = {name: f"{name}={value}" for name, value in row.params.items() if name not in ("workload", "payload")}
        own["messageBytes"] = row.workload
        settings.append({name: text for name, text in own.items() if name not in parameters})
    labels = []
    for series, own in zip(rows.series, settings):
        others = [each for name, each in zip(rows.series, settings) if name == series]
        labels.append(", ".join([series, *(v for k, v in own.items() if any(o.get(k) != v for o in others))]))
    return rows.assign(series=labels)


def outcome(record):
    """Returns the word for the verdict of a record of ``show`` or ``compare``."""
    is_speed = record.unit in ("ns", "1/s", "Mbit/s") and not record.metric.endswith("cpu.norm")
    words = {"BETTER": "faster", "WORSE": "slower"} if is_speed else {}
    words.update(EQUIVALENT="same", INCONCLUSIVE="unclear")
    return words.get(record.verdict, str(record.verdict).lower().replace("_", " "))


def left_aligned(table):
    """Returns the table styled with left-aligned text and no index."""
    return table.style.hide(axis="index").set_properties(**{"text-align": "left"}).set_table_styles(
        [{"selector": "th", "props": [("text-align", "left")]}]
    ).format(lambda v: "" if pd.isna(v) else f"{v:g}" if isinstance(v, float) else v, escape="html")


def _call(*arguments):
    if not (HOME / "fizeau").is_file():
        raise RuntimeError("the launcher was not found: set FIZEAU_HOME to the directory that contains ./fizeau")
    command = [str(HOME / "fizeau"), *map(str, arguments)]
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)


def _stderr_tail(process):
    return "\n".join([line for line in process.stderr.splitlines() if line.strip()][-5:])


def _checked_call(*arguments):
    process = _call(*arguments)
    if process.returncode not in (0, 1, 3):
        raise RuntimeError(_stderr_tail(process) or f"./fizeau {arguments[0]} exited with {process.returncode}")
    return process


def fizeau(*arguments):
    """Runs ./fizeau and returns its standard output. Raises RuntimeError with its error message if it fails."""
    return _checked_call(*arguments).stdout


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
        candidates = [pathlib.Path(each), REFERENCE / each, WORK / "results" / "runs" / each]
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
    names = [path.name for path in found]
    for name in {name for name in names if names.count(name) > 1}:
        raise Missing(f"two runs are named {name}: rename one, or give it only once")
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


def _colours(rows, variants, palette):
    """Returns a colour from the report's palette for each row. The series of a suite differ as long as there are enough.

    Variants take the free colours in their order. A transport or a consensus protocol has its own, unless a series with a
    shorter name has taken it.
    """
    colours = {}
    for (run, _), suite in rows.groupby(["run", rows.suite.fillna("")]):
        names = list(variants.variant[variants.run == run])
        taken = {name: palette[name] for name in names if name in palette}
        for row in sorted(suite.itertuples(), key=lambda row: (len(row.series), row.series)):
            names.append(row.series)
            own = palette.get(row.top_layer) or palette.get(row.transport_name)
            if own and "variant" not in row.params and own not in taken.values():
                taken.setdefault(row.series, own)
        for name in names:
            taken.setdefault(name, min(palette["*"], key=list(taken.values()).count))
        colours.update(suite.series.map(taken).items())
    return pd.Series(colours, dtype=object)


def read(directory, paths=None):
    """Reads the tables of an existing export."""
    directory = pathlib.Path(directory)

    def table(name, /, **dtypes):
        return pd.read_csv(directory / f"{name}.csv", dtype=dtypes, keep_default_na=False, na_values=[""])

    text = {c: str for c in ("benchmark", "variant", "transport", "impair", "run")}
    blank = ["impair", "reasons", "scenario", "name", "workload", "transport_name", "top_layer", "congestion",
             "link_without_loss"]
    rows = table("rows", **{**text, **{c: str for c in [*blank, "suite", "warnings", "wait_strategy"]}})
    rows = rows.rename(columns={"rate": "offered"}).fillna({c: "" for c in blank})
    for column in ("params", "transport_options"):
        rows[column] = rows[column].fillna("{}").map(json.loads)
    rows["series"] = rows.name.where(rows.name != "", rows.benchmark)
    rows["colour"] = _colours(rows, table("variants", **text), json.loads((directory / "colours.json").read_text()))
    forks = table("forks", metric="string", unit="string", **text)
    return Data(
        table("runs", run="string", label="string", incomplete_reason="string", commit="string", jdk="string"),
        rows,
        table("metrics", metric="string", unit="string", **text),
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
