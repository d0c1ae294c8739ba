package io.partita.planner.binder.query;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.parser.syntax.TypeName;
import io.partita.parser.syntax.ViewRules;
import io.partita.planner.binder.bound.BoundQuery;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ScalarTypes;
import io.partita.planner.binder.type.ResolvedType;
import io.partita.planner.binder.view.BoundView;
import io.partita.planner.catalog.column.ColumnConversion;
import io.partita.planner.catalog.entity.KeyEquation;
import io.partita.planner.values.expression.FoldedCase;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.form.ExampleForm;
import io.partita.planner.values.form.StoredTime;
import io.partita.planner.values.implicit.TypedColumn;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The types and stored forms that the rules of a view give to its columns. */
final class ViewColumnTypes {
    private static final Set<AttributeType> SCALARS =
            Set.of(AttributeType.S, AttributeType.N, AttributeType.BOOL, AttributeType.B);

    private final BoundView.OfItems view;
    private final Map<Scalar, TypeName> types = new HashMap<>();
    private final Map<Scalar, List<AttributeValue>> forms = new HashMap<>();

    ViewColumnTypes(BoundView.OfItems view) {
        this.view = view;
    }

    void add(ViewRules.Typed rule) {
        TypeName name = ResolvedType.unquoted(rule.type());
        SqlType type = TypeNames.find(name.name());
        if (type == SqlType.ANY
                && (view.isOpen() || view.outputs().find(rule.column()).isEmpty())) {
            // An attribute that is no column is shown as it is stored anyway.
            return;
        } else if (view.isOpen()) {
            throw BindingRefusals.invalid(
                    "a type is for a column of the view; list the columns in the place of *", rule.position());
        } else if (type == null
                || name.name().equals(FoldedCase.TYPE)
                || (type != SqlType.ANY && !SCALARS.contains(type.stored()))) {
            throw BindingRefusals.invalid(
                    "a rule gives a column a built-in type of single values, such as TEXT, NUMBER, BOOLEAN, DATE or TIMESTAMPTZ, or ANY for none",
                    name.position());
        }

        if (types.put(view.outputs().scalars().get(view.outputs().get(rule.column())), name) != null) {
            throw BindingRefusals.invalid(rule.column().text() + " has two types; keep one", rule.position());
        }
    }

    /** Returns false if the value has such examples already. */
    boolean addForms(Scalar stored, List<AttributeValue> examples) {
        return forms.put(stored, examples) == null;
    }

    /** The query of the view with the types of its columns. */
    BoundQuery typed() {
        if (view.isOpen()) {
            return view.query();
        }
        List<Scalar> scalars = new ArrayList<>(view.outputs().scalars());
        List<ColumnDescription> columns = new ArrayList<>(view.columns());
        for (int place = 0; place < scalars.size(); place++) {
            TypedColumn column = of(columns.get(place), scalars.get(place));
            if (column != null) {
                scalars.set(place, column.around(scalars.get(place)));
                columns.set(
                        place, new ScalarTypes(null).describe(columns.get(place).label(), scalars.get(place)));
            }
        }
        return view.query().with(new BoundQuery.Columns(scalars, false), columns);
    }

    /** Returns null for a column that stays as it is stored. */
    private @Nullable TypedColumn of(ColumnDescription column, Scalar stored) {
        List<AttributeValue> examples = forms.getOrDefault(stored, List.of()).stream()
                .filter(form -> !ExampleForm.isJson(form))
                .toList();
        TypeName written = types.get(stored);
        if (written == null && examples.isEmpty()) {
            return null;
        }
        SqlType named =
                written == null ? StoredTime.typeOf(examples) : Objects.requireNonNull(TypeNames.find(written.name()));
        SqlType type = named == SqlType.TIMESTAMP ? SqlType.LOCAL_TIMESTAMP : named;
        if (type == SqlType.ANY) {
            return null;
        }
        ColumnConversion conversion =
                new ColumnConversion(column.label(), type, written == null ? type.sqlName() : text(written));
        AttributeType fixed = fixedType(stored);
        if (ColumnConversion.keeps(conversion, fixed) && column.type() == type) {
            return null;
        }
        List<AttributeValue> times = type == SqlType.DATE && examples.isEmpty()
                ? List.of(StoredTime.DATE)
                : type.isTemporal() ? examples : List.of();
        AttributeType held = times.isEmpty() ? type.stored() : times.get(0).type();
        // A time that is rounded may lie in another second than its key.
        boolean isComparable = type.isTemporal()
                ? !times.isEmpty()
                        && StoredTime.typeOf(times) == type
                        && times.stream().allMatch(form -> form.type() == held)
                        && (written == null || written.arguments().isEmpty())
                : type != SqlType.INTERVAL && examples.isEmpty();
        return new TypedColumn(
                view.name(),
                conversion,
                times,
                ColumnConversion.keeps(conversion, AttributeType.S),
                isComparable && (fixed == null ? stored instanceof Scalar.Attribute : fixed == held),
                view.query().table().definition().key().attributes().stream()
                        .map(KeyAttribute::name)
                        .toList());
    }

    /** The type of a key, or of a piece of one; null for a value that may have any type. */
    private @Nullable AttributeType fixedType(Scalar stored) {
        return KeyEquation.isPiece(stored)
                ? AttributeType.S
                : KeyEquation.keys(view.query().table().definition())
                        .flatMap(key -> key.attributes().stream())
                        .filter(key -> key.name().equals(KeyEquation.nameOf(stored)))
                        .map(KeyAttribute::type)
                        .findFirst()
                        .orElse(null);
    }

    private static String text(TypeName type) {
        return type.name()
                + (type.arguments().isEmpty()
                        ? ""
                        : type.arguments().stream().map(String::valueOf).collect(Collectors.joining(", ", "(", ")")));
    }
}
