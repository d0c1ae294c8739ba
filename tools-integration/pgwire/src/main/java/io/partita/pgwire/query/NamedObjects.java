package io.partita.pgwire.query;

import io.partita.pgwire.frame.WireError;
import io.partita.session.service.SessionLimits;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The prepared statements and the portals of a session. The empty name is replaced by its next use. Any thread may measure them. */
final class NamedObjects {
    private static final int MOST_STATEMENTS = 10_000;

    private final Map<String, ClientStatement> statements = new HashMap<>();
    private final Map<String, Portal> portals = new ConcurrentHashMap<>();
    private final AtomicLong statementBytes = new AtomicLong();

    void add(String name, ClientStatement statement) throws SQLException {
        if (statements.containsKey(name)) {
            throw WireError.DUPLICATE_STATEMENT.of("prepared statement \"" + name + "\" already exists");
        } else if (!name.isEmpty() && statements.size() >= MOST_STATEMENTS) {
            throw WireError.LIMIT_EXCEEDED.of(
                    "a session has at most " + MOST_STATEMENTS + " prepared statements; close some");
        }
        statements.put(name, statement);
        statementBytes.addAndGet(name.length() + statement.heldBytes());
    }

    void add(String name, Portal portal) throws SQLException {
        if (name.isEmpty()) {
            closePortal(name);
        } else if (portals.containsKey(name)) {
            throw WireError.DUPLICATE_PORTAL.of("cursor \"" + name + "\" already exists");
        } else if (portals.size() >= SessionLimits.OPEN_RESULTS) {
            throw WireError.LIMIT_EXCEEDED.of(
                    "a session has at most " + SessionLimits.OPEN_RESULTS + " cursors; close some");
        }
        portals.put(name, portal);
    }

    ClientStatement statement(String name) throws SQLException {
        ClientStatement statement = statements.get(name);
        if (statement == null) {
            throw WireError.NO_STATEMENT.of("prepared statement \"" + name + "\" does not exist");
        }
        return statement;
    }

    Portal portal(String name) throws SQLException {
        Portal portal = portals.get(name);
        if (portal == null) {
            throw WireError.NO_PORTAL.of("cursor \"" + name + "\" does not exist; a cursor ends with its transaction");
        }
        return portal;
    }

    void closeStatement(String name) {
        ClientStatement closed = statements.remove(name);
        if (closed != null) {
            statementBytes.addAndGet(-name.length() - closed.heldBytes());
        }
    }

    void closePortal(String name) {
        Portal closed = portals.remove(name);
        if (closed != null) {
            closed.close();
        }
    }

    void closeStatements() {
        statements.clear();
        statementBytes.set(0);
    }

    void closePortals() {
        portals.keySet().forEach(this::closePortal);
    }

    void endTransaction(boolean commits) {
        portals.forEach((name, portal) -> {
            if (!portal.outlivesTransaction(commits)) {
                closePortal(name);
            }
        });
    }

    List<Map<String, Object>> cursorRows() {
        return portals.entrySet().stream()
                .filter(each -> !each.getKey().isEmpty())
                .map(each -> Map.<String, Object>of(
                        "name",
                        each.getKey(),
                        "statement",
                        each.getValue().text(),
                        "is_holdable",
                        each.getValue().isHeld()))
                .toList();
    }

    List<Map<String, Object>> statementRows() {
        return statements.entrySet().stream()
                .filter(each -> !each.getKey().isEmpty())
                .map(each -> Map.<String, Object>of(
                        "name",
                        each.getKey(),
                        "statement",
                        each.getValue().text(),
                        "parameter_types",
                        each.getValue().parameters().typeNames()))
                .toList();
    }

    long heldBytes() {
        return statementBytes.get()
                + portals.values().stream().mapToLong(Portal::heldBytes).sum();
    }

    long spilledBytes() {
        return portals.values().stream().mapToLong(Portal::spilledBytes).sum();
    }
}
