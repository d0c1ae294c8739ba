package io.partita.shell.users;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.cluster.operations.ClusterConsole;
import io.partita.engine.partitions.metadata.SealedCredentials;
import io.partita.engine.server.identity.CredentialsFile;
import io.partita.engine.server.identity.Identities;
import io.partita.shell.options.ClusterContact;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The users and policies that a cluster keeps, as a command sees them.
 *
 * @param folder has their key, and gets a copy
 * @param warnings takes sentences for the operator
 */
public record ClusterUsers(CredentialsFile folder, ClusterConsole console, Consumer<String> warnings) {
    /** What messages call the encrypted users. */
    public static final String RECORD = "the cluster's record of credentials";

    private static final int ATTEMPTS = 20;

    /** Gives the cluster the users of the folder, unless it has some. Returns whether it has taken them. */
    public boolean takeOver(ClusterContact contact) throws IOException {
        if (!Files.isDirectory(folder.path().getParent())) {
            throw new IOException("there is no directory " + folder.path().getParent()
                    + "; name the one that the node uses, with --data or --credentials");
        }
        SealedCredentials stored = console.look().state().credentials();
        if (stored.exist()) {
            folder.open(stored.content(), RECORD);
            folder.follow(contact.text(), stored.content());
            return false;
        }
        SealedCredentials first = stored.next(folder.seal(folder.read()));
        Map<String, StoreException> refusals = console.present(first);
        if (!refusals.isEmpty()) {
            throw new IOException(
                    "nothing has changed, because every node must be up and have the key of these credentials:"
                            + refusals.entrySet().stream()
                                    .map(each -> "\n  node " + each.getKey() + ": "
                                            + each.getValue().getMessage())
                                    .collect(Collectors.joining()));
        }
        console.store(first);
        announce();

        folder.follow(contact.text(), first.content());
        return true;
    }

    Identities read() throws IOException {
        return folder.open(stored().content(), RECORD);
    }

    /** When it returns, the change holds on every node that it has not warned of. */
    Identities change(UnaryOperator<Identities> change) throws IOException {
        for (int attempt = 1; ; attempt++) {
            SealedCredentials before = stored();
            Identities changed = change.apply(folder.open(before.content(), RECORD));
            try {
                console.store(before.next(folder.seal(changed)));
                announce();
                return changed;
            } catch (StoreException failure) {
                if (failure.code().outcome() == ErrorCode.Outcome.UNKNOWN) {
                    throw new IOException(
                            "the change may or may not have happened; look with partita user list: "
                                    + failure.getMessage(),
                            failure);
                } else if (failure.code() != ErrorCode.RESOURCE_IN_USE || attempt == ATTEMPTS) {
                    throw failure;
                }
            }
        }
    }

    private SealedCredentials stored() throws IOException {
        SealedCredentials stored = console.look().state().credentials();
        if (!stored.exist()) {
            throw new IOException("the cluster keeps no credentials; run partita cluster keep-users, or remove "
                    + folder.cluster() + " to work on the files");
        }
        return stored;
    }

    private void announce() {
        console.present(SealedCredentials.NONE)
                .forEach((node, refusal) -> warnings.accept("warning: node " + node
                        + " has not confirmed the change, and may go by the former users and policies until its --credentials-lease ends: "
                        + refusal.getMessage()));
    }
}
