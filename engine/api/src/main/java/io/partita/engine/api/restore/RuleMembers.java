package io.partita.engine.api.restore;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.scope.TablePrefix;
import io.partita.engine.api.table.TableSchema;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Adds members to the rules of a schema record. Drivers that do not know a member pass over it. */
final class RuleMembers {
    private static final AttributeValue NONE = AttributeValue.of(List.<AttributeValue>of());

    /** The members that every driver expects of rules that are not empty. */
    private static final Map<String, AttributeValue> REQUIRED = Map.of(
            "version",
            AttributeValue.of(1),
            "lastId",
            AttributeValue.of(0),
            "constraints",
            NONE,
            "packed",
            NONE,
            "stamped",
            NONE,
            "sequences",
            NONE,
            "referrers",
            NONE);

    private RuleMembers() {}

    static TableSchema with(TableSchema schema, String name, Map<String, AttributeValue> member) {
        Map<String, AttributeValue> rules = new HashMap<>(schema.rules().isEmpty() ? REQUIRED : schema.rules());
        rules.put(name, AttributeValue.of(member));
        return schema.withRules(rules);
    }

    /** The prefix that the names in a schema lack; empty if they are whole. */
    static String prefix(TableSchema schema) {
        return schema.options().getOrDefault(TablePrefix.OPTION, "");
    }
}
