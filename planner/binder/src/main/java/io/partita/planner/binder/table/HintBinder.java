package io.partita.planner.binder.table;

import io.partita.engine.api.gate.ForeignTimes;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.table.VectorIndex;
import io.partita.parser.syntax.Hint;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.binder.bound.BoundHints;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.plans.AccessHints;
import io.partita.planner.plans.path.PathRules;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.SessionOptions.ScanPolicy;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Hints: each a known one with arguments that make sense, or an error. */
public final class HintBinder {
    /** A quarter of what a read unit pays for, so that the table can grow while the plan lasts. */
    private static final int SCANNED_BYTES = 1_024;

    /** The tag of a table that holds its scan policy. */
    private static final int MOST_SEGMENTS = 1_000_000;

    private final Binding binding;
    private final TableScope scope;
    private final Set<String> withoutIndexes = new HashSet<>();
    private @Nullable ScanPolicy policy;
    private @Nullable String onlyIndex;
    private boolean namedOnly;
    private boolean consistent;
    private int segments;
    private double units;
    private AccessHints.@Nullable Segment segment;

    public HintBinder(Binding binding, TableScope scope) {
        this.binding = binding;
        this.scope = scope;
    }

    /** The hints of a statement that reads an index only if it names it, in FROM or in a hint. */
    public static BoundHints withoutIndexChoice(
            Binding binding, SqlTable table, @Nullable Identifier alias, List<Hint> hints) {
        HintBinder binder = new HintBinder(binding, new TableScope(binding, table, alias));
        binder.namedOnly = true;
        return binder.bind(hints);
    }

    public BoundHints bind(List<Hint> hints) {
        return bind(hints, null);
    }

    /**
     * Binds hints.
     *
     * @param inner the hints of the view that is read, which these go before; or null
     */
    public BoundHints bind(List<Hint> hints, @Nullable BoundHints inner) {
        if (inner != null) {
            begin(inner);
        }
        hints.forEach(this::add);
        if (!scope.table().isSqlTable()) {
            binding.names().follow(scope.table());
        }
        PathRules rules = new PathRules(
                namedOnly,
                onlyIndex,
                withoutIndexes,
                consistent,
                binding.options().consistentReads(),
                segments,
                segments > 0 || segment != null,
                binding.options().isInUtc(),
                onlyIndex == null ? binding.catalog().deniedRanges(scope.table()) : Set.of(),
                onlyIndex == null && distrustsTimes(),
                binding.options().dialect().isSql() ? binding.catalog().offsets(scope.table()) : null,
                inner == null ? null : inner.rules().trusted());
        ScanPolicy settled = policy == null ? tablePolicy(scope.table()) : policy;
        boolean pinsPath =
                namedOnly || consistent || onlyIndex != null || !withoutIndexes.isEmpty() || rules.wantsSegments();
        return new BoundHints(
                rules,
                new AccessHints(settled, segments, units, segment, pinsPath, scope.alias(), List.of()),
                consistent ? Boolean.TRUE : null);
    }

    private void begin(BoundHints inner) {
        policy = inner.access().scanPolicy();
        onlyIndex = inner.rules().onlyIndex();
        withoutIndexes.addAll(inner.rules().withoutIndexes());
        consistent = inner.rules().mustBeConsistent();
        segments = inner.access().segments();
        units = inner.access().maxReadUnits();
        segment = inner.access().only();
    }

    private static @Nullable ScanPolicy tablePolicy(SqlTable table) {
        return TableTraits.scanPolicy(table.definition()).orElse(null);
    }

