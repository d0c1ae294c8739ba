package io.partita.planner.binder.definition.sketch;

import io.partita.parser.syntax.Identifier;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.catalog.table.NameMatch;
import io.partita.planner.values.session.Meaning;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Finds the column, constraint, index or type that a definition means.
 *
 * @param isOfSql false for the parts of a document table, whose names other programs have spelt
 */
public record WrittenNames(Binding binding, boolean isOfSql) {
    public boolean areExact() {
        return isOfSql && binding.has(Meaning.EXACT_NAMES);
    }

    /** The name as the dialect reads it. */
    public Identifier read(Identifier written) {
        return areExact() ? new Identifier(written.folded().text(), true, written.position()) : written;
    }

    /** The one among some names that is meant, or null. */
    public @Nullable String find(Identifier written, Collection<String> names) {
        return NameMatch.of(read(written), names).found();
    }

    /** Returns the end of a message that names one in another case, or an empty text. */
    public static String hint(Identifier written, Collection<String> names) {
        return names.stream()
                .filter(written.text()::equalsIgnoreCase)
                .findFirst()
                .map(other -> "; did you mean \"" + other + "\"?")
                .orElse("");
    }
}
