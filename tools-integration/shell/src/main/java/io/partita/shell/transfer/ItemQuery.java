package io.partita.shell.transfer;

import io.partita.parser.StatementParser;
import io.partita.parser.SyntaxException;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation;
import io.partita.parser.syntax.Statement;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * A query for whole items. Its columns would leave out the attributes that the first rows lack.
 *
 * @param sql the query as SELECT VALUE
 * @param table the only table that it reads, or empty
 */
record ItemQuery(String sql, String table) {
    /** Finds one in a SELECT VALUE, and in a query for {@code *} of one document table. */
    static Optional<ItemQuery> of(String sql, Connection connection) throws SQLException {
        Statement statement;
        try {
            statement = StatementParser.parse(sql);
        } catch (SyntaxException leftToTheDriver) {
            return Optional.empty();
        }
        if (!(statement instanceof Statement.QueryStatement query
                && query.query().body() instanceof Query.Select select)) {
            return Optional.empty();
        }
        Relation.TableReference from = select.from().orElse(null) instanceof Relation.TableReference only ? only : null;
        String table = from == null ? "" : from.table().text();
        if (select.value().isPresent()) {
            return Optional.of(new ItemQuery(sql, table));
        } else if (from != null
                && select.items().size() == 1
                && select.items().get(0) instanceof Query.AllColumns star
                && query.query().orderBy().stream()
                        .noneMatch(item -> item.expression() instanceof Expression.NumberLiteral)
                && ConvertedValues.canStay(connection, table)
                && !isHidden(from, connection)) {
            return Optional.of(new ItemQuery(withValue(sql, star.position(), from), table));
        }
        return Optional.empty();
    }

    /** Whether an attribute has the name that would stand for the whole item. */
    private static boolean isHidden(Relation.TableReference from, Connection connection) throws SQLException {
        return TableKey.of(connection, from.table().text()).stream()
                .flatMap(key -> key.names().stream())
                .anyMatch(from.alias().orElse(from.table()).text()::equalsIgnoreCase);
    }

    private static String withValue(String sql, Position star, Relation.TableReference from) {
        Position name = from.alias().orElse(from.table()).position();
        String alias = sql.substring(name.offset(), name.offset() + name.length());
        return new StringBuilder(sql)
                .insert(
                        from.position().offset() + from.position().length(),
                        from.alias().isEmpty() ? " AS " + alias : "")
                .replace(star.offset(), star.offset() + star.length(), " VALUE " + alias + " ")
                .toString();
    }
}
