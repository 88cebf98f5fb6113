"""Executes the notebooks and writes HTML pages, or opens copies in Jupyter. run.sh selects the interpreter."""

from __future__ import annotations

import argparse
import importlib.util
import os
import re
import sys
import time
from pathlib import Path
from typing import NoReturn

import nbclient
import nbconvert
import nbformat

HERE = Path(__file__).resolve().parent
CELL_TIMEOUT_SECONDS = 900
ONE_RUN, SEVERAL_RUNS, JMH_FILES = "01", "02", "03"


def _parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="notebooks/run.sh",
        description="Executes the notebooks on their examples, or on your runs. See ./fizeau notebooks --help.",
    )
    parser.add_argument("runs", nargs="*", metavar="[NAME=]RUN", help="the absolute path of a run or a JMH file")
    parser.add_argument("--only", action="append", metavar="NOTEBOOK", help="a notebook by name or number, such as 02")
    parser.add_argument("--out", metavar="DIR", default=HERE / "target", type=Path, help="the output directory")
    parser.add_argument("--open", action="store_true", help="start Jupyter on copies of the notebooks")
    parser.add_argument("--update", action="store_true", help="store the outputs in the notebooks themselves")
    arguments = parser.parse_args()
    if arguments.update and (arguments.runs or arguments.open):
        parser.error("--update cannot be combined with RUN or --open")
    return arguments


def _fail(message: str) -> NoReturn:
    print(f"notebooks: {message}", file=sys.stderr)
    sys.exit(2)


def _select(names: list[str], runs: list[str]) -> list[Path]:
    """Returns the named notebooks; by default the one that suits the runs, or all without a run."""
    available = sorted(HERE.glob("[0-9]*.ipynb"))
    if runs and not names:
        is_jmh = all(run.endswith(".json") for run in runs)
        names = [JMH_FILES if is_jmh else ONE_RUN if len(runs) == 1 else SEVERAL_RUNS]
    selected = []
    for name in names:
        stem = Path(name).name.removesuffix(".ipynb")
        matches = [path for path in available if stem == path.stem or stem.zfill(2) == path.stem[:2]]
        if not matches:
            _fail(f"--only {name}: select one of {', '.join(path.stem for path in available)}")
        selected += matches
    return selected or available


def _read(path: Path, runs: list[str]) -> nbformat.NotebookNode:
    """Returns a notebook without outputs. Given runs replace its example, and the cells that only suit that."""
    notebook = nbformat.read(path, as_version=4)
    if runs:
        parameters = [cell for cell in notebook.cells if "parameters" in cell.metadata.get("tags", [])]
        if not parameters:
            _fail(f"{path.stem} measures its own run, so it cannot be combined with RUN")
        parameters[0].source = "RUNS = [\n" + "".join(f"    {run!r},\n" for run in runs) + "]"
        notebook.cells = [cell for cell in notebook.cells if "example" not in cell.metadata.get("tags", [])]
    for cell in notebook.cells:
        if cell.cell_type == "code":
            cell.update(outputs=[], execution_count=None)
    return notebook


def _execute(notebook: nbformat.NotebookNode, directory: Path) -> str:
    """Returns why a cell failed, or an empty string."""
    client = nbclient.NotebookClient(
        notebook,
        timeout=CELL_TIMEOUT_SECONDS,
        kernel_name="python3",
        record_timing=False,
        resources={"metadata": {"path": str(directory)}},
    )
    try:
        client.execute()
    except nbclient.exceptions.CellTimeoutError:
        return f"a cell took longer than {CELL_TIMEOUT_SECONDS} s"
    except nbclient.exceptions.CellExecutionError as error:
        failed = [any(output.output_type == "error" for output in cell.get("outputs", [])) for cell in notebook.cells]
        return f"cell {failed.index(True) + 1} of {len(failed)}: {error.ename}: {error.evalue}"
    for cell in notebook.cells:
        if cell.cell_type == "code":
            cell.outputs = _joined(cell.outputs)
    return ""


def _joined(outputs: list[nbformat.NotebookNode]) -> list[nbformat.NotebookNode]:
    """Joins consecutive lines of progress, each of which would otherwise be a block of its own."""
    joined = []
    for output in outputs:
        if joined and output.output_type == joined[-1].output_type == "stream" and output.name == joined[-1].name:
            joined[-1].text += output.text
        else:
            joined.append(output)
    return joined


def _write_page(notebook: nbformat.NotebookNode, path: Path) -> None:
    # Without external scripts, the page works offline.
    exporter = nbconvert.HTMLExporter(mathjax_url="", require_js_url="", jquery_url="", exclude_output_prompt=True)
    title = notebook.cells[0].source.partition("\n")[0].removeprefix("# ")
    page, _ = exporter.from_notebook_node(notebook, {"metadata": {"name": title}})
    path.write_text(re.sub(r'<script src=""></script>\s*', "", page), encoding="utf-8")


def _open_copies(notebooks: dict[Path, nbformat.NotebookNode], copies: Path) -> NoReturn:
    """Starts Jupyter on copies, so that experiments modify no tracked file. An edited copy is never replaced."""
    module = next((name for name in ("jupyterlab", "notebook") if importlib.util.find_spec(name)), None)
    if module is None:
        _fail("the Jupyter web interface is not installed: pip install notebook (Debian: jupyter-notebook)")
    copies.mkdir(parents=True, exist_ok=True)
    for path, notebook in notebooks.items():
        copy, number = copies / path.name, 1
        while copy.exists() and _sources(nbformat.read(copy, as_version=4)) != _sources(notebook):
            number += 1
            copy = copies / f"{path.stem}-{number}.ipynb"
        if not copy.exists():
            nbformat.write(notebook, str(copy))
        print(f"notebooks: {copy}", file=sys.stderr)
    print("notebooks: Ctrl-C stops Jupyter", file=sys.stderr, flush=True)
    root = ["--allow-root"] if os.geteuid() == 0 else []
    os.execv(sys.executable, [sys.executable, "-m", module, f"--notebook-dir={copies}", *root])


def _sources(notebook: nbformat.NotebookNode) -> list[str]:
    return [cell.source for cell in notebook.cells]


def _main() -> int:
    arguments = _parse_arguments()
    notebooks = {path: _read(path, arguments.runs) for path in _select(arguments.only or [], arguments.runs)}
    out = arguments.out.resolve()
    if arguments.open:
        _open_copies(notebooks, out / "open")
    out.mkdir(parents=True, exist_ok=True)
    os.environ.pop("MPLBACKEND", None)  # the kernel draws inline
    failures = 0
    # One at a time, because a notebook may measure.
    for number, (path, notebook) in enumerate(notebooks.items(), 1):
        print(f"[{number}/{len(notebooks)}] {path.stem} ... ", end="", flush=True)
        start, page = time.monotonic(), out / f"{path.stem}.html"
        problem = _execute(notebook, out)
        _write_page(notebook, page)
        if arguments.update and not problem:
            nbformat.write(notebook, str(path))
        failures += bool(problem)
        print(f"FAILED in {problem}" if problem else f"{time.monotonic() - start:.0f} s, {page}", flush=True)
    return 1 if failures else 0


if __name__ == "__main__":
    try:
        sys.exit(_main())
    except KeyboardInterrupt:
        print("\nnotebooks: interrupted", file=sys.stderr)
        sys.exit(130)
