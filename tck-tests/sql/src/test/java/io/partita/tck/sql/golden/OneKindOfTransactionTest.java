package io.partita.tck.sql.golden;

import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.MemoryHome;
import io.partita.tck.sql.golden.home.ServerHome;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The tests of isolation and locks again, with a {@link Prelude} in each transaction. */
@Tag("ci")
class OneKindOfTransactionTest {
    @Nested
    class AfterATemporaryTable extends Suites {
        AfterATemporaryTable() {
            super(Prelude.TEMPORARY_TABLE);
        }
    }

    @Nested
    class WithSpilledWrites extends Suites {
        WithSpilledWrites() {
            super(Prelude.SPILL);
        }
    }

    abstract static class Suites {
        private final Prelude prelude;

        Suites(Prelude prelude) {
            this.prelude = prelude;
        }

        @Nested
        class Writers extends WriteLocksTest.Writers {
            @Override
            Home home() {
                return new MemoryHome();
            }

            @Override
            Prelude prelude() {
                return prelude;
            }
        }

        @Nested
        class Reads extends OneStateTest.Reads {
            @Override
            Home home() {
                return new MemoryHome();
            }

            @Override
            Prelude prelude() {
                return prelude;
            }
        }

        @Nested
        @Tag("extended")
        class Races extends RacesTest.Races {
            @Override
            Home home() {
                return new MemoryHome();
            }

            @Override
            Prelude prelude() {
                return prelude;
            }
        }

        @Nested
        @Tag("extended")
        class WritersOnAServer extends WriteLocksTest.Writers {
            @Override
            Home home() {
                return new ServerHome();
            }

            @Override
            Prelude prelude() {
                return prelude;
            }
        }

        @Nested
        @Tag("extended")
        class ReadsOnAServer extends OneStateTest.Reads {
            @Override
            Home home() {
                return new ServerHome();
            }

            @Override
            Prelude prelude() {
                return prelude;
            }
        }

        @Nested
        @Tag("extended")
        class RacesOnAServer extends RacesTest.Races {
            @Override
            Home home() {
                return new ServerHome();
            }

            @Override
            Prelude prelude() {
                return prelude;
            }
        }

        @Nested
        @Tag("extended")
        class ExplicitLocks extends ExplicitLocksTest {

            @Override
            Prelude prelude() {
                return prelude;
            }
        }
    }
}
