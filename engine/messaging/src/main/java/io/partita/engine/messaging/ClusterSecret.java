package io.partita.engine.messaging;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import java.net.SocketAddress;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * What the nodes of a cluster with users prove to each other if they have no certificates. Each side sends a random challenge when a connection begins,
 * and answers with an HMAC of both. The traffic after that is not encrypted. Safe for any number of threads.
 *
 * <p>Until the secret is {@link #require required}, a process also speaks to peers that prove nothing, so that a running cluster can begin to use it.
 */
public final class ClusterSecret {
    /** No message between nodes begins with one of these three bytes. */
    static final byte OFFER = (byte) 0xF1;

    static final byte DEMAND = (byte) 0xF2;
    static final byte LACK = (byte) 0xF3;

    /** The size of a challenge, and of a proof. */
    static final int BYTES = 32;

    private static final String ALGORITHM = "HmacSHA256";

    private final @Nullable Supplier<byte[]> source;
    private final @Nullable SecureRandom random;
    private final Set<SocketAddress> demanding = ConcurrentHashMap.newKeySet();
    private final Map<Channel, Consumer<Channel>> unproven = new ConcurrentHashMap<>();
    private @Nullable SecretKeySpec key;
    private volatile boolean isRequired;

    private ClusterSecret(@Nullable Supplier<byte[]> source, @Nullable SecureRandom random) {
        this.random = random;
        this.source = source;
    }

    /** For a process without users. */
    public static ClusterSecret none() {
        return new ClusterSecret(null, null);
    }

    /** For one process. The source is read when the secret is first needed. */
    public static ClusterSecret of(Supplier<byte[]> source, SecureRandom random) {
        return new ClusterSecret(source, random);
    }

    public boolean exists() {
        return source != null;
    }

    /** Speaks only to peers that prove the secret from now on, and ends the connections of all others. */
    public void require() {
        SecretKeySpec unused = key();
        isRequired = true;
        unproven.keySet().forEach(this::dismiss);
    }

    public boolean isRequired() {
        return isRequired;
    }

    /** Whether a peer has refused a connection for want of a proof. */
    public boolean wasDemanded() {
        return !demanding.isEmpty();
    }

    /**
     * Returns the first handler of an incoming connection.
     *
     * @param dismissal ends the connection if it began without a proof, and one is required later
     */
    public ChannelHandler accepting(Consumer<Channel> dismissal) {
        return new ProofCheck(this, dismissal);
    }

    /** The same for a connection that may simply be closed. */
    public ChannelHandler accepting() {
        return accepting(channel -> {
            ChannelFuture unused = channel.close();
        });
    }

    /** Returns the first handler of an outgoing connection. */
    public ChannelHandler connecting() {
        return new ProofOffer(this);
    }

    boolean isOfferedTo(SocketAddress peer) {
        return exists() && (isRequired || demanding.contains(peer));
    }

    void noteDemand(SocketAddress peer) {
        demanding.add(peer);
    }

    void tolerate(Channel channel, Consumer<Channel> dismissal) {
        unproven.put(channel, dismissal);
        channel.closeFuture().addListener(closed -> unproven.remove(channel));
        if (isRequired) {
            dismiss(channel);
        }
    }

    private void dismiss(Channel channel) {
        Consumer<Channel> dismissal = unproven.remove(channel);
        if (dismissal != null) {
            dismissal.accept(channel);
        }
    }

    byte[] challenge() {
        byte[] challenge = new byte[BYTES];
        Objects.requireNonNull(random).nextBytes(challenge);
        return challenge;
    }

    /** The two sides have different proofs, so that neither can send the other's back. */
    byte[] proof(boolean ofListener, byte[] callers, byte[] listeners) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key());
            mac.update((byte) (ofListener ? 1 : 0));
            mac.update(callers);
            return mac.doFinal(listeners);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java runtime has " + ALGORITHM, e);
        }
    }

    private synchronized SecretKeySpec key() {
        if (key == null) {
            key = new SecretKeySpec(Objects.requireNonNull(source).get(), ALGORITHM);
        }
        return key;
    }
}
