package io.partita.planner.catalog.table;

import java.util.function.UnaryOperator;

/**
 * Turns the stored expressions of one table into the text by which a statement gets them.
 *
 * @param ofRow spells a check, a generated column, or a part or the condition of an index
 */
public record RuleSpelling(UnaryOperator<String> ofDefault, UnaryOperator<String> ofRow) {
    /** For text that no statement reads, or that has no expression. */
    public static final RuleSpelling AS_STORED = new RuleSpelling(text -> text, text -> text);
}
