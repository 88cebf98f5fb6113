"""Fails unless the notebooks are executed, small, and free of this machine's paths and name. Needs only Python."""

from __future__ import annotations

import json
import re
import socket
import sys
from collections.abc import Iterator
from pathlib import Path

MAX_BYTES = 500_000
# HTML clips longer lines of code.
MAX_LINE_LENGTH = 99
ABSOLUTE_PATH = re.compile(r"(?<![\w.<>~/-])/(?:home|Users|root|tmp|var|usr|opt|mnt|work|private)/\S*")


def problems(path: Path) -> Iterator[str]:
    """Yields one message per problem of a notebook."""
    if path.stat().st_size >= MAX_BYTES:
        yield f"has {path.stat().st_size} bytes; the limit is {MAX_BYTES}"
    cells = [cell for cell in json.loads(path.read_text(encoding="utf-8"))["cells"] if cell["cell_type"] == "code"]
    if [cell["execution_count"] for cell in cells] != list(range(1, len(cells) + 1)):
        yield "was not executed once from top to bottom"
    outputs = [output for cell in cells for output in cell["outputs"]]
    if not any("image/png" in output.get("data", {}) for output in outputs):
        yield "has no chart"
    for output in outputs:
        if output["output_type"] == "error" or output.get("name") == "stderr":
            yield "has an error or a warning"
        texts = [output.get("text", ""), *(v for k, v in output.get("data", {}).items() if k.startswith("text/"))]
        text = "\n".join("".join(each) for each in texts)
        yield from (f"shows the path {found}" for found in ABSOLUTE_PATH.findall(text))
        if socket.gethostname() != "localhost" and re.search(rf"(?<![\w-]){re.escape(socket.gethostname())}\b", text):
            yield "shows the name of this host"
    for line in (line for cell in cells for line in "".join(cell["source"]).splitlines()):
        if len(line) > MAX_LINE_LENGTH:
            yield f"has a line of {len(line)} characters; the limit is {MAX_LINE_LENGTH}"


if __name__ == "__main__":
    notebooks = sorted(Path(__file__).resolve().parent.glob("*.ipynb"))
    found = [f"{path.name}: {problem}" for path in notebooks for problem in problems(path)]
    if found:
        sys.exit("\n".join([*found, "notebooks/run.sh --update executes them again"]))
    print(f"{len(notebooks)} executed notebooks")
