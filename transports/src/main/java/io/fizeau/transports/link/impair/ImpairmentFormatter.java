package io.fizeau.transports.link.impair;

import io.fizeau.core.settings.Quantity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats the text form of an impairment. */
final class ImpairmentFormatter {
    static final String NONE = "none";
    static final String SEED = "seed";
    static final String PAIRS = "pairs";
    static final String CODEL = "codel";

    private ImpairmentFormatter() {}

    static String format(final Impairment impairment) {
        final Map<String, String> toServerParameters = parameters(impairment.toServer());
        final Map<String, String> toClientParameters = parameters(impairment.toClient());
        final List<String> parts = new ArrayList<>();
        for (final String name : ImpairmentParameter.PARAMETER_NAMES) {
            final String upValue = toServerParameters.get(name);
            final String downValue = toClientParameters.get(name);
            if (upValue != null && upValue.equals(downValue)) {
                parts.add(name + "=" + upValue);
                continue;
            }
            if (upValue != null) {
                parts.add(LinkDirection.TO_SERVER.prefix() + name + "=" + upValue);
            }
            if (downValue != null) {
                parts.add(LinkDirection.TO_CLIENT.prefix() + name + "=" + downValue);
            }
        }
        if (!impairment.pairs().isEmpty()) {
            parts.add(PAIRS + "="
                    + impairment.pairs().stream().map(NodePairDelay::text).collect(Collectors.joining(";")));
        }
        if (parts.isEmpty()) {
            parts.add(NONE);
        }
        if (impairment.isSeeded()) {
            parts.add(SEED + "=" + impairment.seed());
        }
        return String.join(":", parts);
    }

    /** Returns the values of the parameters that a direction sets, by name. */
    static Map<String, String> parameters(final PathImpairment pathImpairment) {
        final Map<String, String> parameters = new LinkedHashMap<>();
        putLoss(parameters, pathImpairment.loss());
        if (!pathImpairment.drops().isEmpty()) {
            parameters.put(
                    "drops",
                    pathImpairment.drops().stream().map(String::valueOf).collect(Collectors.joining(";")));
        }
        if (!pathImpairment.blackouts().isEmpty()) {
            parameters.put(
                    "blackout",
                    pathImpairment.blackouts().stream()
                            .map(window -> Quantity.DURATION.format(window.startNs()) + "+"
                                    + Quantity.DURATION.format(window.durationNs()))
                            .collect(Collectors.joining(";")));
        }
        putTime(parameters, "delay", pathImpairment.delayNs());
        putTime(parameters, "jitter", pathImpairment.jitterNs());
        putPercent(parameters, "reorder", pathImpairment.reorderPpm());
        if (pathImpairment.reorderPpm() > 0) {
            parameters.put("distance", Integer.toString(pathImpairment.reorderDistance()));
            parameters.put("hold", Quantity.DURATION.format(pathImpairment.reorderHoldNs()));
        }
        putPercent(parameters, "duplicate", pathImpairment.duplicatePpm());
        putPercent(parameters, "corrupt", pathImpairment.corruptPpm());
        pathImpairment.rateLimit().ifPresent(limit -> putRateLimit(parameters, limit));
        return parameters;
    }

    private static void putRateLimit(final Map<String, String> parameters, final RateLimit limit) {
        parameters.put("rate", limit.rate().text());
        if (limit.queueBytes() > 0) {
            parameters.put("queue", Quantity.BYTE_SIZE.format(limit.queueBytes()));
        }
        limit.codel().ifPresent(codel -> {
            parameters.put("aqm", CODEL);
            if (!codel.equals(PathImpairmentParser.DEFAULT_CODEL)) {
                putTime(parameters, "target", codel.targetNs());
                putTime(parameters, "interval", codel.intervalNs());
            }
        });
        if (limit.isPolicer()) {
            parameters.put("police", Quantity.BYTE_SIZE.format(limit.policerBytes()));
        }
    }

    private static void putLoss(final Map<String, String> parameters, final LossModel loss) {
        if (loss instanceof LossModel.BernoulliLoss bernoulliLoss) {
            putPercent(parameters, "loss", bernoulliLoss.ppm());
        } else if (loss instanceof LossModel.BurstLoss burstLoss) {
            putPercent(parameters, "loss", burstLoss.ppm());
            parameters.put("burst", ImpairmentParameter.decimalText(burstLoss.meanBurstPackets()));
        } else if (loss instanceof LossModel.TimedBurstLoss timedBurstLoss) {
            putPercent(parameters, "loss", timedBurstLoss.ppm());
            parameters.put("burst", Quantity.DURATION.format(timedBurstLoss.burstNs()));
        } else if (loss instanceof LossModel.GilbertLoss gilbert) {
            parameters.put(
                    "gilbert",
                    ImpairmentParameter.decimalText(gilbert.p()) + "/" + ImpairmentParameter.decimalText(gilbert.r()));
        }
    }

    private static void putTime(final Map<String, String> parameters, final String name, final long ns) {
        if (ns > 0) {
            parameters.put(name, Quantity.DURATION.format(ns));
        }
    }

    private static void putPercent(final Map<String, String> parameters, final String name, final int ppm) {
        if (ppm > 0) {
            parameters.put(name, ImpairmentParameter.percentText(ppm));
        }
    }
}
