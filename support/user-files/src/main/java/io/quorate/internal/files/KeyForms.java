package io.quorate.internal.files;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;
import java.util.List;

/**
 * Decodes private keys. The JDK reads only PKCS #8 (RFC 5208), which is a version, an algorithm, and the key in PKCS #1 or SEC1 as a string of
 * bytes. So the older forms only need that wrapping, and the JDK checks their content.
 */
final class KeyForms {
    private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS");

    private static final int OCTET_STRING = 0x04;
    private static final int SEQUENCE = 0x30;
    /** The field of a SEC1 key that names its curve. */
    private static final int CURVE = 0xa0;
    /** Set in the first byte of a length if that byte counts the length's other bytes. */
    private static final int LONG_LENGTH = 0x80;

    private static final byte[] VERSION_0 = HexFormat.of().parseHex("020100");
    /** The identifier 1.2.840.113549.1.1.1, and no parameters. */
    private static final byte[] RSA = HexFormat.of().parseHex("06092a864886f70d0101010500");
    /** The identifier 1.2.840.10045.2.1. */
    private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");

    private KeyForms() {}

    static PrivateKey fromPkcs8(final byte[] key) throws GeneralSecurityException {
        final GeneralSecurityException none = new InvalidKeySpecException("no key of " + ALGORITHMS);
        for (final String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(key));
            } catch (final GeneralSecurityException | RuntimeException e) {
                // Providers meet some damage with unchecked exceptions.
                none.addSuppressed(e);
            }
        }
        throw none;
    }

    static PrivateKey fromPkcs1(final byte[] key) throws GeneralSecurityException {
        return fromPkcs8(field(SEQUENCE, VERSION_0, field(SEQUENCE, RSA), field(OCTET_STRING, key)));
    }

    static PrivateKey fromSec1(final byte[] key) throws GeneralSecurityException {
        return fromPkcs8(field(SEQUENCE, VERSION_0, field(SEQUENCE, EC, curveOf(key)), field(OCTET_STRING, key)));
    }

    private static byte[] curveOf(final byte[] key) throws InvalidKeySpecException {
        try {
            final ByteBuffer whole = ByteBuffer.wrap(key);
            whole.get();
            final ByteBuffer fields = ByteBuffer.wrap(content(whole));
            while (true) {
                final int tag = Byte.toUnsignedInt(fields.get());
                final byte[] content = content(fields);
                if (tag == CURVE) {
                    return content;
                }
            }
        } catch (final BufferUnderflowException e) {
            throw new InvalidKeySpecException("the key names no curve", e);
        }
    }

    /** Reads a length of up to 65,535, and that many bytes. */
    private static byte[] content(final ByteBuffer in) {
        final int first = Byte.toUnsignedInt(in.get());
        final int length =
                switch (first) {
                    case LONG_LENGTH + 1 -> Byte.toUnsignedInt(in.get());
                    case LONG_LENGTH + 2 -> Short.toUnsignedInt(in.getShort());
                    default -> first;
                };
        final byte[] content = new byte[length];
        in.get(content);
        return content;
    }

    private static byte[] field(final int tag, final byte[]... parts) {
        final ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (final byte[] part : parts) {
            content.writeBytes(part);
        }
        final ByteArrayOutputStream field = new ByteArrayOutputStream();
        field.write(tag);
        if (content.size() < LONG_LENGTH) {
            field.write(content.size());
        } else {
            final byte[] length = BigInteger.valueOf(content.size()).toByteArray();
            final int sign = length[0] == 0 ? 1 : 0;
            field.write(LONG_LENGTH + length.length - sign);
            field.write(length, sign, length.length - sign);
        }
        field.writeBytes(content.toByteArray());
        return field.toByteArray();
    }
}
