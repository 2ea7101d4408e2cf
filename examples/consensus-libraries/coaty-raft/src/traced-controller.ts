// Writes the lines of ObservedRaft for @coaty/consensus.raft 1.0.0. This file depends on no other, so you can copy it.
// The public interfaces never show the index of an applied entry, so it wraps private methods of that version.
import { createHash } from 'node:crypto';
import { RaftController } from '@coaty/consensus.raft';
import type { Observable } from 'rxjs';

interface Entry {
  readonly index: number;
  readonly term: number;
  readonly data: unknown;
}

interface HardState {
  readonly term: number;
  readonly vote: string;
  readonly commit: number;
}

interface Snapshot {
  readonly metadata: { readonly index: number; readonly term: number };
}

interface Proposal {
  readonly inputId: string;
  readonly isNoop: boolean;
}

/** The members of the library's private `RaftNode` that are traced. */
interface RaftNode {
  readonly _id: string;
  readonly _state: {
    readonly appliedIndex: number;
    readonly confState: { readonly voters: readonly string[] };
  };
  readonly _storage: { InitialState: () => [HardState]; LastIndex: () => [number] };
  readonly _stateMachine: { readonly state: unknown; readonly stateUpdates: Observable<unknown> };
  readonly _persistentMemory: {
    persist: (entries: Entry[] | null, state: HardState | null, snapshot: Snapshot) => Promise<void>;
  };
  _initializeState: () => void;
  _applySnapshot: (snapshot: Snapshot) => void;
  _entriesToApply: (entries: Entry[]) => Entry[];
  _applyCommittedEntries: (entries: Entry[]) => Promise<void>;
  _proposeInput: (proposal: Proposal) => Promise<unknown>;
}

type Log = (action: string, ...params: unknown[]) => void;

/** The first line of a trace that all servers share. Entry 1 adds the server that creates the cluster. */
export const header = (creator: string): string =>
  JSON.stringify({
    trace: 1,
    spec: 'ObservedRaft',
    order: 'total',
    constants: { Voters: [creator], FirstIndex: 2 },
  });

export abstract class TracedController extends RaftController {
  /** The last entry that the state machine has applied. */
  appliedIndex = 0;

  /** Appends a line to the trace before it returns. */
  protected abstract writeLine(line: string): void;

  override connect(): Promise<void> {
    const internals = this as unknown as { readonly _node: RaftNode | null };
    const previous = internals._node;
    // The library creates its node before the first `await`, and starts it afterwards.
    const connected = super.connect();
    const node = internals._node;
    if (node !== null && node !== previous) {
      const log: Log = (action, ...params) =>
        this.writeLine(JSON.stringify({ action, params: [node._id, ...params] }));
      traceWrites(node, log);
      this.traceRestores(node, log);
      this.traceEntries(node, log);
      this.traceClients(node, log);
    }
    return connected;
  }

  private traceRestores(node: RaftNode, log: Log): void {
    const restored = (): void => {
      this.appliedIndex = node._state.appliedIndex;
      if (this.appliedIndex === 0) return;
      log('Configure', this.appliedIndex, node._state.confState.voters, []);
      log('Digest', this.appliedIndex, hash(node._stateMachine.state));
    };
    const initialize = node._initializeState.bind(node);
    node._initializeState = () => {
      initialize();
      const [{ term, vote }] = node._storage.InitialState();
      log('Restart', term, vote || 'None', node._storage.LastIndex()[0]);
      restored();
    };
    const install = node._applySnapshot.bind(node);
    node._applySnapshot = (snapshot) => {
      install(snapshot);
      if (snapshot.metadata.index > 0) restored();
    };
  }

  private traceEntries(node: RaftNode, log: Log): void {
    const apply = node._applyCommittedEntries.bind(node);
    node._applyCommittedEntries = async (entries) => {
      for (const entry of node._entriesToApply(entries)) {
        const { confState } = node._state;
        this.appliedIndex = entry.index;
        log('Apply', entry.index, entry.term, hash(entry.data));
        // The library emits an update only if it passes the input to the state machine.
        const executions = node._stateMachine.stateUpdates.subscribe(() =>
          log('Execute', entry.index, (entry.data as Proposal).inputId),
        );
        await apply([entry]);
        executions.unsubscribe();
        if (node._state.confState !== confState)
          log('Configure', entry.index, node._state.confState.voters, []);
        log('Digest', entry.index, hash(node._stateMachine.state));
      }
    };
  }

  /** The library reads by proposing a no-op. */
  private traceClients(node: RaftNode, log: Log): void {
    const propose = node._proposeInput.bind(node);
    node._proposeInput = async (proposal) => {
      if (proposal.isNoop) log('StartRead', proposal.inputId);
      const result = await propose(proposal);
      if (proposal.isNoop) log('Read', proposal.inputId, this.appliedIndex);
      else log('Acknowledge', proposal.inputId);
      return result;
    };
  }
}

function traceWrites({ _persistentMemory: disk }: RaftNode, log: Log): void {
  const persist = disk.persist.bind(disk);
  disk.persist = async (entries, state, snapshot) => {
    await persist(entries, state, snapshot);
    if (snapshot.metadata.index > 0) log('Snapshot', snapshot.metadata.index, snapshot.metadata.term);
    if (entries !== null && entries.length > 0)
      log(
        'StoreBatch',
        entries[0].index,
        entries.map(({ term, data }) => [term, hash(data)]),
      );
    if (state === null || state.term === 0) return;
    log('Vote', state.vote || 'None', state.term);
    log('Commit', state.commit);
  };
}

/** A hash keeps the lines short and the application's data out of the trace. */
const hash = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 16);
