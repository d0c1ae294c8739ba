package io.partita.engine.server.call;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.ConditionKey;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An access that returns the whole item as it was. */
record ShownItem(Access access) implements Access {
    @Override
    public Action action() {
        return access.action();
    }

    @Override
    public String resource() {
        return access.resource();
    }

    @Override
    public @Nullable Collection<Map<String, AttributeValue>> items() {
        return access.items();
    }

    @Override
    public @Nullable List<String> values(ConditionKey key) {
        return key == ConditionKey.RETURN_VALUES ? List.of("ALL_OLD") : access.values(key);
    }
}
