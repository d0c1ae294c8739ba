package io.partita.tck.sql.golden;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What the golden files show of a default that only Partita's engine has: constraints that hold for every writer. */
final class EngineDefaults {
    private static final String CONSTRAINTS = "constraints = ''always''";

    private EngineDefaults() {}

    /** Returns what another store is to answer where the engine has given the recorded answer. */
    static Block removedFrom(Block recorded) {
        Map<String, List<String>> sections = new LinkedHashMap<>(recorded.sections());
        sections.replaceAll((name, lines) -> lines.stream()
                .map(line -> line.replaceAll(CONSTRAINTS + ", |, " + CONSTRAINTS, "")
                        .replace(" WITH (" + CONSTRAINTS + ")", ""))
                .toList());
        return recorded.with(sections);
    }
}
