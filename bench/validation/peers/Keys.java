package peers;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The self-signed certificate in the directory that the property {@code keys} names. */
record Keys(KeyManagerFactory identity, TrustManagerFactory trust) {
    static Keys load() throws Exception {
        System.setProperty("jdk.tls.namedGroups", "x25519"); // Fizeau's default; the JDK, Conscrypt and Netty's QUIC read it
        Path directory = Path.of(System.getProperty("keys"));
        char[] password = Files.readString(directory.resolve("password")).strip().toCharArray();
        KeyStore store = KeyStore.getInstance(directory.resolve("identity.p12").toFile(), password);
        Keys keys = new Keys(KeyManagerFactory.getInstance("SunX509"), TrustManagerFactory.getInstance("PKIX"));
        keys.identity.init(store, password);
        keys.trust.init(store);
        return keys;
    }

    /** Returns a context of the JDK that resumes no session: it issues no tickets for longer than a week. */
    SSLContext context() throws Exception {
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(identity.getKeyManagers(), trust.getTrustManagers(), null);
        context.getServerSessionContext().setSessionTimeout(8 * 86_400);
        return context;
    }
}
