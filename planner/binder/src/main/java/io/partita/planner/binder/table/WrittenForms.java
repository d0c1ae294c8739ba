package io.partita.planner.binder.table;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.parser.syntax.Expression;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.expression.ScalarTypes;
import io.partita.planner.catalog.column.ColumnConversion;
import io.partita.planner.catalog.sample.SampledForms;
import io.partita.planner.catalog.sample.SampledOffsets;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.form.ExampleForm;
import io.partita.planner.values.form.ExampleForm.Effect;
import io.partita.planner.values.form.StoredTime;
import io.partita.planner.values.form.TimeForm;
import io.partita.planner.values.implicit.TypedColumn;
import io.partita.planner.values.type.SqlType;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides in which form an attribute of a document table is stored, for every way of writing: by a rule of the view, or else as the sample shows.
 *
 * @param stated the examples of the rules STORED AS
 */
public record WrittenForms(Binding binding, SqlTable table, Map<String, AttributeValue> stated) {
    public WrittenForms(Binding binding, SqlTable table) {
        this(
                binding,
                table,
                table.entity() == null ? Map.of() : table.entity().rules().examples());
    }

    /** The example of the rule STORED AS, or null. */
    public @Nullable AttributeValue stated(String attribute) {
        return stated.get(attribute);
    }

    /** The forms for an item whose attributes are known only when the statement runs. Its values have no SQL types, so only the rules apply. */
    public Map<String, Scalar> ofWholeItem() {
        Map<String, Scalar> forms = new HashMap<>();
        Scalar value = new Scalar.Column(0);
        stated.keySet().forEach(attribute -> forms.put(attribute, of(attribute, value, SqlType.ANY, false)));
        table.entity().assignable().values().stream()
                .filter(attribute -> typeOf(attribute) != null)
                .forEach(attribute -> forms.put(attribute, of(attribute, value, SqlType.ANY, false)));
        return forms;
    }

    /** The type that a view gives to an attribute, or null. */
    public @Nullable TypedColumn typeOf(String attribute) {
        return table.entity() == null ? null : table.entity().typeOf(attribute);
    }

    /** A value for a column that has a type. */
    public Scalar ofTyped(String attribute, TypedColumn column, Scalar value, boolean replaces) {
        if (column.resultType().isTemporal()) {
            AttributeValue example = column.forms().isEmpty()
                    ? column.resultType().isTimestamp() && !replaces ? sampled(attribute) : null
                    : column.forms().get(0);
            if (example == null || example.equals(StoredTime.DATE)) {
                return column.converted(value);
            }
            // A time keeps the digits that any of its forms has. Otherwise it would get the key of another item.
            AttributeValue finest = column.forms().stream()
                    .max(Comparator.comparingInt(TimeForm::digitsOf))
                    .filter(form -> example instanceof AttributeValue.StringValue
                            && TimeForm.digitsOf(form) > TimeForm.digitsOf(example))
                    .orElse(example);
            Scalar cut = new ExampleForm(attribute, finest, Effect.EXACT).of(column.converted(value));
            return finest.equals(example) ? cut : new ExampleForm(attribute, example, Effect.CONVERTS).of(cut);
        }
        if (column.resultType() == SqlType.BOOLEAN && stated(attribute) == null && holdsFlags(attribute)) {
            return StoredValue.NUMBER.of(column.converted(value));
        }
        // Unwrapped, a sum is left to the store, and a literal to the arguments of the plan.
        AttributeType certain = value instanceof Scalar.Call call
                        && (call.function() == ScalarFunctions.PLUS || call.function() == ScalarFunctions.MINUS)
                ? AttributeType.N
                : value instanceof Scalar.Constant constant ? constant.value().type() : null;
        Scalar formed = stated(attribute) == null ? value : ofRule(attribute, value, SqlType.ANY, replaces);
        return ColumnConversion.keeps(column.conversion(), certain) && formed.equals(value)
                ? value
                : column.converted(formed);
    }

    /** The value of a rule DEFAULT or ON UPDATE. The clock has more digits than most applications store, so it takes the form exactly. */
    public Scalar ofRule(String attribute, Scalar value, SqlType type, boolean replaces) {
        AttributeValue example =
                stated(attribute) == null && type.isTimestamp() && !replaces ? sampled(attribute) : stated(attribute);
        return example == null ? value : new ExampleForm(attribute, example, Effect.EXACT).of(value);
    }

    /** Whether NULL is stored as no attribute, because many libraries cannot read a NULL where they expect a value or none. */
    public boolean leavesOutNull() {
        return table.entity() != null && table.entity().rules().isClause();
    }

