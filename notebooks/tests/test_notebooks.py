"""Executes every notebook on every stored run, in this process and on one export. Needs a built launcher."""

import contextlib
import dataclasses
import io
import json
import pathlib
import unittest
import unittest.mock
import warnings

import matplotlib

matplotlib.use("agg")

import matplotlib.pyplot as plt
import pandas as pd

import fizeau

HERE = pathlib.Path(__file__).resolve().parent
NOTEBOOKS = {path.name[:2]: path for path in sorted(HERE.parent.glob("[0-9]*.ipynb"))}

# The notebooks that must draw a chart for a run. The others may say what they need instead.
CHARTS = {
    "overview": "01 04 11", "sweep": "02", "sizes": "03", "recovery": "04", "competing": "04", "links": "04",
    "variants": "05", "consensus": "07", "compression": "08", "balancing": "09", "partitions": "10",
    "subscribers": "12", "slow-subscriber": "12", "lossy-subscriber": "12",
    "server": "01 02 05 06", "nginx": "01 05",
    "plugin": "01 06", "jar": "05", "distribution": "01 02", "trace": "02", "impairments": "01 04",
}


def subset(data, runs):
    """Returns what ``fizeau.load`` returns for some of the runs."""
    tables = {name: table[table.run.isin(runs)].copy() for name, table in vars(data).items() if name != "folders"}
    return dataclasses.replace(data, **tables, folders={run: data.folders[run] for run in runs})


def execute(number, data):
    """Executes the cells of a notebook, and returns its figures and its output."""
    plt.close("all")
    variables, output = {}, io.StringIO()
    with unittest.mock.patch("fizeau.load", lambda: data), contextlib.redirect_stdout(output), warnings.catch_warnings():
        warnings.simplefilter("error", UserWarning)  # such as a legend without entries, or a collapsed layout
        for index, cell in enumerate(json.loads(NOTEBOOKS[number].read_text())["cells"]):
            if cell["cell_type"] == "code":
                exec(compile("".join(cell["source"]), f"notebook {number}, cell {index + 1}", "exec"), variables)
        figures = [plt.figure(each) for each in plt.get_fignums()]
        for figure in figures:
            figure.draw_without_rendering()
    return figures, output.getvalue()


def has_points(ax):
    return bool(ax.patches) or any(pd.notna(line.get_xydata()).all(axis=1).any() for line in ax.lines)


class NotebooksTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.data = fizeau.load(fizeau.tables.REFERENCE, HERE / "runs")
        cls.addClassCleanup(plt.close, "all")

    def test_every_notebook_draws_or_says_in_one_line_what_it_needs(self):
        self.assertLessEqual(set(CHARTS), set(self.data.runs.run))
        for run in self.data.folders:
            for number in NOTEBOOKS:
                with self.subTest(run=run, notebook=number):
                    try:
                        figures, _ = execute(number, subset(self.data, [run]))
                    except fizeau.Missing as missing:
                        self.assertNotIn(number, CHARTS.get(run, "").split(), missing)
                        self.assertRegex(str(missing), r"\Aneeds .*: \./fizeau .*\Z")
                        continue
                    self.assertTrue(figures)
                    self.assertTrue(all(has_points(ax) for figure in figures for ax in figure.axes))

    def test_two_runs_are_compared(self):
        figures, _ = execute("05", subset(self.data, ["overview", "quick"]))

        self.assertEqual(len(figures), 3)

    def test_the_gate_and_the_verdicts_come_first(self):
        for number in ("01", "05", "06"):
            with self.subTest(number):
                _, output = execute(number, subset(self.data, ["server"]))

                self.assertRegex(output, r"(?s)\ARegression gate: REGRESSED.*process CPU.*slower")

    def test_a_comparison_without_a_ratio_keeps_its_verdicts(self):
        records = fizeau.show(self.data.folders["server"]).assign(ratio=float("nan"))
        with unittest.mock.patch("fizeau.show", lambda run: records):
            figures, output = execute("05", subset(self.data, ["server"]))

        self.assertEqual(figures, [])
        self.assertIn("Regression gate", output)

    def test_charts_name_the_settings_of_the_user(self):
        for number in ("02", "05"):
            figures, _ = execute(number, subset(self.data, ["server"]))

            self.assertIn("connections=4", " ".join(text.get_text() for text in figures[0].findobj(matplotlib.text.Text)))

    def test_first_look_names_the_suite_that_a_run_lacks(self):
        figures, output = execute("01", subset(self.data, ["distribution"]))

        self.assertTrue(figures)
        self.assertIn("needs the suite throughput", output)

    def test_only_a_plug_in_of_the_user_is_called_yours(self):
        figures, _ = execute("06", subset(self.data, [run for run in self.data.folders if run != "server"]))

        labels = {text.get_text() for figure in figures for text in figure.findobj(matplotlib.text.Text)}
        self.assertEqual({label.split()[0] for label in labels if "yours" in label}, {"my-wire"})
