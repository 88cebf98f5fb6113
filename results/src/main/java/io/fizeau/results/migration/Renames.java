package io.fizeau.results.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Changes of names that apply in order, to a run's files in Java and to a store's columns in SQL. Immutable. */
final class Renames {
    static final Renames NONE = new Renames("");

    private final List<Map.Entry<Pattern, String>> rules = new ArrayList<>();

    /** Parses lines with a regular expression, a space, and the literal text that replaces its first match. */
    Renames(final String lines) {
        lines.lines()
                .map(line -> line.split(" ", 2))
                .forEach(rule -> rules.add(Map.entry(Pattern.compile(rule[0]), rule[1])));
    }

    String apply(final String name) {
        String renamed = name;
        for (final Map.Entry<Pattern, String> rule : rules) {
            renamed = rule.getKey().matcher(renamed).replaceFirst(rule.getValue());
        }
        return renamed;
    }

    /** Returns the SQL expression that renames the value of another. */
    String sql(final String expression) {
        String renamed = expression;
        for (final Map.Entry<Pattern, String> rule : rules) {
            renamed = "regexp_replace(" + renamed + ", '" + rule.getKey() + "', '" + rule.getValue() + "')";
        }
        return renamed;
    }
}
