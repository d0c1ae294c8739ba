package io.partita.planner.binder.scope;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.catalog.column.JsonColumnValue;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.DefinitionText;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.session.Execution.Warning;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Warns of searches for text that cannot find what a tool shows as text. The store evaluates these conditions, so the
 * execution does not see the values that they miss.
 */
public final class TextSearchWarnings {

    private final Binding binding;
    private final @Nullable Scope scope;

    public TextSearchWarnings(Binding binding, @Nullable Scope scope) {
        this.binding = binding;
        this.scope = scope;
    }

    /** Checks a value that is compared with a quoted literal or a parameter. */
    public void compared(Scalar value, Scalar text) {
        check(
                value,
                "has sets or binaries inside its documents, which JSON text never equals",
                (table, attribute) -> hasDocuments(table, attribute)
                        && mayBeJson(text)
                        && binding.catalog().samples().shapeOf(table, attribute).exceedsJson());
    }

    private boolean hasDocuments(SqlTable table, String attribute) {
        return table.column(attribute)
                .map(Column::isDocument)
                .orElseGet(() -> binding.catalog().samples().showsDocument(table, attribute));
    }

    private boolean mayBeJson(Scalar text) {
        return !(binding.literals().value(text) instanceof StringValue literal)
                || JsonColumnValue.outermost(literal.value()) != null;
    }

    private void check(Scalar value, String fault, BiPredicate<SqlTable, String> hasFault) {
        String table = scope == null ? null : scope.table(value);
        String attribute = scope == null ? null : scope.attribute(value);
        if (table != null
                && attribute != null
                && hasFault.test(binding.catalog().table(table), attribute)) {
            warn(Path.of(attribute), fault);
        }
    }

    private void warn(Path path, String fault) {
        StringBuilder written = new StringBuilder(DefinitionText.name(path.attribute()));
        path.steps()
                .forEach(step -> written.append(
                        step instanceof Path.Name member ? "." + DefinitionText.name(member.name()) : step));
        binding.warnings()
                .add(new Warning(
                        Warning.OTHER_TYPE,
                        path + " " + fault + "; CAST(" + written + " AS VARCHAR) gives their text"));
    }
}
