"""Checks the public names of the package."""

import inspect
import json
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import matplotlib.pyplot as plt

import fizeau

from .support import EXAMPLES, HERE, STORED, FigureTest, legend_labels, points, stored

HOSTILE = r"_<script>alert(1)</script> $\frac{$ \input{secret} & 100% #1 ^^5c ~ 日本"


def temporary_directory(test):
    directory = tempfile.TemporaryDirectory()
    test.addCleanup(directory.cleanup)
    return Path(directory.name)


def jmh_file(path, change):
    """Writes a copy of the example after a function has changed each of its results."""
    results = json.loads((EXAMPLES / "jdk17/jmh.json").read_text())
    for result in results:
        change(result)
    path.write_text(json.dumps(results))
    return path


class LoadTest(FigureTest):
    def test_named_runs_form_sides(self):
        results = fizeau.load(epyc=STORED["overview"], xeon=[STORED["quick"], STORED["sizes"]])

        self.assertEqual(list(results.runs.run), ["epyc", "xeon 1", "xeon 2"])
        self.assertEqual(
            set(zip(results.df.run, results.df.side)), set(zip(results.runs.run, ["epyc", "xeon", "xeon"]))
        )
        self.assertTrue(all(name in repr(results) for name in results.runs.run))
        self.assertEqual(set(results.compare("xeon").df.query("kind == 'between'").baseline), {"xeon"})

    def test_a_directory_of_files_with_equal_names_keeps_each(self):
        results = fizeau.load(EXAMPLES.glob("*/jmh.json"))

        self.assertEqual(results.runs.run.nunique(), 2)
        self.assertEqual({jdk.split(".")[0] for jdk in results.df.jdk}, {"17", "25"})

    def test_parameters_are_typed(self):
        frame = stored("overview").df

        self.assertEqual(frame.messageBytes.dtype, "int64")
        self.assertEqual(set(frame.rtoMin.dropna()), {"200ms", "host"})
        self.assertEqual(set(stored("quick").df.deadline.dropna()), {1e9})
        self.assertEqual(frame.valid.dtype, bool)

    def test_a_parameter_cannot_replace_a_column_or_lose_a_value(self):
        versions = {"crc32": "1.1", "crc32c": "1.10", "adler32": "1.2"}

        def rename(result):
            result["params"] = {"value": result["params"]["bytes"], "version": versions[result["params"]["algorithm"]]}

        frame = fizeau.load(jmh_file(temporary_directory(self) / "a.json", rename)).df

        self.assertEqual(set(frame.param_value), {64, 1024, 16384})
        self.assertEqual(set(frame.version), set(versions.values()))

    def test_a_jmh_file_keeps_its_error_and_its_iterations(self):
        original = json.loads(STORED["jmh"].read_text())[0]
        rows = stored("jmh").query("algorithm == '{algorithm}' and bytes == {bytes}".format(**original["params"]))

        self.assertEqual(rows.df.query("metric == 'time'").jmh_error.item(), original["primaryMetric"]["scoreError"])
        scores = rows.table("iterations").query("result == 'score'").value
        self.assertEqual(list(scores), sum(original["primaryMetric"]["rawData"], []))

    def test_a_missing_run_is_an_error_even_among_others(self):
        with self.assertRaisesRegex(fizeau.FizeauError, "nowhere: no such run"):
            fizeau.load(STORED["jmh"], "nowhere")
        directory = temporary_directory(self)
        for jdk in ("jdk17", "jdk25"):
            shutil.copy(EXAMPLES / jdk / "jmh.json", directory / f"{jdk}.json")
        with self.assertRaisesRegex(fizeau.FizeauError, "typo: no such run"):
            fizeau.load(directory, "typo")

    def test_the_frame_has_the_cpu_time_of_the_table(self):
        frame = stored("overview").query("suite == 'roundtrip'").df.query("label == 'CPU/msg'")

        self.assertEqual(len(frame), 4)
        self.assertTrue(all(text in repr(stored("overview")) for text in frame.text))

    def test_an_unreadable_run_of_a_directory_is_a_warning(self):
        directory = temporary_directory(self)
        shutil.copy(STORED["jmh"], directory)
        (directory / "broken.json").write_text("[{")

        with self.assertWarnsRegex(UserWarning, "broken.json"):
            self.assertEqual(len(fizeau.load(directory).runs), 1)

    def test_a_wrong_name_lists_the_right_ones(self):
        results = stored("overview")
        for call, right_name in [
            (lambda: results.plot("p999"), "p99.9"),
            (lambda: results.plot("p50", x="size"), "messageBytes"),
            (lambda: results.plot("p50", errorbar="sd"), "range"),
            (lambda: results.query("transprot == 'tcp-nio'"), "transport"),
            (lambda: results.query("transport == 'tcp'"), "tcp-nio"),
            (lambda: results.charts["timelines"], "timeline-2"),
            (lambda: results.table("histogram"), "histograms"),
            (lambda: results.compare("tcp"), "tcp-blocking"),
            (lambda: fizeau.reference("default"), "overview"),
            (lambda: fizeau.set_theme("poster"), "paper"),
        ]:
            with (
                self.subTest(right_name),
                self.assertRaisesRegex((ValueError, KeyError, fizeau.FizeauError), right_name),
            ):
                call()


