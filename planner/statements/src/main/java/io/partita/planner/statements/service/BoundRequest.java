package io.partita.planner.statements.service;

import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.statement.StatementAccess;
import io.partita.planner.statements.service.read.BoundRead;
import org.jspecify.annotations.Nullable;

/** A statement that has been checked, and what it will do. */
sealed interface BoundRequest {

    StatementAccess access();

    /** The only item that it can be about, or null if it may be about several. */
    @Nullable
    PrimaryKey key();

    default boolean isRead() {
        return this instanceof Read;
    }

    default String table() {
        return access().table();
    }

    /** SELECT. */
    record Read(BoundRead read) implements BoundRequest {
        @Override
        public StatementAccess access() {
            return read.access();
        }

        @Override
        public @Nullable PrimaryKey key() {
            return read.onlyKey();
        }
    }

    /** INSERT, UPDATE or DELETE. */
    record Write(BoundWrite write) implements BoundRequest {
        @Override
        public StatementAccess access() {
            return write.access();
        }

        @Override
        public PrimaryKey key() {
            return write.key();
        }
    }

    /** EXISTS, which stands among writes. */
    record Check(StatementAccess access, WriteRequest.Check request) implements BoundRequest {
        @Override
        public PrimaryKey key() {
            return request.key();
        }
    }
}
