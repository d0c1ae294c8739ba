package io.partita.engine.server.item.transaction;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.validation.ItemValidation;
import io.partita.engine.server.item.request.ExpressionParameters;
import io.partita.engine.server.item.request.ItemMembers;
import io.partita.engine.server.item.request.Keys;
import io.partita.engine.server.item.request.Writes;
import io.partita.engine.server.item.transaction.TransactWriteMembers.Asked;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An entry of TransactWriteItems, as far as it can be understood without its table.
 *
 * @param request as that which does the same alone
 * @param item the item of a put, or the key
 * @param update what an update does, or null
 */
public record TransactedWrite(
        TransactAction action,
        Parameters request,
        Map<String, AttributeValue> item,
        ExpressionParameters expressions,
        @Nullable Update update,
        @Nullable Condition condition) {

    /**
     * What is asked for.
     *
     * @throws io.partita.engine.server.error.ServiceException VALIDATION if an expression is none
     * @throws io.partita.engine.api.error.StoreException VALIDATION if the item is too deep
     */
    static TransactedWrite of(Asked asked) {
        TransactAction action = asked.action();
        Parameters request = asked.parameters();
        boolean isUpdate = action == TransactAction.UPDATE;
        List<Member<String>> texts =
                isUpdate ? List.of(ItemMembers.UPDATE, ItemMembers.CONDITION) : List.of(ItemMembers.CONDITION);
        ExpressionParameters expressions = ExpressionParameters.ofTransactedWrite(request, texts);
        Map<String, AttributeValue> item = request.require(action.item()).checked();
        Update update = isUpdate ? expressions.update() : null;
        Condition condition = expressions.condition();
        expressions.finish();
        if (action == TransactAction.PUT) {
            ItemValidation.checkDocument(Item.of(item));
        }
        return new TransactedWrite(action, request, item, expressions, update, condition);
    }

    String tableName() {
        return request.require(ItemMembers.TABLE_NAME);
    }

    boolean showsItemOnFailure() {
        return Writes.showsItemOnFailure(request);
    }

    /** What is asked of the store. What is wrong with the key is for the store to say, beside what is wrong with other entries. */
    WriteRequest on(TableDefinition table) {
        WriteOptions options = Writes.options(request, condition);
        if (action == TransactAction.PUT) {
            return new WriteRequest.Put(table.name(), Item.of(item), options);
        }
        PrimaryKey key = Keys.judged(table.key(), item);
        if (update != null) {
            return new WriteRequest.UpdateItem(table.name(), key, update, options);
        }
        return action == TransactAction.DELETE
                ? new WriteRequest.Delete(table.name(), key, options)
                : new WriteRequest.Check(table.name(), key, options);
    }
}
