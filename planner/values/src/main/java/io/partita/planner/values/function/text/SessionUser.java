package io.partita.planner.values.function.text;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import java.util.List;

/** CURRENT_USER. It counts as not deterministic, so that no shared plan, index or check holds the name of one session's user. */
enum SessionUser implements ScalarFunction {
    CURRENT_USER;

    @Override
    public String symbol() {
        return name();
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
        if (arguments.execution() == null) {
            throw new QueryException(
                    QueryErrorCode.INVALID_VALUE, "CURRENT_USER is not known here; write the name as text");
        }
        return AttributeValue.of(arguments.execution().options().user());
    }
}
