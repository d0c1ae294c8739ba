package io.partita.shell.source;

import java.util.List;

/**
 * The table into which a file is imported.
 *
 * @param table selects the items in a file of several tables
 * @param keys the key attributes that every record needs, because the table does not generate them
 */
public record Destination(String table, List<String> keys) {
    public Destination {
        keys = List.copyOf(keys);
    }
}
