package io.partita.engine.server.identity;

import io.partita.engine.server.policy.PolicyException;
import io.partita.engine.server.policy.PolicyScope;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.SecureRandom;
import java.time.DateTimeException;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The file in which users, their keys and their policies are: encrypted with AES-256-GCM, in a folder that is its owner's
 * alone. Changes of several processes come one after the other; a reader sees the file before or after each. Safe for
 * many threads.
 */
public final class CredentialsFile {
    /** The folder of credentials in the data directory of a server. */
    public static final String FOLDER = "credentials";

    private static final String FILE = "credentials.partita";
    private static final String KEY_FILE = "credentials.key";
    private static final String LOCK = "credentials.lock";
    private static final String SCOPE = "server.scope";
    private static final String CLUSTER = "cluster.properties";
    private static final String FORMER = "credentials.former";

    /** Threads of one process cannot wait for each other at a lock of a file. */
    private static final Object ONE_IN_THIS_PROCESS = new Object();

    /** By which it is noticed that the file is another one. */
    record Stamp(FileTime modified, long bytes, @Nullable Object identity) {}

    private final Path folder;
    private final KeySource key;
    private final SecureRandom random;

    private CredentialsFile(Path folder, KeySource key, SecureRandom random) {
        this.folder = folder;
        this.key = key;
        this.random = random;
    }

    /**
     * The credentials of a folder, which need not be there yet.
     *
     * @param key where their key is, or null if it lies beside them
     * @param random for keys and nonces
     */
    public static CredentialsFile in(Path folder, @Nullable KeySource key, SecureRandom random) {
        return new CredentialsFile(folder, key == null ? KeySource.file(folder.resolve(KEY_FILE)) : key, random);
    }

    /** The file itself. */
    public Path path() {
        return folder.resolve(FILE);
    }

    public boolean exists() {
        return Files.exists(path());
    }

    /**
     * All users and policies.
     *
     * @throws IdentityException if there is no such file, others may touch it, it is damaged, or the key is another
     */
    public Identities read() throws IOException {
        if (!exists()) {
            throw new IdentityException("there are no credentials in " + folder
                    + " yet; create the first user: partita user create NAME --policy full-access");
        }
        PrivateFiles.checkFolder(folder);
        return open(PrivateFiles.read(path()), path().toString());
    }

    /**
     * Decrypts credentials with the key of this folder.
     *
     * @param name where they are from, for messages
     */
    public Identities open(byte[] sealed, String name) throws IOException {
        byte[] content = SealedBytes.open(sealed, key.load(), name);
        try {
            return IdentitiesReader.read(content);
        } catch (IOException | DateTimeException | PolicyException unreadable) {
            throw new IdentityException(
                    name + " comes from a newer version of Partita: " + unreadable.getMessage() + "; run that version",
                    unreadable);
        }
    }

    /**
     * Changes users or policies, and has the change on disk when it returns. The first change makes the file, and the
     * key if that lies beside it.
     *
     * @param change may be applied twice, so it must have no side effects
     * @return what is in the file then
     * @throws IdentityException as {@link #read}, or what the change throws, and then nothing has changed
     */
    public Identities change(UnaryOperator<Identities> change) throws IOException {
        synchronized (ONE_IN_THIS_PROCESS) {
            if (!Files.exists(folder)) {
                // A change that is refused must not leave a mistyped directory.
                Identities unused = change.apply(Identities.NONE);
            }
            return whileLocked(() -> {
                boolean isFirst = !exists();
                Identities changed = change.apply(isFirst ? Identities.NONE : read());
                EncryptionKey with = isFirst ? key.loadOrCreate(random) : key.load();
                PrivateFiles.replace(path(), SealedBytes.seal(IdentitiesJson.write(changed), with, random));
                return changed;
            });
        }
    }

    private interface FileWork<T> {
        T run() throws IOException;
    }

    private <T> T whileLocked(FileWork<T> work) throws IOException {
        synchronized (ONE_IN_THIS_PROCESS) {
            PrivateFiles.createFolder(folder);
            try (FileChannel channel = PrivateFiles.openLock(folder.resolve(LOCK));
                    FileLock lock = channel.lock()) {
                Objects.requireNonNull(lock);
                return work.run();
            }
        }
    }

    /**
     * Writes a text into the folder of the credentials, which only their owner may read.
     *
     * @return the file
     */
    public Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        PrivateFiles.replace(file, text.getBytes(StandardCharsets.UTF_8));
        return file;
    }

    /** Where the server says that its tables are which was last started with these credentials, or null if none was. */
    public @Nullable PolicyScope scope() throws IOException {
        Path file = folder.resolve(SCOPE);
        if (!Files.exists(file)) {
            return null;
        }
        List<String> words = List.of(Files.readString(file).strip().split(" ", -1));
        if (words.size() != 2) {
            throw new IdentityException(
                    file + " must contain a region and an account; remove it, and start the server again");
        }
        return new PolicyScope(words.get(0), words.get(1));
    }

    /** Keeps where a server says that its tables are, so that policies can be checked without it. */
    public void keepScope(PolicyScope scope) throws IOException {
        if (!scope.equals(scope())) {
            write(SCOPE, scope.region() + " " + scope.account() + "\n");
        }
    }

    /** Where the key is. */
    public KeySource key() {
        return key;
    }

    /** The same for a node that starts, and creates the key if it has no users yet. */
    public KeySource createKey() throws IOException {
        if (!exists()) {
            EncryptionKey unused = whileLocked(() -> key.loadOrCreate(random));
        }
        return key;
    }

    public byte[] seal(Identities identities) throws IOException {
        return SealedBytes.seal(IdentitiesJson.write(identities), key.load(), random);
    }

    /** The file that says how to reach the cluster which keeps these credentials. It is absent if none does. */
    public Path cluster() {
        return folder.resolve(CLUSTER);
    }

    /** Makes this folder a copy of a cluster's credentials. The users that it has had before stay in another file. */
    public void follow(String contact, byte[] sealed) throws IOException {
        Path unused = whileLocked(() -> {
            if (exists() && !Files.exists(cluster())) {
                PrivateFiles.replace(folder.resolve(FORMER), PrivateFiles.read(path()));
            }
            write(CLUSTER, contact);
            PrivateFiles.replace(path(), sealed);
            return path();
        });
    }

    /** What changes when the file does, or null if there is none. */
    @Nullable
    Stamp stamp() throws IOException {
        try {
            BasicFileAttributes attributes = Files.readAttributes(path(), BasicFileAttributes.class);
            return new Stamp(attributes.lastModifiedTime(), attributes.size(), attributes.fileKey());
        } catch (NoSuchFileException gone) {
            return null;
        }
    }
}
