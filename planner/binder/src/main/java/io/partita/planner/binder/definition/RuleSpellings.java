package io.partita.planner.binder.definition;

import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.Literals;
import io.partita.planner.binder.context.ParameterSlots;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.binder.expression.ColumnScope;
import io.partita.planner.binder.expression.StoredExpressions;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.table.RuleSpelling;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.type.Domain;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Spells stored expressions for a statement in one dialect. Each is tried with the binder that such a statement would give it. */
public record RuleSpellings(SqlCatalog catalog, SessionOptions.Dialect dialect) {
    public RuleSpelling of(SqlTable table) {
        return of(() -> new TableSketch(binding(""), table));
    }

    public RuleSpelling of(Domain domain) {
        return of(() -> new DomainSketch(domain, binding("")).table());
    }

    private RuleSpelling of(Supplier<TableSketch> sketches) {
        return new RuleSpelling(text -> written(text, false, null), text -> {
            TableSketch sketch = sketches.get();
            return written(text, !sketch.isSqlTable(), sketch.scope());
        });
    }

    private String written(String text, boolean hasDocumentRules, @Nullable ColumnScope scope) {
        return new StoredExpressions(binding(RuleText.SELECT + text).withDocumentRules(hasDocumentRules), scope)
                .written(text);
    }

    private Binding binding(String text) {
        return new Binding(
                text, catalog, SessionOptions.DEFAULT.withDialect(dialect), new ParameterSlots(), Literals.FIXED);
    }
}
