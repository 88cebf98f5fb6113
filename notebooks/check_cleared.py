"""Fails if a notebook has outputs, execution counts, a non-default kernel or long lines. Needs only Python."""

import json
import pathlib
import sys

LINE_LIMIT = 100


def problems(path):
    """Yields one message per problem in the notebook."""
    notebook = json.loads(path.read_text())
    if notebook.get("metadata", {}).get("kernelspec", {}).get("name") != "python3":
        yield "its kernelspec is not python3"
    for number, cell in enumerate(notebook["cells"], 1):
        if cell["cell_type"] != "code":
            continue
        if cell.get("outputs"):
            yield f"cell {number} has outputs"
        if cell.get("execution_count") is not None:
            yield f"cell {number} has an execution count"
        for line in "".join(cell["source"]).splitlines():
            if len(line) >= LINE_LIMIT:
                yield f"cell {number} has a line of {len(line)} characters; HTML clips lines at {LINE_LIMIT}"


def main():
    here = pathlib.Path(__file__).resolve().parent
    notebooks = [pathlib.Path(p) for p in sys.argv[1:]] or sorted(here.glob("*.ipynb"))
    found = [f"{path.name}: {problem}" for path in notebooks for problem in problems(path)]
    for line in found:
        print(line, file=sys.stderr)
    if found:
        print("clear them: jupyter nbconvert --clear-output --inplace notebooks/*.ipynb", file=sys.stderr)
        return 1
    print(f"{len(notebooks)} notebooks, outputs cleared")
    return 0


if __name__ == "__main__":
    sys.exit(main())
