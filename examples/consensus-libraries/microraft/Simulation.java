import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Virtual time in one thread, so that the seed determines the run. */
final class Simulation extends Clock {
    final Random random;
    private final TreeMap<Long, Queue<Runnable>> tasks = new TreeMap<>();
    private final Map<String, Integer> counters = new TreeMap<>();
    private long nowMillis = 1_000_000;

    Simulation(long seed) {
        random = new Random(seed);
    }

    void after(long millis, Runnable task) {
        tasks.computeIfAbsent(nowMillis + millis, time -> new ArrayDeque<>()).add(task);
    }

    void advance(long millis) {
        long end = nowMillis + millis;
        while (!tasks.isEmpty() && tasks.firstKey() <= end) {
            nowMillis = tasks.firstKey();
            tasks.remove(nowMillis).forEach(Runnable::run);
        }
        nowMillis = end;
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    void count(String feature, boolean occurred) {
        counters.merge(feature, occurred ? 1 : 0, Integer::sum);
    }

    String countersAsJson() {
        return counters.entrySet().stream().map(counter -> "\"" + counter.getKey() + "\":" + counter.getValue())
                .collect(Collectors.joining(",", "{", "}"));
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(nowMillis);
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        throw new UnsupportedOperationException();
    }
}
