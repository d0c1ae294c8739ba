package io.partita.planner.optimizer.compile;

import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.planner.catalog.RelationLookup;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.SqlTable;
import java.util.Optional;

/** Tells the statements that name SQL objects from those on document tables, whose names other programs spell exactly. */
final class SqlDefinitions {
    private SqlDefinitions() {}

    static boolean include(Statement statement, SqlCatalog catalog) {
        if (statement instanceof Statement.CreateTable create) {
            return create.columns().stream()
                    .noneMatch(column -> column.key().equals(Optional.of(Statement.KeyRole.PARTITION_KEY)));
        } else if (statement instanceof Statement.AlterTable alter) {
            return !isDocumentTable(alter.table(), catalog);
        } else if (statement instanceof Statement.CreateIndex create) {
            return !isDocumentTable(create.table(), catalog);
        }
        return statement instanceof Statement.CreateTableAs
                || statement instanceof Statement.OfMaterializedView
                || statement instanceof Statement.CreateView
                || statement instanceof Statement.RenameView
                || statement instanceof Statement.RenameIndex;
    }

    private static boolean isDocumentTable(Identifier name, SqlCatalog catalog) {
        return RelationLookup.find(name, catalog) instanceof SqlTable table && !table.isSqlTable();
    }
}
