package io.partita.tck.sql.everyday;

import java.util.List;

/** A statement with the values of its parameters. */
record Drawn(String text, List<Sample> parameters) {
    @Override
    public String toString() {
        return text + " -- " + parameters.stream().map(Sample::literal).toList();
    }
}
