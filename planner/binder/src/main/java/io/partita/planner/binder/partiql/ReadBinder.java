package io.partita.planner.binder.partiql;

import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.validation.KeyPaths;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.SortItem;
import io.partita.planner.binder.syntax.ColumnLabels;
import io.partita.planner.values.expression.Scalar;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * SELECT. Some rules depend on the reads into which WHERE is split. The server splits it by values and the driver by
 * parameters, so each calls {@link #checkReadCount} and {@link #checkReads} with its result.
 */
public record ReadBinder(PartiqlBinding binding) {
    private static final int MAX_READS = 50;

    /** The SELECT of a query that {@link ParsedStatement} has checked. */
    public static Query.Select select(Query query) {
        return SelectShape.select(SelectShape.bare(query));
    }

    /**
     * Binds a query that {@link ParsedStatement} has checked.
     *
     * @param consistent whether the request or a hint asks for a strongly consistent read
     */
    public PartiqlRead bind(Query query, NamedTarget target, boolean consistent) {
        Query.Select select = select(query);
        List<SortItem> orderBy = SelectShape.bare(query).orderBy();
        Map<String, Path> outputs =
                isStar(select.items(), target.table().name(), binding) ? Map.of() : outputs(select.items());
        if (consistent && target.isGlobalIndex()) {
            throw PartiqlRefusals.invalid(RefusalTexts.CONSISTENT_GLOBAL_INDEX);
        }
        Scalar where =
                select.where().map(new ConditionBinder(binding)::condition).orElse(null);
        if (where != null) {
            checkKeyPaths(target.key(), where);
        } else if (!orderBy.isEmpty()) {
            throw PartiqlRefusals.invalid("Must have WHERE clause in the statement when using ORDER BY clause.");
        }
        return new PartiqlRead(target, outputs, where, order(orderBy, target.key()));
    }

    /** Whether the items are {@code *} or, as an extension, {@code table.*}. */
    static boolean isStar(List<Query.SelectItem> items, String table, PartiqlBinding binding) {
        return items.size() == 1
                && items.get(0) instanceof Query.AllColumns all
                && all.qualifier()
                        .map(name -> binding.hasExtensions() && name.text().equalsIgnoreCase(table))
                        .orElse(true);
    }

    private Map<String, Path> outputs(List<Query.SelectItem> items) {
        Map<String, Path> outputs = new LinkedHashMap<>();
        for (Query.SelectItem item : items) {
            Path path = output(item);
            String name = ColumnLabels.of(path);
            if (outputs.put(name, path) != null) {
                throw PartiqlRefusals.invalid("Duplicate identifiers in select clause: " + name);
            }
        }
        return outputs;
    }

    private Path output(Query.SelectItem item) {
        if (!(item instanceof Query.Output output)) {
            throw PartiqlRefusals.pathComponent(item.position());
        } else if (output.alias().isPresent()) {
            throw binding.variants().alias(output.alias().get());
        } else if (output.expression() instanceof Expression.PathExpression path) {
            return new PathBinder(binding).path(path);
        } else if (output.expression() instanceof Expression.FunctionCall call) {
            throw PartiqlRefusals.pathComponent(call.name().position());
        }
        throw binding.variants().output(output.expression());
    }

    private void checkKeyPaths(KeySchema key, Scalar scalar) {
        if (scalar instanceof Scalar.Call call) {
            call.operands().forEach(operand -> checkKeyPaths(key, operand));
        } else if (scalar instanceof Scalar.Attribute read
                && !read.path().isTopLevel()
                && key.contains(read.path().attribute())) {
            binding.extension(() -> PartiqlRefusals.invalid(
                    KeyPaths.REFUSAL + "Key " + read.path().attribute()));
        }
    }

    private Map<String, Boolean> order(List<SortItem> items, KeySchema key) {
        Map<String, Boolean> order = new LinkedHashMap<>();
        StatementText text = binding.text();
        for (SortItem item : items) {
            if (item.nulls().isPresent()) {
                binding.extension(() -> PartiqlRefusals.clause(
                        "NULLS", text.wordFrom(item.position().offset(), "NULLS")));
            }
            String name = item.expression() instanceof Expression.PathExpression path
                            && path.steps().isEmpty()
                    ? path.root().text()
                    : text.at(item.expression().position());
            if (!key.contains(name)) {
                throw PartiqlRefusals.invalid(
                        "Attribute " + name + " in ORDER BY clause must be part of the primary key");
            }
            order.putIfAbsent(name, item.direction() != SortItem.Direction.DESCENDING);
        }
        return order;
    }

    /** Refuses a WHERE that is split into too many keys or ranges. */
    public static void checkReadCount(int reads) {
        if (reads > MAX_READS) {
            throw PartiqlRefusals.invalid("Too many decomposed read operations for a given query.");
        }
    }

    /**
     * Refuses an order that the reads cannot have, and attributes that a global index lacks.
     *
     * @param partitions how many values of the partition key are read; 0 for a scan
     * @param filtered the attributes that WHERE reads
     */
    public void checkReads(PartiqlRead read, int partitions, Collection<String> filtered) {
        if (!read.order().isEmpty()) {
            checkOrder(read, partitions);
        }
        if (read.target().isGlobalIndex()) {
            // A scan may filter by what the index lacks, and finds nothing there. So may the driver's SELECT *.
            boolean mayLack = partitions == 0
                    || (binding.hasExtensions() && read.outputs().isEmpty());
            checkProjected(read, mayLack ? List.of() : filtered);
        }
    }

    private void checkOrder(PartiqlRead read, int partitions) {
        int place = List.copyOf(read.order().keySet())
                .indexOf(read.target().key().partition().name());
        if (partitions == 0) {
            throw PartiqlRefusals.invalid(
                    "Must have at least one non-optional hash key condition in WHERE clause when using ORDER BY clause.");
        } else if (partitions > 1 && place < 0) {
            throw PartiqlRefusals.invalid(
                    "Must have hash key in ORDER BY clause when more than one hash key condition specified in WHERE clause.");
        } else if (partitions > 1 && place > 0) {
            binding.extension(() -> PartiqlRefusals.invalid("ORDER BY a sort key before the hash key is not supported"
                    + " when more than one hash key condition specified in WHERE clause."));
        }
    }

    private static void checkProjected(PartiqlRead read, Collection<String> filtered) {
        NamedTarget target = read.target();
        List<String> missing = target.unprojected(
                read.outputs().values().stream().map(Path::attribute).toList());
        if (!missing.isEmpty()) {
            throw PartiqlRefusals.invalid("One or more parameter values were invalid: Global secondary index "
                    + target.indexName() + " does not project " + missing);
        }
        List<String> unfiltered = target.unprojected(filtered);
        if (!unfiltered.isEmpty()) {
            throw PartiqlRefusals.invalid("One or more parameter values were invalid: Secondary index "
                    + target.indexName() + " does not project one or more filter attributes: " + unfiltered);
        }
    }
}
