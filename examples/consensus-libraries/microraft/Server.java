import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.message.RaftMessage;
import io.microraft.transport.Transport;
import java.util.concurrent.TimeUnit;

/** One run of a server, from a start to a crash. It is the library's executor and transport. */
final class Server implements RaftNodeExecutor, Transport {
    final RaftEndpoint endpoint;
    final BufferedStore disk;
    final TracedStore store;
    final CommandList state;
    final RaftNode node;
    boolean crashed;
    private final Harness cluster;
    private final Simulation simulation;
    private long busyUntilMillis;

    Server(Harness cluster, RaftEndpoint endpoint, BufferedStore disk) {
        this.cluster = cluster;
        this.endpoint = endpoint;
        this.disk = disk;
        simulation = cluster.simulation;
        store = new TracedStore(disk, endpoint, cluster.trace);
        state = new CommandList(store);
        var builder = RaftNode.newBuilder().setGroupId("group").setConfig(cluster.config).setStore(store).setStateMachine(state)
                .setExecutor(this).setTransport(this).setClock(simulation).setRandom(simulation.random);
        var restored = disk.recover();
        if (restored == null) {
            builder.setLocalEndpoint(endpoint).setInitialGroupMembers(cluster.initialMembers);
        } else {
            store.restarted(restored);
            builder.setRestoredState(restored);
        }
        node = builder.build();
        node.start();
    }

    /** Tasks run in order. The thread sometimes pauses, so that a message or a crash comes before a leader's flush. */
    @Override
    public void execute(Runnable task) {
        int pause = simulation.random.nextInt(simulation.random.nextInt(100) == 0 ? 400 : 10);
        busyUntilMillis = Math.max(busyUntilMillis, simulation.millis() + pause);
        simulation.after(busyUntilMillis - simulation.millis(), () -> {
            if (!crashed) {
                task.run();
            }
        });
    }

    @Override
    public void submit(Runnable task) {
        execute(task);
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        simulation.after(unit.toMillis(delay), () -> execute(task));
    }

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
        cluster.transmit(endpoint, target, message);
    }

    @Override
    public boolean isReachable(RaftEndpoint target) {
        return true;
    }
}
