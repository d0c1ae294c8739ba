package io.partita.planner.model.catalog;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.system.SystemTable;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.model.constraint.TableConstraint;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.expression.Row;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.ScalarFunction;
import io.partita.planner.model.type.SqlType;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** TO_REGCLASS: the name of the table, view, sequence or index that a text means, or NULL. */
public record RelationLookup(SqlCatalog catalog) implements ScalarFunction {
    public static final String NAME = "TO_REGCLASS";

    /** The table or view of this name, or null. */
    public static @Nullable Named find(Identifier name, SqlCatalog catalog) {
        try {
            return catalog.named(name);
        } catch (QueryException failure) {
            if (failure.code() != QueryErrorCode.UNKNOWN_TABLE) {
                throw failure;
            }
            return null;
        }
    }

    @Override
    public String symbol() {
        return NAME;
    }

    @Override
    public String toString() {
        return NAME;
    }

    @Override
    public boolean isDeterministic() {
        return false;
    }

    @Override
    public SqlType resultType() {
        return SqlType.STRING;
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue written = operands.get(0).evaluate(row, arguments);
        String text = SequenceFunction.name(written);
        if (text == null || text.isEmpty()) {
            return AttributeValue.nullValue();
        }
        Identifier name = new Identifier(
                        text, ((AttributeValue.StringValue) written).value().endsWith("\""), Position.NONE)
                .folded();
        return Optional.ofNullable(find(name, catalog))
                .map(Named::name)
                .or(() -> Optional.ofNullable(catalog.sequences().find(text)).map(Sequence::name))
                .or(() -> Optional.ofNullable(NameMatch.of(name, indexNames()).found()))
                .<AttributeValue>map(
                        found -> AttributeValue.of(found.matches("[a-z_][a-z_0-9$]*") ? found : '"' + found + '"'))
                .orElse(AttributeValue.nullValue());
    }

    /** Keys and unique constraints count as indexes. */
    private Set<String> indexNames() {
        Set<String> names = new HashSet<>();
        for (String name : catalog.tableNames()) {
            if (!SystemTable.contains(name) && catalog.hasTable(name)) {
                SqlTable table = catalog.table(name);
                TableKeys.declaredIndexes(table.definition()).forEach(index -> names.add(index.name()));
                table.rules().all(TableConstraint.Unique.class).forEach(unique -> names.add(unique.name()));
                if (!table.primaryKey().isEmpty()) {
                    names.add(TableKeys.keyName(table.definition()));
                }
            }
        }
        return names;
    }
}
