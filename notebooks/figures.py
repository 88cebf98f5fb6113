"""Draws the figures of the docs from the charts of the reference runs."""

from pathlib import Path

import matplotlib.pyplot as plt
import numpy as np

import fizeau

DIRECTORY = Path(__file__).resolve().parents[1] / "docs" / "figures"
# The run, the rows, the kind of chart and the panels per line of each figure.
FIGURES = {
    "round-trip": ("overview", "suite == 'roundtrip'", "values", 1),
    "recovery-and-model": ("recovery", "suite == 'recovery'", "recovery", 1),
    "goodput-and-loss": ("links", "suite == 'throughput'", "goodput", 1),
    "competing-flow": ("competing", "suite == 'competing'", "competing", 1),
    "changing-link": ("changing-link", "suite == 'throughput'", "capacity", 1),
    "compression": ("compression", "suite == 'compression'", "compression", 1),
    "balancing": ("balancing", "suite == 'balancing'", "balancing", 1),
    "availability": ("partitions", "suite == 'failover'", "availability", 2),
    "subscribers": ("subscribers", "suite == 'fanout'", "subscribers", 3),
    "slow-subscriber": ("slow-subscriber", "suite == 'fanout'", "bad-subscriber", 1),
}

fizeau.set_theme()
plt.rcParams.update({"svg.fonttype": "none", "svg.hashsalt": "fizeau"})
for name, (run, rows, chart, columns) in FIGURES.items():
    axes = fizeau.load(fizeau.reference(run)).query(rows).charts.draw(chart, col_wrap=columns)
    np.ravel(axes)[0].figure.savefig(DIRECTORY / f"{name}.svg", metadata={"Date": None, "Creator": None})
    print(name)
