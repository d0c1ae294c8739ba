package io.partita.planner.binder.definition.sketch;

import io.partita.engine.api.system.StoredNames;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.NameCase;
import io.partita.planner.catalog.table.Named;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.error.Permitted;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.values.session.Meaning;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the names of tables and views for CREATE, DROP, TRUNCATE and RENAME. A statement destroys only an object with
 * which CREATE of the same spelling would collide.
 */
public final class DefinedNames {
    private final SqlCatalog catalog;
    private final Consumer<Warning> warnings;
    private final boolean areExact;

    public DefinedNames(SqlCatalog catalog, Consumer<Warning> warnings) {
        this(catalog, warnings, false);
    }

    public static DefinedNames of(Binding binding) {
        return new DefinedNames(binding.catalog(), binding.warnings()::add, binding.has(Meaning.EXACT_NAMES));
    }

    private DefinedNames(SqlCatalog catalog, Consumer<Warning> warnings, boolean areExact) {
        this.areExact = areExact;
        this.catalog = catalog;
        this.warnings = warnings;
    }

    /** The table or view with which a new one of this name collides, or null. */
    public @Nullable Named colliding(Identifier name) {
        if (StoredNames.isTemporary(catalog.newName(name))) {
            return catalog.temporaryView(name)
                    .map(Named.class::cast)
                    .orElseGet(() -> catalog.exactly(catalog.newName(name)));
        }
        Named exact = catalog.exactly(name.text());
        return exact == null ? colliding(name, inOtherCase(name)) : exact;
    }

    private static @Nullable Named colliding(Identifier name, List<Named> others) {
        List<Named> matches = others.stream()
                .filter(other -> other.nameCase() != NameCase.SENSITIVE)
                .toList();
        if (matches.size() > 1) {
            throw new QueryException(
                    QueryErrorCode.AMBIGUOUS_NAME,
                    name.text() + " may be the " + words(matches.get(0)) + " or the " + words(matches.get(1))
                            + "; put the name that is meant in double quotes",
                    name.position());
        }
        return matches.isEmpty() ? null : matches.get(0);
    }

    /**
     * The table or view that DROP, TRUNCATE or RENAME means, or null.
     *
     * @param ifExists whether the statement allows that the object is absent. An unrecorded name in another case may
     *     then belong to another program, so it does not match
     * @throws QueryException UNKNOWN_TABLE if only a case-sensitive name is similar, and the object must exist
     */
    public @Nullable Named target(Identifier name, boolean ifExists) {
        String temporary = catalog.temporaryTable(name);
        if (temporary != null) {
            return catalog.exactly(temporary);
        }
        Named exact = catalog.exactly(name.text());
        if (exact != null) {
            return needsQuotes(name, exact) ? target(name.folded(), ifExists) : exact;
        }
        List<Named> others = inOtherCase(name);
        Named match = colliding(name, others);
        if (others.isEmpty() || (match != null && (!ifExists || match.nameCase() == NameCase.INSENSITIVE))) {
            return match;
        }
        Named spared = match == null ? others.get(0) : match;
        String message = "the " + words(spared)
                + " is left as it is, because this statement needs its name in the exact case; if " + name.text()
                + " means it, write \"" + spared.name() + "\"";
        if (!ifExists) {
            throw new QueryException(QueryErrorCode.UNKNOWN_TABLE, message, name.position());
        }
        warnings.accept(new Warning(Warning.OTHER_CASE, message));
        return null;
    }

    /** The table that a definition changes or refers to. The dialect sql finds it in any case. */
    public SqlTable table(Identifier name) {
        SqlTable table = catalog.table(name);
        Named meant = needsQuotes(name, table) ? target(name.folded(), false) : table;
        return meant instanceof SqlTable other ? other : catalog.table(name.folded());
    }

    /** Whether PostgreSQL would not take a name for a SQL object that was created in quotes. */
    private boolean needsQuotes(Identifier name, Named named) {
        return areExact
                && named.nameCase() == NameCase.SENSITIVE
                && !(named instanceof SqlTable table && !table.isSqlTable())
                && !name.quoted()
                && !StoredNames.shown(named.name()).equals(name.folded().text());
    }

    /** The error for a new name that differs only in case from an existing one. */
    public static QueryException taken(Identifier name, String kind, String existing) {
        return new QueryException(
                QueryErrorCode.DUPLICATE_TABLE,
                "the " + kind + " \"" + existing
                        + "\" exists already, and names without quotes ignore case; choose another name, or write \""
                        + name.text() + "\" in double quotes for a second " + kind,
                name.position());
    }

    private List<Named> inOtherCase(Identifier name) {
        if (name.quoted()) {
            return List.of();
        }
        List<String> names = new ArrayList<>(catalog.views().keySet());
        Permitted.answer(catalog::tableNames).forEach(names::addAll);
        return names.stream()
                .filter(name.text()::equalsIgnoreCase)
                .distinct()
                .flatMap(other -> Permitted.answer(() -> catalog.exactly(other)))
                .toList();
    }

    private static String words(Named named) {
        return (named instanceof View ? "view" : "table") + " \"" + named.name() + "\"";
    }
}
