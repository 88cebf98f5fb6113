"""Loads Fizeau runs into pandas and plots them in a common style.

All values, validity flags and verdicts come from ``./fizeau export``, ``show`` and ``compare``. This package
plots one point or line per row and marks invalid rows.

It reads the runs passed to ``load``. The default is the environment variable FIZEAU_RUNS (a directory of runs, or a
colon-separated list of runs), and then ``results/reference`` next to the launcher.
"""

from .charts import (
    count_axis, count_text, legend, mark_invalid, percentile_axis, percentile_chart, percentile_position,
    plot_lines, plot_percentiles, plot_ranges, plot_ratio, range_chart, ratio_axis, save, series_label, series_style,
    set_title, sizes_axis, style, time_axis, time_text,
)
from .tables import (
    WORK, Data, Missing, across, compare, export, fizeau, folders, left_aligned, load, outcome, read, scenarios,
    shared_title, show,
)
