package io.partita.planner.optimizer.algebra.node;

import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.values.expression.Scalar;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.core.Sort;

/** ORDER BY between Calcite's form and that of plans. */
public final class SortTranslation {
    private SortTranslation() {}

    public static RelFieldCollation collation(int field, SortTerm term) {
        return new RelFieldCollation(
                field,
                term.ascending() ? RelFieldCollation.Direction.ASCENDING : RelFieldCollation.Direction.DESCENDING,
                term.nullsFirst() ? RelFieldCollation.NullDirection.FIRST : RelFieldCollation.NullDirection.LAST);
    }

    public static List<SortTerm> terms(Sort sort, List<Scalar> fields) {
        List<SortTerm> terms = new ArrayList<>();
        for (RelFieldCollation collation : sort.getCollation().getFieldCollations()) {
            terms.add(new SortTerm(
                    fields.get(collation.getFieldIndex()),
                    !collation.direction.isDescending(),
                    collation.nullDirection == RelFieldCollation.NullDirection.FIRST));
        }
        return terms;
    }
}
