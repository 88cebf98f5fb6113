"""The stored runs, and checks of figures. The tests need a built launcher."""

import functools
import unittest
import warnings
from pathlib import Path

import matplotlib
import matplotlib.pyplot as plt
import numpy as np

import fizeau

matplotlib.use("agg")

HERE = Path(__file__).resolve().parent
EXAMPLES = HERE.parent / "examples"
REFERENCE = fizeau.reference("overview").parent
STORED = {
    **{path.stem: path for folder in (REFERENCE, HERE / "runs") for path in sorted(folder.glob("*.zip"))},
    **{f"test-{path.stem}": path for path in sorted((REFERENCE.parent / "src/test/runs").glob("*.zip"))},
    "grpc": EXAMPLES / "grpc.zip",
    "jmh": EXAMPLES / "jdk17/jmh.json",
    "jmh-sample": REFERENCE.parent / "src/test/resources/jmh-1.37.json",
}


@functools.cache
def stored(name):
    return fizeau.load(**{name: STORED[name]})


def points(ax):
    """Returns the x and y of every point of an axes' lines."""
    return {tuple(point) for line in ax.lines for point in line.get_xydata() if np.isfinite(point).all()}


def legend_labels(axes):
    figure = np.ravel(axes)[0].figure
    legends = [*figure.legends, *filter(None, (ax.get_legend() for ax in figure.axes))]
    return [text.get_text() for legend in legends for text in legend.get_texts()]


class FigureTest(unittest.TestCase):
    def setUp(self):
        self.addCleanup(plt.close, "all")
        for context in (matplotlib.rc_context(), warnings.catch_warnings()):
            context.__enter__()
            self.addCleanup(context.__exit__, None, None, None)
        warnings.simplefilter("error", UserWarning)  # such as a collapsed layout

    def assert_readable(self, axes):
        """Asserts that the figure has data, that no legend covers an axes, and that no text is cut off."""
        figure = np.ravel(axes)[0].figure
        figure.draw_without_rendering()
        legends = [*figure.legends, *filter(None, (ax.get_legend() for ax in figure.axes))]
        for ax in figure.axes:
            self.assertTrue(points(ax) or ax.patches)
            for legend in legends:
                self.assertFalse(legend.get_window_extent().overlaps(ax.get_window_extent()))
        titles = [text for ax in figure.axes for text in (ax._left_title, ax.xaxis.label, ax.yaxis.label, *ax.texts)]
        page = figure.bbox.padded(1)
        for artist in [*legends, *(text for text in titles if text.get_visible() and text.get_text())]:
            box = artist.get_window_extent()
            self.assertTrue(page.contains(*box.min) and page.contains(*box.max), f"{artist} is cut off")
        plt.close(figure)
