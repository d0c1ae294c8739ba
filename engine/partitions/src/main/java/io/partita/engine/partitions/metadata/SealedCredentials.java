package io.partita.engine.partitions.metadata;

import io.partita.engine.api.error.StoreException;
import java.util.Base64;

/**
 * The users and policies of a cluster. The engine has no key for them.
 *
 * @param version how often they have been stored
 * @param text the content of a credentials file, in Base64
 */
public record SealedCredentials(long version, String text) {
    /** Each node reads its own files. */
    public static final SealedCredentials NONE = new SealedCredentials(0, "");

    private static final int MOST_BYTES = 1_000_000;

    public boolean exist() {
        return version > 0;
    }

    public byte[] content() {
        return Base64.getDecoder().decode(text);
    }

    /**
     * Returns the version after this one.
     *
     * @throws StoreException VALIDATION if the content is too large */
    public SealedCredentials next(byte[] content) {
        if (content.length > MOST_BYTES) {
            throw StoreException.validation(
                    "The users and policies have " + content.length + " bytes, and a cluster keeps at most "
                            + MOST_BYTES + "; delete some users, sessions or policies");
        }
        return new SealedCredentials(version + 1, Base64.getEncoder().encodeToString(content));
    }

    @Override
    public String toString() {
        return "version " + version + " of the credentials";
    }
}