class SelectionTest(FigureTest):
    def files(self, *changes):
        directory = temporary_directory(self)
        return [jmh_file(directory / f"{index}.json", change) for index, change in enumerate(changes)]

    def test_a_selection_changes_no_interval_and_no_baseline(self):
        def scaled(factor):
            def change(result):
                forks = result["primaryMetric"]["rawData"]
                result["primaryMetric"]["rawData"] = [[factor * value for value in fork] for fork in forks]

            return change

        files = self.files(*map(scaled, (1, 1.01, 1.1, 1.12, 2, 2.1)))
        results = fizeau.load(a=files[:2], b=files[2:4], c=files[4:])
        columns = ["baseline", "ratio_low", "verdict"]

        whole = results.compare().df.query("kind == 'between' and side == 'b'")
        selected = results.query("side == 'b'").compare().df.query("kind == 'between'")

        self.assertTrue(whole.query("lead").ratio_low.notna().all())
        self.assertEqual(selected[columns].to_csv(index=False), whole[columns].to_csv(index=False))

    def test_rows_that_are_not_compared_cause_a_warning(self):
        results = fizeau.load(self.files(*(lambda result, n=n: result["params"].update(n=n) for n in "12")))

        with self.assertWarnsRegex(UserWarning, "not compared"):
            results.compare()

    def test_one_thread_is_a_value_like_any_other(self):
        results = fizeau.load(
            self.files(lambda result: result.update(threads=int(result["params"].pop("bytes")) // 64))
        )

        self.assertEqual({x for x, _ in points(results.plot(x="jmh.threads", hue="algorithm"))}, {1, 16, 256})

    def test_curves_of_different_workloads_say_so(self):
        directory, original = temporary_directory(self), json.loads(STORED["jmh-sample"].read_text())
        for size in ("10", "20"):
            (directory / f"{size}.json").write_text(json.dumps([{**original[1], "params": {"size": size}}]))

        labels = " ".join(legend_labels(fizeau.load(directory).percentiles()))

        self.assertRegex(labels, r"(?s)size=10.*size=20")


class PlotTest(FigureTest):
    def test_rows_that_differ_in_an_unnamed_parameter_are_not_joined(self):
        with self.assertRaisesRegex(ValueError, "differ in algorithm"):
            stored("jmh").plot(x="bytes")
        with self.assertRaisesRegex(ValueError, "differ in bytes"):
            stored("jmh").plot(x="algorithm")
        # Each size then has one row, but a line would still pass through different algorithms.
        mixed = stored("jmh").query("(algorithm == 'crc32') == (bytes == 64) and algorithm != 'adler32'")
        with self.assertRaisesRegex(ValueError, "differ in algorithm"):
            mixed.plot(x="bytes")

    def test_several_metrics_get_a_panel_each(self):
        axes = stored("overview").query("suite == 'roundtrip'").plot(["p50", "p99"])

        self.assertEqual([ax.get_xlabel()[:3] for ax in axes], ["p50", "p99"])
        self.assert_readable(axes)

    def test_what_all_rows_share_is_in_the_title(self):
        ax = stored("overview").query("suite == 'recovery'").plot("recovery:time")

        self.assertIn("256 B", ax.get_title("left"))
        self.assertFalse([label for label in ax.get_yticklabels() if "256 B" in label.get_text()])

    def test_each_metric_of_a_latex_table_has_its_baseline(self):
        latex = stored("tail").compare(metric=["p50", "p99.9", "CPU/msg"]).to_latex()

        self.assertEqual(latex.count("& baseline"), 3)

    def test_the_percentile_axis_is_in_percent(self):
        axes = stored("quick").percentiles()
        self.assertEqual(len({(ax.get_xlim(), ax.get_ylim()) for ax in axes}), 1)

        width = axes[0].bbox.width
        before = axes[0].transData.transform((99, 1))[0]
        axes[0].set_xlim(right=100)
        self.assertAlmostEqual(axes[0].transData.transform((99, 1))[0], before, delta=0.05 * width)

        axes[0].set_xlim(right=99.9)
        axes[0].figure.draw_without_rendering()
        self.assertEqual(list(axes[0].get_xticks()), [50, 90, 99, 99.9])
        x90, x99, x999 = axes[0].transData.transform([(90, 1), (99, 1), (99.9, 1)])[:, 0]
        self.assertAlmostEqual(x99 - x90, x999 - x99, places=3)

    def test_axes_and_names_are_words(self):
        links = stored("links").query("suite == 'throughput'")
        self.assertEqual(links.plot(x="link_loss_percent", hue="name", style="congestion").get_xlabel(), "packet loss")

        def rename(result):
            result["benchmark"] = "a.b.ChecksumBenchmark.computeChecksumOfDirectBufferWithPrefetchingEnabled"

        ax = fizeau.load(jmh_file(temporary_directory(self) / "a.json", rename)).plot()
        self.assertIn("algorithm=crc32 bytes=64", [tick.get_text().replace("\n", " ") for tick in ax.get_yticklabels()])

    def test_runs_are_not_joined(self):
        results = fizeau.load(EXAMPLES.glob("*/jmh.json"))

        with self.assertRaisesRegex(ValueError, "differ in run"):
            results.plot(x="bytes", hue="algorithm")
        self.assertEqual(len(results.plot(x="bytes", hue="algorithm", col="run")), 2)
        self.assert_readable(results.plot(x="bytes", hue="algorithm", style="run"))

    def test_invalid_and_uncertain_values_are_marked(self):
        ax = stored("sweep").plot("p99", x="rate", hue="transport")
        frame = stored("sweep").df.query("metric == 'p99'")

        def marked(is_marker):
            return {tuple(point) for line in ax.lines if is_marker(line) for point in line.get_xydata()}

        invalid, uncertain = frame[~frame.valid], frame[frame.valid & (frame.uncertain | frame.lower_bound)]
        self.assertEqual(marked(lambda line: line.get_marker() == "x"), set(zip(invalid.rate, invalid.value)))
        self.assertEqual(marked(lambda line: line.get_mfc() == "white"), set(zip(uncertain.rate, uncertain.value)))
        self.assertLessEqual({"invalid", "uncertain"}, set(legend_labels(ax)))

    def test_a_tick_at_a_measured_value_is_exact(self):
        for ax in (stored("jmh").charts["score"].draw(), stored("jmh").plot(x="bytes", hue="algorithm")):
            self.assertEqual([tick.get_text() for tick in ax.get_xticklabels()], ["64", "1024", "16384"])

    def test_a_timeline_shows_the_gc_pauses_of_its_fork(self):
        rows = stored("grpc").query("transport == 'grpc'")
        ax = rows.charts["timeline"].draw()

        longest_ns = rows.table("pauses").query("kind.str.contains('GC')", engine="python").duration_ns.max()
        self.assertTrue(any("GC pause" in label for label in legend_labels(ax)))
        self.assertTrue(any(abs(y / longest_ns - 1) < 1e-4 for _, y in points(ax)))

    def test_a_chart_draws_on_the_axes_of_the_caller(self):
        _, (left, right) = plt.subplots(1, 2, figsize=(12, 4))
        rows = stored("overview").query("transport == 'aeron-udp'")

        self.assertIs(rows.charts["timeline"].draw(left), left)
        self.assertIs(rows.percentiles(ax=right), right)
        self.assertIn("aeron-udp", left.get_title("left"))
        self.assertTrue(points(left) and points(right))
        self.assert_readable(left)

    def test_the_distributions_of_several_runs_share_a_panel(self):
        results = fizeau.load(a=STORED["overview"], b=STORED["quick"]).query("suite == 'roundtrip'")

        self.assertLessEqual({"tcp-nio, a", "tcp-nio, b"}, set(legend_labels(results.percentiles())))

    def test_a_figure_for_a_paper_has_one_column_and_no_type_3_font(self):
        file = temporary_directory(self) / "figure.pdf"
        fizeau.set_theme("paper")
        for axes in (
            stored("sweep").plot("p99", x="rate", hue="transport"),
            stored("overview").percentiles(),
            stored("overview").charts["ratios"].draw(),
            stored("jmh").charts["score"].draw(),
        ):
            axes.figure.savefig(file)
            self.assertNotIn(b"/Type3", file.read_bytes())
            self.assertIn(b"/FontFile2", file.read_bytes())
            self.assertIn(b"/MediaBox [ 0 0 239.76 ", file.read_bytes())
            self.assert_readable(axes)


class TextTest(FigureTest):
    def hostile(self):
        def rename(result):
            result["params"]["algorithm"] = HOSTILE + result["params"]["algorithm"]

        return fizeau.load(jmh_file(temporary_directory(self) / "hostile.json", rename), EXAMPLES / "jdk25/jmh.json")

    def test_text_from_a_run_is_escaped_in_html_and_in_charts(self):
        results = self.hostile()

        for shown in (results, results.query("bytes == 64"), results.compare()):
            self.assertNotIn("<script", shown._repr_html_())
            self.assertIn("&lt;script", shown._repr_html_())
        ax = results.query("'17' <= jdk < '18'").query("bytes > 0").plot(x="bytes", hue="algorithm")
        self.assertEqual(len(legend_labels(ax)), 3)
        ax.figure.canvas.get_renderer()  # mathematics would fail to parse
        with self.assertWarnsRegex(UserWarning, "Glyph"):
            ax.figure.draw_without_rendering()

    @unittest.skipUnless(shutil.which("pdflatex"), "needs pdflatex")
    def test_the_table_of_every_kind_of_result_compiles(self):
        kinds = ("overview", "sweep", "balancing", "partitions", "jar", "server", "jmh")
        several = fizeau.load(STORED["overview"], STORED["quick"]).compare(baseline="tcp-nio")
        tables = [stored(name).compare().to_latex() for name in kinds]
        tables += [several.to_latex(caption="Two runs", label="two"), several.to_latex(kind="between")]
        tables.append(self.hostile().compare().to_latex(kind="within"))
        directory = temporary_directory(self)
        preamble = r"\documentclass{article}\usepackage{booktabs}\begin{document}"
        (directory / "paper.tex").write_text("\n\n".join([preamble, *tables, r"\end{document}"]), encoding="utf-8")

        process = subprocess.run(["pdflatex", "-interaction=nonstopmode", "paper"], cwd=directory, capture_output=True)

        self.assertEqual(process.returncode, 0, process.stdout[-2000:])
        self.assertIn(r"tcp-blocking & 80.2 \textmu{}s & 8.49 [6.75, 10.7] \\", tables[0])
        self.assertIn(r"ratio {[}95\% CI]", tables[0])
        self.assertIn(r"tcp-nio & 9.40 \textmu{}s & 14.9 \textmu{}s & 1.5", tables[-2])
        self.assertNotIn(r"\input", tables[-1])

    def test_a_table_has_every_selected_metric(self):
        table = stored("overview").query("suite == 'roundtrip'").compare(metric=["p50", "p99"]).to_latex()

        self.assertEqual((table.count("& p50 &"), table.count("& p99 &")), (1, 1))

    def test_the_rows_of_a_jmh_file_are_compared(self):
        frame = stored("jmh").compare(baseline="crc32").df.query("lead and row == 'adler32'")

        self.assertEqual(len(frame), 3)
        self.assertLess((frame.ratio - frame.value / frame.baseline_value).abs().max(), 1e-9)

    def test_the_ratio_of_two_single_runs_has_no_interval(self):
        between = fizeau.load(EXAMPLES.glob("*/jmh.json")).compare().df.query("kind == 'between' and lead")

        self.assertTrue(len(between) and between.ratio.notna().all() and between.ratio_low.isna().all())


class InterfaceTest(unittest.TestCase):
    def test_the_package_needs_no_ipython(self):
        program = "import sys; sys.modules['IPython'] = None; import fizeau; print(fizeau.load(sys.argv[1]))"
        output = subprocess.check_output([sys.executable, "-B", "-c", program, STORED["overview"]], cwd=HERE.parent)

        self.assertIn(b"8.5x slower", output)

    def test_every_public_name_has_a_docstring(self):
        for name in fizeau.__all__:
            value = getattr(fizeau, name)
            members = [member for key, member in vars(value).items() if not key.startswith("_")]
            for each in [value, *(members if inspect.isclass(value) else [])]:
                self.assertTrue(each.__doc__, each)
