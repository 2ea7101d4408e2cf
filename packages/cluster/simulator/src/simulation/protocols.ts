import { decodeRecord, encodeRecord, type LogRecord, openReplica, requiresLogVoter } from '@synod/replica';
import { effectQueue, frame, identityHandshake, missingActions, node, requiresVoter } from '@synod/roles';
import {
  encodeEntry,
  encodeLedgerHeader,
  frameAt,
  lengthWithoutTrailingZeros,
  type ReplaceStep,
  readLedger,
  replaceSteps,
  truncateTornTail,
} from '@synod/roles/internal';

/** The parts of single-decree Paxos that the simulator runs. Tests replace some of them with seeded bugs. */
export interface Protocol {
  readonly node: typeof node;
  readonly effectQueue: typeof effectQueue;
  readonly missingActions: typeof missingActions;
  /** Encodes the WAL header. */
  readonly encodeLedgerHeader: typeof encodeLedgerHeader;
  readonly encodeEntry: typeof encodeEntry;
  /** Decodes a WAL. */
  readonly readLedger: typeof readLedger;
  /** Truncates a torn tail. */
  readonly truncateTornTail: typeof truncateTornTail;
  /** The file operations with which a node rewrites its WAL at startup. Default: the production ones. */
  readonly replaceSteps?: typeof replaceSteps;
  /** The identity handshake. Default: the production implementation. */
  readonly identityHandshake?: typeof identityHandshake;
  /** Whether only a voter may handle an input. Default: the production implementation. */
  readonly requiresVoter?: typeof requiresVoter;
}

/** The production implementation, from `@synod/roles`. */
export const productionProtocol: Protocol = {
  node,
  effectQueue,
  missingActions,
  encodeLedgerHeader,
  encodeEntry,
  readLedger,
  truncateTornTail,
  replaceSteps,
  identityHandshake,
  requiresVoter,
};

/** The result of decoding a WAL. */
type WalContents = {
  readonly records: readonly LogRecord[];
  /**
   * The state of the tail. `whole`: intact. `torn`: a crash interrupted the last write. `damaged`: corruption that a
   * crash cannot explain.
   */
  readonly rest: 'whole' | 'torn' | 'damaged';
};

/** The parts of the replicated log that the simulator runs. Tests replace some of them with seeded bugs. */
export interface LogProtocol {
  readonly openReplica: typeof openReplica;
  /** Whether only a voter may handle an input. */
  readonly requiresLogVoter: typeof requiresLogVoter;
  readonly encodeRecord: (record: LogRecord) => Uint8Array;
  readonly readRecords: (bytes: Uint8Array) => WalContents;
  /** The file operations with which a node rewrites its WAL at startup. */
  readonly replaceSteps: readonly ReplaceStep[];
  /** The identity handshake. Default: the production implementation. */
  readonly identityHandshake?: typeof identityHandshake;
}

/** The production implementation of the replicated log: the replica and the encoding of its records. */
export const productionLogProtocol: LogProtocol = {
  openReplica,
  requiresLogVoter,
  encodeRecord: (record) => frame(encodeRecord(record)),
  readRecords(bytes) {
    const written = lengthWithoutTrailingZeros(bytes);
    const records: LogRecord[] = [];
    for (let offset = 0; offset < bytes.length;) {
      const result = frameAt(bytes, written, offset);
      if (result.type !== 'frame') return { records, rest: result.type };
      records.push(decodeRecord(result.payload));
      offset = result.next;
    }
    return { records, rest: 'whole' };
  },
  replaceSteps,
};
