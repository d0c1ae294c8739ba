package io.partita.engine.server.call;

import com.fasterxml.jackson.core.JsonParser;
import io.partita.engine.api.backup.RestoreGroup;
import io.partita.engine.api.reduction.Reduction;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import io.partita.engine.server.wire.TableNames;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** One request of one caller. Not safe to share between threads. */
public final class Call {
    private final Request request;
    private final Permission permission;
    private final boolean mayWait;
    private final Client client;
    private final @Nullable Snapshot snapshot;
    private final TableNames names;

    /** What the headers of a request say of its sender. */
    public record Client(
            @Nullable String host,
            boolean isDriver,
            boolean readsEncodedPages,
            @Nullable String reduction,
            @Nullable String restoreGroup) {}

    @FunctionalInterface
    private interface Request {
        Parameters read(Structure structure) throws IOException;
    }

    private Call(
            Request request,
            Permission permission,
            boolean mayWait,
            Client client,
            @Nullable Snapshot snapshot,
            TableNames names) {
        this.names = names;
        this.snapshot = snapshot;
        this.request = request;
        this.permission = permission;
        this.mayWait = mayWait;
        this.client = client;
    }

    /** @param mayWait whether the thread that answers it has nothing else to do */
    public Call(JsonParser json, Permission permission, boolean mayWait, Client client, Resources resources) {
        this(
                structure -> structure.request(json),
                permission,
                mayWait,
                client,
                null,
                new TableNames(resources::tableOf, client.isDriver()));
        names.attachTo(json);
    }

    /** The same call with the snapshot that it names. */
    public Call in(Snapshot named) {
        return new Call(request, permission, mayWait, client, named, names);
    }

    /**
     * A part of this call that is a request of its own, by the same caller.
     *
     * @param parameters what it asks, read but not checked
     */
    public Call part(Parameters parameters) {
        return new Call(structure -> parameters, permission, mayWait, client, snapshot, names);
    }

    /**
     * Reads the whole request; to be called once.
     *
     * @throws io.partita.engine.server.error.ServiceException SERIALIZATION or VALIDATION
     * @throws IOException if it is no JSON
     */
    public Parameters read(Structure structure) throws IOException {
        return structure.checked(request.read(structure));
    }

    /**
     * Reads the whole request of an operation that checks its members itself, in the stages of the newer checks of the
     * service; to be called once. They say nothing of a list where none is expected but that it is wrong.
     *
     * @throws ServiceException SERIALIZATION
     * @throws IOException if it is no JSON
     */
    public Parameters readUnchecked(Structure structure) throws IOException {
        try {
            return request.read(structure);
        } catch (ServiceException refused) {
            String text = refused.text();
            throw text != null && text.startsWith("Unrecognized collection type")
                    ? ServiceException.serialization(null)
                    : refused;
        }
    }

    /** The tables that the caller restores together. */
    public RestoreGroup restoreGroup() {
        return RestoreGroup.parse(client.restoreGroup());
    }

    /** What the caller may do. */
    public Permission permission() {
        return permission;
    }

    /** Whether something may be asked of others that keeps the thread waiting. */
    public boolean mayWait() {
        return mayWait;
    }

    /** The host and port by which the caller reached the server, or null if the request does not say. */
    public @Nullable String host() {
        return client.host();
    }

    /** Whether the caller says that it is Partita's driver. */
    public boolean isOfDriver() {
        return client.isDriver();
    }

    /** Whether the caller takes the items of a page in their encoding, instead of JSON. */
    public boolean readsEncodedPages() {
        return client.readsEncodedPages();
    }

    /**
     * What the caller offers to take in place of the items of a page, or null.
     *
     * @throws io.partita.engine.api.error.StoreException VALIDATION if it is malformed
     */
    public @Nullable Reduction reduction() {
        return client.reduction() == null ? null : Reduction.parse(client.reduction());
    }

    /** The snapshot to read, or null for the current state. */
    public @Nullable Snapshot snapshot() {
        return snapshot;
    }

    /** The name or the ARN by which the request has named a table. */
    public String asGiven(String table) {
        return names.asGiven(table);
    }
}
