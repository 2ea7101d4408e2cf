import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** An in-memory disk. The term is durable at once, and a crash loses all other writes since the last flush. */
final class BufferedStore implements RaftStore {
    private static final RaftModelFactory MODELS = new DefaultRaftModelFactory();

    private final Simulation simulation;
    private final List<Runnable> buffer = new ArrayList<>();
    private final TreeMap<Long, LogEntry> entries = new TreeMap<>();
    private final Map<Long, Map<Integer, SnapshotChunk>> chunks = new HashMap<>();
    private RaftEndpointPersistentState endpoint;
    private RaftGroupMembersView initialMembers;
    private RaftTermPersistentState term = MODELS.createRaftTermPersistentStateBuilder().build();
    private SnapshotEntry snapshot;

    BufferedStore(Simulation simulation) {
        this.simulation = simulation;
    }

    /** The state after a crash, or null if the server has never started. */
    RestoredRaftState recover() {
        simulation.count("buffered write lost", !buffer.isEmpty());
        buffer.clear();
        chunks.clear();
        if (initialMembers == null) {
            return null;
        }
        var log = entries.tailMap(snapshot == null ? 0 : snapshot.getIndex(), false).values();
        return new RestoredRaftState(endpoint, initialMembers, term, snapshot, List.copyOf(log));
    }

    @Override
    public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState state) {
        endpoint = state;
    }

    @Override
    public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) {
        initialMembers = members;
    }

    @Override
    public void persistAndFlushTerm(RaftTermPersistentState state) {
        simulation.count("term saved before the log", !buffer.isEmpty());
        term = state;
    }

    @Override
    public void persistLogEntries(List<LogEntry> batch) {
        batch.forEach(entry -> buffer.add(() -> entries.put(entry.getIndex(), entry)));
    }

    @Override
    public void truncateLogEntriesFrom(long index) {
        simulation.count("truncation", true);
        buffer.add(() -> entries.tailMap(index).clear());
    }

    @Override
    public void truncateLogEntriesUntil(long index) {
        buffer.add(() -> entries.headMap(index, true).clear());
    }

    @Override
    public void persistSnapshotChunk(SnapshotChunk chunk) {
        buffer.add(() -> saveChunk(chunk));
    }

    @Override
    public void deleteSnapshotChunks(long index, int count) {
        buffer.add(() -> chunks.remove(index));
    }

    @Override
    public void flush() {
        buffer.forEach(Runnable::run);
        buffer.clear();
    }

    private void saveChunk(SnapshotChunk chunk) {
        var saved = chunks.computeIfAbsent(chunk.getIndex(), index -> new TreeMap<>());
        saved.put(chunk.getSnapshotChunkIndex(), chunk);
        if (saved.size() == chunk.getSnapshotChunkCount()) {
            simulation.count("snapshot installed", !entries.containsKey(chunk.getIndex()));
            snapshot = MODELS.createSnapshotEntryBuilder().setIndex(chunk.getIndex()).setTerm(chunk.getTerm())
                    .setGroupMembersView(chunk.getGroupMembersView()).setSnapshotChunks(new ArrayList<>(saved.values())).build();
        }
    }
}
