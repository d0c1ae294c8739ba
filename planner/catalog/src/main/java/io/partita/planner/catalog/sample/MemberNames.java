package io.partita.planner.catalog.sample;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.nested.RangedValue;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The names and types that a sample shows within documents, as a tree. The elements of all lists and sets at a path share one node. Immutable. */
public final class MemberNames {
    public static final MemberNames NONE = new MemberNames();

    /** A map with more names than this has data as its names. */
    private static final int MOST_OF_MAP = 200;

    private static final int MOST_OF_TABLE = 2_000;

    private final Map<String, MemberNames> members = new HashMap<>(0);
    private final Set<AttributeType> types = EnumSet.noneOf(AttributeType.class);
    private @Nullable MemberNames elements;
    private boolean isIncomplete;

    private MemberNames() {}

    public static MemberNames of(List<Item> items) {
        MemberNames root = new MemberNames();
        int room = MOST_OF_TABLE;
        for (Item item : items) {
            room = root.add(item.attributes(), room);
        }
        return root;
    }

    /** Returns for how many more names there is room. */
    private int add(Map<String, AttributeValue> entries, int room) {
        int left = room;
        for (Map.Entry<String, AttributeValue> entry : entries.entrySet()) {
            MemberNames member = members.get(entry.getKey());
            if (member == null && (left == 0 || members.size() == MOST_OF_MAP)) {
                isIncomplete = true;
                continue;
            } else if (member == null) {
                member = new MemberNames();
                members.put(entry.getKey(), member);
                left--;
            }
            left = member.add(entry.getValue(), left);
        }
        return left;
    }

    private int add(AttributeValue value, int room) {
        int left = room;
        if (value.type() != AttributeType.NULL) {
            types.add(value.type());
        }
        if (RangedValue.isCollection(value)) {
            elements = Objects.requireNonNullElseGet(elements, MemberNames::new);
            for (AttributeValue element : Spread.elements(value)) {
                left = elements.add(element, left);
            }
        }
        return value instanceof AttributeValue.MapValue map ? add(map.entries(), left) : left;
    }

    public MemberNames within(String name) {
        return members.getOrDefault(name, NONE);
    }

    public MemberNames after(Path.Step step) {
        return step instanceof Path.Name member ? within(member.name()) : Objects.requireNonNullElse(elements, NONE);
    }

    /** The types of the values here, without NULL. */
    public Set<AttributeType> types() {
        return Collections.unmodifiableSet(types);
    }

    public Collection<MemberNames> members() {
        return Collections.unmodifiableCollection(members.values());
    }

    /** Whether both have the same names and types, so that a plan for one suits the other. */
    boolean isLike(MemberNames other) {
        return types.equals(other.types)
                && names().equals(other.names())
                && (elements == null
                        ? other.elements == null
                        : other.elements != null && elements.isLike(other.elements))
                && names().stream().allMatch(name -> within(name).isLike(other.within(name)));
    }

    /** Returns the names in order, or none if there were too many to keep. */
    public List<String> names() {
        return isIncomplete ? List.of() : members.keySet().stream().sorted().toList();
    }
}
