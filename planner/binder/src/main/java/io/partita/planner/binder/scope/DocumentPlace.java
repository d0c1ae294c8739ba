package io.partita.planner.binder.scope;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.parser.syntax.Expression.PathStep;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.catalog.names.UnsampledName;
import io.partita.planner.catalog.sample.MemberNames;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.nested.StarredMap;
import io.partita.planner.values.nested.Wildcard;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueJson;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a value lies in the items of a table, or in a literal. A sample then gives its type and the names of its members.
 *
 * @param path every subscript stands for all elements
 */
public record DocumentPlace(
        @Nullable SqlTable table, @Nullable AttributeValue literal, Path path) {
    public static final DocumentPlace UNKNOWN = new DocumentPlace(null, null, Path.of("literal"));

    private static final Path.Step ELEMENT = new Path.Index(0);

    /** The JSON and the arrays of a SQL table have declared types, and no place. */
    public static DocumentPlace in(SqlTable table, Path path) {
        return table.isSqlTable()
                        && table.column(path.attribute())
                                .filter(column -> column.type() != SqlType.MAP)
                                .isPresent()
                ? UNKNOWN
                : new DocumentPlace(table, null, path);
    }

    public static DocumentPlace of(Scalar value, @Nullable Scope scope) {
        if (value instanceof Scalar.Constant constant) {
            return new DocumentPlace(null, constant.value(), UNKNOWN.path);
        }
        if (value instanceof Scalar.Call call) {
            return call.function() == ScalarFunctions.STEP || call.function() instanceof StarredMap
                    ? of(call.operands().get(0), scope).afterSteps(call)
                    : UNKNOWN;
        }
        return scope == null ? UNKNOWN : scope.place(value);
    }

    public static DocumentPlace ofElements(Scalar list, @Nullable Scope scope) {
        if (!(list instanceof Scalar.Call call) || !(call.function() instanceof Wildcard wildcard)) {
            return of(list, scope).after(ELEMENT);
        }
        Scalar reached = call.operands().get(0);
        return switch (wildcard) {
            case EACH -> of(reached, scope);
            case EACH_ELEMENT -> ofElements(reached, scope).after(ELEMENT);
            case EACH_MEMBER -> UNKNOWN;
            case EACH_STEP -> ofElements(reached, scope).afterSteps(call);
        };
    }

    private DocumentPlace afterSteps(Scalar.Call call) {
        DocumentPlace place = this;
        for (Scalar step : call.operands().subList(1, call.operands().size())) {
            place = place.after(
                    step instanceof Scalar.Constant constant
                                    && constant.value() instanceof AttributeValue.StringValue name
                            ? new Path.Name(name.value())
                            : ELEMENT);
        }
        return place;
    }

    private DocumentPlace after(Path.Step step) {
        return equals(UNKNOWN) || path.steps().size() == ValueJson.MAX_DEPTH
                ? UNKNOWN
                : new DocumentPlace(
                        table,
                        literal,
                        new Path(
                                path.attribute(),
                                Stream.concat(path.steps().stream(), Stream.of(step))
                                        .toList()));
    }

    /** Applies the rules for likely typos. */
    public void checkNames(Binding binding, List<PathStep> steps, Position written, UnsampledName.Use use) {
        if (table != null) {
            binding.names().use(table, path, steps, written, use);
        }
    }

    /** What a sample as large as that of a star shows here. */
    public MemberNames shape(Binding binding) {
        return shape(binding, true);
    }

    private MemberNames shape(Binding binding, boolean isWide) {
        MemberNames root = table != null
                ? binding.names().members(table, isWide)
                : literal != null
                        ? MemberNames.of(List.of(Item.of(Map.of(path.attribute(), literal))))
                        : MemberNames.NONE;
        MemberNames shape = root.within(path.attribute());
        for (Path.Step step : path.steps()) {
            shape = shape.after(step);
        }
        return shape;
    }

    /** What the sample of the statement shows here. */
    public MemberNames knownShape(Binding binding) {
        boolean isSampled = table == null || binding.options().dialect().isSql();
        return isSampled ? shape(binding, false) : MemberNames.NONE;
    }

    /** Whether that sample shows a map here, or the JSON text of one. */
    public boolean showsObjects(Binding binding) {
        Set<AttributeType> types = knownShape(binding).types();
        return types.contains(AttributeType.M)
                || (types.contains(AttributeType.S)
                        && table != null
                        && path.isTopLevel()
                        && binding.catalog()
                                .samples()
                                .membersOfText(table, path.attribute())
                                .types()
                                .contains(AttributeType.M));
    }

    /** A column of the values here, with their type if it has none and the sample shows just one. */
    public ColumnDescription typed(ColumnDescription column, Binding binding) {
        return column.type() != SqlType.ANY || column.holdsJson() || path.isTopLevel()
                ? column
                : typed(column, knownShape(binding).types());
    }

    public static ColumnDescription typed(ColumnDescription column, Set<AttributeType> seen) {
        return seen.size() == 1 ? column.sampledAs(SqlType.of(seen.iterator().next())) : column;
    }
}
