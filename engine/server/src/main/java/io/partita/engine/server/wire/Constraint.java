package io.partita.engine.server.wire;

import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.item.ItemSize;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * What must hold for the value of a member.
 *
 * @param text in the words of the service: {@code Member must have length less than or equal to 255}
 */
public record Constraint<T>(Predicate<? super T> holds, Predicate<? super T> holdsForDriver, String text) {
    /** The names of tables, indexes and backups have three characters. Partita's driver may use shorter ones, as it does embedded. */
    public static final Constraint<String> NAME_LENGTH = new Constraint<>(
            name -> name.length() >= 3, name -> !name.isEmpty(), minLength(3).text());

    /** The characters of the name of a table or index. */
    public static final Constraint<String> NAME_CHARACTERS =
            new Constraint<>(Constraint::isName, pattern("[a-zA-Z0-9_.-]+").text());

    /** The characters and the greatest length of the name of a table, or of the table of a fork. A gateway may hide that the driver asks. */
    public static final Constraint<String> TABLE_CHARACTERS = ofTable(NAME_CHARACTERS);

    public static final Constraint<String> TABLE_LENGTH = ofTable(maxLength(255));

    /** The name of an attribute in the definition of a table is measured in bytes. */
    public static final Constraint<String> ATTRIBUTE_BYTES = new Constraint<>(
            name -> ItemSize.utf8Length(name) <= 255, maxLength(255).text());

    /** One that is the same for every client. */
    public Constraint(Predicate<? super T> holds, String text) {
        this(holds, holds, text);
    }

    private static Constraint<String> ofTable(Constraint<String> plain) {
        return new Constraint<>(name -> plain.holds.test(ForkName.tableOf(name)), plain.text);
    }

    /** One of these words, in the order in which the service names them. */
    public static Constraint<String> oneOf(String... words) {
        Set<String> set = Set.of(words);
        return new Constraint<>(
                set::contains, "Member must satisfy enum value set: [" + String.join(", ", words) + "]");
    }

    /** A regular expression that matches the whole text. */
    public static Constraint<String> pattern(String expression) {
        Pattern pattern = Pattern.compile(expression);
        return new Constraint<>(
                text -> pattern.matcher(text).matches(),
                "Member must satisfy regular expression pattern: " + expression);
    }

    public static <T> Constraint<T> minLength(int length) {
        return new Constraint<>(
                value -> length(value) >= length, "Member must have length greater than or equal to " + length);
    }

    public static <T> Constraint<T> maxLength(int length) {
        return new Constraint<>(
                value -> length(value) <= length, "Member must have length less than or equal to " + length);
    }

    public static Constraint<Long> atLeast(long bound) {
        return new Constraint<>(value -> value >= bound, "Member must have value greater than or equal to " + bound);
    }

    public static Constraint<Long> atMost(long bound) {
        return new Constraint<>(value -> value <= bound, "Member must have value less than or equal to " + bound);
    }

    /** Of a list: what must hold for each of its elements. */
    public static <V> Constraint<List<V>> elements(List<Constraint<V>> constraints) {
        return new Constraint<>(
                list -> constraints.stream().allMatch(each -> list.stream().allMatch(each.holds)),
                "Member must satisfy constraint: " + texts(constraints));
    }

    /** Of a map: what must hold for each of its keys. */
    public static <V> Constraint<Map<String, V>> keys(List<Constraint<String>> constraints) {
        return new Constraint<>(
                map -> map.keySet().stream()
                        .allMatch(key -> constraints.stream().allMatch(each -> each.holds.test(key))),
                map -> map.keySet().stream()
                        .allMatch(key -> constraints.stream().allMatch(each -> each.holdsForDriver.test(key))),
                "Map keys must satisfy constraint: " + texts(constraints));
    }

    /** Of a map: what must hold for each of its values. */
    public static <V> Constraint<Map<String, V>> values(List<Constraint<V>> constraints) {
        return new Constraint<>(
                map -> map.values().stream()
                        .allMatch(value -> constraints.stream().allMatch(each -> each.holds.test(value))),
                "Map value must satisfy constraint: " + texts(constraints));
    }

    boolean holds(T value, boolean isOfDriver) {
        return isOfDriver ? holdsForDriver.test(value) : holds.test(value);
    }

    /** Every request has a name, and a matcher takes several times as long as this. */
    private static boolean isName(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c > 'z' || !(Character.isLetterOrDigit(c) || c == '_' || c == '.' || c == '-')) {
                return false;
            }
        }
        return !text.isEmpty();
    }

    private static <V> List<String> texts(List<Constraint<V>> constraints) {
        return constraints.stream().map(Constraint::text).toList();
    }

    private static int length(Object value) {
        if (value instanceof CharSequence text) {
            return text.length();
        } else if (value instanceof Collection<?> elements) {
            return elements.size();
        } else if (value instanceof Map<?, ?> entries) {
            return entries.size();
        }
        throw new IllegalArgumentException("no length: " + value.getClass());
    }
}
