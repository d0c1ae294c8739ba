package io.partita.engine.api.item;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** An item whose values lie in an array, at the places that a shape gives their names. */
public final class ShapedItem implements Item {
    private final ItemShape shape;
    private final @Nullable AttributeValue[] values;
    private int sizeBytes;

    /** @param values null for an attribute that the item lacks; not copied, and not to be changed any more */
    public ShapedItem(ItemShape shape, @Nullable AttributeValue[] values) {
        this.shape = shape;
        this.values = values;
    }

    public ItemShape shape() {
        return shape;
    }

    /** The same item with another value of one attribute, or without it for null. The shape must have the name or room for it. */
    public ShapedItem with(String name, @Nullable AttributeValue value) {
        ItemShape wider = shape.placeOf(name) < 0 ? shape.with(name) : shape;
        @Nullable AttributeValue[] changed = Arrays.copyOf(values, wider.size());
        changed[wider.placeOf(name)] = value;
        return new ShapedItem(wider, changed);
    }

    /** The array itself. */
    public @Nullable AttributeValue[] values() {
        return values;
    }

    @Override
    public @Nullable AttributeValue get(String name) {
        int place = shape.placeOf(name);
        return place < 0 ? null : values[place];
    }

    @Override
    public ShapedItem select(ItemShape wanted) {
        return wanted == shape ? this : wanted.read(this);
    }

    @Override
    public Map<String, AttributeValue> attributes() {
        return new AttributeView();
    }

    @Override
    public int sizeBytes() {
        // A benign race: every thread computes the same number.
        int size = sizeBytes;
        if (size == 0) {
            size = measure();
            sizeBytes = size;
        }
        return size;
    }

    private int measure() {
        int size = 0;
        for (int place = 0; place < values.length; place++) {
            size += values[place] == null ? 0 : shape.nameBytes(place) + ItemSize.of(values[place]);
        }
        return size;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Item that && attributes().equals(that.attributes());
    }

    @Override
    public int hashCode() {
        return attributes().hashCode();
    }

    @Override
    public String toString() {
        return attributes().toString();
    }

    final class AttributeView extends AbstractMap<String, AttributeValue> {
        ShapedItem item() {
            return ShapedItem.this;
        }

        @Override
        public @Nullable AttributeValue get(Object name) {
            return name instanceof String text ? ShapedItem.this.get(text) : null;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return (other instanceof AttributeView that && that.item().shape == shape)
                    ? Arrays.equals(values, that.item().values)
                    : super.equals(other);
        }

        @Override
        public int hashCode() {
            return super.hashCode();
        }

        @Override
        public boolean containsKey(Object name) {
            return get(name) != null;
        }

        @Override
        public int size() {
            int size = 0;
            for (AttributeValue value : values) {
                size += value == null ? 0 : 1;
            }
            return size;
        }

        @Override
        public void forEach(BiConsumer<? super String, ? super AttributeValue> action) {
            for (int place = 0; place < values.length; place++) {
                if (values[place] != null) {
                    action.accept(shape.name(place), values[place]);
                }
            }
        }

        /** Items that have all attributes of their shape return the same set, which a caller then has to check only once. */
        @Override
        public Set<String> keySet() {
            return size() == values.length ? shape.names() : super.keySet();
        }

        @Override
        public Set<Entry<String, AttributeValue>> entrySet() {
            return new AbstractSet<>() {
                @Override
                public Iterator<Entry<String, AttributeValue>> iterator() {
                    return new AttributeIterator();
                }

                @Override
                public int size() {
                    return AttributeView.this.size();
                }
            };
        }
    }

    private final class AttributeIterator implements Iterator<Map.Entry<String, AttributeValue>> {
        private int place;

        @Override
        public boolean hasNext() {
            while (place < values.length && values[place] == null) {
                place++;
            }
            return place < values.length;
        }

        @Override
        public Map.Entry<String, AttributeValue> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            return Map.entry(shape.name(place), values[place++]);
        }
    }
}
