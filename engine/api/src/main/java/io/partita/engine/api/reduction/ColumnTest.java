package io.partita.engine.api.reduction;

import java.util.List;

/** A condition on the stored bytes of the item at hand. {@link ColumnTests} makes the simple ones. For one thread. */
@FunctionalInterface
public interface ColumnTest {
    enum Verdict {
        TRUE,
        FALSE,
        /** The item has to be decoded, because a value is NULL, or of a type or a form that the test does not know. */
        DECODE;

        static Verdict of(boolean holds) {
            return holds ? TRUE : FALSE;
        }
    }

    Verdict test();

    /** Stands for a condition that no such test evaluates. */
    static Verdict decode() {
        return Verdict.DECODE;
    }

    /** A conjunction. It goes no further than the first test that cannot decide, because that condition might warn. */
    static ColumnTest all(List<ColumnTest> tests) {
        return whileEach(tests, Verdict.TRUE);
    }

    /** A disjunction, which ends likewise. */
    static ColumnTest any(List<ColumnTest> tests) {
        return whileEach(tests, Verdict.FALSE);
    }

    private static ColumnTest whileEach(List<ColumnTest> tests, Verdict neutral) {
        ColumnTest[] each = tests.toArray(ColumnTest[]::new);
        return () -> {
            Verdict verdict = neutral;
            for (int i = 0; i < each.length && verdict == neutral; i++) {
                verdict = each[i].test();
            }
            return verdict;
        };
    }

    default ColumnTest negated() {
        return () -> {
            Verdict verdict = test();
            return verdict == Verdict.DECODE ? verdict : Verdict.of(verdict == Verdict.FALSE);
        };
    }
}
