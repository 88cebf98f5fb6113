package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.coordinator.experiment.OptionGroup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The help of a command: {@code --help} describes its options by group, and {@code -h} only names them, on one screen. Stateless. */
final class CommandHelp {
    private static final int BRIEF_COLUMNS = 80;
    private static final int HEADING_COLUMNS = 12;
    private static final String SECTION = "all";

    private CommandHelp() {}

    /** Replaces picocli's help of a command. */
    static void install(final CommandLine command, final String summary) {
        final Map<String, CommandLine.IHelpSectionRenderer> sections = new HashMap<>(command.getHelpSectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, CommandHelp::optionList);
        final List<CommandLine.IHelpSectionRenderer> full =
                command.getHelpSectionKeys().stream().map(sections::get).toList();
        command.setHelpSectionKeys(List.of(SECTION))
                .setHelpSectionMap(Map.of(
                        SECTION,
                        help -> isBrief(command)
                                ? brief(help, summary)
                                : full.stream()
                                        .map(section -> section.render(help))
                                        .collect(Collectors.joining())));
    }

    private static boolean isBrief(final CommandLine command) {
        final CommandLine.ParseResult parsed = command.getParseResult();
        return parsed != null && parsed.originalArgs().contains("-h");
    }

    private static String optionList(final Help help) {
        final Map<OptionGroup, List<OptionSpec>> groups = groups(help);
        final StringBuilder text = new StringBuilder();
        groups.forEach((group, options) -> text.append(groups.size() > 1 ? '\n' + group.heading() + ":\n" : "")
                .append(help.optionListExcludingGroups(options)));
        return text.toString();
    }

    private static String brief(final Help help, final String summary) {
        final StringBuilder text = new StringBuilder(help.synopsisHeading() + help.synopsis(0))
                .append(Character.toUpperCase(summary.charAt(0)))
                .append(summary.substring(1))
                .append(".\n");
        final Map<OptionGroup, List<OptionSpec>> groups = groups(help);
        groups.forEach((group, options) -> {
            final String heading = groups.size() > 1 ? group.heading() : "Options";
            text.append('\n').append(heading).append(':').append(" ".repeat(HEADING_COLUMNS - heading.length() - 1));
            for (final OptionSpec option : options) {
                if (text.length()
                                - text.lastIndexOf("\n")
                                + option.longestName().length()
                        > BRIEF_COLUMNS) {
                    text.append('\n').append(" ".repeat(HEADING_COLUMNS));
                }
                text.append(' ').append(option.longestName());
            }
        });
        return text + "\n\n'" + help.commandSpec().qualifiedName() + " --help' describes each option.\n";
    }

    private static Map<OptionGroup, List<OptionSpec>> groups(final Help help) {
        return help.commandSpec().options().stream()
                .filter(option -> !option.hidden())
                .collect(Collectors.groupingBy(
                        option -> option.userObject() instanceof OptionGroup group ? group : OptionGroup.GENERAL,
                        TreeMap::new,
                        Collectors.toList()));
    }
}
