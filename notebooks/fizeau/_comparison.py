"""The ratios and verdicts of ``fizeau compare``."""

from __future__ import annotations

import functools
import os
import textwrap
from collections.abc import Callable
from pathlib import Path

import pandas as pd

from . import _text

_KINDS = ("within", "between")
_TITLE_WIDTH = 64


class Comparison:
    """The ratios and verdicts of one or more runs. It displays as the tables of ``fizeau compare``.

    Attributes:
        df: one record per row, metric and run or side. ``kind`` is ``within`` for a row against the baseline of its own
            run, and ``between`` for a row of one side against the same row of the first side. ``ratio`` is ``value`` /
            ``baseline_value``; its interval ``ratio_low`` to ``ratio_high`` has the level ``confidence``, and is NaN if
            there is none. ``verdict`` is a constant such as ``WORSE``, and ``outcome`` the printed text. ``lead`` marks
            the metric of the tables.
    """

    def __init__(self, df: pd.DataFrame, tables: Callable[[], str] | None) -> None:
        """Wraps the records. Use ``Results.compare`` instead."""
        self.df = df
        self._tables = tables

    def to_latex(
        self,
        buf: str | os.PathLike | None = None,
        *,
        kind: str | None = None,
        caption: str | None = None,
        label: str | None = None,
    ) -> str | None:
        r"""Renders each scenario's lead metric and outcomes as a LaTeX table, which needs ``\usepackage{booktabs}``.

        All text from the runs is escaped.

        Args:
            buf: a file to write instead of returning the text.
            kind: ``within`` or ``between``. The default is ``within``, unless only ``between`` has ratios.
            caption: LaTeX source for a caption. With it or a label, the ``tabular`` is inside a ``table``.
            label: the name for ``\ref``.

        Raises:
            ValueError: if there is no comparison of this kind.
        """
        records = self._lead_records(kind)
        names = ["row"] + (
            ["side" if records.kind.iloc[0] == "between" else "run"] if records.run.nunique() > 1 else []
        )
        lines = [r"\begin{tabular}{" + "l" * len(names) + "rl}"]
        for (title, metric), scenario in records.groupby(["scenario", "metric_label"], sort=False, dropna=False):
            lines.append(r"\toprule" if len(lines) == 1 else r"\midrule")
            for part in textwrap.wrap("" if pd.isna(title) else title, _TITLE_WIDTH):
                lines.append(rf"\multicolumn{{{len(names) + 2}}}{{l}}{{\textbf{{{_text.latex(part)}}}}} \\")
            lines += [_latex_row([""] * len(names) + [metric, _outcome_heading(scenario)]), r"\midrule"]
            lines += [_latex_row(cells) for cells in scenario[[*names, "value_text", "outcome"]].fillna("").to_numpy()]
        lines += [r"\bottomrule", r"\end{tabular}"]
        if caption or label:
            head = [rf"\{name}{{{value}}}" for name, value in (("caption", caption), ("label", label)) if value]
            lines = [r"\begin{table}", r"\centering", *head, *lines, r"\end{table}"]
        text = "\n".join(lines) + "\n"
        if buf is None:
            return text
        Path(buf).write_text(text, encoding="utf-8")
        return None

    def _lead_records(self, kind: str | None) -> pd.DataFrame:
        is_sweep_result = self.df.metric == "max-rate"
        lead = self.df[is_sweep_result if is_sweep_result.any() else self.df.lead]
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
        return self.df.loc[self.df.lead, columns].fillna("").to_string(index=False)

    def __repr__(self) -> str:
        """Returns the tables of the terminal, or the lead records of selected rows."""
        return self._printed

    def _repr_html_(self) -> str:
        return _text.preformatted(self._printed)


def _latex_row(cells: list) -> str:
    return " & ".join(map(_text.latex, cells)) + r" \\"


def _outcome_heading(scenario: pd.DataFrame) -> str:
    baselines = scenario.baseline.dropna().unique()
    if len(baselines) == 0:
        return ""
    levels = scenario.interval.dropna().unique()
    return f"vs {baselines[0] if len(baselines) == 1 else 'baseline'}" + (
        f" ({', '.join(levels)})" if len(levels) else ""
    )
