package io.partita.engine.server.access;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.http.HttpCall;
import io.partita.engine.server.identity.LiveIdentities;
import io.partita.engine.server.policy.Permissions;
import io.partita.engine.server.protocol.Authentication;
import io.partita.engine.server.protocol.Endpoint;
import io.partita.engine.server.signature.AccessKey;
import io.partita.engine.server.signature.SignatureVerifier;
import io.partita.engine.server.signature.SignedRequest;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets in who signs with the key of a user, to do what the user's policies allow. Safe for many threads. */
public final class SignedAuthentication implements Authentication {
    private final LiveIdentities identities;
    private final InstantSource clock;
    private final Supplier<@Nullable String> doubt;
    private final SignatureVerifier verifier;

    /** The driver signs for some region, unless it is told which one the server has. */
    private final SignatureVerifier ofDriver;

    private final SignatureVerifier ofScaling;

    /**
     * Asks these users.
     *
     * @param region for which requests must be signed, or null if any will do
     */
    public SignedAuthentication(LiveIdentities identities, InstantSource clock, @Nullable String region) {
        this(identities, clock, region, () -> null);
    }

    /** @param doubt says why the users may be out of date, or null. Clients are refused meanwhile, and turn to another node */
    public SignedAuthentication(
            LiveIdentities identities, InstantSource clock, @Nullable String region, Supplier<@Nullable String> doubt) {
        this.doubt = doubt;
        this.identities = identities;
        this.clock = clock;
        this.verifier = new SignatureVerifier(identities, clock, region);
        this.ofDriver = new SignatureVerifier(identities, clock, null);
        this.ofScaling = new SignatureVerifier(identities, clock, "application-autoscaling", region);
    }

    @Override
    public Caller authenticate(HttpCall call) {
        requireCurrent();

        SignatureVerifier suitable =
                Endpoint.isOfScaling(call) ? ofScaling : Endpoint.isOfDriver(call) ? ofDriver : verifier;
        return caller(suitable.verify(signedRequest(call)).key(), call.peer());
    }

    /** Each state of the credentials has its own keys, so a session that begins after a change shares nothing with earlier ones. */
    @Override
    public Admission admit(HttpCall call) {
        requireCurrent();
        return admission(ofDriver.verify(signedRequest(call)).key(), call.peer());
    }

    @Override
    public @Nullable Claim claim(String keyId, InetSocketAddress peer) {
        requireCurrent();
        AccessKey key = identities.find(keyId);
        return key == null || !key.isStill(key, clock.instant())
                ? null
                : new Claim(admission(key, peer), key.password());
    }

    private Admission admission(AccessKey key, InetSocketAddress peer) {
        return new Admission(
                key, () -> caller(key.isStill(identities.find(key.id()), clock.instant()) ? key : null, peer));
    }

    private Caller caller(@Nullable AccessKey key, InetSocketAddress peer) {
        requireCurrent();
        Permissions permissions = key == null ? null : identities.permissions(key.userName());
        if (permissions == null) {
            // The key or its user has ended since the signature was verified.
            throw new ServiceException(
                    ErrorType.UNRECOGNIZED_CLIENT, "The security token included in the request is invalid.");
        }
        return new Caller(key.userName(), new PolicyPermission(permissions, peer));
    }

    private void requireCurrent() {
        String cause = doubt.get();
        if (cause != null) {
            throw ServiceException.of(
                    new StoreException(ErrorCode.UNAVAILABLE, "This node admits no client: " + cause));
        }
    }

    static SignedRequest signedRequest(HttpCall call) {
        String target = call.target();
        int question = target.indexOf('?');
        return new SignedRequest(
                call.method(),
                question < 0 ? target : target.substring(0, question),
                question < 0 ? "" : target.substring(question + 1),
                call.headers(),
                ByteBuffer.wrap(call.body()));
    }
}