    /**
     * A value in the form of its attribute.
     *
     * @param type that of the value. A cast to text is no time, and stays as it is unless a rule says otherwise
     * @param replaces whether it is assigned, so that the form of the stored value comes first
     */
    public Scalar of(String attribute, Scalar value, SqlType type, boolean replaces) {
        TypedColumn typed = typeOf(attribute);
        if (typed != null) {
            return ofTyped(attribute, typed, value, replaces);
        } else if (stated(attribute) != null) {
            return ofRule(attribute, value, type, replaces);
        }
        boolean isTime = type.isTimestamp();
        if (!(isTime || type == SqlType.JSON) || table.isSqlTable() || isDeclaredAs(attribute, type)) {
            return value;
        }
        AttributeValue example = sampled(attribute);
        if (example == null || ExampleForm.isJson(example) == isTime) {
            return value;
        }

        boolean isLeftToStoredValue = replaces && isTime && example.type() == AttributeType.N;
        return isLeftToStoredValue
                ? value
                : new ExampleForm(
                                attribute,
                                example,
                                value.has(Scalar.Now.class::isInstance) ? Effect.EXACT : effect(attribute, isTime))
                        .of(value);
    }

    /** The type of a value. In a document table, a parameter that was bound as a time is one. */
    public SqlType typeOf(Scalar value, ScalarTypes types) {
        SqlType bound = types.of(binding.parameters().typed(value));
        return !table.isSqlTable() && bound.isTemporal() ? bound : types.of(value);
    }

    /** Gives a quoted time without a zone the form of the instants in an undeclared attribute, and checks text among JSON objects. */
    public Scalar ofText(String attribute, Expression written, Scalar value) {
        boolean isOpen = written instanceof Expression.StringLiteral || written instanceof Expression.Parameter;
        if (table.isSqlTable()
                || table.column(attribute).isPresent()
                || typeOf(attribute) != null
                || stated(attribute) != null
                || !binding.options().dialect().isSql()
                || !(isOpen
                        || (written instanceof Expression.Arithmetic joined
                                && joined.operator() == Expression.ArithmeticOperator.CONCATENATE))
                || !(sampled(attribute) instanceof StringValue example)) {
            return value;
        }
        boolean applies = ExampleForm.isJson(example)
                ? binding.catalog()
                        .samples()
                        .membersOfText(table, attribute)
                        .types()
                        .contains(AttributeType.M)
                : isOpen && TimeValues.isInstant(example);
        return applies ? new ExampleForm(attribute, example, Effect.COMPLETES).of(value) : value;
    }

    /** The sampled forms of the declared timestamps in the primary key of a document table. */
    public Map<String, AttributeValue> ofKey() {
        Map<String, AttributeValue> examples = new HashMap<>();
        timesOfKey(any -> false).forEach(name -> examples.compute(name, (same, none) -> sample().exampleOfKey(name)));
        return examples;
    }

    /**
     * The table with the forms of those timestamps in its primary key of which the sample shows several.
     *
     * @param getsTime whether the statement gives an attribute a value of such a type. Other text is a key by its bytes
     */
    public SqlTable withKeySpellings(Predicate<String> getsTime) {
        if (table.entity() != null) {
            SampledOffsets sample = binding.catalog().offsets(table);
            return table.through(table.entity().withFormsOf(sample::otherFormsOf));
        }
        Map<String, List<StringValue>> spellings = new HashMap<>();
        timesOfKey(getsTime).forEach(name -> spellings.put(name, sample().spellingsOfKey(name)));
        spellings.values().removeIf(List::isEmpty);
        return table.withKeySpellings(spellings);
    }

    private List<String> timesOfKey(Predicate<String> getsTime) {
        return table.isSqlTable()
                        || table.entity() != null
                        || !binding.options().dialect().isSql()
                ? List.of()
                : table.primaryKey().stream()
                        .filter(getsTime.or(table::isTimestamp))
                        .toList();
    }

    private boolean holdsFlags(String attribute) {
        if (table.isSqlTable()) {
            return false;
        }
        binding.names().follow(table);
        return binding.catalog().offsets(table).holdsFlags(attribute);
    }

    private SampledForms sample() {
        return binding.catalog().samples().forms(table);
    }

    private @Nullable AttributeValue sampled(String attribute) {
        return sample().examples().get(attribute);
    }

    /** A time in a key has to have the length of the others. */
    private Effect effect(String attribute, boolean isTime) {
        if (isTime && table.entity() != null && table.entity().inputs().contains(attribute)) {
            return Effect.EXACT;
        }
        return Effect.CONVERTS;
    }

    /** A key is declared as text or as a number, whatever it holds. */
    private boolean isDeclaredAs(String attribute, SqlType type) {
        return table.column(attribute)
                .filter(column -> column.type() != SqlType.ANY
                        && !(type.isTimestamp()
                                && (column.type() == SqlType.STRING || column.type() == SqlType.NUMBER)))
                .isPresent();
    }
}
