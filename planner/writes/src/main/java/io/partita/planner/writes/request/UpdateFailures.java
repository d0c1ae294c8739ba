package io.partita.planner.writes.request;

import io.partita.engine.api.error.RefusalReason;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.values.error.LargeRows;
import io.partita.planner.values.error.QueryException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds the names of attributes to the errors of an update, for which a store gives none. */
public final class UpdateFailures {
    private UpdateFailures() {}

    public static QueryException of(StoreException failure, WriteRequest request) {
        QueryException plain = LargeRows.of(failure, request);
        if (!(request instanceof WriteRequest.UpdateItem item)) {
            return plain;
        }
        String message = String.valueOf(failure.getMessage());
        List<Update.Action> actions = item.update().actions();
        if (failure.refusalReason() == RefusalReason.MISSING_PARENT) {
            String parents = names(actions.stream()
                    .map(Update.Action::path)
                    .filter(path -> !path.isTopLevel())
                    .map(path -> new Path(
                            path.attribute(),
                            path.steps().subList(0, path.steps().size() - 1))));
            return QueryException.of(
                    plain.code(),
                    message + ": the item has no such map or list at " + parents
                            + "; assign {} or [] to it first, assign it whole, or leave such items out with WHERE … IS NOT NULL",
                    failure);
        } else if (failure.refusalReason() == RefusalReason.MISSING_OPERAND) {
            String operands = names(actions.stream()
                    .flatMap(action -> action instanceof Update.SetTo set ? operands(set.value()) : Stream.empty()));
            return QueryException.of(
                    plain.code(), message + ": " + operands + "; if_not_exists(name, value) gives it a value", failure);
        }
        return plain;
    }

    private static Stream<Path> operands(Update.Value value) {
        if (value instanceof Update.ListAppend append) {
            return Stream.concat(operands(append.left()), operands(append.right()));
        } else if (value instanceof Update.Plus plus) {
            return Stream.concat(operands(plus.left()), operands(plus.right()));
        } else if (value instanceof Update.Minus minus) {
            return Stream.concat(operands(minus.left()), operands(minus.right()));
        } else if (value instanceof Update.IfNotExists either) {
            return operands(either.otherwise());
        }
        return value instanceof Update.At at ? Stream.of(at.path()) : Stream.empty();
    }

    private static String names(Stream<Path> paths) {
        return paths.map(Path::toString).distinct().collect(Collectors.joining(" or "));
    }
}
