"""Loads the runs of earlier releases, and names that the export has marked as text."""

import json
import shutil
import unittest
from pathlib import Path

import fizeau

from .test_package import temporary_directory

RUNS = Path(__file__).resolve().parents[2] / "results/src/test/resources/stored"


class EarlierReleasesTest(unittest.TestCase):
    def test_a_run_of_each_version_has_its_stored_values(self):
        for version, first_p50 in {1: 11903, 2: 21855, 3: 17519}.items():
            with self.subTest(version):
                rows = fizeau.load(RUNS / f"manifest-{version}.zip").query("suite == 'roundtrip' and name == 'tcp-nio'")
                forks = rows.table("forks").query("metric == 'p50'").sort_values("fork")
                self.assertEqual(forks.value.iloc[0], first_p50)

    def test_a_store_of_each_version_has_its_stored_values(self):
        sql = "select value from forks where metric = 'p50' and transport = 'tcp-nio' and benchmark like 'RoundTrip%'"
        for version, p50 in {1: 11903, 5: 21794.360652394604, 8: 15119, 9: 17519, 10: 17519}.items():
            with self.subTest(version):
                store = temporary_directory(self)
                shutil.unpack_archive(RUNS / f"store-{version}.zip", store)
                self.assertIn(p50, list(fizeau.query(sql, store).value))

    def test_a_name_that_looks_like_a_formula_is_unchanged(self):
        values = ["=1+1", "'=1", "@SUM(A1)", "-Xmx1g"]
        metric = {"score": 1, "scoreUnit": "ns/op", "rawData": [[1]]}
        results = [
            {"benchmark": "a.B.c", "mode": "avgt", "params": {"cell": value}, "primaryMetric": metric}
            for value in values
        ]
        file = temporary_directory(self) / "jmh.json"
        file.write_text(json.dumps(results))

        self.assertEqual(set(fizeau.load(file).df.cell), set(values))
