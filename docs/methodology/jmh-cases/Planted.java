package cases;

import java.util.*;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.*;

@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class Planted {
    final long[] values = new Random(1).longs(4096).toArray();
    int count = 2000;

    @Benchmark
    public long hash() {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            long v = values[i] * 0x9e3779b97f4a7c15L;
            sum += (v ^ (v >>> 29)) * 0xbf58476d1ce4e5b9L >>> 7;
        }
        return sum;
    }
}
