package io.partita.planner.binder.definition;

import io.partita.parser.syntax.Alteration;
import io.partita.parser.syntax.ConstraintClause;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts the clauses of ALTER TABLE into the order in which PostgreSQL runs them. */
final class ClausePasses {
    private enum Pass {
        DROPS,
        TYPES,
        COLUMNS,
        REQUIREMENTS,
        KEYS,
        RULES,
        REST
    }

    private ClausePasses() {}

    /** A statement with a clause that PostgreSQL lacks, or takes only by itself, keeps its order. */
    static List<Alteration> ordered(List<Alteration> written) {
        return written.size() == 1 || written.stream().anyMatch(clause -> pass(clause) == null)
                ? written
                : written.stream()
                        .flatMap(ClausePasses::apart)
                        .sorted(Comparator.comparing(ClausePasses::pass))
                        .toList();
    }

    /** The constraints of a new column may name the other new columns. */
    private static Stream<Alteration> apart(Alteration clause) {
        if (!(clause instanceof Alteration.AddColumn add) || add.ifNotExists()) {
            return Stream.of(clause);
        }
        return Stream.concat(
                Stream.of(new Alteration.AddColumn(
                        false, add.column().withoutConstraints(), add.place(), add.position())),
                add.column().constraints().stream()
                        .map(constraint -> new Alteration.AddConstraint(false, constraint, constraint.position())));
    }

    private static @Nullable Pass pass(Alteration clause) {
        if (isDrop(clause)) {
            return Pass.DROPS;
        } else if (clause instanceof Alteration.ChangeType) {
            return Pass.TYPES;
        } else if (clause instanceof Alteration.AddColumn add) {
            return add.place().isEmpty() ? Pass.COLUMNS : null;
        } else if (clause instanceof Alteration.SetNotNull) {
            return Pass.REQUIREMENTS;
        } else if (clause instanceof Alteration.AddConstraint add) {
            ConstraintClause.Rule rule = add.constraint().rule();
            return rule instanceof ConstraintClause.Primary || rule instanceof ConstraintClause.Unique
                    ? Pass.KEYS
                    : Pass.RULES;
        } else if (clause instanceof Alteration.AdoptIndex) {
            return Pass.KEYS;
        } else if (clause instanceof Alteration.SetDefault || clause instanceof Alteration.SetIdentity) {
            return Pass.RULES;
        }
        boolean isOfPostgresql = clause instanceof Alteration.ValidateConstraint
                || clause instanceof Alteration.SetTiming
                || clause instanceof Alteration.SetGeneration
                || clause instanceof Alteration.RestartIdentity
                || clause instanceof Alteration.SwitchTriggers;
        return isOfPostgresql ? Pass.REST : null;
    }

    private static boolean isDrop(Alteration clause) {
        return clause instanceof Alteration.DropColumn
                || clause instanceof Alteration.DropConstraint
                || clause instanceof Alteration.DropExpression
                || (clause instanceof Alteration.SetDefault set && set.value().isEmpty())
                || (clause instanceof Alteration.SetNotNull required && !required.notNull())
                || (clause instanceof Alteration.SetIdentity numbered
                        && numbered.identity().isEmpty());
    }
}
