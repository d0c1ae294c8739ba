package io.partita.planner.optimizer.algebra;

/** How the subqueries of an expression may be executed, which depends on where it stands. */
enum SubqueryStrategy {
    /**
     * Conditions that rows must satisfy: what AND, OR and NOT connect becomes a join. Whatever else asks for the truth of a
     * subquery gets it row by row, because Calcite would take unknown for false there.
     */
    OF_CONDITIONS,
    /** Values beside the rows, where joins know unknown from false. */
    OF_VALUES,
    /** No rule makes joins of what stands here. */
    ROW_BY_ROW
}
