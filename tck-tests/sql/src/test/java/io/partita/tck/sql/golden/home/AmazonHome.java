package io.partita.tck.sql.golden.home;

import io.partita.engine.remote.doctored.AmazonImitation;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** An imitation of Amazon DynamoDB. Its reads do not lag, because the files expect to read their writes. */
public final class AmazonHome implements Home {
    private @Nullable AmazonImitation amazon;

    @Override
    public String open() {
        AmazonImitation started = new AmazonImitation(table -> true, false);
        amazon = started;
        return started.url();
    }

    @Override
    public boolean hasEngineDefaults() {
        return false;
    }

    @Override
    public void close() {
        try {
            if (amazon != null) {
                amazon.close();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public boolean hasSameCosts() {
        return false;
    }
}
