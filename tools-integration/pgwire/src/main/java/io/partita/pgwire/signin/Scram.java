package io.partita.pgwire.signin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.partita.engine.api.endpoint.Secret;
import io.partita.pgwire.frame.ClientMessage;
import io.partita.pgwire.frame.ClientSocket;
import io.partita.pgwire.frame.Outbox;
import io.partita.pgwire.frame.ServerMessage;
import io.partita.pgwire.frame.WireError;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.sql.SQLException;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** The server's side of SCRAM-SHA-256 (RFC 5802 and 7677), with the channel binding of RFC 5929. Safe to share between threads. */
final class Scram {
    private static final String PLAIN = "SCRAM-SHA-256";
    private static final String BOUND = PLAIN + "-PLUS";
    private static final int OFFER = 10;
    private static final int CHALLENGE = 11;
    private static final int SIGNATURE = 12;
    private static final int ITERATIONS = 4_096;
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 18;
    private static final Pattern FIRST =
            Pattern.compile("(?<header>(?:n|y|p=tls-server-end-point),,)(?<bare>n=[^,]*,r=(?<nonce>[^,]+)(?:,.*)?)");
    private static final Pattern LAST =
            Pattern.compile("(?<signed>c=(?<binding>[^,]+),r=(?<nonce>[^,]+)(?:,.*)?),p=(?<proof>[^,]+)");
    private static final Pattern STRONGER_DIGEST = Pattern.compile("SHA(224|384|512)with.*");

    private final SecureRandom random = new SecureRandom();

    /** Gives each name a salt that stays, whether or not a key has that name. */
    private final byte[] saltKey = randomBytes();

    /**
     * Asks the client to prove that it knows a password, and returns whether it has.
     *
     * @param password null for an unknown user, who goes through the same steps
     */
    boolean verify(ClientSocket socket, String user, @Nullable Secret password) throws SQLException {
        try {
            return exchange(socket, user, password == null ? base64(randomBytes()) : password.value());
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java lacks an algorithm of SCRAM", missing);
        }
    }

    private boolean exchange(ClientSocket socket, String user, String password)
            throws SQLException, GeneralSecurityException {
        Matcher first = offer(socket);
        String nonce = first.group("nonce") + base64(randomBytes());
        byte[] salt = hmac(saltKey, user);
        String challenge = "r=" + nonce + ",s=" + base64(salt) + ",i=" + ITERATIONS;
        socket.out()
                .begin(ServerMessage.AUTHENTICATION)
                .int32(CHALLENGE)
                .bytes(challenge.getBytes(UTF_8))
                .end();
        Matcher last = match(LAST, Passwords.answer(socket).rest());
        if (!last.group("nonce").equals(nonce)
                || !last.group("binding").equals(binding(first.group("header"), socket))) {
            throw WireError.NOT_ADMITTED.of(
                    "the answer of SCRAM belongs to another connection; behind a proxy that ends TLS, set channel_binding=disable");
        }
        String signed = first.group("bare") + "," + challenge + "," + last.group("signed");
        byte[] salted = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                .generateSecret(new PBEKeySpec(password.toCharArray(), salt, ITERATIONS, KEY_BYTES * Byte.SIZE))
                .getEncoded();
        if (!MessageDigest.isEqual(
                proof(salted, signed).getBytes(UTF_8), last.group("proof").getBytes(UTF_8))) {
            return false;
        }
        String signature = "v=" + base64(hmac(hmac(salted, "Server Key"), signed));
        socket.out()
                .begin(ServerMessage.AUTHENTICATION)
                .int32(SIGNATURE)
                .bytes(signature.getBytes(UTF_8))
                .end();
        return true;
    }

    /** Offers the mechanisms, and returns the client's first message. */
    private static Matcher offer(ClientSocket socket) throws SQLException {
        X509Certificate certificate = socket.certificate();
        // A binding needs the digest of the certificate's signature, and Ed25519 has none.
        boolean canBind = certificate != null && certificate.getSigAlgName().startsWith("SHA");
        List<String> offered = canBind ? List.of(BOUND, PLAIN) : List.of(PLAIN);
        Outbox out = socket.out().begin(ServerMessage.AUTHENTICATION).int32(OFFER);
        offered.forEach(out::text);
        out.text("").end();
        ClientMessage answer = Passwords.answer(socket);
        String mechanism = answer.text();
        Matcher first = match(FIRST, Objects.requireNonNullElse(answer.value(), new byte[0]));
        char flag = first.group("header").charAt(0);
        if (!offered.contains(mechanism) || mechanism.equals(BOUND) != (flag == 'p') || (flag == 'y' && canBind)) {
            throw WireError.PROTOCOL_VIOLATION.of(
                    "the client's mechanism or channel binding does not fit the offer " + offered);
        }
        return first;
    }

    private static String binding(String header, ClientSocket socket) throws GeneralSecurityException {
        ByteArrayOutputStream binding = new ByteArrayOutputStream();
        binding.writeBytes(header.getBytes(UTF_8));
        if (header.startsWith("p")) {
            X509Certificate certificate = Objects.requireNonNull(socket.certificate());
            Matcher digest = STRONGER_DIGEST.matcher(certificate.getSigAlgName());
            binding.writeBytes(MessageDigest.getInstance("SHA-" + (digest.matches() ? digest.group(1) : "256"))
                    .digest(certificate.getEncoded()));
        }
        return base64(binding.toByteArray());
    }

    private static String proof(byte[] salted, String signed) throws GeneralSecurityException {
        byte[] clientKey = hmac(salted, "Client Key");
        byte[] proof = hmac(MessageDigest.getInstance("SHA-256").digest(clientKey), signed);
        for (int i = 0; i < proof.length; i++) {
            proof[i] ^= clientKey[i];
        }
        return base64(proof);
    }

    private static Matcher match(Pattern form, byte[] message) throws SQLException {
        Matcher matcher = form.matcher(ClientMessage.decode(message));
        if (!matcher.matches()) {
            throw WireError.PROTOCOL_VIOLATION.of("a message of SCRAM is malformed");
        }
        return matcher;
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
        return mac.doFinal(text.getBytes(UTF_8));
    }

    private byte[] randomBytes() {
        byte[] bytes = new byte[NONCE_BYTES];
        random.nextBytes(bytes);
        return bytes;
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
