package io.partita.engine.s3;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.objects.Buckets;
import io.partita.engine.api.objects.ObjectStore;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Error;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

/** The objects below a prefix of a bucket. The SDK repeats requests that time out or get a 5xx. */
final class S3Objects implements ObjectStore {
    /** The smallest part that S3 takes. A broken connection then costs no more than this. */
    private static final int PART_BYTES = 5 << 20;

    private static final int MOST_ATTEMPTS = 3;
    private static final int FORBIDDEN = 403;
    private static final int CONFLICT = 409;
    private static final int EXISTS = 412;

    private final S3Client client;
    private final String bucket;
    private final String prefix;
    private final Buckets.Terms terms;
    private final Runnable onClose;

    S3Objects(S3Client client, String bucket, String prefix, Buckets.Terms terms, Runnable onClose) {
        this.client = client;
        this.bucket = bucket;
        this.prefix = prefix;
        this.terms = terms;
        this.onClose = onClose;
    }

    @Override
    public void put(String key, byte[] bytes) {
        for (int attempt = 1; ; attempt++) {
            try {
                if (bytes.length <= PART_BYTES) {
                    client.putObject(
                            request -> request.bucket(bucket)
                                    .key(prefix + key)
                                    .ifNoneMatch("*")
                                    .contentMD5(Md5Utils.md5AsBase64(bytes))
                                    .expectedBucketOwner(terms.owner())
                                    .serverSideEncryption(encryption())
                                    .ssekmsKeyId(terms.encryptionKey()),
                            RequestBody.fromBytes(bytes));
                } else {
                    putInParts(prefix + key, bytes);
                }
                return;
            } catch (S3Exception refusal) {
                // An upload is unknown if the answer to its completion was lost.
                if (refusal.statusCode() == EXISTS || isNamed(refusal, "NoSuchUpload")) {
                    requireSame(key, bytes);
                    return;
                } else if (refusal.statusCode() != CONFLICT || attempt == MOST_ATTEMPTS) {
                    throw failure(refusal);
                }
            } catch (SdkException | UncheckedIOException e) {
                throw failure(e);
            }
        }
    }

    private @Nullable String encryption() {
        return "KMS".equals(terms.encryption()) ? "aws:kms" : terms.encryption();
    }

    private void putInParts(String key, byte[] bytes) {
        String upload = client.createMultipartUpload(request -> request.bucket(bucket)
                        .key(key)
                        .expectedBucketOwner(terms.owner())
                        .serverSideEncryption(encryption())
                        .ssekmsKeyId(terms.encryptionKey()))
                .uploadId();
        try {
            List<CompletedPart> parts = new ArrayList<>();
            for (int from = 0; from < bytes.length; from += PART_BYTES) {
                int number = parts.size() + 1;
                byte[] part = Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + PART_BYTES));
                String tag = client.uploadPart(
                                request -> request.bucket(bucket)
                                        .key(key)
                                        .uploadId(upload)
                                        .partNumber(number)
                                        .contentMD5(Md5Utils.md5AsBase64(part))
                                        .expectedBucketOwner(terms.owner()),
                                RequestBody.fromBytes(part))
                        .eTag();
                parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
            }
            client.completeMultipartUpload(request -> request.bucket(bucket)
                    .key(key)
                    .uploadId(upload)
                    .ifNoneMatch("*")
                    .expectedBucketOwner(terms.owner())
                    .multipartUpload(whole -> whole.parts(parts)));
        } catch (SdkException | UncheckedIOException failure) {
            try {
                client.abortMultipartUpload(request ->
                        request.bucket(bucket).key(key).uploadId(upload).expectedBucketOwner(terms.owner()));
            } catch (SdkException | UncheckedIOException stays) {
                failure.addSuppressed(stays);
            }
            throw failure;
        }
    }

    @Override
    public @Nullable InputStream open(String key) {
        try {
            return client.getObject(
                    request -> request.bucket(bucket).key(prefix + key).expectedBucketOwner(terms.owner()));
        } catch (NoSuchKeyException missing) {
            return null;
        } catch (SdkException | UncheckedIOException e) {
            throw failure(e);
        }
    }

    @Override
    public List<Listed> list(String wanted, String after) {
        try {
            // A page of S3 may be empty although more follows.
            return client
                    .listObjectsV2Paginator(request -> request.bucket(bucket)
                            .prefix(prefix + wanted)
                            .startAfter(after.isEmpty() ? null : prefix + after)
                            .maxKeys(PAGE)
                            .expectedBucketOwner(terms.owner()))
                    .contents()
                    .stream()
                    .limit(PAGE)
                    .map(object -> new Listed(object.key().substring(prefix.length()), object.size()))
                    .toList();
        } catch (SdkException | UncheckedIOException e) {
            throw failure(e);
        }
    }

    @Override
    public void delete(List<String> keys) {
        List<ObjectIdentifier> objects = keys.stream()
                .map(key -> ObjectIdentifier.builder().key(prefix + key).build())
                .toList();
        List<S3Error> errors;
        try {
            errors = client.deleteObjects(request -> request.bucket(bucket)
                            .delete(all -> all.objects(objects).quiet(true))
                            .expectedBucketOwner(terms.owner()))
                    .errors();
        } catch (SdkException | UncheckedIOException e) {
            throw failure(e);
        }
        if (!errors.isEmpty()) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE,
                    errors.get(0).key() + " in " + location() + " cannot be deleted: "
                            + errors.get(0).message());
        }
    }

    private static boolean isNamed(S3Exception refusal, String name) {
        return refusal.awsErrorDetails() != null
                && name.equals(refusal.awsErrorDetails().errorCode());
    }

    /** The SDK reports an answer that breaks off as an UncheckedIOException. */
    private StoreException failure(RuntimeException cause) {
        if (!(cause instanceof S3Exception refusal)) {
            boolean hasNoCredentials = String.valueOf(cause.getMessage()).startsWith("Unable to load credentials");
            return hasNoCredentials
                    ? new StoreException(
                            ErrorCode.ACCESS_DENIED,
                            location()
                                    + " needs credentials; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_PROFILE",
                            cause)
                    : new StoreException(
                            ErrorCode.UNAVAILABLE, location() + " cannot be reached: " + cause.getMessage(), cause);
        } else if (isNamed(refusal, "NoSuchBucket")) {
            return new StoreException(
                    ErrorCode.RESOURCE_NOT_FOUND, "The specified bucket does not exist: " + bucket, cause);
        }
        int status = refusal.statusCode();
        boolean mayPass = status >= 500
                || status == CONFLICT
                || refusal.isThrottlingException()
                || isNamed(refusal, "RequestTimeout")
                || isNamed(refusal, "BadDigest");
        String text = refusal.awsErrorDetails() == null
                ? null
                : refusal.awsErrorDetails().errorMessage();
        return new StoreException(
                mayPass ? ErrorCode.UNAVAILABLE : status == FORBIDDEN ? ErrorCode.ACCESS_DENIED : ErrorCode.VALIDATION,
                location() + " answered with HTTP status " + status + (text == null ? "" : ": " + text),
                cause);
    }

    @Override
    public String location() {
        return "s3://" + bucket + "/" + prefix;
    }

    @Override
    public void close() {
        onClose.run();
    }
}
