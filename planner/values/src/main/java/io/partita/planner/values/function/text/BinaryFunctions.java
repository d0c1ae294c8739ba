package io.partita.planner.values.function.text;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.function.declaration.CodePoints;
import io.partita.planner.values.function.declaration.Inputs;
import io.partita.planner.values.function.declaration.LibraryFunction;
import io.partita.planner.values.function.declaration.NamedFunction;
import io.partita.planner.values.function.declaration.Theme;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/** Bytes: their hashes, and their spellings as text. */
public final class BinaryFunctions {
    private static final int BASE64_LINE = 76;

    public static final List<NamedFunction> ALL = List.of(
            strict(
                    "ENCODE(value STRING|BINARY, format STRING) STRING",
                    "the bytes as text, in the format hex, base64 or escape",
                    BinaryFunctions::encode),
            strict(
                    "DECODE_BYTES(value STRING, format STRING) BINARY",
                    "the bytes of such a text, also DECODE(value, format)",
                    BinaryFunctions::decode),
            strict(
                    "CONVERT_TO(value STRING, encoding STRING) BINARY",
                    "the bytes of a text in the encoding UTF8",
                    in -> AttributeValue.of(in.text(0).getBytes(charset(in)))),
            strict(
                    "CONVERT_FROM(value STRING|BINARY, encoding STRING) STRING",
                    "the text of bytes in the encoding UTF8",
                    BinaryFunctions::text),
            strict(
                    "GET_BYTE(value STRING|BINARY, place INTEGER) INTEGER",
                    "the byte at a place, counted from 0",
                    BinaryFunctions::byteAt),
            strict(
                    "DIGEST(value STRING|BINARY, algorithm STRING) BINARY",
                    "the hash of bytes or of a text, by md5, sha1, sha224, sha256, sha384 or sha512",
                    in -> AttributeValue.of(digest(algorithm(in.text(1)), bytesOrText(in)))),
            hash(224),
            hash(256),
            hash(384),
            hash(512));

    private BinaryFunctions() {}

    private static NamedFunction strict(String signature, String description, LibraryFunction.Body body) {
        return NamedFunction.strict(Theme.STRING, signature, description, body);
    }

    private static NamedFunction hash(int bits) {
        return strict(
                "SHA" + bits + "(value STRING|BINARY) BINARY",
                "its SHA-" + bits + " hash",
                in -> AttributeValue.of(digest("SHA-" + bits, bytes(in))));
    }

    static AttributeValue md5(Inputs in) {
        return AttributeValue.of(HexFormat.of().formatHex(digest("MD5", bytesOrText(in))));
    }

    private static byte[] bytesOrText(Inputs in) {
        return in.value(0) instanceof AttributeValue.BinaryValue binary
                ? binary.bytes()
                : in.text(0).getBytes(StandardCharsets.UTF_8);
    }

    private static String algorithm(String name) {
        String upper = name.toUpperCase(Locale.ROOT);
        if (!upper.matches("MD5|SHA(1|224|256|384|512)")) {
            throw new QueryException(
                    QueryErrorCode.INVALID_VALUE, "DIGEST takes md5, sha1, sha224, sha256, sha384 or sha512");
        }
        return upper.replace("SHA", "SHA-");
    }

    private static AttributeValue byteAt(Inputs in) {
        byte[] bytes = bytes(in);
        int place = in.integer(1);
        if (place < 0 || place >= bytes.length) {
            throw new QueryException(
                    QueryErrorCode.INVALID_VALUE,
                    "GET_BYTE has no place " + place + " in " + bytes.length + " bytes; it counts from 0");
        }
        return AttributeValue.of(Byte.toUnsignedInt(bytes[place]));
    }

    private static byte[] digest(String algorithm, byte[] bytes) {
        try {
            return MessageDigest.getInstance(algorithm).digest(bytes);
        } catch (NoSuchAlgorithmException forbidden) {
            throw QueryException.of(
                    QueryErrorCode.UNKNOWN_FUNCTION,
                    "the security settings of this JVM forbid " + algorithm,
                    forbidden);
        }
    }

    /** A text is read as a literal of BYTEA. */
    private static byte[] bytes(Inputs in) {
        return ((AttributeValue.BinaryValue)
                        (in.value(0) instanceof AttributeValue.StringValue text
                                ? TypedText.BYTEA.read(text.value())
                                : in.value(0)))
                .bytes();
    }

    private static AttributeValue encode(Inputs in) {
        byte[] bytes = bytes(in);
        return CodePoints.of(
                switch (in.text(1).toLowerCase(Locale.ROOT)) {
                    case "hex" -> HexFormat.of().formatHex(bytes);
                    case "base64" ->
                        Base64.getMimeEncoder(BASE64_LINE, new byte[] {'\n'}).encodeToString(bytes);
                    case "escape" -> escaped(bytes);
                    default -> throw unknownFormat();
                });
    }

    private static String escaped(byte[] bytes) {
        StringBuilder text = new StringBuilder();
        for (byte next : bytes) {
            text.append(
                    next <= 0
                            ? String.format(Locale.ROOT, "\\%03o", next)
                            : next == '\\' ? "\\\\" : Character.toString(next));
        }
        return text.toString();
    }

    private static AttributeValue decode(Inputs in) {
        String digits = in.text(0).replaceAll("\\s", "");
        try {
            return switch (in.text(1).toLowerCase(Locale.ROOT)) {
                case "hex" -> AttributeValue.of(HexFormat.of().parseHex(digits));
                case "base64" -> AttributeValue.of(Base64.getDecoder().decode(digits));
                case "escape" -> TypedText.BYTEA.read(in.text(0));
                default -> throw unknownFormat();
            };
        } catch (IllegalArgumentException malformed) {
            throw QueryException.of(
                    QueryErrorCode.INVALID_VALUE, "the text is not in the format " + in.text(1), malformed);
        }
    }

    private static QueryException unknownFormat() {
        return new QueryException(QueryErrorCode.INVALID_VALUE, "the format of bytes is 'hex', 'base64' or 'escape'");
    }

    private static AttributeValue text(Inputs in) {
        try {
            return AttributeValue.of(
                    charset(in).newDecoder().decode(ByteBuffer.wrap(bytes(in))).toString());
        } catch (CharacterCodingException noText) {
            throw QueryException.of(QueryErrorCode.INVALID_VALUE, "the bytes are not text in UTF-8", noText);
        }
    }

    private static Charset charset(Inputs in) {
        if (!in.text(1).replace("-", "").equalsIgnoreCase("UTF8")) {
            throw new QueryException(QueryErrorCode.INVALID_VALUE, "the only encoding is 'UTF8'");
        }
        return StandardCharsets.UTF_8;
    }

    /** A negative number is a two's complement of 32 bits if it fits, and else of 64. */
    static String hexOf(BigDecimal number) {
        try {
            BigInteger exact = number.toBigIntegerExact();
            if (exact.signum() > 0 && exact.bitLength() == Long.SIZE) {
                return exact.toString(16);
            }
            long whole = exact.longValueExact();
            return whole == (int) whole ? Integer.toHexString((int) whole) : Long.toHexString(whole);
        } catch (ArithmeticException noLong) {
            throw QueryException.of(
                    QueryErrorCode.NUMBER_OUT_OF_RANGE, "TO_HEX takes a whole number of at most 64 bits", noLong);
        }
    }
}
