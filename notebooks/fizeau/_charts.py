"""The charts of the HTML report, as the launcher describes them."""

from __future__ import annotations

import dataclasses
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping

import numpy as np
from matplotlib.axes import Axes

from . import _draw, _text


@dataclasses.dataclass(frozen=True, repr=False)
class Chart:
    """One chart of a run's report.

    Attributes:
        run: the name of its run.
        name: its kind, such as ``timeline``, ``percentiles`` or ``score``.
        title: what it shows.
        caption: how to read it.
        description: its axes, lines and marks; see the Javadoc of ``Chart.toJson``.
    """

    run: str
    name: str
    title: str
    caption: str
    description: dict

    def draw(self, ax: Axes | None = None) -> Axes | np.ndarray:
        """Draws the chart on the given axes or in a new figure, and returns the axes.

        In a new figure, a chart with a panel below it has an array of two axes. Given axes get only the upper one.
        """
        return _draw.panels([self.description], ax)

    def __repr__(self) -> str:
        """Returns the name and the title."""
        return f"<Chart {self.name}: {self.title}>"


class Charts(Mapping):
    """The charts of some results, by key, in the order of the report.

    The first chart of a kind has that name as its key, such as ``timeline``. The next ones are ``timeline-2`` and so
    on. To get the chart of a certain row first, select the row with ``Results.query``.
    """

    def __init__(self, charts: Iterable[Chart]) -> None:
        """Gives each chart its key."""
        counts = Counter()
        self._charts = {}
        for chart in charts:
            counts[chart.name] += 1
            self._charts[chart.name + (f"-{counts[chart.name]}" if counts[chart.name] > 1 else "")] = chart

    def __getitem__(self, key: str) -> Chart:
        """Returns a chart. The ``KeyError`` of a wrong key lists the right ones."""
        if key not in self._charts:
            raise KeyError(_text.unknown("chart", key, self._charts))
        return self._charts[key]

    def __iter__(self) -> Iterator[str]:
        """Iterates over the keys."""
        return iter(self._charts)

    def __len__(self) -> int:
        """Returns the number of charts."""
        return len(self._charts)

    def draw(self, name: str, *, col_wrap: int | None = None) -> Axes | np.ndarray:
        """Draws all charts of one kind as the panels of a figure.

        Args:
            name: the kind, such as ``availability``.
            col_wrap: the number of columns of panels.

        Returns:
            The axes; an array of them if there are several charts.

        Raises:
            ValueError: if there is no such chart, or more than 36.
        """
        charts = [chart.description for chart in self.values() if chart.name == name]
        if not charts:
            raise ValueError(_text.unknown("chart", name, (chart.name for chart in self.values())))
        return _draw.panels(charts, columns=col_wrap or (1 if charts[0].get("horizontal") else None))

    def __repr__(self) -> str:
        """Returns a line with the key and the title of each chart."""
        width = max(map(len, self), default=0)
        return "\n".join(f"{key:{width}}  {chart.description['title']}" for key, chart in self.items()) or "no charts"

    def _repr_html_(self) -> str:
        return _text.preformatted(repr(self))


def restricted(description: dict, rows: set[int]) -> dict | None:
    """Returns a description with only the marks of some rows, and those of no row. None if it then shows no row."""
    lines, has_rows, is_shown = [], False, False
    for line in description["lines"]:
        owners = [mark[6] if len(mark) > 6 else line.get("row") for mark in line["marks"]]
        has_rows |= any(owner is not None for owner in owners)
        is_shown |= not rows.isdisjoint(owners)
        marks = [mark for mark, owner in zip(line["marks"], owners) if owner is None or owner in rows]
        if marks:
            lines.append({**line, "marks": marks})
    if has_rows and not is_shown:
        return None
    panel = {"below": restricted(description["below"], rows)} if "below" in description else {}
    return _without_empty_categories({**description, "lines": lines, **panel})


def _without_empty_categories(description: dict) -> dict:
    if not description.get("horizontal"):
        return description
    placed = [line for line in description["lines"] if line["kind"] != "reference"]
    used = sorted({round(mark[0]) for line in placed for mark in line["marks"]})
    shifts = {old: new - old for new, old in enumerate(used)}
    lines = [
        {**line, "marks": [[mark[0] + shifts.get(round(mark[0]), 0), *mark[1:]] for mark in line["marks"]]}
        for line in description["lines"]
    ]
    return {**description, "names": [description["names"][index] for index in used], "lines": lines}
