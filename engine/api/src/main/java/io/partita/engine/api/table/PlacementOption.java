package io.partita.engine.api.table;

import java.util.Locale;
import java.util.stream.Stream;

/** The table option that says whether a cluster keeps a table in one replica set. */
public enum PlacementOption {
    AUTO,
    COLOCATED,
    SPREAD;

    public static final String NAME = "placement";
    public static final String TAG = "partita.placement";

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static PlacementOption of(TableDefinition table) {
        String given = table.tags().get(TAG);
        return Stream.of(values())
                .filter(each -> each.text().equals(given))
                .findFirst()
                .orElse(AUTO);
    }
}