    /** The policy of this name, or null if there is none. */
    static @Nullable ScanPolicy policy(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "reject" -> ScanPolicy.REJECT;
            case "warn" -> ScanPolicy.WARN;
            case "allow" -> ScanPolicy.ALLOW;
            default -> null;
        };
    }

    private void add(Hint hint) {
        switch (hint.name()) {
            case "SCAN" -> {
                policy = policy(only(hint, "reject, warn or allow"));
                if (policy == null) {
                    throw malformed(hint, "reject, warn or allow");
                }
                binding.options().requireAllowed(policy, hint.position());
            }
            case "SEGMENTS" -> segments = segments(hint);
            case SegmentHint.NAME -> {
                segment = SegmentHint.bind(hint, MOST_SEGMENTS);
                // The readers of all segments must choose the same path, whatever their estimates are.
                excludeAllIndexes();
            }
            case "CONSISTENT" -> {
                if (!hint.arguments().isEmpty()) {
                    throw malformed(hint, "no argument");
                }
                consistent = true;
            }
            case "INDEX" -> onlyIndex = index(hint, hint.arguments());
            case "NO_INDEX" -> excludeIndexes(hint);
            case "BUDGET" -> units = units(hint);
            case "STORED" ->
                throw BindingRefusals.invalid(
                        "the hint STORED is only for INSERT in SQL; leave it out", hint.position());
            case "DRY_RUN", "IN_PARTS", "RATE", "JOB" ->
                throw BindingRefusals.invalid(
                        "the hint " + hint.name()
                                + " stands directly after the INSERT, UPDATE, DELETE or MERGE of a whole statement in SQL",
                        hint.position());
            default ->
                throw BindingRefusals.invalid(
                        "there is no hint " + hint.name()
                                + "; there are SCAN, SEGMENTS, SEGMENT, CONSISTENT, INDEX, NO_INDEX and BUDGET, and for a write DRY_RUN, IN_PARTS, RATE and JOB",
                        hint.position());
        }
    }

    private static String only(Hint hint, String expected) {
        if (hint.arguments().size() != 1) {
            throw malformed(hint, expected);
        }
        return hint.arguments().get(0);
    }

    private static int segments(Hint hint) {
        String expected = "a number from 1 to " + MOST_SEGMENTS;
        int segments = (int) number(hint, only(hint, expected), expected);
        if (segments < 1 || segments > MOST_SEGMENTS) {
            throw malformed(hint, expected);
        }
        return segments;
    }

    public static double units(Hint hint) {
        String expected = "the word units and a number above 0";
        List<String> arguments = hint.arguments();
        if (arguments.size() != 2 || !arguments.get(0).equalsIgnoreCase("units")) {
            throw malformed(hint, expected);
        }
        double units = number(hint, arguments.get(1), expected);
        if (!(units > 0)) {
            throw malformed(hint, expected);
        }
        return units;
    }

    private static double number(Hint hint, String text, String expected) {
        try {
            return Double.parseDouble(text);
        } catch (NumberFormatException notANumber) {
            throw malformed(hint, expected);
        }
    }

    private void excludeIndexes(Hint hint) {
        if (hint.arguments().size() == 1) {
            requireTable(hint);
            excludeAllIndexes();
        } else {
            String vectors = hint.arguments().size() != 2
                    ? null
                    : scope.table().definition().vectorIndexes().stream()
                            .map(VectorIndex::name)
                            .filter(hint.arguments().get(1)::equalsIgnoreCase)
                            .findFirst()
                            .orElse(null);
            if (vectors != null) {
                requireTable(hint);
            }
            withoutIndexes.add(vectors == null ? index(hint, hint.arguments()) : vectors);
        }
    }

    private void excludeAllIndexes() {
        scope.table().description().definition().indexes().forEach(index -> withoutIndexes.add(index.name()));
        scope.table().definition().vectorIndexes().forEach(index -> withoutIndexes.add(index.name()));
    }

    private String index(Hint hint, List<String> arguments) {
        if (arguments.size() != 2) {
            throw malformed(hint, "a table and one of its indexes");
        }
        requireTable(hint);
        return IndexNames.find(scope.table(), new Identifier(arguments.get(1), false, hint.position()))
                .name();
    }

    private void requireTable(Hint hint) {
        String name = hint.arguments().get(0);
        boolean named = scope.isTable(new Identifier(name, false, hint.position()))
                || StoredNames.shown(scope.table().name()).equalsIgnoreCase(name);
        if (!named) {
            throw BindingRefusals.hintOfUnknownTable(hint, name);
        }
    }

    private static QueryException malformed(Hint hint, String expected) {
        return BindingRefusals.invalid("hint " + hint.name() + " takes " + expected, hint.position());
    }

    /** A wider read replaces one that may miss rows, as long as the scan policy has room for the whole table. */
    private boolean distrustsTimes() {
        SqlTable table = scope.table();
        return ForeignTimes.of(table.definition()) == ForeignTimes.MISPLACED
                && binding.options().dialect().isSql()
                && table.description().size().bytes() < binding.options().scanLimitUnits() * SCANNED_BYTES
                && binding.catalog().may("Scan", table);
    }
}
