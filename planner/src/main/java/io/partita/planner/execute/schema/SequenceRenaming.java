package io.partita.planner.execute.schema;

import io.partita.engine.api.table.ColumnDefault;
import io.partita.parser.script.ScriptReader;
import io.partita.planner.model.catalog.Column;
import io.partita.planner.model.catalog.Named;
import io.partita.planner.model.catalog.Sequences;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.catalog.TableTraits;
import io.partita.planner.model.catalog.View;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.Plan;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Renames a sequence that no table or view uses. Their definitions hold its name, and cannot change in the same transaction. */
final class SequenceRenaming {
    private final SqlCatalog catalog;
    private final Plan.RenamingSequence plan;
    private final Pattern call;

    SequenceRenaming(SqlCatalog catalog, Plan.RenamingSequence plan) {
        this.catalog = catalog;
        this.plan = plan;
        this.call = Pattern.compile("(?iu)(NEXTVAL\\W+(CAST\\W+)*|NEXT\\s+VALUE\\s+FOR\\W+)(public\\W+)?"
                + Pattern.quote(plan.sequence()) + "(?!\\w)");
    }

    void run() {
        if (plan.ifExists() && catalog.sequences().find(plan.sequence()) == null) {
            return;
        }
        Stream<SqlTable> tables = catalog.tableNames().stream()
                .filter(catalog::hasTable)
                .map(catalog::table)
                .map(catalog::fresh);
        Stream<View> views = catalog.views().values().stream();
        Stream.<Named>concat(tables.filter(this::uses), views.filter(view -> draws(view.query())))
                .findFirst()
                .ifPresent(user -> {
                    throw new QueryException(
                            QueryErrorCode.DEPENDENT_OBJECTS,
                            "\"" + user.name() + "\" uses the sequence \"" + plan.sequence()
                                    + "\" by its name; drop that default or view first. A sequence that a column owns keeps its name");
                });
        catalog.sequences().rename(plan.sequence(), plan.name());
    }

    private boolean uses(SqlTable table) {
        return table.rules().sequences().stream().anyMatch(plan.sequence()::equalsIgnoreCase)
                || table.columns().stream()
                        .map(Column::byDefault)
                        .filter(Objects::nonNull)
                        .anyMatch(byDefault -> byDefault instanceof ColumnDefault.Identity identity
                                ? Sequences.nameInRange(
                                                identity.sequence(), TableTraits.identityRange(table.definition()))
                                        .equalsIgnoreCase(plan.sequence())
                                : draws(byDefault.clause()));
    }

    /** Only a token of the statement begins a call, and no word within a string or a comment. */
    private boolean draws(String text) {
        Matcher found = call.matcher(text);
        return ScriptReader.tokens(text)
                .anyMatch(token -> found.region(token.offset(), text.length()).lookingAt());
    }
}
