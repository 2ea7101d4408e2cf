import { asksToTakePartInLog, decodeRecord, encodeRecord, type LogRecord, openReplica } from '@synod/replica';
import {
  acquaintance,
  asksToTakePart,
  effectQueue,
  encodeEntry,
  encodeHead,
  frame,
  frameAt,
  mendLedger,
  missingActions,
  node,
  type ReplaceStep,
  readLedger,
  replaceSteps,
  writtenLength,
} from '@synod/roles';

/** The parts of single-decree Paxos that the simulator runs. Tests replace some of them with seeded bugs. */
export interface Protocol {
  readonly node: typeof node;
  readonly effectQueue: typeof effectQueue;
  readonly missingActions: typeof missingActions;
  readonly encodeHead: typeof encodeHead;
  readonly encodeEntry: typeof encodeEntry;
  readonly readLedger: typeof readLedger;
  readonly mendLedger: typeof mendLedger;
  /** The file operations with which a node rewrites its ledger at startup. Default: the production ones. */
  readonly replaceSteps?: typeof replaceSteps;
  /** The identity handshake. This and `asksToTakePart` default to the production implementation. */
  readonly acquaintance?: typeof acquaintance;
  readonly asksToTakePart?: typeof asksToTakePart;
}

/** The production implementation, from `@synod/roles`. */
export const deployed: Protocol = {
  node,
  effectQueue,
  missingActions,
  encodeHead,
  encodeEntry,
  readLedger,
  mendLedger,
  replaceSteps,
  acquaintance,
  asksToTakePart,
};

/** The result of decoding a WAL. */
interface WalContents {
  readonly records: readonly LogRecord[];
  /**
   * The state of the tail. `torn`: a crash interrupted the last write. `damaged`: corruption that a crash cannot
   * explain.
   */
  readonly rest: 'whole' | 'torn' | 'damaged';
}

/** The parts of the replicated log that the simulator runs. Tests replace some of them with seeded bugs. */
export interface LogProtocol {
  readonly openReplica: typeof openReplica;
  readonly asksToTakePartInLog: typeof asksToTakePartInLog;
  readonly encodeRecord: (record: LogRecord) => Uint8Array;
  readonly readRecords: (bytes: Uint8Array) => WalContents;
  /** The file operations with which a node rewrites its WAL at startup. */
  readonly replaceSteps: readonly ReplaceStep[];
  /** The identity handshake. Default: the production implementation. */
  readonly acquaintance?: typeof acquaintance;
}

/** The production implementation of the replicated log: the replica and the encoding of its records. */
export const deployedLog: LogProtocol = {
  openReplica,
  asksToTakePartInLog,
  encodeRecord: (record) => frame(encodeRecord(record)),
  readRecords(bytes) {
    const written = writtenLength(bytes);
    const records: LogRecord[] = [];
    for (let offset = 0; offset < bytes.length; ) {
      const result = frameAt(bytes, written, offset);
      if (result.type !== 'frame') return { records, rest: result.type };
      records.push(decodeRecord(result.payload));
      offset = result.next;
    }
    return { records, rest: 'whole' };
  },
  replaceSteps,
};
