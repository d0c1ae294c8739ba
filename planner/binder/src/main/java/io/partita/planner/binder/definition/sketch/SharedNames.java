package io.partita.planner.binder.definition.sketch;

import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.system.TemporarySchema;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.dependency.Dependencies;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.Permitted;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Meaning;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The names that tables, views, sequences and indexes share in PostgreSQL, and those of constraints. Temporary objects have their own. Only
 * Partita's engine shows them cheaply, so elsewhere the parts of a table need names of their own only within it. For one statement.
 */
public final class SharedNames {
    private final Binding binding;
    private final SqlCatalog catalog;
    private final String own;
    private final Dependencies graph;
    private @Nullable Set<String> relations;

    /** Looks at the names beside a table or view, whose own parts do not count. */
    public SharedNames(Binding binding, String own) {
        this.binding = binding;
        this.catalog = binding.catalog();
        this.own = own;
        this.graph = new Dependencies(catalog);
    }

    private boolean applies() {
        return binding.has(Meaning.EXACT_NAMES) && catalog.isOnPartita();
    }

    /** Refuses a name for a table, view or sequence if a sequence or an index has it. */
    public void requireFree(Identifier name) {
        String text = name.folded().text();
        if (applies()) {
            sequence(text).or(() -> index(text)).ifPresent(other -> {
                throw taken(other, name.position());
            });
        }
    }

    /** The same for a new name of the table, which has to differ from its present one and from those of its indexes. */
    public void requireFreeBeside(Identifier name) {
        if (applies() && name.text().equals(StoredNames.shown(own))) {
            throw taken("the table itself", name.position());
        } else if (applies()
                && graph.owners(SchemaObject.index(name.folded().text())).stream()
                        .anyMatch(table -> table.isSqlTable() && table.name().equals(own))) {
            throw taken("an index of the table", name.position());
        }
        requireFree(name);
    }

    public static QueryException taken(String other, Position position) {
        return new QueryException(
                QueryErrorCode.DUPLICATE_TABLE,
                other
                        + " has this name already, and tables, views, sequences and indexes share their names; choose another",
                position);
    }

    /** The words for the table, view, sequence or index that has a name. */
    public Optional<String> relation(String name) {
        return applies() ? tableOrView(name).or(() -> sequence(name)).or(() -> index(name)) : Optional.empty();
    }

    boolean hasConstraint(String name) {
        return applies() && owner(SchemaObject.constraint(name)).isPresent();
    }

    private Optional<String> tableOrView(String name) {
        if (relations == null) {
            relations = new HashSet<>(catalog.stored().views().keySet());
            Permitted.answer(catalog::tableNames).forEach(relations::addAll);
        }
        return Optional.of("the table or view \"" + name + '"')
                .filter(words -> relations.contains(StoredNames.renamed(own, name))
                        || (!StoredNames.isTemporary(own) && relations.contains(name)));
    }

    private Optional<String> sequence(String name) {
        return Permitted.answer(() -> catalog.sequences().find(sequenceKey(name)))
                .filter(sequence -> sequence.isSpelt(name))
                .map(sequence -> "the sequence \"" + name + '"')
                .findFirst();
    }

    /** Whether a sequence has a name in any case. No second one can have it then. */
    public boolean hasSequence(String name) {
        return Permitted.answer(() -> catalog.sequences().find(sequenceKey(name)))
                .findAny()
                .isPresent();
    }

    /** The stored name of a sequence beside the table. */
    String sequenceKey(String name) {
        TemporarySchema schema = TemporarySchema.in(own);
        return schema == null ? name : schema.prefix() + name;
    }

    private Optional<String> index(String name) {
        return owner(SchemaObject.index(name)).map(table -> "an index of the table \"" + table.name() + '"');
    }

    private Optional<SqlTable> owner(SchemaObject part) {
        return graph.owners(part).stream()
                .filter(table -> table.isSqlTable()
                        && !table.name().equals(own)
                        && StoredNames.isTemporary(table.name()) == StoredNames.isTemporary(own))
                .findFirst();
    }
}
