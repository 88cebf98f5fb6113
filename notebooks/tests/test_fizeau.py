"""Tests the package on the reference runs. Needs a built launcher."""

import dataclasses
import html
import pathlib
import re
import tempfile
import types
import unittest

import matplotlib

matplotlib.use("agg")

import matplotlib.pyplot as plt
import numpy as np

import fizeau

OUTCOMES = dict(BASELINE="baseline", BETTER="faster", WORSE="slower", EQUIVALENT="same", INCONCLUSIVE="unclear")
NS_PER_UNIT = {"ns": 1, "us": 1e3, "ms": 1e6}


class AgreementTest(unittest.TestCase):
    def test_terminal_csv_report_and_frames_agree(self):
        run = fizeau.folders("overview")[0]
        data = fizeau.load(run)
        terminal = re.search(r"(?ms)^Round trip, .*?\n\n", fizeau.fizeau("show", run)).group()
        with tempfile.TemporaryDirectory() as directory:
            page = pathlib.Path(directory) / "report.html"
            fizeau.fizeau("show", run, "--html", "--out", page)
            report_rows = [
                [html.unescape(cell) for cell in re.findall(r"<td[^>]*>(.*?)</td>", row)]
                for row in re.findall(r"<tr.*?</tr>", page.read_text())
            ]
        records = fizeau.show(run)
        records = records[(records.suite == "roundtrip") & (records.metric == "p50")]
        self.assertGreaterEqual(len(records), 4)
        most_forks = max(
            len(data.values(data.find_rows("overview", record.benchmark, record.params), "p50"))
            for record in records.itertuples()
        )
        for record in records.itertuples():
            with self.subTest(record.transport):
                forks = data.values(data.find_rows("overview", record.benchmark, record.params), "p50")
                if len(forks) == most_forks:  # a row that left the run early is scaled to the baseline's rounds
                    self.assertAlmostEqual(np.exp(np.log(forks.value).mean()) / record.value, 1, places=3)
                line = re.search(
                    rf"(?m)^  {record.transport} +\*?(([\d.]+) (\w+)).*? (baseline|faster|slower|same|unclear)", terminal
                )
                printed, number, unit, verdict = line.groups()
                self.assertAlmostEqual(float(number) * NS_PER_UNIT[unit] / record.value, 1, delta=0.005)
                self.assertEqual(verdict, OUTCOMES[record.verdict])
                cells = next(" ".join(row) for row in report_rows if row[:1] == [record.transport])
                self.assertIn(printed, cells)
                self.assertIn(verdict, cells)


class TwoRunsTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.data = fizeau.load("overview", "quick")
        rows = cls.data.rows
        rows = rows[(rows.suite == "roundtrip") & (rows.transport == "tcp-nio")]
        cls.rows = rows.drop_duplicates("run").sort_values("run")

    def setUp(self):
        figure, self.ax = plt.subplots()
        self.addCleanup(plt.close, figure)

    def test_percentile_curves_differ_in_colour_and_label(self):
        fizeau.plot_percentiles(self.ax, self.data, self.rows, "service", "round-trip time")

        lines, labels = self.ax.get_legend_handles_labels()
        self.assertEqual([label.removesuffix(" (INVALID)") for label in labels], ["overview: tcp-nio", "quick: tcp-nio"])
        self.assertNotEqual(lines[0].get_color(), lines[1].get_color())
        self.assertEqual(self.ax.get_ylabel(), "round-trip time")

    def test_a_large_ratio_is_drawn_at_its_value(self):
        record = types.SimpleNamespace(ratio=0.07, ratio_low=0.06, ratio_high=0.08)

        fizeau.plot_ratio(self.ax, 0, record, "black")
        fizeau.ratio_axis(self.ax.xaxis, "ratio")

        self.assertEqual(list(self.ax.lines[-1].get_xdata()), [0.07])
        self.assertLess(self.ax.get_xlim()[0], 0.06)

    def test_lines_do_not_join_runs(self):
        fizeau.plot_lines(self.ax, self.data.summary(self.rows, "p50"), "message_bytes", "p50")

        self.assertLessEqual({"overview: tcp-nio", "quick: tcp-nio"}, set(self.ax.get_legend_handles_labels()[1]))

    def test_history_is_chronological_and_separates_hosts(self):
        runs = self.data.runs.assign(cpu="A CPU", kernel="Linux", started_at=["2026-02-01T00:00:00Z", "2026-01-01T00:00:00.5Z"])

        same = dataclasses.replace(self.data, runs=runs.assign(host_name="a")).history("p50")
        different = dataclasses.replace(self.data, runs=runs.assign(host_name=["a", "b"])).history("p50")

        self.assertEqual(list(same.run.unique()), list(reversed(runs.run.tolist())))
        self.assertEqual(same.machine.nunique(), 1)
        self.assertEqual(different.machine.nunique(), 2)

    def test_history_separates_specs_with_the_same_label(self):
        rows = self.rows.assign(series="tcp-nio(...) #1 cubic", transport="tcp-nio?a=" + self.rows.run)

        history = dataclasses.replace(self.data, rows=rows).history("p50")

        self.assertEqual(set(history.series), {f"tcp-nio?a={run} cubic" for run in self.data.runs.run})

    def test_ranges_name_the_run(self):
        fizeau.plot_ranges(self.ax, self.data.summary(self.rows, "p50"), "p50")

        self.assertEqual({tick.get_text() for tick in self.ax.get_yticklabels()}, {"overview: tcp-nio", "quick: tcp-nio"})


class FairnessTest(unittest.TestCase):
    """The variant ``new`` of this server is much slower than ``old``, so its closed loop has few samples."""

    @classmethod
    def setUpClass(cls):
        cls.data = fizeau.load(pathlib.Path(__file__).parent / "runs" / "server")
        cls.rows = cls.data.rows_of("server", "roundtrip").sort_values("series")

    def setUp(self):
        figure, self.ax = plt.subplots()
        self.addCleanup(plt.close, figure)

    def test_variants_end_at_one_percentile_and_have_the_colours_of_the_report(self):
        fizeau.plot_percentiles(self.ax, self.data, self.rows, "service", "latency")

        lines = {line.get_label(): line for line in self.ax.lines}
        self.assertEqual(lines["new"].get_xdata()[-1], lines["old"].get_xdata()[-1])
        self.assertIn("uncertain", lines)
        self.assertEqual([lines["old"].get_color(), lines["new"].get_color()], ["#0072B2", "#D55E00"])

    def test_an_invalid_row_is_at_the_bottom_even_with_the_best_value(self):
        fizeau.plot_ranges(self.ax, self.data.summary(self.rows.assign(valid=[True, False]), "p50"), "p50")

        self.assertEqual([tick.get_text() for tick in self.ax.get_yticklabels()], ["old (INVALID)", "new"])

    def test_a_logarithmic_axis_has_at_least_two_ticks(self):
        for format_axis in (fizeau.ratio_axis, fizeau.time_axis):
            for factor in np.geomspace(1.001, 1000, 100):
                self.ax.set_xlim(1 / factor, factor)
                format_axis(self.ax.xaxis, "")

                low, high = self.ax.get_xlim()
                self.assertGreater(sum(low <= tick <= high for tick in self.ax.get_xticks()), 1, factor)


class StyleTest(unittest.TestCase):
    def test_transports_of_one_chart_are_distinguishable(self):
        data = fizeau.load("consensus")
        rows = data.rows.drop_duplicates("series")

        styles = [fizeau.series_style(row, rows) for row in rows.itertuples()]

        self.assertGreater(len(rows), 1)
        self.assertEqual(len({(style["color"], style["linestyle"]) for style in styles}), len(rows))
