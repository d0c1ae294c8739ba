package io.partita.tck.sql.golden.home;

import io.partita.tck.sql.golden.Block;
import io.partita.tck.sql.golden.Report;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the golden files show that only Partita's engine has: constraints that hold for every writer, and twice the
 * units for every strong read.
 */
public final class EngineDefaults {
    private static final Pattern READ_UNITS = Pattern.compile("read ([0-9.]+)");
    private static final String CONSTRAINTS = "constraints = ''always''";

    private EngineDefaults() {}

    /** Returns what another store is to answer where the engine has given the recorded answer. */
    public static Block removedFrom(Block recorded, Block answered) {
        Map<String, List<String>> sections = new LinkedHashMap<>(recorded.sections());
        sections.replaceAll((name, lines) -> {
            List<String> answer = answered.section(name);
            if (name.equals(Report.CONSUMED) && !answer.isEmpty()) {
                return List.of(withWeakReads(lines.get(0), answer.get(0)));
            }
            return lines.stream()
                    .map(line -> line.replaceAll(CONSTRAINTS + ", |, " + CONSTRAINTS, "")
                            .replace(" WITH (" + CONSTRAINTS + ")", ""))
                    .toList();
        });
        return recorded.with(sections);
    }

    /** Another implementation charges some strong reads as eventual ones, at half the units. */
    private static String withWeakReads(String recorded, String answered) {
        double strong = readUnits(recorded);
        double weak = readUnits(answered);
        return weak >= strong / 2 && weak <= strong
                ? answered.substring(0, answered.indexOf(',')) + recorded.substring(recorded.indexOf(','))
                : recorded;
    }

    private static double readUnits(String consumed) {
        Matcher units = READ_UNITS.matcher(consumed);
        return units.lookingAt() ? Double.parseDouble(units.group(1)) : Double.NaN;
    }
}
