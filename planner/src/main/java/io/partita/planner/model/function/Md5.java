package io.partita.planner.model.function;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The MD5 hash of a text or a binary. */
final class Md5 {
    private Md5() {}

    static AttributeValue of(Inputs in) {
        byte[] bytes = in.value(0) instanceof AttributeValue.BinaryValue binary
                ? binary.bytes()
                : in.text(0).getBytes(StandardCharsets.UTF_8);
        try {
            return AttributeValue.of(
                    HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(bytes)));
        } catch (NoSuchAlgorithmException forbidden) {
            throw QueryException.of(
                    QueryErrorCode.UNKNOWN_FUNCTION, "the security settings of this JVM forbid MD5", forbidden);
        }
    }
}
