package io.partita.planner.catalog.constraint;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Words of a table's definition that change no result. Tools compare the catalog with their model, and drop what differs, so the catalog reports them.
 *
 * @param aliases by column, the declared type for which another one stands in
 * @param orders by index, the direction of each part as SQL text; empty for the default
 * @param methods by index, the method of each one that is not built
 * @param comments by constraint
 * @param included by index, the columns after INCLUDE. The index holds all columns anyway, but is dropped with one of these
 * @param unvalidated the constraints that are NOT VALID, which a change of a column does not check
 * @param owners by sequence, the column with which it is dropped
 * @param idle by index, the declaration of each one that is not built. Older releases have kept only its columns
 * @param defaultTypes by column, the enum or domain that its default has a constant of, if the column has another type
 */
public record CatalogNotes(
        Map<String, String> aliases,
        Map<String, List<String>> orders,
        Map<String, String> methods,
        Map<String, String> comments,
        Map<String, List<String>> included,
        Set<String> unvalidated,
        Map<String, String> owners,
        Map<String, IdleIndex> idle,
        Map<String, String> defaultTypes) {
    public static final CatalogNotes NONE =
            new CatalogNotes(Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Set.of(), Map.of(), Map.of(), Map.of());

    public CatalogNotes {
        aliases = Map.copyOf(aliases);
        orders = Map.copyOf(orders);
        methods = Map.copyOf(methods);
        comments = Map.copyOf(comments);
        included = Map.copyOf(included);
        unvalidated = Set.copyOf(unvalidated);
        owners = Map.copyOf(owners);
        idle = Map.copyOf(idle);
        defaultTypes = Map.copyOf(defaultTypes);
    }

    /** Returns the direction of a part of an index. */
    public String order(String index, int place) {
        List<String> all = orders.getOrDefault(index, List.of());
        return place < all.size() ? all.get(place) : "";
    }

    /** Returns the parts of an index with their directions, in parentheses. */
    public String partList(String index, List<String> parts) {
        return IntStream.range(0, parts.size())
                .mapToObj(place -> (parts.get(place) + " " + order(index, place)).strip())
                .collect(Collectors.joining(", ", "(", ")"));
    }
}
