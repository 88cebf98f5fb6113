package io.fizeau.plugins;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The groups in a ClientHello or ServerHello (RFC 8446, section 4), by their code points.
 *
 * @param supportedGroups empty in a ServerHello.
 */
record TlsHello(List<Integer> supportedGroups, List<Integer> keyShares) {
    private static final int CLIENT_HELLO = 1;
    private static final int SUPPORTED_GROUPS = 10;
    private static final int KEY_SHARE = 51;
    private static final int CRYPTO_FRAME = 6;
    private static final byte[] QUIC_SALT = HexFormat.of().parseHex("38762cf7f55934b34d179ae6a4c80cadccbb7f0a");

    /** Reads the first TLS record of a stream. */
    static TlsHello read(final InputStream stream) throws IOException {
        final DataInputStream in = new DataInputStream(stream);
        in.skipNBytes(3);
        return parse(ByteBuffer.wrap(in.readNBytes(in.readUnsignedShort())));
    }

    /** Receives a client's Initial packets of QUIC version 1 (RFC 9001, section 5), until they hold its hello. */
    static TlsHello receive(final DatagramSocket socket) throws IOException, GeneralSecurityException {
        final ByteBuffer hello = ByteBuffer.allocate(8 << 10);
        final BitSet received = new BitSet();
        while (received.nextClearBit(0) < 4 + (hello.getInt(0) & 0xffffff)) {
            final DatagramPacket packet = new DatagramPacket(new byte[64 << 10], 64 << 10);
            socket.receive(packet);
            final ByteBuffer frames = decryptInitial(packet.getData(), packet.getLength());
            while (frames.hasRemaining()) {
                if (frames.get() == CRYPTO_FRAME) { // the others are PADDING and PING, of one byte
                    final int offset = varInt(frames);
                    final byte[] data = take(frames, varInt(frames));
                    hello.put(offset, data);
                    received.set(offset, offset + data.length);
                }
            }
        }
        return parse(hello);
    }

    private static TlsHello parse(final ByteBuffer in) {
        final boolean isClient = in.get() == CLIENT_HELLO;
        take(in, 3 + 2 + 32); // length, version, random
        take(in, in.get()); // session ID
        take(in, isClient ? in.getChar() : 2); // cipher suites
        take(in, isClient ? in.get() : 1); // compression
        final ByteBuffer extensions = ByteBuffer.wrap(take(in, in.getChar()));
        final List<Integer> groups = new ArrayList<>();
        final List<Integer> shares = new ArrayList<>();
        while (extensions.hasRemaining()) {
            final int type = extensions.getChar();
            final ByteBuffer data = ByteBuffer.wrap(take(extensions, extensions.getChar()));
            if (type == SUPPORTED_GROUPS || type == KEY_SHARE) {
                take(data, isClient ? 2 : 0); // the length of the list
                while (data.hasRemaining()) {
                    (type == KEY_SHARE ? shares : groups).add((int) data.getChar());
                    take(data, type == KEY_SHARE ? data.getChar() : 0);
                }
            }
        }
        return new TlsHello(groups, shares);
    }

    private static ByteBuffer decryptInitial(final byte[] bytes, final int count) throws GeneralSecurityException {
        final ByteBuffer packet = ByteBuffer.wrap(bytes, 0, count);
        take(packet, 5); // flags, version
        final byte[] secret = expand(hmac(QUIC_SALT, take(packet, packet.get())), "client in", 32);
        take(packet, packet.get()); // source connection ID
        take(packet, varInt(packet)); // token
        final int length = varInt(packet);
        final int numberOffset = packet.position();

        final Cipher protection = Cipher.getInstance("AES/CTR/NoPadding");
        protection.init(
                Cipher.ENCRYPT_MODE,
                new SecretKeySpec(expand(secret, "quic hp", 16), "AES"),
                new IvParameterSpec(bytes, numberOffset + 4, 16));
        final byte[] mask = protection.doFinal(new byte[5]);
        bytes[0] ^= (byte) (mask[0] & 0x0f);
        final int numberBytes = (bytes[0] & 3) + 1;
        final byte[] nonce = expand(secret, "quic iv", 12);
        for (int i = 0; i < numberBytes; i++) {
            bytes[numberOffset + i] ^= mask[1 + i];
            nonce[nonce.length - numberBytes + i] ^= bytes[numberOffset + i];
        }

        final Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                Cipher.DECRYPT_MODE,
                new SecretKeySpec(expand(secret, "quic key", 16), "AES"),
                new GCMParameterSpec(128, nonce));
        cipher.updateAAD(bytes, 0, numberOffset + numberBytes);
        return ByteBuffer.wrap(cipher.doFinal(bytes, numberOffset + numberBytes, length - numberBytes));
    }

    /** HKDF-Expand-Label without a context, for at most one block. */
    private static byte[] expand(final byte[] secret, final String label, final int length)
            throws GeneralSecurityException {
        final byte[] name = ("tls13 " + label).getBytes(StandardCharsets.US_ASCII);
        final ByteBuffer info = ByteBuffer.allocate(name.length + 5);
        info.putShort((short) length).put((byte) name.length).put(name).putShort((short) 1);
        return Arrays.copyOf(hmac(secret, info.array()), length);
    }

    private static byte[] hmac(final byte[] key, final byte[] data) throws GeneralSecurityException {
        final Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(data);
    }

    private static int varInt(final ByteBuffer in) {
        final int first = in.get() & 0xff;
        int value = first & 0x3f;
        for (int i = 1; i < 1 << (first >> 6); i++) {
            value = (value << 8) | (in.get() & 0xff);
        }
        return value;
    }

    private static byte[] take(final ByteBuffer in, final int length) {
        final byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
