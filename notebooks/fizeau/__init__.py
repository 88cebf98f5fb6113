"""Loads the results of Fizeau and of JMH into pandas, and draws them with matplotlib.

>>> r = fizeau.load(xeon="runs/a", epyc=["runs/b", "runs/c"])
>>> r.plot("p99", x="rate", hue="transport", col="run")
>>> r.compare(baseline="tcp-nio").to_latex()

The launcher ``fizeau`` reads the runs, and computes every value, interval, verdict and chart. This package
selects and draws them. It finds the launcher through ``FIZEAU_HOME``, next to its own directory, or on ``PATH``.
"""

from ._charts import Chart, Charts
from ._comparison import Comparison
from ._experiment import run, sweep
from ._launcher import FizeauError, home, reference
from ._results import Results, load
from ._store import query
from ._theme import set_theme

__all__ = [
    "Chart",
    "Charts",
    "Comparison",
    "FizeauError",
    "Results",
    "home",
    "load",
    "query",
    "reference",
    "run",
    "set_theme",
    "sweep",
]
