package io.partita.tck.sql.entity;

import io.partita.engine.remote.doctored.AmazonImitation;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** The same with public operations only. */
@Tag("extended")
class TypedColumnsAtAmazonTest extends TypedColumnsTest {
    private final AmazonImitation amazon = new AmazonImitation(table -> true, false);

    @Override
    String database() {
        return amazon.url() + "&";
    }

    @AfterEach
    @Override
    void close() throws Exception {
        super.close();
        amazon.close();
    }
}
