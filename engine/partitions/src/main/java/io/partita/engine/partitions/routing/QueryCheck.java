package io.partita.engine.partitions.routing;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.validation.KeyValidation;
import java.util.List;

/** Whether a key condition fits the key that is queried; the texts are those of the service. */
final class QueryCheck {
    private QueryCheck() {}

    /** @throws StoreException VALIDATION if the condition asks for something that this key cannot have */
    static void check(ReadTarget target, KeyCondition condition) {
        KeySchema schema = target.keyspace().key();
        int given = 1 + condition.further().size();
        if (given < schema.partitions().size()) {
            throw StoreException.validation("Query condition missed key schema element: "
                    + schema.partitions().get(given).name());
        } else if (given > schema.attributes().size()) {
            throw StoreException.validation("Query key condition not supported");
        }
        for (int i = 0; i < given; i++) {
            KeyAttribute part = schema.attributes().get(i);
            AttributeValue value =
                    i == 0 ? condition.partition() : condition.further().get(i - 1);
            checkType(part, value);
            if (!target.takesAnyKeys()) {
                KeyValidation.check(new KeySchema(part, null), PrimaryKey.of(value));
            }
        }
        KeyCondition.SortCondition sort = condition.sort();
        if (sort == null) {
            return;
        }
        KeyAttribute attribute = schema.attribute(given);
        if (attribute == null) {
            throw StoreException.validation("Query key condition not supported");
        }
        for (AttributeValue value : values(sort)) {
            checkType(attribute, value);
        }
        if (sort instanceof KeyCondition.BeginsWith && attribute.type() == AttributeType.N) {
            throw StoreException.validation("Invalid KeyConditionExpression: Incorrect operand type for operator or"
                    + " function; operator or function: begins_with, operand type: N");
        }
    }

    /** @throws StoreException VALIDATION if the key has no order, or the bounds do not fit it */
    static void check(ReadTarget target, OrderedRange range) {
        if (!target.key().ordered()) {
            throw StoreException.validation("The key is not ordered, so no range of " + target.keyspaceName()
                    + " can be read; scan it, or make it ordered");
        }
        check(target.keyspace().attributes(), range.from().values());
        check(target.keyspace().attributes(), range.to().values());
    }

    private static void check(List<KeyAttribute> attributes, List<AttributeValue> bound) {
        if (bound.size() > attributes.size()) {
            throw StoreException.validation(
                    "A bound has " + bound.size() + " values, and the key has only " + attributes.size());
        }
        for (int i = 0; i < bound.size(); i++) {
            if (bound.get(i).type() != AttributeType.NULL) {
                checkType(attributes.get(i), bound.get(i));
            }
        }
    }

    private static void checkType(KeyAttribute attribute, AttributeValue value) {
        if (value.type() != attribute.type()) {
            throw StoreException.validation("One or more parameter values were invalid: "
                    + "Condition parameter type does not match schema type");
        }
    }

    private static List<AttributeValue> values(KeyCondition.SortCondition sort) {
        if (sort instanceof KeyCondition.Compare compare) {
            return List.of(compare.value());
        } else if (sort instanceof KeyCondition.Between between) {
            return List.of(between.low(), between.high());
        } else if (sort instanceof KeyCondition.BeginsWith beginsWith) {
            return List.of(beginsWith.prefix());
        }
        throw new IllegalStateException("a sort condition without a meaning: " + sort);
    }
}
