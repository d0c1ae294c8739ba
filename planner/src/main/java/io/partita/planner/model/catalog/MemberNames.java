package io.partita.planner.model.catalog;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The names that a sample shows within maps, as a tree. The elements of all lists at a path share the node of that path. Immutable. */
public final class MemberNames {
    static final MemberNames NONE = new MemberNames();

    /** A map with more names than this has data as its names. */
    private static final int MOST_OF_MAP = 200;

    private static final int MOST_OF_TABLE = 2_000;

    private final Map<String, MemberNames> members = new HashMap<>(0);
    private boolean isIncomplete;

    private MemberNames() {}

    static MemberNames of(List<Item> items) {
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
        if (value instanceof AttributeValue.ListValue list) {
            for (AttributeValue element : list.elements()) {
                left = add(element, left);
            }
        }
        return value instanceof AttributeValue.MapValue map ? add(map.entries(), left) : left;
    }

    public MemberNames within(String name) {
        return members.getOrDefault(name, NONE);
    }

    /** Returns the names in order, or none if there were too many to keep. */
    public List<String> names() {
        return isIncomplete ? List.of() : members.keySet().stream().sorted().toList();
    }
}
