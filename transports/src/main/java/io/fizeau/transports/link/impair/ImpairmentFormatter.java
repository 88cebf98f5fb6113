package io.fizeau.transports.link.impair;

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

    private ImpairmentFormatter() {}

    static String format(final Impairment impairment) {
        final Map<String, String> up = parameters(impairment.toServer());
        final Map<String, String> down = parameters(impairment.toClient());
        final List<String> parts = new ArrayList<>();
        for (final String name : ImpairmentParameter.PARAMETER_NAMES) {
            final String upValue = up.get(name);
            final String downValue = down.get(name);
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

    private static Map<String, String> parameters(final PathImpairment settings) {
        final Map<String, String> parameters = new LinkedHashMap<>();
        putLoss(parameters, settings.loss());
        if (!settings.drops().isEmpty()) {
            parameters.put(
                    "drops", settings.drops().stream().map(String::valueOf).collect(Collectors.joining(";")));
        }
        if (!settings.blackouts().isEmpty()) {
            parameters.put(
                    "blackout",
                    settings.blackouts().stream()
                            .map(w -> ImpairmentParameter.timeText(w.fromNs()) + "+"
                                    + ImpairmentParameter.timeText(w.lengthNs()))
                            .collect(Collectors.joining(";")));
        }
        putTime(parameters, "delay", settings.delayNs());
        putTime(parameters, "jitter", settings.jitterNs());
        putPercent(parameters, "reorder", settings.reorderPpm());
        if (settings.reorderPpm() > 0) {
            parameters.put("distance", Integer.toString(settings.reorderDistance()));
            parameters.put("hold", ImpairmentParameter.timeText(settings.reorderHoldNs()));
        }
        putPercent(parameters, "duplicate", settings.duplicatePpm());
        putPercent(parameters, "corrupt", settings.corruptPpm());
        if (settings.rateBitsPerSecond() > 0) {
            parameters.put("rate", ImpairmentParameter.rateText(settings.rateBitsPerSecond()));
            parameters.put("queue", ImpairmentParameter.sizeText(settings.queueBytes()));
        }
        return parameters;
    }

    private static void putLoss(final Map<String, String> parameters, final LossModel loss) {
        if (loss instanceof LossModel.BernoulliLoss independent) {
            putPercent(parameters, "loss", independent.ppm());
        } else if (loss instanceof LossModel.BurstLoss bursts) {
            putPercent(parameters, "loss", bursts.ppm());
            parameters.put("burst", ImpairmentParameter.decimalText(bursts.meanBurstPackets()));
        } else if (loss instanceof LossModel.TimedBurstLoss timed) {
            putPercent(parameters, "loss", timed.ppm());
            parameters.put("burst", ImpairmentParameter.timeText(timed.burstNs()));
        } else if (loss instanceof LossModel.GilbertLoss gilbert) {
            parameters.put(
                    "gilbert",
                    ImpairmentParameter.decimalText(gilbert.p()) + "/" + ImpairmentParameter.decimalText(gilbert.r()));
        }
    }

    private static void putTime(final Map<String, String> parameters, final String name, final long ns) {
        if (ns > 0) {
            parameters.put(name, ImpairmentParameter.timeText(ns));
        }
    }

    private static void putPercent(final Map<String, String> parameters, final String name, final int ppm) {
        if (ppm > 0) {
            parameters.put(name, ImpairmentParameter.percentText(ppm));
        }
    }
}
