package io.fizeau.results.document;

import java.util.regex.Pattern;

/** Keeps text literal in GitHub's Markdown. Stateless. */
final class Markdown {
    private static final Pattern MARKUP = Pattern.compile("[\\\\`*_<\\[~$|]|&(?=#?\\w+;)|^[>#]");

    private Markdown() {}

    static String escape(final String text) {
        return MARKUP.matcher(text).replaceAll("\\\\$0");
    }

    static String bold(final String text) {
        return "**" + escape(text) + "**";
    }
}
