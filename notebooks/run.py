"""Executes the notebooks and writes HTML pages, or opens copies in Jupyter. run.sh selects the interpreter."""

import argparse
import concurrent.futures
import os
import pathlib
import re
import shutil
import sys
import time

HERE = pathlib.Path(__file__).resolve().parent
CELL_TIMEOUT_SECONDS = 120


def parse_arguments():
    parser = argparse.ArgumentParser(
        prog="notebooks/run.sh",
        description="Executes the notebooks on run folders: the committed reference runs, or yours.",
        epilog="Exit status: 0; 1 if a notebook failed; 2 for bad input.",
    )
    parser.add_argument("runs", nargs="*", metavar="RUN", help="a run, or a directory of runs")
    parser.add_argument("--only", action="append", metavar="NOTEBOOK", help="a notebook by name or number, such as 02")
    parser.add_argument("--figures", metavar="DIR", help="save the charts as SVG files in this directory")
    parser.add_argument("--out", metavar="DIR", help="the output directory (default: notebooks/target)")
    parser.add_argument("--open", action="store_true", help="start Jupyter on copies of the notebooks")
    return parser.parse_args()


def fail(message):
    print(f"notebooks: {message}", file=sys.stderr)
    sys.exit(2)


def select_notebooks(names):
    """Returns the named notebooks, or all. Exits if a name is unknown."""
    available = sorted(HERE.glob("[0-9]*.ipynb"))
    selected = []
    for name in names or []:
        stem = pathlib.Path(name).name.removesuffix(".ipynb")
        matches = [n for n in available if stem == n.stem or stem.zfill(2) == n.stem[:2]]
        if not matches:
            fail(f"--only {name}: select one of {', '.join(n.stem for n in available)}")
        selected += matches
    return selected or available


def find_runs(names):
    """Returns the paths of the named runs. Exits if one does not exist."""
    import fizeau

    try:
        return fizeau.folders(*names) if names else []
    except fizeau.Missing as error:
        fail(str(error))


def describe_failure(error, notebook):
    """Returns the number of the failed cell and the end of its traceback, without ANSI colours."""
    text = re.sub(r"\x1b\[[0-9;]*m", "", str(error))
    lines = text.strip().splitlines()
    cell = next((c for c in notebook.cells if any(o.output_type == "error" for o in c.get("outputs", []))), None)
    number = notebook.cells.index(cell) + 1 if cell else "?"
    return f"cell {number} of {len(notebook.cells)} failed:\n" + "\n".join(f"    {line}" for line in lines[-25:])


def execute_timed(path, out):
    """Returns the result of ``execute`` and its duration in seconds."""
    start = time.monotonic()
    problem = execute(path, out)
    return problem, time.monotonic() - start


def execute(path, out):
    """Executes a notebook. Returns None on success, else (is_missing_data, message)."""
    import nbclient
    import nbconvert
    import nbformat

    notebook = nbformat.read(path, as_version=4)
    client = nbclient.NotebookClient(
        notebook, timeout=CELL_TIMEOUT_SECONDS, kernel_name="python3", resources={"metadata": {"path": str(out)}}
    )
    problem = None
    try:
        client.execute()
    except nbclient.exceptions.CellExecutionError as error:
        if error.ename == "Missing":
            return True, error.evalue
        problem = False, describe_failure(error, notebook)
    except nbclient.exceptions.CellTimeoutError:
        problem = False, f"a cell took longer than {CELL_TIMEOUT_SECONDS} s"
    # Omit the code, and external scripts so that the page works offline.
    exporter = nbconvert.HTMLExporter(mathjax_url="", require_js_url="", jquery_url="", exclude_input=True, exclude_output_prompt=True)
    title = notebook.cells[0].source.partition("\n")[0].removeprefix("# ")
    page, _ = exporter.from_notebook_node(notebook, {"metadata": {"name": title}})
    (out / f"{path.stem}.html").write_text(re.sub(r'<script src=""></script>\s*', "", page))
    return problem


def export_runs():
    """Exports the runs once for all notebooks. Exits if the export fails."""
    import fizeau

    try:
        return fizeau.export(fizeau.folders())
    except (fizeau.Missing, RuntimeError) as error:
        fail(str(error))


def open_copies(notebooks, copies):
    """Starts Jupyter on copies, so that experiments do not modify tracked files."""
    copies.mkdir(parents=True, exist_ok=True)
    for notebook in notebooks:
        if not (copies / notebook.name).exists():
            shutil.copyfile(notebook, copies / notebook.name)
    module = "jupyterlab" if _is_installed("jupyterlab") else "notebook"
    if not _is_installed(module):
        fail("the Jupyter web interface is not installed: pip install notebook (Debian: jupyter-notebook)")
    print(f"notebooks: copies in {copies}; Ctrl-C stops Jupyter", file=sys.stderr)
    root = ["--allow-root"] if hasattr(os, "geteuid") and os.geteuid() == 0 else []
    os.execv(sys.executable, [sys.executable, "-m", module, f"--notebook-dir={copies}", *root])


def _is_installed(module):
    import importlib.util

    return importlib.util.find_spec(module) is not None


def main():
    args = parse_arguments()
    os.environ.setdefault("MPLBACKEND", "agg")
    notebooks, runs = select_notebooks(args.only), find_runs(args.runs)
    import fizeau

    target = fizeau.WORK / "notebooks" / "target"
    os.environ["FIZEAU_WORK"] = str(fizeau.WORK)  # the kernels run in another directory
    if runs:
        os.environ["FIZEAU_RUNS"] = os.pathsep.join(str(pathlib.Path(r).resolve()) for r in runs)
    if args.figures:
        os.environ["FIZEAU_FIGURES"] = str(pathlib.Path(args.figures).resolve())
    if args.open:
        del os.environ["MPLBACKEND"]
        open_copies(notebooks, target / "open")
    del os.environ["MPLBACKEND"]
    out = pathlib.Path(args.out or target)
    out.mkdir(parents=True, exist_ok=True)
    failed = 0
    os.environ["FIZEAU_EXPORTED"] = export_runs()
    # One thread per CPU: each notebook runs in its own kernel process.
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as executor:
        executed = executor.map(lambda notebook: execute_timed(notebook, out), notebooks)
        for number, notebook in enumerate(notebooks, 1):
            print(f"[{number}/{len(notebooks)}] {notebook.stem} ... ", end="", flush=True)
            problem, seconds = next(executed)
            if problem is None:
                print(f"{seconds:.0f} s, {out / (notebook.stem + '.html')}", flush=True)
            elif problem[0] and not args.only:
                # The runs need not contain the data for every notebook.
                print(f"SKIPPED: {problem[1]}", flush=True)
            else:
                failed += 1
                print(f"FAILED: {problem[1]}", flush=True)
    if failed:
        print(f"notebooks: {failed} of {len(notebooks)} failed", file=sys.stderr)
    return 1 if failed else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        print("\nnotebooks: interrupted", file=sys.stderr)
        sys.exit(130)
