"""The ratios and verdicts of ``fizeau compare``."""

from __future__ import annotations

import functools
import math
import os
import textwrap
from collections.abc import Callable, Iterable
from pathlib import Path

import pandas as pd

from . import _text

_KINDS = ("within", "between")
_TESTED = ("BETTER", "WORSE", "CHANGED", "EQUIVALENT", "INCONCLUSIVE")
_TITLE_WIDTH = 42  # characters in one column of a paper


class Comparison:
    """The ratios and verdicts of one or more runs. It displays as the tables of ``fizeau compare``.

    Attributes:
        df: one record per row, metric and run or side. ``kind`` is ``within`` for a row against the baseline of its own
            run, and ``between`` for a row of one side against the same row of the first side. ``ratio`` is ``value`` /
            ``baseline_value``; its interval ``ratio_low`` to ``ratio_high`` has the level ``confidence``, and is NaN if
            there is none. ``verdict`` is a constant such as ``WORSE``, and ``outcome`` the printed text. ``lead`` marks
            the metric of the tables.
    """

    def __init__(self, df: pd.DataFrame, tables: Callable[[], str] | None, metrics: Iterable[str] = ()) -> None:
        """Wraps the records. Use ``Results.compare`` instead."""
        self.df = df
        self._tables = tables
        self._metrics = list(metrics)

    def to_latex(
        self,
        buf: str | os.PathLike | None = None,
        *,
        kind: str | None = None,
        caption: str | None = None,
        label: str | None = None,
    ) -> str | None:
        r"""Renders each scenario's values and ratios as a LaTeX table, which needs ``\usepackage{booktabs}``.

        It has each metric that ``compare`` was given, or else the primary one, as the terminal's table has.
        Runs stand side by side. A ratio is the value divided by that of its baseline. Text from the runs is escaped.

        Args:
            buf: a file to write instead of returning the text.
            kind: ``within`` or ``between``. The default is ``within``, unless only ``between`` has ratios.
            caption: LaTeX source for a caption. With it or a label, the ``tabular`` is inside a ``table``.
            label: the name for ``\ref``.

        Raises:
            ValueError: if there is no comparison of this kind.
        """
        records = self._lead_records(kind)
        is_between = records.kind.iloc[0] == "between"
        if is_between:
            records = records.dropna(subset=["value", "baseline_value"]).assign(run=records.side)
        runs = list(records.run.unique())
        has_ratios = bool(records.outcome.notna().any())
        formats = "l" + "r" * is_between + ("rl" if has_ratios else "r") * len(runs)
        lines = [rf"\begin{{tabular}}{{{formats}}}", r"\toprule"]
        if is_between or len(runs) > 1:
            names = [rf"\multicolumn{{{1 + has_ratios}}}{{c}}{{{_text.latex(run)}}}" for run in runs]
            base = [_text.latex(records.baseline.iloc[0])] if is_between else []
            lines += [" & ".join(["", *base, *names]) + r" \\", r"\midrule"]
        for (title, metric), scenario in records.groupby(["scenario", "metric_label"], sort=False, dropna=False):
            for part in textwrap.wrap("" if pd.isna(title) else title, _TITLE_WIDTH * len(runs)):
                lines.append(rf"\multicolumn{{{len(formats)}}}{{l}}{{\textbf{{{_text.latex(part)}}}}} \\")
            headings = [""] + [metric] * is_between
            for run in runs:
                headings += [metric] + [_ratio_heading(scenario[scenario.run == run])] * has_ratios
            lines.append(_latex_row(map(_text.latex, headings)))
            for name, row in scenario.groupby("row", sort=False):
                cells = [_text.latex(name)] + [_value(row.baseline_text.iloc[0])] * is_between
                by_run = {record.run: [_value(record.value_text), _ratio(record)] for record in row.itertuples()}
                cells += [cell for run in runs for cell in by_run.get(run, ["", ""])[: 1 + has_ratios]]
                lines.append(_latex_row(cells))
            lines.append(r"\midrule")
        lines[-1:] = [r"\bottomrule", r"\end{tabular}"]
        if caption or label:
            head = [rf"\{name}{{{value}}}" for name, value in (("caption", caption), ("label", label)) if value]
            lines = [r"\begin{table}", r"\centering", *head, *lines, r"\end{table}"]
        text = "\n".join(lines) + "\n"
        if buf is None:
            return text
        Path(buf).write_text(text, encoding="utf-8")
        return None

    def _is_shown(self) -> pd.Series:
        return self.df.lead | self.df.metric.isin(self._metrics)

    def _lead_records(self, kind: str | None) -> pd.DataFrame:
        # The result of a sweep is its max rate, and not each rate that it tried.
        is_max_rate = self.df.metric == "max-rate"
        lead = self.df[self._is_shown() & (is_max_rate | ~self.df.run.isin(self.df.run[is_max_rate]))]
        if kind is None:
            kind = next((each for each in _KINDS if lead.ratio[lead.kind == each].notna().any()), "within")
        if kind not in set(lead.kind):
            raise ValueError(_text.unknown("kind", kind, lead.kind))
        return lead[lead.kind == kind]

    @functools.cached_property
    def _printed(self) -> str:
        if self._tables:
            return self._tables()
        columns = ["kind", "scenario", "row", "run", "metric", "value_text", "baseline", "outcome"]
        return self.df.loc[self._is_shown(), columns].fillna("").to_string(index=False)

    def __repr__(self) -> str:
        """Returns the tables of the terminal, or the lead records of selected rows."""
        return self._printed

    def _repr_html_(self) -> str:
        return _text.preformatted(self._printed)


def _latex_row(cells: Iterable[str]) -> str:
    return " & ".join(cells) + r" \\"


def _value(text: str | float) -> str:
    """Typesets a printed value with its marks."""
    escaped = _text.latex("" if pd.isna(text) else text)
    for plain, typeset in ((" us", r" \textmu{}s"), (_text.latex(">="), r"$\geq$"), (_text.latex("~"), r"$\sim$")):
        escaped = escaped.replace(plain, typeset)
    return escaped


def _ratio(record: tuple) -> str:
    """Typesets a ratio with its interval. One that could not be tested gets the reason instead."""
    if record.verdict == "RUN_CONFOUNDED" and record.ratio > 0:
        return _significant(record.ratio)
    if record.verdict not in _TESTED or not 0 < record.ratio_low <= record.ratio_high < math.inf:
        return _text.latex("" if pd.isna(record.outcome) else record.outcome)
    return f"{_significant(record.ratio)} [{_significant(record.ratio_low)}, {_significant(record.ratio_high)}]"


def _significant(value: float) -> str:
    return f"{value:.{max(0, 2 - math.floor(math.log10(value)))}f}"


def _ratio_heading(scenario: pd.DataFrame) -> str:
    baselines, levels = scenario.baseline.dropna().unique(), scenario.interval.dropna().unique()
    if len(baselines) == 0:
        return ""
    return "ratio" + (f" [{', '.join(levels)}]" if len(levels) else "")
