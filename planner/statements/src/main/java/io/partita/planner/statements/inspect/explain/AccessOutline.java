package io.partita.planner.statements.inspect.explain;

import io.partita.engine.api.table.KeySchema;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.Estimate;
import io.partita.planner.plans.path.KeyPathText;
import io.partita.planner.plans.path.PathText;
import io.partita.planner.plans.path.QueryRange;
import io.partita.planner.plans.path.RangeText;
import io.partita.planner.plans.path.Reach;
import io.partita.planner.statements.inspect.forecast.AccessCost;
import io.partita.planner.statements.inspect.forecast.Forecast;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarNames;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.type.VectorOperator;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One table access: its path with the values of this execution, what is pushed, what remains, and what it costs. */
final class AccessOutline {
    /** How many branches are spelled out; the rest are counted. */
    private static final int MAX_SHOWN = 8;

    private final Arguments arguments;
    private final ScalarNames names;
    private final Forecast forecast;

    AccessOutline(Arguments arguments, Forecast forecast) {
        this(arguments, forecast, List.of());
    }

    /**
     * Accesses of a join.
     *
     * @param lookedUp what the slots below zero stand for
     */
    AccessOutline(Arguments arguments, Forecast forecast, List<String> lookedUp) {
        this.forecast = forecast;
        this.arguments = arguments;
        this.names = new ScalarNames(null, List.of(), lookedUp);
    }

    Outline of(TableAccess access) {
        List<Outline.Detail> details = new ArrayList<>();
        if (access.filter() != null) {
            details.add(new Outline.Text("filter", text(access.filter())));
        }
        if (access.remainder() != null) {
            details.add(new Outline.Text("remainder", text(access.remainder())));
        }
        details.add(new Outline.Text(
                "projection",
                access.projection().isEmpty()
                        ? "all"
                        : access.projection().stream().map(Object::toString).collect(Collectors.joining(", "))));
        AccessPath.Rival rival = access.path().rival();
        if (rival != null) {
            details.add(new Outline.Text(
                    "if few rows qualify",
                    rival.choices().stream()
                            .map(choice -> choice.path() instanceof AccessPath.FanOut
                                    ? PathText.describe(choice.path())
                                    : describe(choice.path()))
                            .collect(Collectors.joining("; "))));
        }
        if (access.path() instanceof AccessPath.VectorSearch search) {
            if (search.searched() != null) {
                details.add(new Outline.Text("the index tests", text(search.searched())));
            }
            details.add(new Outline.Text(
                    "beside the read units",
                    String.format(Locale.ROOT, "about %,d bytes of vectors", search.examinedBytes())));
            details.add(new Outline.Text(
                    "if it finds too few rows", describe(search.exact().path())));
        }
        if (!access.hints().trusted().isEmpty()) {
            details.add(new Outline.Text(
                    "trusts the rules",
                    access.hints().trusted().stream().map(this::text).collect(Collectors.joining(", "))));
        }
        if (access.consistent() != null) {
            details.add(new Outline.Text("consistent", String.valueOf(access.consistent())));
        }
        forecast.cost(access)
                .ifPresent(cost -> details.add(new Outline.Figures(
                        "estimate",
                        List.of(
                                Outline.Figure.units("readUnits", cost.units(), "read unit"),
                                new Outline.Figure("roundTrips", cost.roundTrips(), "round trip"),
                                Outline.Figure.rows(cost.rows())))));
        details.add(new Outline.Lines("considered", considered(access)));
        Estimate estimate = access.estimate();
        boolean needsAdvice =
                access.path().reach() == Reach.ALL || Estimate.isWasteful(estimate.items(), estimate.rows());
        details.add(new Outline.Lines("advice", needsAdvice ? access.advice() : List.of()));
        return new Outline(
                describe(access.path()),
                details,
                access.path() instanceof AccessPath.Union
                        ? access.parts().stream().map(this::of).toList()
                        : branches(access.path()));
    }

    /** A rejected path would run as often as the chosen one. */
    private List<String> considered(TableAccess access) {
        double runs = forecast.cost(access).map(AccessCost::runs).orElse(1.0);
        return access.considered().stream()
                .filter(candidate -> !candidate.verdict().equals("chosen"))
                .map(candidate -> candidate.description() + ": "
                        + (candidate.readUnits() > 0
                                ? PathText.units(runs * candidate.readUnits())
                                : candidate.verdict()))
                .toList();
    }

