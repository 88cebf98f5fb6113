"""Checks every stored run: its charts are readable, and chart, frame and terminal have the same values."""

import io
import re

import numpy as np
import pandas as pd

from fizeau import _launcher

from .support import STORED, FigureTest, points, stored

# A chart's unit is that of its axis.
FACTORS = {"ms": 1e6, "fraction": 100}
UNITS = {"ns": 1, "us": 1e3, "ms": 1e6, "s": 1e9, "/s": 1, "k/s": 1e3, "M/s": 1e6, "G/s": 1e9}


class StoredRunsTest(FigureTest):
    def test_the_frame_has_the_values_of_the_terminal(self):
        for name, path in STORED.items():
            with self.subTest(name):
                frame = stored(name).df.dropna(subset=["value"])
                terminal = _launcher.call("show", "--full", path).stdout
                if stored(name).table("brackets").empty:
                    self.assert_records_agree(frame, path)
                for record in frame[(frame.metric == frame.lead_metric) & frame.valid].itertuples():
                    printed = re.fullmatch(r"[*~>=]*([\d.]+) ?(\S*)", record.text)
                    if printed and record.unit in ("ns", "1/s"):
                        self.assertRegex(terminal, rf"(?<![\d.]){re.escape(printed[1])}(?!\d)")
                        np.testing.assert_allclose(float(printed[1]) * UNITS[printed[2]], record.value, rtol=0.005)

    def assert_records_agree(self, frame, path):
        shown = pd.read_csv(io.StringIO(_launcher.call("show", "--format=csv", path).stdout)).dropna(subset=["value"])
        shown = shown[shown.metric.isin(frame.metric)]
        self.assertFalse(shown.empty)
        for record in shown.itertuples():
            values = frame.value[frame.metric == record.metric]
            self.assertTrue(np.isclose(values, record.value, rtol=1e-9).any(), record)

    def test_the_charts_have_the_values_of_the_frame(self):
        for name in STORED:
            with self.subTest(name):
                frame = stored(name).df.set_index(["row", "metric"])
                pairs = [pair for chart in stored(name).charts.values() for pair in self.pairs(chart, frame)]
                self.assertTrue(pairs)
                for title, drawn, expected in pairs:
                    self.assertTrue(np.isclose(drawn, expected, rtol=2e-3).any(), (title, drawn, expected))

    def pairs(self, chart, frame):
        """Yields the value of each mark that shows a metric of a row, and that metric in the units of a chart."""
        for line in chart.description["lines"]:
            for mark in (mark for mark in line["marks"] if len(mark) > 1):
                row, metric = mark[6] if len(mark) > 6 else line.get("row"), line.get("metric")
                if chart.name == "percentiles":
                    metric = "max" if mark[5:6] == ["max"] else f"p{mark[0]:g}" if mark[0] >= 90 else None
                if (row, metric) in frame.index:
                    record = frame.loc[row, metric]
                    yield chart.title, mark[1], [record.value, record.value * FACTORS.get(record.unit, 1)]

    def test_a_plot_draws_each_value_of_the_frame(self):
        for name in STORED:
            frame = stored(name).df.dropna(subset=["value"])
            for metric in frame.lead_metric.unique():
                with self.subTest(name, metric=metric):
                    ax = stored(name).plot(metric)
                    expected = frame.value[(frame.metric == metric) & (frame.lead_metric == metric)]
                    self.assertLessEqual(set(expected), {x for x, _ in points(ax)})
                    self.assert_readable(ax)

    def test_every_kind_of_chart_is_drawn_with_its_values_and_is_readable(self):
        for name in STORED:
            for key, chart in stored(name).charts.items():
                if key == chart.name:
                    with self.subTest(name, chart=key):
                        ax, description = np.ravel(chart.draw())[0], chart.description
                        drawn = {point[not description.get("horizontal")] for point in points(ax)}
                        lines = [line for line in description["lines"] if line["kind"] != "bars"]
                        self.assertLessEqual({m[1] for line in lines for m in line["marks"] if len(m) > 1}, drawn)
                        self.assert_readable(ax)

    def test_the_tail_of_quick_agrees_with_its_table(self):
        rows = stored("quick").query("suite == 'openloop'")
        lines = rows.charts["percentiles"].description["lines"]
        at_p99 = {line["name"]: next(mark[1] for mark in line["marks"] if mark[0] == 99) for line in lines}

        self.assertEqual(max(at_p99, key=at_p99.get), "aeron-ipc")
        self.assertEqual({line["marks"][-1][5] for line in lines}, {"max"})
