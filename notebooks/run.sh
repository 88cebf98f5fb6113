#!/bin/sh
# Executes the notebooks and writes HTML pages, or opens them in Jupyter. See run.sh --help.
set -u

# The script's directory, with symbolic links resolved.
HERE=$(CDPATH='' cd -- "$(dirname -- "$(readlink -f -- "$0" 2>/dev/null || printf '%s' "$0")")" && pwd -P) || exit 2
MODULES='ipykernel, matplotlib, nbclient, nbconvert, nbformat, pandas'
APT_COMMAND='apt install jupyter-notebook jupyter-nbconvert python3-nbconvert python3-nbclient python3-ipykernel python3-pandas python3-matplotlib'

log() { printf '%s\n' "notebooks: $*" >&2; }

# Use the first interpreter that has all modules. On Debian that is the system Python, which may not be first on PATH.
python=''
for candidate in "${FIZEAU_PYTHON:-}" python3 /usr/bin/python3; do
    [ -n "$candidate" ] || continue
    if command -v "$candidate" >/dev/null 2>&1 && "$candidate" -c "import $MODULES" >/dev/null 2>&1; then
        python=$candidate
        break
    fi
done
if [ -z "$python" ]; then
    remedy="pip install '$HERE[notebooks]'"
    command -v apt >/dev/null && remedy="$APT_COMMAND (or $remedy)"
    log "no Python interpreter has $MODULES: $remedy"
    exit 2
fi

# Suppresses a warning from the debugger that Jupyter loads.
PYDEVD_DISABLE_FILE_VALIDATION=1
FIZEAU_HOME=$(dirname "$HERE")
PYTHONPATH=$HERE${PYTHONPATH:+:$PYTHONPATH}
PYTHONDONTWRITEBYTECODE=1
export PYDEVD_DISABLE_FILE_VALIDATION FIZEAU_HOME PYTHONPATH PYTHONDONTWRITEBYTECODE
exec "$python" "$HERE/run.py" "$@"
