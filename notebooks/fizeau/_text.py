"""Formats text. That of a run is untrusted, so each output format escapes it."""

from __future__ import annotations

import difflib
import html
import re
from collections.abc import Iterable

import matplotlib

_TIME_UNITS = ((1e9, " s"), (1e6, " ms"), (1e3, " us"), (1, " ns"))
_COUNT_UNITS = ((1e12, "T"), (1e9, "G"), (1e6, "M"), (1e3, "k"), (1, ""))
_BYTE_UNITS = ((2**30, " GiB"), (2**20, " MiB"), (2**10, " KiB"), (1, " B"))
_DECIMAL_BYTE_UNITS = ((1e9, " GB"), (1e6, " MB"), (1e3, " kB"), (1, " B"))

_LATEX = {
    **{character: "\\" + character for character in "&%$#_{}"},
    "\\": r"\textbackslash{}",
    "~": r"\textasciitilde{}",
    "^": r"\textasciicircum{}",
    "<": r"\textless{}",
    ">": r"\textgreater{}",
    "|": r"\textbar{}",
    # At the start of a table row, these would be read as arguments of the preceding line break.
    "[": "{[}",
    "*": "{*}",
}


def unknown(kind: str, name: object, known: Iterable[object]) -> str:
    """Returns the message for a wrong name, which lists the right ones."""
    names = list(dict.fromkeys(map(str, known)))
    similar = difflib.get_close_matches(str(name), names, n=1)
    hint = f" Did you mean {similar[0]!r}?" if similar else ""
    return f"unknown {kind} {name!r}.{hint} " + (f"Choose from: {', '.join(names)}" if names else "There is none.")


def number(value: float, unit: str) -> str:
    """Formats a tick of an axis whose unit is that of a chart description, such as ``time``. It is never rounded."""
    if value % 1:
        value = float(f"{value:.12g}")  # a locator's arithmetic is inexact
    if unit == "percent":
        return f"{value:.12g}%"
    if value == 0:
        return "0"
    if unit == "bytes":
        units = _BYTE_UNITS if value % 1024 == 0 else _DECIMAL_BYTE_UNITS
    else:
        is_small = unit != "count" and abs(value) < 1e4
        units = _TIME_UNITS if unit == "time" else _COUNT_UNITS[-1:] if is_small else _COUNT_UNITS
    # The largest unit that needs at most one decimal, so that 1024 stays as it is.
    fitting = (each for each in units if abs(value) >= each[0] and round(value / each[0], 1) == value / each[0])
    factor, suffix = next(fitting, units[-1])
    return f"{value / factor:.16g}{suffix}" + ("/s" if unit == "count" else "")


def latex(text: object) -> str:
    """Escapes text for LaTeX. A character that pdfLaTeX may lack is written as its code point."""
    text = re.sub(r"\s+", " ", str(text))
    text = re.sub(r"[^ -~À-ÏÑ-Ýß-ïñ-ýµ±]", lambda match: f"<U+{ord(match[0]):04X}>", text)
    return "".join(_LATEX.get(character, character) for character in text).replace("--", "-{}-")


def label(text: object) -> str:
    """Escapes text for matplotlib, which would otherwise read mathematics or LaTeX in it."""
    if matplotlib.rcParams["text.usetex"]:
        return "\n".join(latex(line) for line in str(text).split("\n"))
    return re.sub(r"[\x00-\x09\x0b-\x1f\x7f]", " ", str(text)).replace("$", r"\$")


def preformatted(text: str) -> str:
    """Returns HTML that shows a terminal's text, and scrolls instead of wrapping."""
    return f'<pre style="white-space: pre; overflow-x: auto">{html.escape(text)}</pre>'
