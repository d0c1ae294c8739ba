package io.partita.planner.bind.definition;

import io.partita.parser.syntax.Identifier;
import io.partita.planner.bind.context.Binding;
import io.partita.planner.model.catalog.NameMatch;
import io.partita.planner.model.session.Execution.Warning;
import io.partita.planner.model.session.Meaning;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Finds the column, constraint, index or type that a definition means.
 *
 * @param isOfSql false for the parts of a document table, whose names other programs have spelt
 */
record WrittenNames(Binding binding, boolean isOfSql) {
    boolean areExact() {
        return isOfSql && binding.has(Meaning.EXACT_NAMES);
    }

    /** The name as this edition reads it. */
    Identifier read(Identifier written) {
        return areExact() ? new Identifier(written.folded().text(), true, written.position()) : written;
    }

    /** The one among some names that is meant, or null. An older edition warns if PostgreSQL would not have found it. */
    @Nullable
    String find(Identifier written, Collection<String> names) {
        String found = NameMatch.of(read(written), names).found();
        if (found != null
                && isOfSql
                && binding.has(Meaning.POSTGRESQL_NAMES)
                && !found.equals(written.folded().text())) {
            binding.warnings()
                    .add(Warning.beforeEdition3(written.text() + " in a definition does not mean \"" + found
                            + "\", which has another case"));
        }
        return found;
    }

    /** Returns the end of a message that names one in another case, or an empty text. */
    static String hint(Identifier written, Collection<String> names) {
        return names.stream()
                .filter(written.text()::equalsIgnoreCase)
                .findFirst()
                .map(other -> "; did you mean \"" + other + "\"?")
                .orElse("");
    }
}
