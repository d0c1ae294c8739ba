package io.partita.engine.remote.item;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.remote.expression.ExpressionWriter;
import io.partita.engine.remote.table.KnownKeys;
import io.partita.engine.remote.table.KnownKeys.Shape;
import io.partita.engine.remote.value.KeyNames;
import io.partita.engine.remote.value.WireValues;
import java.util.List;
import software.amazon.awssdk.services.dynamodb.model.ConditionCheck;
import software.amazon.awssdk.services.dynamodb.model.Delete;
import software.amazon.awssdk.services.dynamodb.model.Get;
import software.amazon.awssdk.services.dynamodb.model.Put;
import software.amazon.awssdk.services.dynamodb.model.TransactGetItem;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;
import software.amazon.awssdk.services.dynamodb.model.Update;

/** The parts of transactions, as the protocol has them. */
final class WireTransactions {
    private WireTransactions() {}

    static TransactGetItem get(GetRequest get, Shape shape, Projection projection) {
        ExpressionWriter expressions = new ExpressionWriter();
        return TransactGetItem.builder()
                .get(Get.builder()
                        .tableName(get.table())
                        .key(KeyNames.judged(shape.key(), get.key()))
                        .projectionExpression(expressions.projection(projection))
                        .expressionAttributeNames(expressions.names())
                        .build())
                .build();
    }

    /** @param knownKeys asked for the keys of tables, which a put does not name */
    static TransactWriteItem write(WriteRequest write, KnownKeys knownKeys) {
        TransactWriteItem.Builder item = TransactWriteItem.builder();
        if (write instanceof WriteRequest.Put put) {
            item.put(put(put));
        } else if (write instanceof WriteRequest.UpdateItem update) {
            item.update(update(update, knownKeys.of(update.table())));
        } else if (write instanceof WriteRequest.Delete delete) {
            item.delete(delete(delete, knownKeys.of(delete.table())));
        } else if (write instanceof WriteRequest.Check check) {
            item.conditionCheck(check(check, knownKeys.of(check.table())));
        }
        return item.build();
    }

    private static Put put(WriteRequest.Put put) {
        WireExpressions expressions = WireExpressions.of(put);
        return Put.builder()
                .tableName(put.table())
                .item(WireValues.of(put.item()))
                .conditionExpression(expressions.condition())
                .expressionAttributeNames(expressions.names())
                .expressionAttributeValues(expressions.values())
                .returnValuesOnConditionCheckFailure(expressions.onFailure())
                .build();
    }

    private static Update update(WriteRequest.UpdateItem update, Shape shape) {
        WireExpressions expressions = WireExpressions.of(update);
        return Update.builder()
                .tableName(update.table())
                .key(KeyNames.judged(shape.key(), update.key()))
                .updateExpression(expressions.update())
                .conditionExpression(expressions.condition())
                .expressionAttributeNames(expressions.names())
                .expressionAttributeValues(expressions.values())
                .returnValuesOnConditionCheckFailure(expressions.onFailure())
                .build();
    }

    private static Delete delete(WriteRequest.Delete delete, Shape shape) {
        WireExpressions expressions = WireExpressions.of(delete);
        return Delete.builder()
                .tableName(delete.table())
                .key(KeyNames.judged(shape.key(), delete.key()))
                .conditionExpression(expressions.condition())
                .expressionAttributeNames(expressions.names())
                .expressionAttributeValues(expressions.values())
                .returnValuesOnConditionCheckFailure(expressions.onFailure())
                .build();
    }

    private static ConditionCheck check(WriteRequest.Check check, Shape shape) {
        ExpressionWriter expressions = new ExpressionWriter();
        String condition = expressions.condition(check.options().condition());
        if (condition == null) {
            // A check has to have one, be it true of every item.
            condition =
                    expressions.condition(always(Path.of(shape.key().partition().name())));
        }
        return ConditionCheck.builder()
                .tableName(check.table())
                .key(KeyNames.judged(shape.key(), check.key()))
                .conditionExpression(condition)
                .expressionAttributeNames(WireExpressions.names(expressions, check))
                .expressionAttributeValues(expressions.values())
                .returnValuesOnConditionCheckFailure(WireExpressions.onFailure(check))
                .build();
    }

    private static Condition always(Path path) {
        return new Condition.Or(List.of(new Condition.Exists(path), new Condition.NotExists(path)));
    }
}
