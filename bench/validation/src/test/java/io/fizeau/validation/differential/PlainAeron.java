package io.fizeau.validation.differential;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fizeau.bench.coordinator.doctor.LinkMeterLauncher;
import io.fizeau.core.address.HostPort;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.Links;
import io.fizeau.transports.link.impair.Impairment;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.UnsafeBuffer;

/** Streams through the link emulator with Aeron's own API and defaults, in a network namespace of its own. */
final class PlainAeron {
    /** Fills a datagram. */
    static final int MESSAGE_BYTES = 1376;

    private static final int PORT = 4000;
    private static final int STREAM_ID = 1;
    private static final int SECONDS = 3;

    private PlainAeron() {}

    /** Returns the Mbit/s that the subscriber got after the warm-up. */
    static double goodput(DrawnLink link, long windowBytes) {
        List<String> lines = LinkMeterLauncher.run(
                Links.named("tun"), PlainAeron.class, link + " " + windowBytes, Duration.ofMinutes(1));
        return Double.parseDouble(lines.get(lines.size() - 1));
    }

    /** Runs inside the namespace. */
    public static void main(String[] args) {
        String[] settings = args[1].split(" ", -1);
        try (Link link = Links.named(args[0]).open();
                MediaDriver driver =
                        MediaDriver.launchEmbedded(new MediaDriver.Context().threadingMode(ThreadingMode.SHARED));
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            link.apply(Impairment.parse(settings[0]));
            HostPort address =
                    new HostPort(HostPort.parse(link.serverBindAddress()).host(), PORT);
            Subscription subscription = aeron.addSubscription(
                    "aeron:udp?endpoint=" + address.text() + "|rcv-wnd=" + settings[1], STREAM_ID);
            Publication publication = aeron.addPublication(
                    "aeron:udp?endpoint=" + link.routeTo(address).text(), STREAM_ID);
            stream(publication, subscription);
            System.out.println(stream(publication, subscription) * MESSAGE_BYTES * 8e-6 / SECONDS);
        }
    }

    private static long stream(Publication publication, Subscription subscription) {
        UnsafeBuffer message = new UnsafeBuffer(new byte[MESSAGE_BYTES]);
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
        long received = 0;
        while (System.nanoTime() - endNs < 0) {
            if (publication.offer(message) < 0) {
                LockSupport.parkNanos(100_000);
            }
            received += subscription.poll((buffer, offset, length, header) -> {}, Integer.MAX_VALUE);
        }
        return received;
    }
}
