"""Checks that package and launcher agree on their format, and that values keep their types."""

import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import pandas as pd

import fizeau
from fizeau import _launcher, _results

from .test_earlier_releases import RUNS
from .test_package import temporary_directory


class FormatTest(unittest.TestCase):
    def test_a_launcher_of_another_format_is_refused_before_it_runs_a_command(self):
        for name, answer in {"earlier": "exit 2", "later": "echo fizeau.store/99; exit"}.items():
            home = temporary_directory(self).resolve()
            (home / "fizeau").write_text(f'#!/bin/sh\nif [ "$1" = table-format ]; then {answer}; fi\ntouch "$0.ran"\n')
            (home / "fizeau").chmod(0o755)
            for call in (fizeau.load, lambda: fizeau.query("select 1"), lambda home=home: fizeau.run(out=home)):
                with self.subTest(name), mock.patch.dict(os.environ, FIZEAU_HOME=str(home)):
                    with self.assertRaises(fizeau.FizeauError) as raised:
                        call()
                    self.assertIn(f"pip install {home / 'notebooks'}", str(raised.exception))
                    self.assertNotIn("\n", str(raised.exception))
            self.assertFalse((home / "fizeau.ran").exists())

    def test_a_package_that_does_not_ask_is_told_what_to_install(self):
        with tempfile.TemporaryDirectory(prefix="fizeau-export-") as out:
            process = subprocess.run(
                [fizeau.home() / "fizeau", "export", "--format", "csv", "--out", out, "--", RUNS / "manifest-3.zip"],
                env={**os.environ, "FIZEAU_COMMAND": "fizeau"},
                capture_output=True,
                text=True,
            )
            self.assertEqual((process.returncode, os.listdir(out)), (_launcher.BAD_INPUT, []))
        (line,) = process.stderr.splitlines()
        self.assertIn(f"pip install '{fizeau.home() / 'notebooks'}'", line)

    def test_every_text_column_of_an_export_is_read_as_text(self):
        shapes = Path(__file__).resolve().parents[2] / "bench/src/test/resources/shapes"
        for line in (shapes / f"{_launcher.TABLE_FORMAT.replace('/', '-')}.txt").read_text().splitlines():
            table, columns = line.split(": ")
            types = {**dict.fromkeys(_results._TEXT_COLUMNS, str), **_results._TYPES.get(table, {})}
            for name, sql_type in re.findall(r"(\w+) ([A-Z]+)", columns):
                with self.subTest(table=table, column=name):
                    self.assertEqual(types.get(name) is str, sql_type in ("VARCHAR", "MAP"))


class QueryTypesTest(unittest.TestCase):
    def setUp(self):
        self.store = temporary_directory(self)
        shutil.unpack_archive(RUNS / "store-12.zip", self.store)

    def test_text_stays_text_under_any_name(self):
        texts = ["1.10", "007", "true", "", "NaN", "'=1", "a\r\nb\u2028\u00b5", None]
        sql = """select unnest(['1.10', '007', 'true', '', 'NaN', '''=1',
            e'a\\r\\nb' || chr(8232) || chr(181), null]) v"""

        self.assertEqual(list(fizeau.query(sql, self.store).v), texts)

    def test_columns_have_the_types_of_the_query(self):
        sql = """select 1 as name, 2.0::double as label, 1.5 as d, sum(3) as s, null::bigint as n, true as b,
            null::boolean as u, timestamp '2027-01-08 10:11' as t, map {'k': '1.10'} as m, 4 as name"""
        frame = fizeau.query(sql, self.store)
        types = ["int64", "float64", "float64", "int64", "Int64", "bool", "boolean"]

        self.assertEqual(list(map(str, frame.dtypes))[:7], types)
        self.assertEqual(list(frame.iloc[0, 7:]), [pd.Timestamp("2027-01-08 10:11", tz="UTC"), '{"k":"1.10"}', 4])
        self.assertEqual(frame.columns[-1], "name.1")

    def test_a_result_without_rows_has_its_types(self):
        frame = fizeau.query("select run, value, forks from metrics where false", self.store)

        self.assertEqual(list(map(str, frame.dtypes)), ["object", "float64", "int64"])
