package io.partita.planner.execute.query.reduction;

import io.partita.planner.model.dialect.DecimalOperator;
import io.partita.planner.model.dialect.DialectOperand;
import io.partita.planner.model.dialect.FloatConversion;
import io.partita.planner.model.dialect.FloatOperator;
import io.partita.planner.model.dialect.TypedInput;
import io.partita.planner.model.expression.ArrayOperator;
import io.partita.planner.model.expression.Coercion;
import io.partita.planner.model.expression.DialectFunction;
import io.partita.planner.model.expression.DocumentConcatenation;
import io.partita.planner.model.expression.FoldedCase;
import io.partita.planner.model.expression.JsonCoercion;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.ScalarFunction;
import io.partita.planner.model.expression.ScalarFunctions;
import io.partita.planner.model.expression.SourceName;
import io.partita.planner.model.expression.StoredValue;
import io.partita.planner.model.expression.TimeExtreme;
import io.partita.planner.model.expression.TypedText;
import io.partita.planner.model.expression.UntypedText;
import io.partita.planner.model.function.FunctionLibrary;
import io.partita.planner.model.function.IntervalOperator;
import io.partita.planner.model.function.LibraryFunction;
import io.partita.planner.model.names.OtherAttributes;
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
                        || function instanceof OtherAttributes)
                && call.operands().stream().allMatch(PortableFunctions::isPortable);
    }
}
