package io.partita.engine.api.objects;

import java.net.URI;

/** Opens the object stores of a service; found with {@link java.util.ServiceLoader}. Both methods refuse a wrong address with VALIDATION. */
public interface ObjectStoreProvider {
    /** Such as {@code s3}. */
    String scheme();

    /** The objects below the bucket and path of an address. */
    ObjectStore open(URI address);

    /** All buckets of the service at an address. */
    Buckets buckets(URI address);
}
