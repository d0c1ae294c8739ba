package io.partita.planner.binder.definition.sketch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.catalog.testing.Bench;
import io.partita.planner.values.session.Execution.Warning;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tables whose tags do not record how their names were written. */
class DefinedNamesTest {
    private static final Identifier LOWER = new Identifier("shops", false, Position.NONE);

    private final Bench bench = new Bench();
    private final List<Warning> warnings = new ArrayList<>();
    private final DefinedNames names = new DefinedNames(bench.catalog(), warnings::add);

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void aTableOfTheProtocolHasOnlyItsExactName() {
        bench.store().createTable(TableDefinition.of("Shops", Bench.KEY));

        assertThat(names.colliding(LOWER)).isNull();
        assertThat(names.target(LOWER, true)).isNull();
        assertThatThrownBy(() -> names.target(LOWER, false)).hasMessageContaining("write \"Shops\"");
    }

    @Test
    void aTableOfAnOlderDriverIsFoundUnlessTheStatementAllowsItsAbsence() {
        List<ColumnDefinition> columns = List.of(new ColumnDefinition("p", AttributeType.S, "STRING"));
        bench.store().createTable(new TableDefinition("Shops", Bench.KEY, columns, List.of(), Map.of()));

        assertThat(bench.catalog().table("Shops").isSqlTable()).isFalse();
        assertThat(names.colliding(LOWER)).isNotNull();
        assertThat(names.target(LOWER, false)).isNotNull();
        assertThat(names.target(LOWER, true)).isNull();
        assertThat(warnings).extracting(Warning::sqlState).containsExactly(Warning.OTHER_CASE);
    }
}
