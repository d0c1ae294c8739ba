package io.partita.planner.binder.view.following;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.StatementFormatter;
import io.partita.parser.script.TextEdits;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.Literals;
import io.partita.planner.binder.context.OpenViews;
import io.partita.planner.binder.context.ParameterSlots;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.query.ViewQueryBinder;
import io.partita.planner.binder.type.ResolvedType;
import io.partita.planner.binder.view.ViewBinder;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.EnumFunction;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.implicit.PostgresqlText;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.ArrayText;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.UserType;
import io.partita.planner.values.type.ValueForm;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds where the text of one view names an enum or a domain, or has one of its labels. Other text with the same letters stays. */
public final class TypeInView {
    /** The functions whose arguments share a type, or the type of their elements. */
    private static final Pattern OF_ONE_TYPE =
            Pattern.compile("(?i)COALESCE|NULLIF|GREATEST|LEAST|LAG|LEAD|JSONB_CONTAIN.*|ARRAY_(?!TO_|JOIN).*");

    private final UserType type;
    private final View view;
    private final Binding binding;
    private final TextEdits edits;
    private final Map<Expression, ValueForm> forms = new HashMap<>();

    public TypeInView(UserType type, View view, Binding statement) {
        this.type = type;
        this.view = view;
        this.edits = new TextEdits(view.query());
        this.binding = new Binding(
                "",
                statement.catalog(),
                statement.options(),
                new ParameterSlots(),
                Literals.FIXED,
                OpenViews.tracing(forms));
        try {
            new ViewBinder(binding, ViewQueryBinder::bind).bind(view, Position.NONE, List.of());
        } catch (QueryException unreadable) {
            CallLimit.current().check();

            // A view that cannot be read stays as it is.
            forms.clear();
        }
    }

    public View view() {
        return view;
    }

    /** How many views it reads, also through others. That is more than each of them reads. */
    public int viewsRead() {
        return binding.views().opened().size();
    }

    /** The text of the view after the type has got another name. */
    public String withName(String name) {
        parts().filter(this::isCastToType)
                .map(cast -> ((Expression.Cast) cast).type())
                .forEach(written -> {
                    // The position of an array's type ends with its opening bracket.
                    String original = edits.original(written.position());
                    edits.replace(
                            written.position(),
                            TypeName.quoted(name)
                                    + (written.element().isPresent()
                                            ? original.substring(original.lastIndexOf('['))
                                            : ""));
                });
        return edits.apply();
    }

    /** The text of the view after a label has got another name. */
    public String withLabel(EnumFunction.Renaming renaming) {
        parts().flatMap(this::valuesOfType).forEach(value -> rename(value, renaming));
        return edits.apply();
    }

    /** The binder skips some casts, so the operands of what it has bound count too. */
    private Stream<Expression> parts() {
        return forms.keySet().stream().flatMap(bound -> Stream.concat(Stream.of(bound), Operands.of(bound).stream()));
    }

    private boolean isCastToType(Expression part) {
        return part instanceof Expression.Cast cast
                && type.equals(ResolvedType.of(cast.type(), binding).user());
    }

    private Stream<Expression> valuesOfType(Expression part) {
        if (part instanceof Expression.Cast cast) {
            return Stream.of(cast.operand()).filter(operand -> isCastToType(cast));
        } else if (part instanceof Expression.Case choice) {
            return Stream.concat(
                    ifOneHasType(Stream.concat(
                                    choice.operand().stream(),
                                    choice.branches().stream().map(Expression.When::condition))
                            .toList()),
                    ifOneHasType(results(choice)));
        }
        boolean sharesType = part instanceof Expression.FunctionCall call
                ? OF_ONE_TYPE.matcher(call.name().text()).matches()
                : part instanceof Expression.Arithmetic ? hasType(part) : !(part instanceof Expression.Like);
        return sharesType ? ifOneHasType(Operands.of(part)) : Stream.empty();
    }

    private static List<Expression> results(Expression.Case choice) {
        return Stream.concat(choice.branches().stream().map(Expression.When::result), choice.otherwise().stream())
                .toList();
    }

    private Stream<Expression> ifOneHasType(List<Expression> values) {
        return values.stream().anyMatch(this::hasType) ? values.stream() : Stream.empty();
    }

    private boolean hasType(Expression value) {
        EnumType own = forms.getOrDefault(value, ValueForm.NONE).enumType();
        return own != null && own.name().equals(type.name());
    }

    private void rename(Expression written, EnumFunction.Renaming renaming) {
        Expression value = new ExpressionBinder(binding, null).orArray(written);
        if (value instanceof Expression.ListLiteral list) {
            list.elements().forEach(element -> rename(element, renaming));
        } else if (value instanceof Expression.Case choice) {
            results(choice).forEach(result -> rename(result, renaming));
        } else if (value instanceof Expression.StringLiteral text) {
            String renamed = renamed(text.value(), renaming);
            if (!renamed.equals(text.value())) {
                edits.replace(
                        text.position(),
                        StatementFormatter.format(new Expression.StringLiteral(renamed, text.position())));
            }
        }
    }

    /** The text is a label, or an array of labels. */
    private String renamed(String text, EnumFunction.Renaming renaming) {
        if (((EnumType) type).labels().contains(text) || !ArrayText.begins(AttributeValue.of(text))) {
            return text.equals(renaming.label()) ? renaming.newLabel() : text;
        }
        AttributeValue array =
                renaming.evaluate(List.of(new Scalar.Constant(ArrayText.parse(text))), Row.EMPTY, Arguments.NONE);
        return PostgresqlText.of(array, SqlType.LIST, ValueForm.NONE.array(SqlType.STRING), Arguments.NONE::timeZone);
    }
}
