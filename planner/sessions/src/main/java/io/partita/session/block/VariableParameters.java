package io.partita.session.block;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.StatementParser;
import io.partita.parser.SyntaxException;
import io.partita.parser.script.Qualifiers;
import io.partita.parser.syntax.DeclaredParameter;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.catalog.names.Misspellings;
import io.partita.planner.statements.DeclaredParameters;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Prepares the SQL of a block with parameters in the places of its variables. For one execution. */
final class VariableParameters {
    /** Without one of these words, a statement has no column that a name could mean. */
    private static final Pattern HAS_COLUMNS = Pattern.compile("(?i)\\b(FROM|UPDATE|RETURNING|CONFLICT|MERGE)\\b");

    private final BlockTarget target;
    private final Execution execution;
    private final Map<String, List<PathExpression>> paths = new HashMap<>();
    private final Set<String> unambiguous = new HashSet<>();

    /** A statement with the values of its parameters. */
    record Bound(PreparedQuery query, List<@Nullable AttributeValue> parameters) {}

    /** @param last the name itself, or that of a field of a record */
    private record Use(Identifier name, Identifier last, BlockValue value) {
        /** The uses of one variable or field share a parameter, so that GROUP BY recognizes them. */
        List<String> identity() {
            return List.of(name.folded().text(), last.folded().text());
        }
    }

    VariableParameters(BlockTarget target, Execution execution) {
        this.target = target;
        this.execution = execution;
    }

    Bound bind(String sql, Variables variables) throws BlockFailure {
        List<Use> uses = new ArrayList<>();
        for (PathExpression path : paths.computeIfAbsent(sql, this::paths)) {
            Variables.Variable variable = variables.find(path.root().folded().text());
            if (variable != null) {
                uses.add(
                        variable.isRecord
                                ? field(path, variable.values())
                                : new Use(
                                        path.root(),
                                        path.root(),
                                        variable.values().get(0)));
            }
        }
        Bound bound = bind(sql, uses);
        String text = bound.query().source().text();
        if (!uses.isEmpty() && !unambiguous.contains(text)) {
            refuseAmbiguous(sql, HAS_COLUMNS.matcher(sql).find() ? uses : List.of(), bound.query());
            unambiguous.add(text);
        }
        return bound;
    }

    /** Prepares the text of EXECUTE, which need not use all values. */
    Bound bindNumbered(String sql, List<BlockValue> values) throws BlockFailure {
        PreparedQuery query = target.prepare(
                sql,
                new DeclaredParameters(
                        values.stream().map(value -> value.declared("")).toList()));
        return new Bound(
                query,
                values.stream()
                        .limit(query.parameters().size())
                        .map(BlockValue::parameter)
                        .toList());
    }

    private Bound bind(String sql, List<Use> uses) throws BlockFailure {
        Map<List<String>, Integer> numbers = new HashMap<>();
        List<DeclaredParameter> declared = new ArrayList<>();
        List<@Nullable AttributeValue> values = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        int copied = 0;
        for (Use use : uses) {
            if (numbers.putIfAbsent(use.identity(), numbers.size() + 1) == null) {
                declared.add(use.value().declared(use.last().folded().text()));
                values.add(use.value().parameter());
            }
            text.append(sql, copied, use.name().position().offset())
                    .append("($")
                    .append(numbers.get(use.identity()))
                    .append(')');
            copied = use.last().position().offset() + use.last().position().length();
        }
        return new Bound(
                target.prepare(text.append(sql, copied, sql.length()).toString(), new DeclaredParameters(declared)),
                values);
    }

    private List<PathExpression> paths(String sql) {
        try {
            return StatementParser.valuePaths(
                    Qualifiers.inAnyDatabase(sql), execution.options().dialect() == SessionOptions.Dialect.POSTGRESQL);
        } catch (SyntaxException malformed) {
            // Preparing the statement reports the mistake.
            return List.of();
        }
    }

    private static Use field(PathExpression path, List<BlockValue> row) throws BlockFailure {
        String record = path.root().text();
        if (row.isEmpty()) {
            throw BlockError.NO_VALUE_YET.of(
                    "the record " + record + " has no row yet; fill it with SELECT … INTO or FOR");
        }
        if (path.steps().isEmpty()
                || !(path.steps().get(0) instanceof Expression.NameStep step)
                || path.beginsWithArrow()) {
            throw BlockError.NOT_IN_BLOCK.of("a whole record is no value; name its fields, as in " + record + ".id");
        }
        Identifier name = step.name();
        Use use = row.stream()
                .filter(field -> field.column().label().equals(name.folded().text()))
                .findFirst()
                .or(() -> row.stream()
                        .filter(field ->
                                !name.quoted() && field.column().label().equalsIgnoreCase(name.text()))
                        .findFirst())
                .map(field -> new Use(path.root(), name, field))
                .orElseThrow(
                        () -> BlockError.NO_SUCH_COLUMN.of("the record " + record + " has no field " + name.text()));
        refuseSlips(use.value(), path.steps().subList(1, path.steps().size()));
        return use;
    }

    /** The members of a document are judged by the value itself, because a field has no sample. */
    private static void refuseSlips(BlockValue field, List<Expression.PathStep> steps) throws BlockFailure {
        AttributeValue value = field.column().table() == null || field.column().isOfSqlTables() ? null : field.value();
        for (Expression.PathStep step : steps) {
            if (!(value instanceof AttributeValue.MapValue map && step instanceof Expression.NameStep member)) {
                return;
            }
            String written = member.name().text();
            value = map.entries().get(written);
            Optional<String> intended = value == null && !step.isSubscript()
                    ? Misspellings.intended(written, List.copyOf(map.entries().keySet()))
                    : Optional.empty();
            if (intended.isPresent()) {
                throw BlockError.NO_SUCH_COLUMN.of(
                        field.column().label() + " has no member " + written + "; did you mean \"" + intended.get()
                                + "\"? If the name is right, write it as a subscript: ['" + written + "']");
            }
        }
    }

    /** {@code WHERE id = id} must not hold for every row. A name is also that of a column if the binder takes it without the variable. */
    private void refuseAmbiguous(String sql, List<Use> uses, PreparedQuery query) throws BlockFailure {
        for (Use use : uses) {
            execution.checkRunning();
            List<Use> others = new ArrayList<>(uses);
            others.remove(use);
            if (isColumn(sql, others, query)) {
                throw BlockError.AMBIGUOUS_NAME.of(
                        use.name().text()
                                + " is both a variable and a column here; rename the variable, or put the table before the column");
            }
        }
    }

    private boolean isColumn(String sql, List<Use> others, PreparedQuery withVariable) throws BlockFailure {
        try {
            return bind(sql, others).query().unknownNames() <= withVariable.unknownNames();
        } catch (BlockFailure refusal) {
            if (refusal.sqlState().matches("(42|22|0A)...")) {
                return false;
            }
            throw refusal;
        }
    }
}
