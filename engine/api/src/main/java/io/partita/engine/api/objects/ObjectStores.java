package io.partita.engine.api.objects;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Locale;
import java.util.ServiceLoader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Opens what users name: a directory, or an address such as {@code s3://bucket/prefix}. A wrong name is refused with VALIDATION. */
public final class ObjectStores {
    private static final Pattern SCHEME = Pattern.compile("([a-zA-Z][a-zA-Z0-9+.-]+)://(.*)", Pattern.DOTALL);
    private static final Pattern BUCKET = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9._-]*");

    private ObjectStores() {}

    /** The objects at a location. A directory is made with the first object. */
    public static ObjectStore at(String location) {
        Matcher address = SCHEME.matcher(location);
        return address.matches() ? provider(address).open(uri(address)) : new DirectoryObjects(path(location));
    }

    /** The buckets of a service, or the folders of a directory. A symbolic link is no bucket. */
    public static Buckets buckets(String location) {
        Matcher address = SCHEME.matcher(location);
        if (address.matches()) {
            return provider(address).buckets(uri(address));
        }
        Path directory = path(location);
        if (!Files.isDirectory(directory)) {
            throw StoreException.validation(location + " is no directory; create it, with a folder for each bucket");
        }
        return (name, terms) -> {
            if (!BUCKET.matcher(name).matches()
                    || !Files.isDirectory(directory.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                throw new StoreException(ErrorCode.RESOURCE_NOT_FOUND, "The specified bucket does not exist");
            }
            return new DirectoryObjects(directory.resolve(name));
        };
    }

    private static Path path(String location) {
        try {
            if (location.isBlank()) {
                throw StoreException.validation("The name of the directory is empty");
            }
            return Path.of(location).toAbsolutePath().normalize();
        } catch (InvalidPathException e) {
            throw StoreException.validation("This is no name of a directory: " + e.getMessage());
        }
    }

    private static URI uri(Matcher address) {
        try {
            // An address without a bucket and a query has no authority, and is valid only with a path.
            return new URI(address.group(2).isEmpty() ? address.group() + "/" : address.group());
        } catch (URISyntaxException e) {
            throw StoreException.validation("The address of the object store is malformed: " + e.getReason());
        }
    }

    private static ObjectStoreProvider provider(Matcher address) {
        String scheme = address.group(1).toLowerCase(Locale.ROOT);
        for (ObjectStoreProvider provider :
                ServiceLoader.load(ObjectStoreProvider.class, ObjectStores.class.getClassLoader())) {
            if (provider.scheme().equals(scheme)) {
                return provider;
            }
        }
        throw StoreException.validation(
                scheme.equals("s3")
                        ? "The driver has no client for S3; add partita-engine-s3 to the class path, or name a directory"
                        : "An object store is a directory or an address that begins with s3://, not " + scheme + "://");
    }
}