    private List<Outline> branches(AccessPath path) {
        if (!(path instanceof AccessPath.FanOut fanOut)) {
            return List.of();
        }
        List<Outline> shown = new ArrayList<>();
        fanOut.branches().stream().limit(MAX_SHOWN).forEach(branch -> shown.add(Outline.of(describe(branch))));
        int rest = fanOut.branches().size() - shown.size();
        if (rest > 0) {
            shown.add(Outline.of("and " + rest + " more"));
        }
        return shown;
    }

    private String describe(AccessPath path) {
        if (path instanceof AccessPath.KeyLookup lookup) {
            return "KeyLookup " + lookup.table().name() + " (" + keyed(lookup) + ")";
        } else if (path instanceof AccessPath.BatchKeyLookup lookup) {
            return "BatchKeyLookup " + lookup.table().name() + " (" + groups(lookup) + ")";
        } else if (path instanceof AccessPath.UniqueLookup lookup) {
            return "UniqueLookup " + lookup.table().name() + "."
                    + lookup.constraint().name() + " (" + values(lookup) + "), then the items";
        } else if (path instanceof AccessPath.KeyQuery query) {
            return "KeyQuery " + query.table().name() + range(query.table(), null, query.range(), query.ascending());
        } else if (path instanceof AccessPath.IndexQuery query) {
            return "IndexQuery " + query.table().name() + "." + query.index()
                    + range(query.table(), query.index(), query.range(), query.ascending())
                    + (query.fetchesItems() ? ", then the items" : "");
        } else if (path instanceof AccessPath.FanOut fanOut) {
            return "FanOut" + (fanOut.merged() ? ", merged" : "");
        } else if (path instanceof AccessPath.SegmentedScan scan) {
            return "SegmentedScan " + scan.table().name() + (scan.index() == null ? "" : "." + scan.index())
                    + (scan.segments() > 0 ? ", " + scan.segments() + " segments" : "")
                    + (scan.fetchesItems() ? ", then the items" : "");
        } else if (path instanceof AccessPath.KeyRange range) {
            return RangeText.of(range, this::text);
        } else if (path instanceof AccessPath.VectorSearch search) {
            return "VectorSearch " + search.table().name() + "."
                    + search.index().name() + " (approximate: the nearest " + text(search.rows()) + " by "
                    + PathText.quoted(search.index().attribute()) + " "
                    + VectorOperator.of(search.index().distance()).sign() + " ?), then the items";
        } else if (path instanceof AccessPath.Union) {
            return "KeyUnion";
        } else if (path instanceof AccessPath.Nothing nothing) {
            return "Nothing (" + nothing.reason() + ")";
        }
        throw new IllegalArgumentException("no access path: " + path);
    }

    private String values(AccessPath.UniqueLookup lookup) {
        return IntStream.range(0, lookup.values().size())
                .mapToObj(i -> conditions(lookup.table())
                        .in(lookup.parts().get(i).text(), lookup.values().get(i)))
                .collect(Collectors.joining(", "));
    }

    private String groups(AccessPath.BatchKeyLookup lookup) {
        KeySchema key = lookup.table().definition().key();
        return lookup.groups().stream()
                .limit(MAX_SHOWN)
                .map(group -> conditions(lookup.table()).in(key.partition().name(), group.partitions())
                        + (key.sort() == null
                                ? ""
                                : ", "
                                        + conditions(lookup.table())
                                                .in(key.sort().name(), group.sorts())))
                .collect(Collectors.joining("; "));
    }

    private String keyed(AccessPath.KeyLookup lookup) {
        KeySchema key = lookup.table().definition().key();
        KeyPathText text = conditions(lookup.table());
        return text.equal(key.partition().name(), lookup.partition())
                + (key.sort() == null || lookup.sort() == null
                        ? ""
                        : ", " + text.equal(key.sort().name(), lookup.sort()));
    }

    private String range(SqlTable table, @Nullable String index, QueryRange range, boolean ascending) {
        return " (" + conditions(table).of(index, range) + (ascending ? ")" : ") descending");
    }

    private KeyPathText conditions(SqlTable table) {
        return new KeyPathText(table, this::text);
    }

    private String text(Scalar scalar) {
        return ScalarText.of(scalar, arguments, names);
    }
}
