/**
 * The pipeline from an experiment to its report.
 *
 * <p><b>Every experiment takes one pipeline.</b> Suites, sweeps and JMH jars all need validation, a plan, a run folder
 * and a report. Separate implementations would drift apart.
 *
 * <p>{@code Pipeline.run} takes an immutable {@code Experiment} of any kind to its report.
 *
 * <ul>
 *   <li>An experiment is a typed map. {@code ExperimentKeys} declares each key once, so the command line and the YAML
 *       file cannot diverge. A record would repeat each option in the command, the reader and the writer.
 *   <li>A variant is a parameter of a row. One run measures all its builds or JDKs, so rounds, links and hosts work
 *       for variants as they do for any other rows.
 *   <li>Planning starts no process, so a test can plan for any host.
 *   <li>A run describes itself. Its manifest stores each suite's metrics and columns as a {@code SuiteDescriptor}. The
 *       results remain readable without the study or plug-in that measured them.
 * </ul>
 *
 * <p>In a sweep, a rate search replaces the engine, because each fork depends on the result of the previous one.
 */
@NullMarked
package io.fizeau.bench.coordinator.run;

import org.jspecify.annotations.NullMarked;
