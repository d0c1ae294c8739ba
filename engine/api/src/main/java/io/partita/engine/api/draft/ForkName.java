package io.partita.engine.api.draft;

import io.partita.engine.api.error.StoreException;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name of a fork, {@code table$draft.number}. No other table can have such a name, and no list shows it.
 *
 * @param table gives the fork its rights and its prefix: the table that it stems from, or the first name of a new table
 * @param draft 32 random hexadecimal digits, which only the transaction knows
 */
public record ForkName(String table, String draft, int number) {
    private static final Pattern DRAFT = Pattern.compile("[0-9a-f]{32}");
    private static final Pattern SUFFIX = Pattern.compile("\\$(" + DRAFT + ")\\.(0|[1-9]\\d{0,8})");

    /** Each layer of a store asks for each row. Threads may race for a slot, because its content is immutable. */
    private static final @Nullable Parsed[] RECENT = new Parsed[16];

    private record Parsed(String name, @Nullable ForkName fork) {}

    /** Returns null for the name of any other table. */
    public static @Nullable ForkName parse(String name) {
        int end = name.indexOf('$');
        if (end <= 0) {
            return null;
        }
        int slot = name.hashCode() & (RECENT.length - 1);
        Parsed known = RECENT[slot];
        if (known == null || !known.name.equals(name)) {
            Matcher suffix = SUFFIX.matcher(name).region(end, name.length());
            known = new Parsed(
                    name,
                    suffix.matches()
                            ? new ForkName(name.substring(0, end), suffix.group(1), Integer.parseInt(suffix.group(2)))
                            : null);
            RECENT[slot] = known;
        }
        return known.fork;
    }

    public static boolean isFork(String name) {
        return parse(name) != null;
    }

    /** The table in the name of a fork. Any other name stays as it is. */
    public static String tableOf(String name) {
        ForkName fork = parse(name);
        return fork == null ? name : fork.table;
    }

    public static String draftOf(UUID random) {
        return random.toString().replace("-", "");
    }

    static void checkDraft(String draft) {
        if (!DRAFT.matcher(draft).matches()) {
            throw StoreException.validation("The id of a draft has 32 hexadecimal digits");
        }
    }

    public String text() {
        return table + '$' + draft + '.' + number;
    }
}
