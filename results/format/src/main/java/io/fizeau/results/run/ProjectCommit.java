package io.fizeau.results.run;

/**
 * The state of the git working tree that contained the measured jar or plug-in when its run started. Immutable.
 *
 * @param commit the hash.
 * @param date the commit's date, in ISO 8601 and UTC.
 * @param dirty whether tracked files differed from the commit.
 */
public record ProjectCommit(String commit, String date, boolean dirty) {}
