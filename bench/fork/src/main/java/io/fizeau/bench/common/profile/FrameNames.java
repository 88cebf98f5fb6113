package io.fizeau.bench.common.profile;

import java.util.regex.Pattern;

/**
 * Names frames for collapsed stacks, with FlameGraph's suffixes {@code _[j]} for Java and {@code _[k]} for the kernel.
 * Addresses, counters and paths are removed, so that the same code has the same name in every process. Stateless.
 */
final class FrameNames {
    static final String JAVA_SUFFIX = "_[j]";

    /** The leaf below a native method whose own frames JFR cannot see. */
    static final String NATIVE_CODE = "[native code]";

    private static final Pattern GENERATED_CLASS_SUFFIX =
            Pattern.compile("(?<=\\$\\$Lambda).*|[./+]0x\\p{XDigit}+.*|(?<=\\$Proxy|Accessor|jdk\\.proxy)\\d+");
    private static final Pattern LAMBDA_NUMBER = Pattern.compile("^(lambda\\$.*)\\$\\d+$");
    private static final Pattern DIRECTORY_OR_RANDOM_NUMBER = Pattern.compile("^/.*/|\\d{6,}");
    private static final Pattern SEPARATOR = Pattern.compile("[;\\p{Cc}]");

    private FrameNames() {}

    static String ofJava(final String className, final String methodName) {
        return withoutSeparators(
                GENERATED_CLASS_SUFFIX.matcher(className.replace('/', '.')).replaceAll("")
                        + '.'
                        + LAMBDA_NUMBER.matcher(methodName).replaceFirst("$1")
                        + JAVA_SUFFIX);
    }

    static String ofNative(final String symbol, final boolean isKernel) {
        return withoutSeparators(DIRECTORY_OR_RANDOM_NUMBER.matcher(symbol).replaceAll("")) + (isKernel ? "_[k]" : "");
    }

    private static String withoutSeparators(final String name) {
        return SEPARATOR.matcher(name).replaceAll("_");
    }
}
