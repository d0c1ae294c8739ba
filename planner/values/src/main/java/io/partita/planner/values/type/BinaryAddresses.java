package io.partita.planner.values.type;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The binary formats of INET, CIDR and MACADDR. Values that do not fit cause the JDK's unchecked exceptions. No name is ever looked up. */
public final class BinaryAddresses {
    private static final int IPV4 = 2;
    public static final int IPV6 = 3;
    private static final int GROUPS = 8;
    private static final int MAC_BYTES = 6;

    private BinaryAddresses() {}

    /** Reads the family, the bits of the mask, a flag for CIDR, the length, and the address. */
    public static String read(ByteBuffer bytes, boolean isNetwork) {
        int family = bytes.get();
        int bits = Byte.toUnsignedInt(bytes.get());
        bytes.get();
        byte[] address = take(bytes, bytes.get());
        require(
                family == IPV4
                        ? address.length == Integer.BYTES
                        : family == IPV6 && address.length == GROUPS * Short.BYTES);
        requireMask(address, bits, isNetwork);
        return (family == IPV4 ? dotted(address) : grouped(address))
                + (isNetwork || bits < address.length * Byte.SIZE ? "/" + bits : "");
    }

    private static void requireMask(byte[] address, int bits, boolean isNetwork) {
        int hostBits = address.length * Byte.SIZE - bits;
        int lowest = new BigInteger(1, address).getLowestSetBit();
        require(bits >= 0 && hostBits >= 0 && (!isNetwork || lowest < 0 || lowest >= hostBits));
    }

    /** The last four bytes as an address of IPv4. */
    private static String dotted(byte[] address) {
        return IntStream.range(address.length - Integer.BYTES, address.length)
                .mapToObj(at -> String.valueOf(Byte.toUnsignedInt(address[at])))
                .collect(Collectors.joining("."));
    }

    /** PostgreSQL leaves out the first longest run of two or more zeros, and shows an embedded address of IPv4 with dots. */
    private static String grouped(byte[] address) {
        List<String> groups = ByteBuffer.wrap(address)
                .asCharBuffer()
                .chars()
                .mapToObj(Integer::toHexString)
                .toList();
        for (int run = GROUPS; run > 1; run--) {
            int start = Collections.indexOfSubList(groups, Collections.nCopies(run, "0"));
            if (start == 0 && (run == 6 || (run == 5 && groups.get(run).equals("ffff")))) {
                return (run == 6 ? "::" : "::ffff:") + dotted(address);
            } else if (start >= 0) {
                return String.join(":", groups.subList(0, start)) + "::"
                        + String.join(":", groups.subList(start + run, GROUPS));
            }
        }
        return String.join(":", groups);
    }

    public static ByteBuffer write(String text, boolean isNetwork) {
        String[] parts = text.split("/", 2);
        boolean isIpv6 = text.contains(":");
        String digits = isIpv6 ? digitsOfIpv6(parts[0]) : digitsOfIpv4(parts[0]);
        int length = isIpv6 ? GROUPS * Short.BYTES : Integer.BYTES;
        // A mask lets the last numbers be left out, as in 10.1/16.
        require(digits.length() == 2 * length || (!isIpv6 && parts.length > 1));
        byte[] address = Arrays.copyOf(HexFormat.of().parseHex(digits), length);
        int bits = parts.length > 1 ? Integer.parseInt(parts[1]) : length * Byte.SIZE;
        requireMask(address, bits, isNetwork);
        return ByteBuffer.allocate(Integer.BYTES + length)
                .put((byte) (isIpv6 ? IPV6 : IPV4))
                .put((byte) bits)
                .put((byte) (isNetwork ? 1 : 0))
                .put((byte) length)
                .put(address);
    }

    private static String digitsOfIpv4(String text) {
        require(text.matches("\\d{1,3}(\\.\\d{1,3}){0,3}"));
        return Stream.of(text.split("\\.", -1))
                .map(number -> padded(Integer.toHexString(Integer.parseInt(number)), 2))
                .collect(Collectors.joining());
    }

    private static String digitsOfIpv6(String text) {
        List<String> halves = Stream.of(text.split("::", 2))
                .map(BinaryAddresses::digitsOfGroups)
                .toList();
        return String.join("0".repeat(4 * GROUPS - String.join("", halves).length()), halves);
    }

    private static String digitsOfGroups(String text) {
        return text.isEmpty()
                ? ""
                : Stream.of(text.split(":", -1))
                        .map(group -> group.matches("\\d+(\\.\\d+){3}") ? digitsOfIpv4(group) : padded(group, 4))
                        .collect(Collectors.joining());
    }

    public static String readMac(ByteBuffer bytes) {
        return HexFormat.ofDelimiter(":").formatHex(take(bytes, MAC_BYTES));
    }

    public static ByteBuffer writeMac(String text) {
        String[] groups = text.strip().split("[:.-]", -1);
        byte[] address = HexFormat.of()
                .parseHex(Stream.of(groups)
                        .map(group -> groups.length == MAC_BYTES ? padded(group, 2) : group)
                        .collect(Collectors.joining()));
        require(address.length == MAC_BYTES);
        return ByteBuffer.wrap(address);
    }

    private static String padded(String digits, int length) {
        require(!digits.isEmpty() && digits.length() <= length);
        return "0".repeat(length - digits.length()) + digits;
    }

    private static byte[] take(ByteBuffer bytes, int length) {
        require(length >= 0);
        byte[] taken = new byte[length];
        bytes.get(taken);
        return taken;
    }

    private static void require(boolean isWellFormed) {
        if (!isWellFormed) {
            throw new IllegalArgumentException("the value is no such address");
        }
    }
}
