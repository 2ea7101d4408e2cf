import io.microraft.MembershipChangeMode;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.model.message.RaftMessage;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Runs MicroRaft with faults that the seed determines, and writes a trace of ObservedRaft. */
public final class Harness {
    private static final int STEPS = 2000;

    private record Endpoint(String getId) implements RaftEndpoint {}

    final Simulation simulation;
    final PrintStream trace;
    final RaftConfig config;
    final List<RaftEndpoint> initialMembers = new ArrayList<>();
    private final Map<RaftEndpoint, Server> servers = new LinkedHashMap<>();
    /** One side of the partition. */
    private final Set<RaftEndpoint> cutOff = new HashSet<>();
    private final String scenario;

    public static void main(String[] args) throws IOException {
        if (args.length != 3 || !List.of("faults", "snapshots", "membership", "local-reads").contains(args[0])) {
            throw new IllegalArgumentException("usage: Harness faults|snapshots|membership|local-reads SEED OUT");
        }
        try (var trace = new PrintStream(args[2]); var states = new PrintStream(args[2] + ".states")) {
            var harness = new Harness(args[0], Long.parseLong(args[1]), trace);
            for (int step = 0; step < STEPS; step++) {
                harness.step(step);
            }
            harness.servers.forEach((endpoint, server) -> states.printf("{\"server\":\"%s\",\"index\":%s,\"commands\":%s}\n",
                    endpoint.getId(), server.state.index, server.state.commands));
            System.out.println(harness.simulation.countersAsJson());
        }
    }

    private Harness(String scenario, long seed, PrintStream trace) {
        this.trace = trace;
        simulation = new Simulation(seed);
        this.scenario = scenario;
        config = RaftConfig.newBuilder().setLeaderElectionTimeoutMillis(300).setLeaderHeartbeatPeriodSecs(1)
                .setLeaderHeartbeatTimeoutSecs(2).setAppendEntriesRequestBatchSize(simulation.pick(List.of(2, 5, 100)))
                .setCommitCountToTakeSnapshot(scenario.equals("faults") ? 10_000 : 20).build();
        for (int id = 1; id <= 3 + seed % 3; id++) {
            initialMembers.add(new Endpoint("s" + id));
        }
        TracedStore.writeHeader(trace, initialMembers);
        initialMembers.forEach(endpoint -> start(endpoint, new BufferedStore(simulation)));
    }

    private void start(RaftEndpoint endpoint, BufferedStore disk) {
        servers.put(endpoint, new Server(this, endpoint, disk));
    }

    private void step(int id) {
        simulation.advance(simulation.random.nextInt(simulation.pick(List.of(10, 10, 400))));
        var any = simulation.pick(List.copyOf(servers.values()));
        var leaders = servers.values().stream().filter(each -> each.endpoint.equals(each.node.getTerm().getLeaderEndpoint())).toList();
        var leader = leaders.isEmpty() ? any : simulation.pick(leaders);
        int chance = simulation.random.nextInt(100);
        if (chance < 2) {
            restart(simulation.pick(List.of(any, leader)));
        } else if (chance < 4) {
            cutOff.clear();
            cutOff.addAll(List.of(leader.endpoint, any.endpoint).subList(0, simulation.random.nextInt(3)));
        } else if (chance < 5) {
            leader.node.transferLeadership(any.endpoint).thenRun(() -> simulation.count("leadership transfer", any != leader));
        } else if (chance < 8 && scenario.equals("membership")) {
            changeMembership(leader);
        } else if (chance < 40) {
            write(leader, id);
        } else if (chance < 60 && scenario.equals("local-reads")) {
            read(any, id, QueryPolicy.EVENTUAL_CONSISTENCY);
        } else if (chance < 60) {
            read(leader, id, QueryPolicy.LINEARIZABLE);
        }
    }

    private void restart(Server server) {
        simulation.count("restart", true);
        server.crashed = true;
        start(server.endpoint, server.disk);
    }

    private void write(Server server, int id) {
        server.node.replicate(id).thenRun(() -> {
            simulation.count("write", true);
            server.store.acknowledged(id);
        });
    }

    private void read(Server server, int id, QueryPolicy policy) {
        server.store.startRead(id);
        server.node.<Long>query(CommandList.QUERY, policy, Optional.empty(), Optional.empty()).thenAccept(result -> {
            simulation.count("read", true);
            server.store.read(id, result.getResult());
        });
    }

    /** Promotes a learner, or else adds or removes a server, so that there are three to five voters. */
    private void changeMembership(Server leader) {
        var view = leader.node.getCommittedMembers();
        var voters = List.copyOf(view.getVotingMembers());
        var learner = view.getMembers().stream().filter(member -> !voters.contains(member)).findFirst();
        if (learner.isPresent()) {
            change(leader, learner.get(), MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER);
        } else if (voters.size() > 3 + simulation.random.nextInt(2)) {
            change(leader, simulation.pick(voters), MembershipChangeMode.REMOVE_MEMBER);
        } else {
            var added = new Endpoint("s" + (servers.size() + 1));
            start(added, new BufferedStore(simulation));
            change(leader, added, MembershipChangeMode.ADD_LEARNER);
        }
    }

    private void change(Server leader, RaftEndpoint member, MembershipChangeMode mode) {
        leader.node.changeMembership(member, mode, leader.node.getCommittedMembers().getLogIndex())
                .thenRun(() -> simulation.count(mode.name(), true));
    }

    /** Loses, delays or duplicates a few messages. */
    void transmit(RaftEndpoint from, RaftEndpoint to, RaftMessage message) {
        int chance = simulation.random.nextInt(100);
        // MicroRaft sometimes sends to null.
        if (to == null || cutOff.contains(from) != cutOff.contains(to) || chance < 2) {
            return;
        }
        Runnable deliver = () -> servers.get(to).node.handle(message);
        if (chance < 6) {
            simulation.after(simulation.random.nextInt(3000), deliver);
        }
        if (chance >= 4) {
            simulation.after(simulation.random.nextInt(10), deliver);
        }
    }
}
