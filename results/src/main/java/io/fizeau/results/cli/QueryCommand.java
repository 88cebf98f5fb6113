package io.fizeau.results.cli;

import io.fizeau.results.run.ResultsException;
import io.fizeau.results.store.QueryFormat;
import io.fizeau.results.store.StoreQuery;
import io.fizeau.results.store.TypedResultWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs a SQL query on the Parquet tables. */
@Command(
        name = "query",
        description = "Runs SQL on the tables of 'fizeau export': one SELECT over views such as runs, rows,"
                + " metrics, comparisons and effects.",
        footer = {
            "",
            "The query \"describe forks\" lists the columns; docs/exports.md documents them.",
            "Exit status: 0 on success, 2 if there is no store, the SQL is invalid, or the query timed out."
        },
        mixinStandardHelpOptions = true)
public final class QueryCommand implements Callable<Integer> {
    @Parameters(paramLabel = "SQL", description = "a single SELECT statement in DuckDB's SQL dialect")
    private String sql = "";

    @Option(
            names = "--store",
            paramLabel = "DIR",
            defaultValue = RunsDirectoryOption.WORK_DIRECTORY + "/results/store",
            description = "the output directory of 'fizeau export' (default: ${DEFAULT-VALUE})")
    private Path store = Path.of("results", "store");

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE})")
    private QueryFormat format = QueryFormat.TEXT;

    @Option(
            names = "--limit",
            paramLabel = "LINES",
            description = "the maximum number of lines of text output, 0 for all (default: ${DEFAULT-VALUE})")
    private int limit = 40;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "the query timeout, 0 for none (default: ${DEFAULT-VALUE})")
    private int timeoutSeconds = 60;

    @Option(names = "--columns", hidden = true, defaultValue = "${sys:fizeau.columns:-120}")
    private int columns;

    /** Selects the output that the Python package reads. */
    @Option(names = "--typed", hidden = true)
    private boolean isTyped;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        if (limit < 0) {
            throw new ResultsException("--limit " + limit + " is not allowed: it takes 0 or more lines");
        }
        if (timeoutSeconds < 0) {
            throw new ResultsException("--timeout " + timeoutSeconds + " is not allowed: it takes 0 or more seconds");
        }
        if (isTyped) {
            StoreQuery.execute(
                    store,
                    sql,
                    timeoutSeconds,
                    new TypedResultWriter(spec.commandLine().getOut()));
            return 0;
        }
        format.write(
                result -> StoreQuery.execute(store, sql, timeoutSeconds, result),
                spec.commandLine().getOut(),
                limit,
                columns);
        return 0;
    }
}
