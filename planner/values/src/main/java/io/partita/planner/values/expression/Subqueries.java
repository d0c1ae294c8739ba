package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.row.Tuple;
import org.jspecify.annotations.Nullable;

/** Executes the subqueries of a statement for the rows around them. For the thread of the statement. */
public interface Subqueries {

    /** Those of a statement that has none. */
    Subqueries NONE = (number, outer) -> {
        throw new IllegalStateException("no subquery " + number);
    };

    /**
     * What a subquery finds.
     *
     * @param number of the subquery
     * @param outer the values that it reads of the queries around it
     */
    Found find(int number, Tuple outer);

    /** The rows of a subquery for one row around it. */
    interface Found {
        boolean isEmpty();

        /**
         * The value of the only row; NULL if there is none.
         *
         * @throws io.partita.planner.values.error.QueryException TOO_MANY_ROWS if there are several
         */
        @Nullable
        AttributeValue only();

        /** The value of {@link SubqueryFunction.Form#ROWS}. */
        AttributeValue all();

        /**
         * Whether the comparison is true between this row and any that was found: true, false or NULL.
         *
         * @param comparison EQUAL for rows of more than one value
         */
        AttributeValue matches(Tuple row, ScalarFunctions comparison);
    }
}
