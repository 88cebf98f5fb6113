package io.fizeau.transports.tls.engine;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.HexFormat;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Trusts a peer whose certificate is in the key directory and is currently valid. Host names are not verified, because
 * a host's address depends on the network topology of the run. Chain validation is delegated to the JDK; this class
 * adds the expiry check that the JDK skips for trust anchors. Thread-safe.
 */
final class KeyDirectoryTrustManager extends X509ExtendedTrustManager {
    private final X509TrustManager delegate;

    private KeyDirectoryTrustManager(final X509TrustManager delegate) {
        this.delegate = delegate;
    }

    static KeyDirectoryTrustManager of(final KeyStore trustStore) throws GeneralSecurityException {
        final TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(trustStore);
        for (final TrustManager manager : factory.getTrustManagers()) {
            if (manager instanceof X509TrustManager delegate) {
                return new KeyDirectoryTrustManager(delegate);
            }
        }
        throw new GeneralSecurityException("this JDK provides no X509TrustManager");
    }

    @Override
    public void checkClientTrusted(final X509Certificate[] chain, final String authType) throws CertificateException {
        requireValid(chain);
        try {
            delegate.checkClientTrusted(chain, authType);
        } catch (final CertificateException e) {
            throw untrusted(chain[0], e);
        }
    }

    @Override
    public void checkServerTrusted(final X509Certificate[] chain, final String authType) throws CertificateException {
        requireValid(chain);
        try {
            delegate.checkServerTrusted(chain, authType);
            ResumptionCounts.onFullHandshake();
        } catch (final CertificateException e) {
            throw untrusted(chain[0], e);
        }
    }

    @Override
    public void checkClientTrusted(final X509Certificate[] chain, final String authType, final Socket socket)
            throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(final X509Certificate[] chain, final String authType, final Socket socket)
            throws CertificateException {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(final X509Certificate[] chain, final String authType, final SSLEngine engine)
            throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(final X509Certificate[] chain, final String authType, final SSLEngine engine)
            throws CertificateException {
        checkServerTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return delegate.getAcceptedIssuers();
    }

    private static void requireValid(final X509Certificate[] chain) throws CertificateException {
        for (final X509Certificate certificate : chain) {
            try {
                certificate.checkValidity();
            } catch (final CertificateExpiredException e) {
                throw new CertificateException(
                        describe(certificate) + " expired on " + utcDate(certificate.getNotAfter())
                                + ": delete the key directory on its host to regenerate the keys",
                        e);
            } catch (final CertificateNotYetValidException e) {
                throw new CertificateException(
                        describe(certificate) + " is not valid before " + utcDate(certificate.getNotBefore())
                                + ": check the clocks of both hosts",
                        e);
            }
        }
    }

    private static LocalDate utcDate(final Date date) {
        return LocalDate.ofInstant(date.toInstant(), ZoneOffset.UTC);
    }

    private static CertificateException untrusted(final X509Certificate certificate, final CertificateException cause) {
        return new CertificateException(
                describe(certificate)
                        + " is not trusted: give client and server the same key directory, or add each other's certificate to peers.pem",
                cause);
    }

    /** Identifies a certificate by its fingerprint, because its subject is chosen by the peer. */
    private static String describe(final X509Certificate certificate) {
        try {
            final byte[] hash = MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded());
            return "the peer's certificate " + HexFormat.of().formatHex(hash, 0, 8);
        } catch (final GeneralSecurityException e) {
            return "the peer's certificate (" + e.getMessage() + ')';
        }
    }
}
