package io.partita.planner.catalog.dependency;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.restore.SavedSequences;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Operands;
import io.partita.planner.catalog.SequenceFunction;
import io.partita.planner.catalog.column.IdentityColumn;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sequences that the columns of a table draw from or own. All their names are in lower case. */
public record TableSequences(SqlTable table) {
    private static final String NEXTVAL = SequenceFunction.Kind.NEXTVAL.name();

    /** The sequences from which an identity or a default draws. */
    public static List<String> drawnBy(@Nullable ColumnDefault byDefault) {
        Stream<String> names = Stream.empty();
        if (byDefault instanceof ColumnDefault.Identity identity) {
            names = Stream.of(identity.sequence());
        } else if (byDefault instanceof ColumnDefault.Value value
                && value.expression().toUpperCase(Locale.ROOT).contains(NEXTVAL)) {
            names = drawnIn(value.expression());
        }
        return names.map(name -> name.toLowerCase(Locale.ROOT)).toList();
    }

    private static Stream<String> drawnIn(String text) {
        try {
            return drawnIn(RuleText.parse(text), false);
        } catch (QueryException unreadable) {
            // A damaged default must not stop the definitions of other tables.
            return Stream.empty();
        }
    }

    private static Stream<String> drawnIn(Expression expression, boolean isArgument) {
        if (isArgument && expression instanceof Expression.StringLiteral text) {
            return Stream.ofNullable(SequenceFunction.name(AttributeValue.of(text.value())));
        }
        boolean draws = expression instanceof Expression.FunctionCall call
                && call.name().text().equalsIgnoreCase(NEXTVAL);
        return Operands.of(expression).stream().flatMap(operand -> drawnIn(operand, isArgument || draws));
    }

    /** The sequences that are dropped with the table. */
    public List<String> owned() {
        return SavedSequences.names(table.definition().schema());
    }

    /** The columns that draw from a sequence. */
    public List<String> drawing(String sequence) {
        return table.columns().stream()
                .filter(column -> drawnBy(column.byDefault()).contains(sequence.toLowerCase(Locale.ROOT)))
                .map(Column::name)
                .toList();
    }

    /** The column that owns a sequence. Release 0.5.0 records only the table, so its first column that draws from the sequence counts. */
    public Optional<String> ownerOf(String sequence) {
        return Optional.ofNullable(table.rules().declarations().notes().owners().get(sequence))
                .or(() -> drawing(sequence).stream().findFirst())
                .filter(column -> owned().contains(sequence));
    }

    /** The sequence of a column whose name has any case, as its definition spells it. */
    public Optional<String> of(String column) {
        IdentityColumn identity = IdentityColumn.of(table.definition());
        return table.columns().stream()
                .map(Column::name)
                .filter(column::equalsIgnoreCase)
                .limit(1)
                .flatMap(name -> ownedBy(name).stream())
                .findFirst()
                .map(name -> identity != null && identity.identity().sequence().equalsIgnoreCase(name)
                        ? identity.sequence()
                        : name);
    }

    public List<String> ownedBy(String column) {
        return owned().stream()
                .filter(sequence -> ownerOf(sequence).equals(Optional.of(column)))
                .toList();
    }
}
