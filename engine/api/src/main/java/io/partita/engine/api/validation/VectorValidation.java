package io.partita.engine.api.validation;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.Vectors;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.VectorIndex;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The limits of vector indexes, and whether an item fits them. Every refusal is a {@link StoreException} with the code VALIDATION. */
public final class VectorValidation {

    public static final int MAX_INDEXES = 5;
    public static final int MAX_DIMENSIONS = 4_096;
    public static final int MAX_FILTERS = 18;

    private static final String INVALID = "One or more parameter values were invalid: ";

    private VectorValidation() {}

    /** Checks the vector indexes of a table, apart from their names. */
    public static void check(TableDefinition table) {
        List<VectorIndex> indexes = table.vectorIndexes();
        if (indexes.size() > MAX_INDEXES) {
            throw invalid("VectorIndex count exceeds the per-table limit of " + MAX_INDEXES);
        } else if (!indexes.isEmpty() && table.settings().throughput() != null) {
            throw invalid("Vector indexes are only supported for PAY_PER_REQUEST tables");
        }
        Set<String> scalars =
                table.definedAttributes().stream().map(KeyAttribute::name).collect(Collectors.toSet());
        Map<String, Integer> dimensions = new HashMap<>();
        for (VectorIndex index : indexes) {
            if (index.dimensions() < 1 || index.dimensions() > MAX_DIMENSIONS) {
                throw invalid("Dimensions must be between 1 and " + MAX_DIMENSIONS + ", and is " + index.dimensions()
                        + of(index));
            } else if (index.filters().size() > MAX_FILTERS) {
                throw invalid("SearchSchema has at most " + MAX_FILTERS + " INLINE_FILTER elements" + of(index));
            } else if (scalars.contains(index.attribute())) {
                throw conflict(index.attribute());
            } else if (index.attributes().stream().distinct().count()
                    < index.attributes().size()) {
                throw invalid("SearchSchema names an attribute twice" + of(index));
            } else if (dimensions.computeIfAbsent(index.attribute(), first -> index.dimensions())
                    != index.dimensions()) {
                throw invalid("All vector indexes of the attribute " + index.attribute()
                        + " must have the same Dimensions" + of(index));
            }
        }
    }

    /** The refusal of a vector that is also defined as a string, a number or a binary. */
    public static StoreException conflict(String attribute) {
        return invalid("Conflicting attribute definition for '" + attribute
                + "'; a vector is neither a key nor in AttributeDefinitions");
    }

    /** Checks the attributes that an update has written. The others may be older than an index, which then leaves the item out. */
    public static void checkUpdated(TableDefinition table, Item item, Update update) {
        check(
                table,
                item,
                name -> update.actions().stream()
                        .anyMatch(action -> action.path().attribute().equals(name)));
    }

    /** Checks some attributes of an item, which may lack any. */
    static void check(TableDefinition table, Item item, Predicate<String> isWritten) {
        for (VectorIndex index : table.vectorIndexes()) {
            AttributeValue vector = isWritten.test(index.attribute()) ? item.get(index.attribute()) : null;
            if (!ItemValidation.isAbsent(table, vector)) {
                checkVector(index, vector);
            }
            for (KeyAttribute attribute : index.searchSchema()) {
                AttributeValue value = isWritten.test(attribute.name()) ? item.get(attribute.name()) : null;
                if (!ItemValidation.isAbsent(table, value) && value.type() != attribute.type()) {
                    throw invalid("Attribute '" + attribute.name() + "' type mismatch. Expected: " + attribute.type()
                            + ", Actual: " + value.type() + of(index));
                }
            }
        }
    }

    private static void checkVector(VectorIndex index, AttributeValue value) {
        String name = index.attribute();
        if (!(value instanceof AttributeValue.ListValue list)) {
            throw invalid("Invalid type for parameter " + name + ", Expected: L, Actual: " + value.type() + of(index));
        } else if (list.elements().size() != index.dimensions()) {
            throw invalid("Invalid size for parameter " + name + ", Expected: " + index.dimensions() + ", Actual: "
                    + list.elements().size() + of(index));
        } else if (Vectors.floats(list) != null) {
            return;
        }
        for (int i = 0; i < index.dimensions(); i++) {
            AttributeValue element = list.elements().get(i);
            if (!(element instanceof AttributeValue.NumberValue number)) {
                throw invalid("Invalid type for parameter " + name + "[" + i
                        + "], Expected: 32-bit floating point number, Actual: " + element.type() + of(index));
            } else if (Float.isInfinite(Vectors.nearest(number.value()))) {
                throw invalid("The value of parameter " + name + "[" + i
                        + "] is outside valid range [-3.4028235E38, 3.4028235E38]" + of(index));
            }
        }
    }

    private static String of(VectorIndex index) {
        return ". IndexName: " + index.name();
    }

    private static StoreException invalid(String cause) {
        return StoreException.validation(INVALID + cause);
    }
}
