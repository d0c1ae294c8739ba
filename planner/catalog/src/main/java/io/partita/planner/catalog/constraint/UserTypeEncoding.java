package io.partita.planner.catalog.constraint;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.type.Domain;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.UserType;

/** An enum or a domain as a document: an item of the table of types, or a part of a schema record. */
public final class UserTypeEncoding {
    private UserTypeEncoding() {}

    public static AttributeValue encode(UserType type) {
        RulesEncoding.Members members = new RulesEncoding.Members().put("name", type.name());
        if (type instanceof Domain domain) {
            members.put("base", domain.base())
                    .put("alias", domain.alias())
                    .put("required", domain.isRequired())
                    .put("default", domain.byDefault())
                    .putMap("checks", domain.checks(), AttributeValue::of);
        } else {
            members.put("labels", ((EnumType) type).labels());
        }
        return AttributeValue.of(members.entries);
    }

    /**
     * The type that a document describes.
     *
     * @throws IllegalArgumentException if it is damaged
     */
    public static UserType decode(StoredMap map) {
        return map.has("labels")
                ? new EnumType(map.text("name"), map.texts("labels"))
                : new Domain(
                        map.text("name"),
                        map.text("base"),
                        RulesEncoding.optional(map, "alias"),
                        map.flag("required"),
                        RulesEncoding.optional(map, "default"),
                        RulesEncoding.map(map, "checks", StoredMap::text));
    }
}
