package io.partita.engine.remote.item;

import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.remote.expression.ExpressionWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ReturnValuesOnConditionCheckFailure;

/**
 * The expressions of a write and their placeholders, which are the same inside and outside a transaction. Each kind of
 * request copies them itself, because the SDK's builders share no interface.
 */
record WireExpressions(
        @Nullable String update,
        @Nullable String condition,
        @Nullable Map<String, String> names,
        @Nullable Map<String, AttributeValue> values,
        @Nullable ReturnValuesOnConditionCheckFailure onFailure) {
    static WireExpressions of(WriteRequest write) {
        ExpressionWriter writer = new ExpressionWriter();
        String update = write instanceof WriteRequest.UpdateItem item ? writer.update(item.update()) : null;
        String condition = writer.condition(write.options().condition());
        return new WireExpressions(update, condition, names(writer, write), writer.values(), onFailure(write));
    }

    /** The placeholders of the expressions, and the schema version that the write requires of a Partita server. */
    static @Nullable Map<String, String> names(ExpressionWriter writer, WriteRequest write) {
        Map<String, String> placeholders = writer.names();
        if (write.options().schemaVersion() == 0) {
            return placeholders;
        }
        Map<String, String> names = placeholders == null ? new LinkedHashMap<>() : new LinkedHashMap<>(placeholders);
        names.put(
                WriteOptions.SCHEMA_VERSION_NAME, Long.toString(write.options().schemaVersion()));
        return names;
    }

    static @Nullable ReturnValuesOnConditionCheckFailure onFailure(WriteRequest write) {
        return write.options().returnItemOnFailure() ? ReturnValuesOnConditionCheckFailure.ALL_OLD : null;
    }
}
