package io.partita.engine.api.request;

import io.partita.engine.api.table.DatabaseHome;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Names a request, so that the store knows it again for 10 minutes after it was done.
 *
 * @param text from 1 to {@link #MAX_LENGTH} characters, which the client chooses
 * @param variant what else the client asked for: a request with the same token has to be the same in this, too
 */
public record RequestToken(String text, String variant) {
    public static final int MAX_LENGTH = 36;

    private static final String UNIQUE_PREFIX = "sql:";

    /** Of a request that asks for nothing but the writes. */
    public RequestToken(String text) {
        this(text, "");
    }

    /**
     * A token that its maker gives to one request only. Partita's engine knows the request by this text alone, so a client that has never
     * seen the writes can {@linkplain io.partita.engine.api.ItemStore#settle settle} it.
     */
    public static RequestToken unique(UUID random) {
        return new RequestToken(UNIQUE_PREFIX + random.toString().replace("-", ""));
    }

    public boolean isUnique() {
        return text.length() == MAX_LENGTH && text.startsWith(UNIQUE_PREFIX);
    }

    /** Returns a token that lives in the home of a database, for a random text. One that is unique stays, because its maker may settle it. */
    public static String near(DatabaseHome home, String random) {
        return home.position() < 0 || new RequestToken(random).isUnique()
                ? random
                : home.steer(unique(UUID.nameUUIDFromBytes(random.getBytes(StandardCharsets.UTF_8)))
                        .text());
    }
}
