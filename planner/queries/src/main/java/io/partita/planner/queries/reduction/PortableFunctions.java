package io.partita.planner.queries.reduction;

import io.partita.planner.catalog.column.ColumnConversion;
import io.partita.planner.catalog.names.OtherAttributes;
import io.partita.planner.values.aggregate.TimeExtreme;
import io.partita.planner.values.dialect.DecimalOperator;
import io.partita.planner.values.dialect.DialectOperand;
import io.partita.planner.values.dialect.FloatConversion;
import io.partita.planner.values.dialect.FloatOperator;
import io.partita.planner.values.dialect.TypedInput;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.DocumentConcatenation;
import io.partita.planner.values.expression.FoldedCase;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SourceName;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.expression.UntypedText;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.function.declaration.LibraryFunction;
import io.partita.planner.values.function.time.IntervalOperator;
import io.partita.planner.values.implicit.ArrayOperator;
import io.partita.planner.values.implicit.DialectFunction;
import io.partita.planner.values.implicit.JsonCoercion;
import io.partita.planner.values.implicit.TypedColumn;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The functions that may run on any thread and in the engine, by the names under which they travel. */
final class PortableFunctions {
    private static final Map<String, ScalarFunction> BY_NAME = new HashMap<>();
    private static final IdentityHashMap<ScalarFunction, String> NAMES = new IdentityHashMap<>();

    /** The engine does not know the session that has sent a request. */
    private static final Set<String> OF_SESSION = Set.of("CURRENT_SETTING", "PG_BACKEND_PID");

    static {
        add("", ScalarFunctions.values());
        add("coercion", Coercion.values());
        add("dialect", DialectFunction.values());
        add("float", FloatOperator.values());
        add("floating", FloatConversion.values());
        add("decimal", DecimalOperator.values());
        add("input", TypedInput.values());
        add("operand", DialectOperand.values());
        add("typed", TypedText.values());
        add("json", JsonCoercion.values());
        add("array", ArrayOperator.values());
        add("concatenation", DocumentConcatenation.values());
        add("folded", FoldedCase.values());
        add("untyped", UntypedText.values());
        add("stored", StoredValue.values());
        add("interval", IntervalOperator.values());
        FunctionLibrary.all().stream()
                .filter(function ->
                        function.operator() instanceof LibraryFunction && !OF_SESSION.contains(function.name()))
                .forEach(function -> add(function.name(), function.operator()));
    }

    private PortableFunctions() {}

    private static <F extends Enum<F> & ScalarFunction> void add(String family, F[] functions) {
        for (F function : functions) {
            add(family + "." + function.name(), function);
        }
    }

    private static void add(String name, ScalarFunction function) {
        BY_NAME.put(name, function);
        NAMES.put(function, name);
    }

    /** The name of a function that has no parameters of its own, or null. */
    static @Nullable String name(ScalarFunction function) {
        return NAMES.get(function);
    }

    static @Nullable ScalarFunction find(String name) {
        return BY_NAME.get(name);
    }

    /** The same scalar without what only its errors need. The engine reports none. */
    static Scalar forEngine(Scalar scalar) {
        if (!(scalar instanceof Scalar.Call call) || !scalar.has(TypedColumn::is)) {
            return scalar;
        }
        return call.function() instanceof TypedColumn typed
                ? typed.converted(forEngine(TypedColumn.strip(call)))
                : new Scalar.Call(
                        call.function(),
                        call.operands().stream()
                                .map(PortableFunctions::forEngine)
                                .toList());
    }

    /** Whether a scalar depends only on its row, the parameters of the statement, its time and its zone. */
    static boolean isPortable(Scalar scalar) {
        if (!(scalar instanceof Scalar.Call call)) {
            return scalar instanceof Scalar.Argument argument
                    ? argument.slot() >= 0
                    : !(scalar instanceof Scalar.Outer);
        }
        ScalarFunction function = call.function();
        return (NAMES.containsKey(function)
                        || function instanceof SourceName
                        || function instanceof TimeExtreme
                        || (function instanceof TypedColumn typed && typed.conversion() instanceof ColumnConversion)
                        || function instanceof ColumnConversion
                        || function instanceof OtherAttributes)
                && call.operands().stream().allMatch(PortableFunctions::isPortable);
    }
}
