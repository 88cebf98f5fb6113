package cases;

import java.math.*;
import java.nio.*;
import java.nio.charset.*;
import java.security.*;
import java.time.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.regex.*;
import java.util.stream.*;
import java.util.zip.*;
import org.openjdk.jmh.annotations.*;

@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class Varied {
    final byte[] text = Text.rows(16 << 10);
    final String string = new String(text, 0, 1000, StandardCharsets.US_ASCII);
    final int[] ints = new Random(1).ints(1000).toArray();
    final int[] chain = new int[1 << 21];
    int position;
    final Map<Integer, Integer> hash = new HashMap<>(), tree = new TreeMap<>(), concurrent = new ConcurrentHashMap<>();
    final Pattern pattern = Pattern.compile("\\d+\\|\\d+\\|(\\w+) ");
    final AtomicLong counter = new AtomicLong();
    final BigInteger big = new BigInteger(2048, new Random(1));
    final ByteBuffer direct = ByteBuffer.allocateDirect(16 << 10);
    final byte[] out = new byte[32 << 10];
    final Deflater deflater = new Deflater();
    double x = 0.7;
    java.nio.channels.Pipe pipe;

    @Setup
    public void setUp() throws Exception {
        for (int v : ints) {
            hash.put(v, v);
            tree.put(v, v);
            concurrent.put(v, v);
        }
        Random r = new Random(1);
        for (int i = 0; i < chain.length; i++) chain[i] = i;
        for (int i = chain.length - 1; i > 0; i--) {
            int j = r.nextInt(i), t = chain[i];
            chain[i] = chain[j];
            chain[j] = t;
        }
        pipe = java.nio.channels.Pipe.open();
    }

    long sum(Map<Integer, Integer> m) {
        long s = 0;
        for (int v : ints) s += m.get(v);
        return s;
    }

    @Benchmark
    public long hashMap() {
        return sum(hash);
    }

    @Benchmark
    public long treeMap() {
        return sum(tree);
    }

    @Benchmark
    @Threads(2)
    public long concurrentMap() {
        return sum(concurrent);
    }

    @Benchmark
    public int[] sort() {
        int[] c = ints.clone();
        Arrays.sort(c);
        return c;
    }

    @Benchmark
    public Object stream() {
        return Arrays.stream(ints).boxed().filter(v -> v % 3 == 0).collect(Collectors.toList());
    }

    @Benchmark
    public long regex() {
        return pattern.matcher(string).results().count();
    }

    @Benchmark
    public String format() {
        return String.format("%d %s %.2f", ints[0], "abc", x);
    }

    @Benchmark
    public Object split() {
        return string.split(" ");
    }

    @Benchmark
    @BenchmarkMode(Mode.Throughput)
    @OutputTimeUnit(TimeUnit.SECONDS)
    public byte[] sha256() throws Exception {
        return MessageDigest.getInstance("SHA-256").digest(text);
    }

    @Benchmark
    public long crc() {
        CRC32C c = new CRC32C();
        c.update(text);
        return c.getValue();
    }

    @Benchmark
    public int deflate() {
        deflater.reset();
        deflater.setInput(text);
        deflater.finish();
        return deflater.deflate(out);
    }

    @Benchmark
    @BenchmarkMode(Mode.Throughput)
    @OutputTimeUnit(TimeUnit.SECONDS)
    public String base64() {
        return Base64.getEncoder().encodeToString(text);
    }

    @Benchmark
    public Object multiply() {
        return big.multiply(big.add(BigInteger.ONE));
    }

    @Benchmark
    public double sine() {
        return Math.sin(x);
    }

    @Benchmark
    public long atomic() {
        return counter.incrementAndGet();
    }

    @Benchmark
    public Object allocate() {
        return new byte[1024];
    }

    @Benchmark
    public int pointerChase() {
        return position = chain[position];
    }

    @Benchmark
    public Object copy() {
        return direct.clear().put(text);
    }

    @Benchmark
    public int systemCall() throws Exception {
        pipe.sink().write(direct.clear().limit(64));
        return pipe.source().read(direct.clear());
    }

    @Benchmark
    @BenchmarkMode(Mode.SampleTime)
    public Object parseDate() {
        return OffsetDateTime.parse("2026-03-04T05:06:07.123+01:00");
    }
}
