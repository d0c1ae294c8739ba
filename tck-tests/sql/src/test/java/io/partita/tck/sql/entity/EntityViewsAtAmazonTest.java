package io.partita.tck.sql.entity;

import io.partita.engine.remote.doctored.AmazonImitation;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** The same with public operations only, under a prefix. */
@Tag("extended")
class EntityViewsAtAmazonTest extends EntityViewsTest {
    private final AmazonImitation amazon = new AmazonImitation(table -> true, false);

    @Override
    String database() {
        return "jdbc:partita://" + amazon.address() + "?tablePrefix=shop_&";
    }

    @AfterEach
    @Override
    void close() throws Exception {
        super.close();
        amazon.close();
    }
}
