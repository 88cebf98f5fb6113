"""The settings of matplotlib for a notebook or a paper."""

from __future__ import annotations

import matplotlib

from ._text import unknown

# The width in inches, the font size and the line width in points.
_CONTEXTS = {"notebook": (7.5, 10, 1.6), "paper": (3.33, 8, 1.0)}
_ASPECT_RATIO = 0.6


def set_theme(context: str = "notebook", width: float | None = None) -> None:
    """Sets matplotlib's ``rcParams`` for all later figures. PDF files then embed TrueType instead of Type 3 fonts.

    Args:
        context: ``notebook``, or ``paper`` for one column of 3.33 inches with a font of 8 points.
        width: another width of the figures, in inches.

    Raises:
        ValueError: if the context is unknown.
    """
    if context not in _CONTEXTS:
        raise ValueError(unknown("context", context, _CONTEXTS))
    default_width, font_size, line_width = _CONTEXTS[context]
    width = width or default_width
    matplotlib.rcParams.update(
        {
            "figure.figsize": (width, _ASPECT_RATIO * width),
            "figure.facecolor": "white",
            "font.size": font_size,
            "lines.linewidth": line_width,
            "lines.markersize": font_size / 2,
            "pdf.fonttype": 42,
            "ps.fonttype": 42,
        }
    )
