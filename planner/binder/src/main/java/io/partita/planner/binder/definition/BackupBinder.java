package io.partita.planner.binder.definition;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.definition.sketch.DefinedNames;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.Named;
import io.partita.planner.catalog.table.View;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.session.Execution.Warning;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Binds the statements about backups. Their tables may have been dropped. */
public final class BackupBinder {
    private final SqlCatalog catalog;
    private final DefinedNames names;
    private final Function<Expression, Scalar> times;

    /** @param times binds a constant timestamp */
    public BackupBinder(SqlCatalog catalog, Function<Expression, Scalar> times, Consumer<Warning> warnings) {
        this.catalog = catalog;
        this.names = new DefinedNames(catalog, warnings);
        this.times = times;
    }

    /** The plan of such a statement; null for any other. */
    public @Nullable Plan bind(Statement statement) {
        if (statement instanceof Statement.CreateBackup backup) {
            return new Plan.BackingUp(
                    backup.table().map(table -> catalog.table(table).name()).orElse(null),
                    backup.name().orElse(null));
        } else if (statement instanceof Statement.DropBackup drop) {
            return new Plan.DroppingBackup(drop.name(), drop.ifExists());
        } else if (statement instanceof Statement.ShowBackups show) {
            return new Plan.Showing(
                    Plan.Subject.BACKUPS, show.table().map(this::source).orElse(null));
        }
        return statement instanceof Statement.Restore restore ? restore(restore) : null;
    }

    private String source(Identifier name) {
        Named named = names.colliding(name);
        if (named instanceof View view) {
            throw view.isNoTable(name.position());
        }
        return named == null ? name.text() : named.name();
    }

    private Plan restore(Statement.Restore restore) {
        List<Plan.RestoredTable> tables = new ArrayList<>();
        for (Statement.RestoredTable written : restore.tables()) {
            Plan.RestoredTable table = restored(written, restore.time().isPresent());
            for (Plan.RestoredTable other : tables) {
                if (isSame(written.target(), table.target(), other.target())) {
                    throw twice(written.target(), "give each table a name of its own");
                } else if (isSame(written.source(), table.source(), other.source())) {
                    throw twice(written.source(), "make the second copy with another statement");
                }
            }
            tables.add(table);
        }
        return new Plan.Restoring(
                List.copyOf(tables),
                restore.time().map(times).orElse(null),
                restore.backup().orElse(null));
    }

    private static boolean isSame(Identifier written, String name, String other) {
        return written.quoted() ? name.equals(other) : name.equalsIgnoreCase(other);
    }

    private static QueryException twice(Identifier name, String cure) {
        return new QueryException(
                QueryErrorCode.INVALID_STATEMENT,
                "the restore names \"" + name.text() + "\" twice; " + cure,
                name.position());
    }

    private Plan.RestoredTable restored(Statement.RestoredTable restore, boolean needsHistory) {
        Named taken = names.colliding(restore.target());
        if (taken != null) {
            throw new QueryException(
                    QueryErrorCode.DUPLICATE_TABLE,
                    "there is a " + (taken instanceof View ? "view" : "table") + " \"" + taken.name()
                            + "\" already; a restore needs a new name",
                    restore.target().position());
        }
        String source = needsHistory ? catalog.table(restore.source()).name() : source(restore.source());
        return new Plan.RestoredTable(
                source, !restore.source().quoted(), restore.target().text());
    }
}
