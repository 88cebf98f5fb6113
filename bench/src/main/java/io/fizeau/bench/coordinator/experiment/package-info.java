/** The definition of a run: its keys, presets and YAML files. Independent of the command line and of any process. */
@NullMarked
package io.fizeau.bench.coordinator.experiment;

import org.jspecify.annotations.NullMarked;
