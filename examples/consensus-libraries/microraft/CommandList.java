import io.microraft.statemachine.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The state machine: the list of all commands. A command is an integer, and its own request id. */
final class CommandList implements StateMachine {
    static final String QUERY = "query";

    final List<Object> commands = new ArrayList<>();
    long index;
    private final TracedStore trace;

    CommandList(TracedStore trace) {
        this.trace = trace;
    }

    @Override
    public Object runOperation(long commitIndex, Object operation) {
        if (!operation.equals(QUERY)) {
            index = commitIndex;
            trace.applied(index, operation);
            if (operation instanceof Integer) {
                commands.add(operation);
                trace.executed(index, operation);
            }
            trace.digest(index, commands);
        }
        return index;
    }

    @Override
    public void takeSnapshot(long commitIndex, Consumer<Object> chunks) {
        int half = commands.size() / 2;
        chunks.accept(List.copyOf(commands.subList(0, half)));
        chunks.accept(List.copyOf(commands.subList(half, commands.size())));
        trace.digest(commitIndex, commands);
    }

    @Override
    public void installSnapshot(long commitIndex, List<Object> chunks) {
        index = commitIndex;
        commands.clear();
        chunks.forEach(chunk -> commands.addAll((List<?>) chunk));
        trace.digest(index, commands);
    }

    @Override
    public Object getNewTermOperation() {
        return "new term";
    }
}
