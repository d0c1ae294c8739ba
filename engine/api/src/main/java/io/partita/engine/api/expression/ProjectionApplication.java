package io.partita.engine.api.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Takes the parts of items that paths lead to. */
final class ProjectionApplication {
    private static final @Nullable KnownShape[] SHAPES = new KnownShape[256];

    private record KnownShape(List<Path> paths, ItemShape shape) {
        /** Both lists have only top-level paths, so their names decide. */
        boolean isOf(List<Path> others) {
            boolean isSame = others.size() == paths.size();
            for (int i = 0; isSame && i < paths.size(); i++) {
                isSame = paths.get(i).attribute().equals(others.get(i).attribute());
            }
            return isSame;
        }
    }

    private ProjectionApplication() {}

    static Item apply(List<Path> paths, Item item) {
        Map<String, AttributeValue> parts = new LinkedHashMap<>(paths.size() * 2);
        if (areTopLevel(paths)) {
            for (Path path : paths) {
                put(parts, path.attribute(), item.get(path.attribute()));
            }
        } else {
            PathTree<Path> tree = new PathTree<>();
            paths.forEach(path -> tree.cover(path, path));
            tree.names().forEach((name, node) -> put(parts, name, part(node, item.get(name))));
        }
        return Item.of(parts);
    }

    private static boolean areTopLevel(List<Path> paths) {
        for (Path path : paths) {
            if (!path.isTopLevel()) {
                return false;
            }
        }
        return true;
    }

    private static void put(Map<String, AttributeValue> parts, String name, @Nullable AttributeValue part) {
        if (part != null) {
            parts.put(name, part);
        }
    }

    private static @Nullable AttributeValue part(PathTree<Path> node, @Nullable AttributeValue value) {
        if (node.end() != null) {
            return value;
        } else if (value instanceof MapValue map) {
            Map<String, AttributeValue> parts = new LinkedHashMap<>();
            node.names()
                    .forEach((name, child) ->
                            put(parts, name, part(child, map.entries().get(name))));
            return parts.isEmpty() ? null : AttributeValue.of(parts);
        } else if (value instanceof ListValue list) {
            return part(node, list.elements());
        }
        return null;
    }

    private static @Nullable AttributeValue part(PathTree<Path> node, List<AttributeValue> elements) {
        List<AttributeValue> parts = new ArrayList<>();
        node.indexes().headMap(elements.size()).forEach((index, child) -> {
            AttributeValue part = part(child, elements.get(index));
            if (part != null) {
                parts.add(part);
            }
        });
        return parts.isEmpty() ? null : AttributeValue.of(parts);
    }

    /**
     * The shape of some paths, or null if they are nested or too many. Most requests repeat a projection, so its shape is kept until
     * others take both of its slots.
     */
    static @Nullable ItemShape shape(List<Path> paths) {
        if (paths.size() > ItemShape.MAX_NAMES) {
            return null;
        }
        int hash = 0;
        for (int i = 0; i < paths.size(); i++) {
            Path path = paths.get(i);
            if (!path.isTopLevel()) {
                return null;
            }
            hash = 31 * hash + path.attribute().hashCode();
        }
        int slot = (hash ^ (hash >>> 16)) & (SHAPES.length - 1);
        KnownShape first = SHAPES[slot];
        if (first != null && first.isOf(paths)) {
            return first.shape;
        }
        KnownShape second = SHAPES[slot ^ 1];
        if (second != null && second.isOf(paths)) {
            return second.shape;
        }
        ItemShape shape =
                new ItemShape(paths.stream().map(Path::attribute).distinct().toList());
        if (first != null) {
            SHAPES[slot ^ 1] = first;
        }
        SHAPES[slot] = new KnownShape(paths, shape);
        return shape;
    }
}
