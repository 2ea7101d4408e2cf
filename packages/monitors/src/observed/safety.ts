// Finds out whether a run that broke a rule also lost safety. The monitors stop at the first violation, so this reads the
// run again, assumes no rule of the protocol, and compares only its results.

import { formatError, InputError } from '@synod/tla';
import { digestOf, EntryTable } from './entry-table.js';
import { fileLane, serverLanes } from './lanes.js';
import type { LogStep } from './log/specification.js';
import { StateMachines } from './machine/state-machines.js';
import type { Failure } from './merge.js';
import type { RaftStep } from './raft/specification.js';
import type { Run } from './run.js';
import { Situations } from './situations.js';
import type { Entry, Step } from './steps.js';

export interface Safety {
  readonly lost: boolean;
  readonly reason: string;
}

/** The other rules only protect these. */
const properties: ReadonlySet<string> = new Set([
  'ElectionSafety',
  'LogMatching',
  'LeaderCompleteness',
  'StateMachineSafety',
  'Agreement',
  'AppliesInOrder',
  'AppliesEveryEntry',
  'ReplicasAgree',
  'ExecutedOnce',
  'AcknowledgedIsExecuted',
  'ReadIsFresh',
]);

function unharmed(finding: string): Safety {
  return { lost: false, reason: `this rule only protects it, and ${finding}` };
}

/** @param isTotal whether the only file has the lines in the order in which they happened */
export async function assessSafety(run: Run, { rule }: Failure, isTotal: boolean): Promise<Safety> {
  if (properties.has(rule)) return { lost: true, reason: `${rule} is itself a safety property` };
  if (run.survey === undefined) return unharmed('--follow does not read the rest of the run');
  const table = new EntryTable();
  try {
    const logs = new CommittedEntries(table, run.constants.firstIndex);
    const machines = new StateMachines({
      constants: run.constants,
      table,
      situations: new Situations(),
      order: isTotal ? 'total' : undefined,
    });
    // Without the rules of the log, nothing else bounds the gap before an applied entry.
    const maxApplied = run.constants.firstIndex + 16 * run.survey.events;
    if (!run.survey.isGapless) throw run.survey.malformed;
    let events = 0;
    for (const { lines } of isTotal ? [fileLane(run)] : serverLanes(run, run.survey)) {
      for await (const { step } of { [Symbol.asyncIterator]: () => lines }) {
        const line = step as RaftStep | LogStep;
        const isResult = line.action === 'Apply' ? line.index <= maxApplied : line.action !== 'Commit';
        const loss = logs.conflict(line) ?? (isResult ? wrongResult(machines, step, isTotal) : undefined);
        if (loss !== undefined)
          return { lost: true, reason: `${step.place.file}:${step.place.line}: ${loss}` };
        events += 1;
        run.onMatched(events);
      }
    }
    if (run.survey.malformed !== undefined) throw run.survey.malformed;
    return unharmed('the committed entries and logged results agree to the end of the run');
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return unharmed(`the run could not be read to its end: ${formatError(error)}`);
  } finally {
    table.close();
  }
}

function wrongResult(machines: StateMachines, step: Step, isTotal: boolean): string | undefined {
  const violation = machines.check(step, Number.POSITIVE_INFINITY);
  if (violation === undefined) machines.record(step, false);
  return isTotal || violation?.status === 'final' ? violation?.explain().message : undefined;
}

/** A Raft server's log, as its lines describe it. All but `row` are indexes. */
interface RawLog {
  readonly row: number;
  last: number;
  commit: number;
  /** The entries up to here have been compared, or are unknown. */
  compared: number;
  hasBuffer?: boolean;
}

const committedRow = 0;

const entryDigest = ({ term, command }: Entry): number => digestOf(`${term} ${command}`);

class CommittedEntries {
  readonly #logs = new Map<string, RawLog>();
  readonly #table: EntryTable;
  readonly #origin: number;

  constructor(table: EntryTable, firstIndex: number) {
    this.#table = table;
    this.#origin = firstIndex - 1;
  }

  /** Describes the step if it makes the server regard another entry as committed than an earlier step did. */
  conflict(step: RaftStep | LogStep): string | undefined {
    if (step.action === 'Apply' || step.action === 'Decide')
      return this.#compare(step, step.index, 'value' in step ? digestOf(step.value) : entryDigest(step));
    const origin = this.#origin;
    const log = this.#logs.getOrInsertComputed(
      step.server,
      (): RawLog => ({ row: this.#logs.size + 1, last: origin, commit: origin, compared: origin }),
    );
    if (step.action === 'Store' || 'entries' in step) {
      const entries = step.action === 'Store' ? [step] : step.entries;
      for (const [at, entry] of entries.entries())
        this.#table.set(log.row, step.index + at, entryDigest(entry), step.place);
      log.compared = step.index > log.last + 1 ? step.index - 1 : Math.min(log.compared, step.index - 1);
      log.last = step.index + entries.length - 1;
      log.hasBuffer ||= step.action === 'Buffer';
    } else if (step.action === 'Commit') log.commit = step.index;
    else if (step.action === 'Truncate') log.last = Math.min(log.last, step.index);
    // A restart may undo a buffered overwrite.
    else if (step.action === 'Snapshot' || ('vote' in step && log.hasBuffer === true))
      log.compared = Math.max(log.compared, step.index);
    while (log.compared < Math.min(log.commit, log.last)) {
      log.compared += 1;
      const conflict = this.#compare(step, log.compared, this.#table.digest(log.row, log.compared));
      if (conflict !== undefined) return conflict;
    }
    return undefined;
  }

  #compare({ server, place }: Step, index: number, digest: number): string | undefined {
    if (!this.#table.has(committedRow, index)) this.#table.set(committedRow, index, digest, place);
    if (index <= this.#origin || this.#table.digest(committedRow, index) === digest) return undefined;
    const { file, line } = this.#table.place(committedRow, index);
    return `the committed entry ${index} of ${server} differs from the one committed at ${file}:${line}`;
  }
}
