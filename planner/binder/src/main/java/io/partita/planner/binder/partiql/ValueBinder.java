package io.partita.planner.binder.partiql;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.parser.syntax.Expression;
import io.partita.planner.binder.context.Literals;
import io.partita.planner.binder.syntax.PlainLiterals;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Values that a statement writes down or leaves to a parameter. */
final class ValueBinder {
    /** How deep lists and maps may be written. */
    private static final int MAX_DEPTH = 31;

    private static final String ROOT = "root";

    private final PartiqlBinding binding;
    private final Function<Expression, Scalar> operands;

    /** @param operands binds an element of a collection that is no literal */
    ValueBinder(PartiqlBinding binding, Function<Expression, Scalar> operands) {
        this.binding = binding;
        this.operands = operands;
    }

    /** A literal or a parameter, or null if the expression is neither. */
    @Nullable
    Scalar value(Expression expression, Literals literals) {
        return expression instanceof Expression.Parameter parameter
                ? binding.parameters().apply(parameter)
                : literal(expression, literals, ROOT, 0);
    }

    /** The map that an INSERT writes. Its values may be parameters; what they hold may not. */
    Scalar item(Expression expression, KeySchema key) {
        if (expression instanceof Expression.Parameter parameter) {
            binding.extension(() -> unsupported(expression, ROOT));
            return binding.parameters().apply(parameter);
        }
        if (!(expression instanceof Expression.MapLiteral map)) {
            throw unsupported(expression, ROOT);
        }
        Map<String, Scalar> attributes = new LinkedHashMap<>();
        for (Expression.MapEntry entry : map.entries()) {
            String path = binding.variants().key(ROOT, entry.name());
            Scalar value = entry.value() instanceof Expression.Parameter parameter
                    ? binding.parameters().apply(parameter)
                    : element(entry.value(), binding.literals(), path, 0);
            if (!value.isConstant()) {
                throw new QueryException(
                        QueryErrorCode.UNKNOWN_COLUMN,
                        "INSERT reads no attributes; write a string in single quotes",
                        entry.value().position());
            } else if (attributes.put(entry.name(), value) != null) {
                throw duplicate(entry);
            }
        }
        for (KeyAttribute attribute : key.attributes()) {
            binding.checkKeyType(attribute, attributes.getOrDefault(attribute.name(), new Scalar.Missing()));
        }
        return map(attributes);
    }

    private Scalar element(Expression expression, Literals literals, String path, int depth) {
        Scalar value = literal(expression, literals, path, depth);
        if (value != null) {
            return value;
        } else if (expression instanceof Expression.Parameter) {
            throw unsupported(expression, path);
        }
        binding.extension(() -> unsupported(expression, path));
        return operands.apply(expression);
    }

    private @Nullable Scalar literal(Expression expression, Literals literals, String path, int depth) {
        if (expression instanceof Expression.ListLiteral list) {
            return list(list, path, deeper(depth, path));
        } else if (expression instanceof Expression.MapLiteral map) {
            return map(map, path, deeper(depth, path));
        } else if (expression instanceof Expression.SetLiteral set) {
            return set(set, path);
        } else if (expression instanceof Expression.TemporalLiteral
                || expression instanceof Expression.IntervalLiteral
                || expression instanceof Expression.CurrentTime) {
            throw unsupported(expression, path);
        } else if (expression instanceof Expression.MissingLiteral) {
            binding.extension(() -> unsupported(expression, path));
            return new Scalar.Missing();
        } else if (expression instanceof Expression.BinaryLiteral) {
            binding.extension(() -> unsupported(expression, path));
        }
        AttributeValue plain = PlainLiterals.value(expression);
        return plain == null ? null : literals.liftable(plain, expression.position());
    }

    private int deeper(int depth, String path) {
        if (depth == MAX_DEPTH) {
            binding.extension(
                    () -> PartiqlRefusals.invalid("Nesting Levels have exceeded supported limits under " + path));
        }
        return depth + 1;
    }

    private Scalar list(Expression.ListLiteral list, String path, int depth) {
        List<Scalar> elements = new ArrayList<>();
        for (Expression element : list.elements()) {
            elements.add(element(element, binding.literals(), path + "[" + elements.size() + "]", depth));
        }
        return PlainLiterals.folded(new Scalar.Call(ScalarFunctions.LIST, elements));
    }

    private Scalar map(Expression.MapLiteral map, String path, int depth) {
        Map<String, Scalar> entries = new LinkedHashMap<>();
        for (Expression.MapEntry entry : map.entries()) {
            Scalar value = element(entry.value(), binding.literals(), path + "." + entry.name(), depth);
            if (entries.put(entry.name(), value) != null) {
                binding.extension(() -> duplicate(entry));
            }
        }
        return PlainLiterals.folded(map(entries));
    }

    private static Scalar.Call map(Map<String, Scalar> entries) {
        List<Scalar> namesAndValues = new ArrayList<>();
        entries.forEach((name, value) -> {
            namesAndValues.add(new Scalar.Constant(AttributeValue.of(name)));
            namesAndValues.add(value);
        });
        return new Scalar.Call(ScalarFunctions.MAP, namesAndValues);
    }

    private Scalar set(Expression.SetLiteral set, String path) {
        if (set.elements().isEmpty()) {
            throw PartiqlRefusals.invalid("Empty bags are not supported");
        }
        List<Scalar> elements = new ArrayList<>();
        Set<AttributeType> types = EnumSet.noneOf(AttributeType.class);
        for (Expression written : set.elements()) {
            Scalar element = element(written, Literals.FIXED, path, 0);
            AttributeType type = Literals.FIXED.type(element);
            if (type == AttributeType.S || type == AttributeType.N) {
                types.add(type);
            } else {
                binding.extension(() -> unsupported(written, path));
            }
            elements.add(element);
        }
        if (types.size() > 1) {
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    "One or more parameter values were invalid: A set holds values of one type, strings or numbers"
                            + PartiqlRefusals.at(set.position()));
        }
        return PlainLiterals.folded(new Scalar.Call(ScalarFunctions.SET, elements));
    }

    private static QueryException duplicate(Expression.MapEntry entry) {
        return PartiqlRefusals.invalid("Duplicate key in map: " + entry.name(), entry.position());
    }

    private static QueryException unsupported(Expression expression, String path) {
        String kind = expression.getClass().getSimpleName().replace("Literal", "");
        return PartiqlRefusals.invalid("Unsupported data type: " + kind + " under key " + path, expression.position());
    }
}
