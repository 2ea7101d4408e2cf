import io.microraft.RaftEndpoint;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/**
 * Wraps a RaftStore and writes the lines of ObservedRaft. This file depends on no other, so you can copy it.
 *
 * <p>Equal operations and states must have the same toString() on all servers. Ids must need no escaping in JSON.
 */
public final class TracedStore implements RaftStore {
    private final RaftStore inner;
    private final RaftEndpoint server;
    private final PrintStream trace;
    /** The terms of the entries after the snapshot, because the state machine is told only an index. */
    private final TreeMap<Long, Integer> terms = new TreeMap<>();
    private final BitSet chunks = new BitSet();
    private SnapshotChunk lastChunk;
    private long snapshotIndex;

    public TracedStore(RaftStore inner, RaftEndpoint server, PrintStream trace) {
        this.inner = inner;
        this.server = server;
        this.trace = trace;
    }

    /** Starts a trace that all servers share. With four or more voters, MicroRaft commits on half of an even number. */
    public static void writeHeader(PrintStream trace, Collection<RaftEndpoint> voters) {
        trace.printf("""
                {"trace":1,"spec":"ObservedRaft","order":"total","constants":{"Voters":%s,"AdoptsOnAppend":true,"Quorums":[\
                {"voters":4,"election":3,"commit":2},{"voters":6,"election":4,"commit":3}]}}
                """, names(voters));
    }

    /** Call before building a node from a restored state. */
    public void restarted(RestoredRaftState state) {
        var snapshot = state.getSnapshotEntry();
        var term = state.getTermPersistentState();
        snapshotIndex = snapshot == null ? 0 : snapshot.getIndex();
        var entries = state.getLogEntries().stream().filter(entry -> entry.getIndex() > snapshotIndex).toList();
        log("Restart", term.getTerm(), name(term.getVotedFor()), snapshotIndex + entries.size());
        if (snapshot != null) {
            configure(snapshot.getGroupMembersView());
        }
        entries.forEach(this::adopt);
    }

    /** Call from runOperation, unless the operation is a query. */
    public void applied(long index, Object operation) {
        log("Apply", index, terms.get(index), hash(operation));
    }

    /** Call with the state after an operation, and after installSnapshot. */
    public void digest(long index, Object state) {
        log("Digest", index, hash(state));
    }

    /** Call after applied, if the operation is a client's request and takes effect. */
    public void executed(long index, Object request) {
        log("Execute", index, quote(request));
    }

    /** Call when the future of replicate succeeds. */
    public void acknowledged(Object request) {
        log("Acknowledge", quote(request));
    }

    /** Call before a linearizable query. */
    public void startRead(Object read) {
        log("StartRead", quote(read));
    }

    /** Call when the query succeeds, with the last index that the state machine had applied when it ran. */
    public void read(Object read, long index) {
        log("Read", quote(read), index);
    }

    @Override
    public void persistAndFlushTerm(RaftTermPersistentState state) throws IOException {
        inner.persistAndFlushTerm(state);
        log("Vote", name(state.getVotedFor()), state.getTerm());
    }

    @Override
    public void persistLogEntries(List<LogEntry> entries) throws IOException {
        inner.persistLogEntries(entries);
        if (entries.isEmpty()) {
            return;
        }
        var batch = entries.stream().map(entry -> List.of(entry.getTerm(), hash(entry.getOperation()))).toList();
        log("Buffer", entries.get(0).getIndex(), batch);
        entries.forEach(this::adopt);
    }

    @Override
    public void truncateLogEntriesFrom(long index) throws IOException {
        inner.truncateLogEntriesFrom(index);
        terms.tailMap(index).clear();
        log("Buffer", index, List.of());
    }

    @Override
    public void persistSnapshotChunk(SnapshotChunk chunk) throws IOException {
        inner.persistSnapshotChunk(chunk);
        if (lastChunk != null && lastChunk.getIndex() != chunk.getIndex()) {
            chunks.clear();
        }
        lastChunk = chunk;
        chunks.set(chunk.getSnapshotChunkIndex());
    }

    @Override
    public void flush() throws IOException {
        inner.flush();
        log("Flush", terms.isEmpty() ? snapshotIndex : terms.lastKey());
        if (lastChunk == null || chunks.cardinality() < lastChunk.getSnapshotChunkCount()) {
            return;
        }
        chunks.clear();
        snapshotIndex = lastChunk.getIndex();
        log("Snapshot", snapshotIndex, lastChunk.getTerm());
        if (terms.getOrDefault(snapshotIndex, 0) != lastChunk.getTerm()) {
            configure(lastChunk.getGroupMembersView());
        }
        terms.headMap(snapshotIndex, true).clear();
    }

    @Override
    public void truncateLogEntriesUntil(long index) throws IOException {
        inner.truncateLogEntriesUntil(index);
    }

    @Override
    public void deleteSnapshotChunks(long index, int count) throws IOException {
        inner.deleteSnapshotChunks(index, count);
    }

    @Override
    public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState state) throws IOException {
        inner.persistAndFlushLocalEndpoint(state);
    }

    @Override
    public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) throws IOException {
        inner.persistAndFlushInitialGroupMembers(members);
    }

    /** MicroRaft adopts a configuration as soon as it appends the entry. */
    private void adopt(LogEntry entry) {
        terms.put(entry.getIndex(), entry.getTerm());
        if (entry.getOperation() instanceof UpdateRaftGroupMembersOp change) {
            log("Configure", entry.getIndex(), names(change.getVotingMembers()), List.of());
        }
    }

    private void configure(RaftGroupMembersView members) {
        log("Configure", members.getLogIndex(), names(members.getVotingMembers()), List.of());
    }

    private void log(String action, Object... params) {
        var all = new ArrayList<>(List.of(params));
        all.add(0, name(server));
        trace.println("{\"action\":\"" + action + "\",\"params\":" + all + "}");
    }

    private static List<String> names(Collection<RaftEndpoint> servers) {
        return servers.stream().map(TracedStore::name).toList();
    }

    private static String name(RaftEndpoint server) {
        return quote(server == null ? "None" : server.getId());
    }

    /** A hash keeps the lines short and the application's data out of the trace. */
    private static String hash(Object value) {
        return quote(Integer.toHexString(String.valueOf(value).hashCode()));
    }

    private static String quote(Object id) {
        return "\"" + id + "\"";
    }
}
