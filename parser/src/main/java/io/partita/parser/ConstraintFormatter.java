package io.partita.parser;

import io.partita.parser.syntax.ConstraintClause;
import java.util.List;

/** Constraints of tables and columns. */
final class ConstraintFormatter {
    private final Formatters formatters;
    private final SqlText sql;

    ConstraintFormatter(Formatters formatters) {
        this.formatters = formatters;
        this.sql = formatters.text();
    }

    /** @param isOfTable whether it names its columns, which that of a column does not */
    void constraint(ConstraintClause clause, boolean isOfTable, boolean ifNotExists) {
        sql.addIf(ifNotExists || clause.name().isPresent(), "CONSTRAINT ").addIf(ifNotExists, "IF NOT EXISTS ");
        clause.name().ifPresent(name -> sql.name(name).add(" "));
        if (clause.rule() instanceof ConstraintClause.Primary primary) {
            sql.add("PRIMARY KEY").columns(isOfTable ? primary.columns() : List.of());
        } else if (clause.rule() instanceof ConstraintClause.Unique unique) {
            sql.add("UNIQUE")
                    .addIf(unique.nullsAreEqual(), " NULLS NOT DISTINCT")
                    .columns(isOfTable ? unique.columns() : List.of())
                    .addIf(!unique.included().isEmpty(), " INCLUDE")
                    .columns(unique.included());
        } else if (clause.rule() instanceof ConstraintClause.Check check) {
            sql.add("CHECK (");
            formatters.expressions().expression(check.condition());
            sql.add(")");
        } else {
            references((ConstraintClause.References) clause.rule(), isOfTable);
        }
        sql.addIf(
                clause.timing() != ConstraintClause.Timing.NOT_DEFERRABLE,
                " " + clause.timing().words());
        sql.addIf(!clause.isEnforced(), " NOT ENFORCED").addIf(!clause.checksRows(), " NOT VALID");
    }

    private void references(ConstraintClause.References rule, boolean isOfTable) {
        if (isOfTable) {
            sql.add("FOREIGN KEY").columns(rule.columns()).add(" ");
        }
        sql.add("REFERENCES ")
                .name(rule.table())
                .columns(rule.referenced())
                .addIf(rule.matchesFull(), " MATCH FULL")
                .addIf(
                        rule.onDelete() != ConstraintClause.Action.NO_ACTION,
                        " ON DELETE " + rule.onDelete().words())
                .addIf(
                        rule.onUpdate() != ConstraintClause.Action.NO_ACTION,
                        " ON UPDATE " + rule.onUpdate().words());
    }
}
