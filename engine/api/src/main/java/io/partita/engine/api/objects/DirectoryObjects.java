package io.partita.engine.api.objects;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.file.OwnerAccess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Objects as the files below a directory. No key leads outside of it, also not through a symbolic link. */
public final class DirectoryObjects implements ObjectStore {
    private static final String PARTIAL = ".partita-partial";
    private static final int LONGEST_NAME = 255 - PARTIAL.length();

    private final Path root;

    public DirectoryObjects(Path root) {
        this.root = root.toAbsolutePath();
    }

    private Path file(String key) {
        Path file = root;
        for (String name : key.split("/", -1)) {
            Path next = child(file, name);
            if (next == null) {
                throw StoreException.validation(
                        "A directory cannot hold the key " + key + "; its parts have to be names of files");
            } else if (Files.isSymbolicLink(next)) {
                throw new StoreException(ErrorCode.ACCESS_DENIED, "The key " + key + " leads through a symbolic link");
            }
            file = next;
        }
        return file;
    }

    /** Null if the name is none of a file in that folder. */
    private static @Nullable Path child(Path folder, String name) {
        if (name.equals(".") || name.equals("..") || name.getBytes(StandardCharsets.UTF_8).length > LONGEST_NAME) {
            return null;
        }
        try {
            Path child = folder.resolve(name);
            return folder.equals(child.getParent()) ? child : null;
        } catch (InvalidPathException refused) {
            return null;
        }
    }

    @Override
    public void put(String key, byte[] bytes) {
        Path file = file(key);
        Path folder = Objects.requireNonNull(file.getParent());
        Path partial = folder.resolve(file.getFileName() + PARTIAL);
        try {
            create(folder);
            Files.deleteIfExists(partial);
            try {
                write(partial, bytes);
                Files.move(partial, file);
            } catch (FileAlreadyExistsException stored) {
                requireSame(key, bytes);
            } finally {
                Files.deleteIfExists(partial);
            }
            sync(folder);
        } catch (IOException e) {
            throw failure("written", e);
        }
    }

    private void create(Path folder) throws IOException {
        Path parent = folder.getParent();
        if (parent == null || Files.isDirectory(folder)) {
            return;
        }
        create(parent);
        if (folder.startsWith(root) && !Files.exists(folder)) {
            OwnerAccess.create(folder);
        } else {
            Files.createDirectories(folder);
        }
        sync(parent);
    }

    private static void write(Path file, byte[] bytes) throws IOException {
        try (FileChannel channel = OwnerAccess.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            Channels.newOutputStream(channel).write(bytes);
            channel.force(true);
        }
    }

    private static void sync(Path folder) throws IOException {
        try (FileChannel names = FileChannel.open(folder, StandardOpenOption.READ)) {
            names.force(true);
        } catch (AccessDeniedException windows) {
            // Windows does not open directories, and keeps names in its journal without being asked.
            return;
        }
    }

    @Override
    public @Nullable InputStream open(String key) {
        Path file = file(key);
        try {
            return Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()
                    ? Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)
                    : null;
        } catch (NoSuchFileException missing) {
            return null;
        } catch (IOException e) {
            throw failure("read", e);
        }
    }

    @Override
    public List<Listed> list(String prefix, String after) {
        List<Listed> page = new ArrayList<>();
        try {
            collect(root, "", new Wanted(prefix, after), page);
        } catch (IOException e) {
            throw failure("read", e);
        }
        return page;
    }

    private record Wanted(String prefix, String after) {
        boolean has(String key) {
            return key.startsWith(prefix) && key.compareTo(after) > 0 && !key.endsWith(PARTIAL);
        }

        boolean mayBeIn(String folder) {
            return (folder.startsWith(prefix) || prefix.startsWith(folder))
                    && (folder.compareTo(after) > 0 || after.startsWith(folder));
        }
    }

    private static void collect(Path folder, String folderKey, Wanted wanted, List<Listed> page) throws IOException {
        Map<String, Path> children = new TreeMap<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
            for (Path entry : entries) {
                String key = folderKey + entry.getFileName();
                if (wanted.mayBeIn(key + "/") && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    children.put(key + "/", entry);
                } else if (wanted.has(key) && Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS)) {
                    children.put(key, entry);
                }
            }
        } catch (NoSuchFileException empty) {
            return;
        }
        for (Map.Entry<String, Path> child : children.entrySet()) {
            if (page.size() == PAGE) {
                return;
            } else if (child.getKey().endsWith("/")) {
                collect(child.getValue(), child.getKey(), wanted, page);
            } else {
                // Unlike Files.size, this does not fail if the file has just been deleted.
                page.add(new Listed(child.getKey(), child.getValue().toFile().length()));
            }
        }
    }

    @Override
    public void delete(List<String> keys) {
        try {
            for (String key : keys) {
                Path file = file(key);
                Files.deleteIfExists(file);
                deleteEmpty(file.getParent());
            }
        } catch (IOException e) {
            throw failure("changed", e);
        }
    }

    private void deleteEmpty(@Nullable Path folder) {
        if (folder != null && !folder.equals(root) && folder.toFile().delete()) {
            deleteEmpty(folder.getParent());
        }
    }

    private StoreException failure(String verb, IOException cause) {
        String text = String.valueOf(cause.getMessage());
        boolean isFull = text.contains("No space left") || text.contains("not enough space");
        String reason = cause instanceof FileAlreadyExistsException ? text + " is a file" : text;
        return cause instanceof AccessDeniedException
                ? new StoreException(
                        ErrorCode.ACCESS_DENIED,
                        "The directory " + root + " cannot be " + verb + ": no permission for " + text,
                        cause)
                : new StoreException(
                        isFull ? ErrorCode.STORAGE_FULL : ErrorCode.UNAVAILABLE,
                        "The directory " + root + " cannot be " + verb + ": " + reason,
                        cause);
    }

    @Override
    public String location() {
        return root.toString();
    }
}
