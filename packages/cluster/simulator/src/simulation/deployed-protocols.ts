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

/**
 * The parts of the protocol that a simulated cluster uses. Tests replace some to see that mistakes are found.
 */
export interface Protocol {
  readonly node: typeof node;
  readonly effectQueue: typeof effectQueue;
  readonly missingActions: typeof missingActions;
  readonly encodeHead: typeof encodeHead;
  readonly encodeEntry: typeof encodeEntry;
  readonly readLedger: typeof readLedger;
  readonly mendLedger: typeof mendLedger;
  /** The steps in which a starting node writes its ledger anew (default: the deployed ones). */
  readonly replaceSteps?: typeof replaceSteps;
  /** The deployed ones, if they are missing. */
  readonly acquaintance?: typeof acquaintance;
  readonly asksToTakePart?: typeof asksToTakePart;
}

/** The protocol as it is deployed, from `@synod/roles`. */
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

/** The records of a ledger, as they were read from its bytes. */
interface LogLedgerReading {
  readonly records: readonly LogRecord[];
  /** `torn`: a crash has interrupted the last write. `damaged`: no crash explains the bytes that are left. */
  readonly rest: 'whole' | 'torn' | 'damaged';
}

/**
 * The parts of the log that a simulated cluster uses. Tests replace some to see that mistakes are found.
 */
export interface LogProtocol {
  readonly openReplica: typeof openReplica;
  readonly asksToTakePartInLog: typeof asksToTakePartInLog;
  readonly encodeRecord: (record: LogRecord) => Uint8Array;
  readonly readRecords: (bytes: Uint8Array) => LogLedgerReading;
  /** The steps in which a starting node writes its ledger anew. */
  readonly replaceSteps: readonly ReplaceStep[];
  /** The deployed one, if it is missing. */
  readonly acquaintance?: typeof acquaintance;
}

/** The log as it is deployed: its members, and the bytes of their records. */
export const deployedLog: LogProtocol = {
  openReplica,
  asksToTakePartInLog,
  encodeRecord: (record) => frame(encodeRecord(record)),
  readRecords(bytes) {
    const written = writtenLength(bytes);
    const records: LogRecord[] = [];
    for (let at = 0; at < bytes.length; ) {
      const found = frameAt(bytes, written, at);
      if (found.type !== 'frame') return { records, rest: found.type };
      records.push(decodeRecord(found.payload));
      at = found.next;
    }
    return { records, rest: 'whole' };
  },
  replaceSteps,
};
