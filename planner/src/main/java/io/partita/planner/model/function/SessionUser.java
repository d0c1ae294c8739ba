package io.partita.planner.model.function;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.expression.Row;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.ScalarFunction;
import io.partita.planner.model.type.SqlType;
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
