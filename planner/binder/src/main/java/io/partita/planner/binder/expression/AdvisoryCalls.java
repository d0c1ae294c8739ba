package io.partita.planner.binder.expression;

import io.partita.parser.syntax.Expression;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.context.SideEffect;
import io.partita.planner.catalog.AdvisoryFunction;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.type.SqlType;
import java.util.List;

/** Binds the functions of advisory locks. */
final class AdvisoryCalls {
    private AdvisoryCalls() {}

    static Scalar bind(
            AdvisoryFunction function, Expression.FunctionCall call, Binding binding, ExpressionBinder expressions) {
        int count = call.arguments().size();
        if ((function.takesKey() ? count < 1 || count > 2 : count > 0)
                || call.star()
                || call.distinct()
                || call.over().isPresent()
                || call.filter().isPresent()) {
            throw BindingRefusals.invalid(
                    "wrong arguments: write " + function + (function.takesKey() ? "(number [, number])" : "()"),
                    call.position());
        }
        binding.sideEffects()
                .add(function.isOfTransaction() ? SideEffect.LOCKS_FOR_TRANSACTION : SideEffect.LOCKS_FOR_CONNECTION);
        if (!function.symbol().contains("UNLOCK")) {
            binding.sideEffects().add(SideEffect.TAKES_LOCK);
        }
        List<Scalar> keys = expressions.bindAll(call.arguments());
        call.arguments().forEach(key -> binding.parameters().expect(key, SqlType.BIGINT, null));
        return new Scalar.Call(function, keys);
    }
}
