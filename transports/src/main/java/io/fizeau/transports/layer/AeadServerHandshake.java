package io.fizeau.transports.layer;

import io.fizeau.core.layer.HandshakeAction;
import io.fizeau.core.memory.MemoryAccount;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The server side of the handshake: receives HELLO, sends REPLY, and opens on FINISH. A HELLO can be a replay; only a
 * holder of the key can produce the FINISH or an encrypted message that matches the REPLY. On an unreliable transport,
 * the server therefore keeps the last two distinct HELLOs as candidates until one is confirmed, so a replayed HELLO
 * cannot lock out the real client.
 */
final class AeadServerHandshake extends AeadHandshake {
    private @Nullable Candidate latestCandidate; // set by the first HELLO; after confirmation, the confirmed candidate
    private @Nullable Candidate previousCandidate;
    private boolean isFinished;

    AeadServerHandshake(final NodeSecrets secrets, final AeadConfig config) {
        super(secrets, config);
    }

    @Override
    HandshakeAction onHandshakeMessage(final int type, final byte[] message) {
        if (type == AeadWireFormat.HELLO) {
            return onHello(message);
        }
        if (latestCandidate == null
                || type != AeadWireFormat.FINISH
                || message.length != FINISH_BYTES
                || (isFinished && !isUnreliable())) {
            return rejectUnexpected();
        }
        if (isValidFinish(latestCandidate, message)) {
            confirm(latestCandidate);
        } else if (previousCandidate != null && isValidFinish(previousCandidate, message)) {
            confirm(previousCandidate);
        } else {
            return rejectUnauthenticated();
        }
        final boolean isDuplicate = isFinished;
        isFinished = true;
        return isDuplicate ? HandshakeAction.IGNORE : HandshakeAction.OPEN;
    }

    @Override
    @Nullable
    DecryptResult decrypt(
            final long header,
            final DirectBuffer encoded,
            final int offset,
            final int length,
            final DirectBuffer message) {
        if (hasKeys() || latestCandidate == null) {
            return super.decrypt(header, encoded, offset, length, message);
        }
        for (final Candidate candidate : previousCandidate == null
                ? new Candidate[] {latestCandidate}
                : new Candidate[] {latestCandidate, previousCandidate}) {
            final AeadDecryptor decryptor = candidate.decryptor(config, memory);
            if (decryptor.decrypt(header, encoded, offset, length, message) == DecryptResult.DECRYPTED) {
                confirm(candidate);
                return DecryptResult.DECRYPTED;
            }
        }
        return DecryptResult.FORGED;
    }

    private HandshakeAction onHello(final byte[] hello) {
        if (isUnreliable() && selectKnownCandidate(hello)) {
            return hasKeys() ? HandshakeAction.IGNORE : HandshakeAction.SEND;
        }
        if (hasKeys() || (latestCandidate != null && !isUnreliable())) {
            return rejectUnexpected();
        }
        if (!isAuthenticHello(hello)) {
            return rejectUnauthenticated();
        }
        if (!hasMatchingSuite(hello)) {
            return reject("the peer uses another cipher suite or version: use the same layers on both sides");
        }
        addHelloToTranscript(hello);
        final byte[] reply = newReply();
        final ConnectionSecrets derivedSecrets = deriveSecrets(reply);
        previousCandidate = latestCandidate;
        latestCandidate = new Candidate(hello, withMac(reply, derivedSecrets.replyKey), derivedSecrets);
        setOutgoing(latestCandidate.reply);
        return HandshakeAction.SEND;
    }

    /** Returns whether the HELLO matches a candidate, and if so selects its REPLY for sending. */
    private boolean selectKnownCandidate(final byte[] hello) {
        if (previousCandidate != null && previousCandidate.matchesHello(hello)) {
            final Candidate formerLatest = latestCandidate;
            latestCandidate = previousCandidate;
            previousCandidate = formerLatest;
        }
        if (latestCandidate == null || !latestCandidate.matchesHello(hello)) {
            return false;
        }
        setOutgoing(latestCandidate.reply);
        return true;
    }

    private static boolean isValidFinish(final Candidate candidate, final byte[] finish) {
        return hasValidMac(finish, candidate.secrets.finishKey);
    }

    private void confirm(final Candidate candidate) {
        if (hasKeys()) {
            return;
        }
        latestCandidate = candidate;
        previousCandidate = null;
        setOutgoing(candidate.reply);
        installKeys(candidate.secrets.serverTrafficSecret, candidate.decryptor(config, memory));
    }

    /**
     * The secrets for one HELLO whose sender has not yet proved possession of the key. The cipher is created lazily.
     * Confined to the delivering thread.
     */
    private static final class Candidate {
        private final byte[] hello;
        private final byte[] reply;
        private final ConnectionSecrets secrets;
        private @Nullable AeadDecryptor decryptor;

        Candidate(final byte[] hello, final byte[] reply, final ConnectionSecrets secrets) {
            this.hello = hello;
            this.reply = reply;
            this.secrets = secrets;
        }

        boolean matchesHello(final byte[] otherHello) {
            return Arrays.equals(hello, otherHello);
        }

        /** Returns the decryptor for this candidate's messages, creating it on first use. */
        AeadDecryptor decryptor(final AeadConfig config, final MemoryAccount memory) {
            final AeadDecryptor currentDecryptor =
                    decryptor == null ? new AeadDecryptor(config, secrets.clientTrafficSecret, memory) : decryptor;
            decryptor = currentDecryptor;
            return currentDecryptor;
        }
    }
}
