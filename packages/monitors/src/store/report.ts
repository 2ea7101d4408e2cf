import { describeCheck } from '@synod/checklist/internal';
import type {
  CoveredRange,
  DivergenceReport,
  EventReport,
  MismatchReport,
  TraceReport,
} from '@synod/trace-validation/internal';
import { singlePrefixDivergence } from '../divergence.js';
import { guardLine, guardsOf, type ModuleText } from '../replicated-log/report.js';
import type { MemberCursor, Violation } from './member-cursor.js';
import type { Entry } from './reader.js';
import { uncheckedProperties } from './records/unchecked.js';
import type { ConfigurationValidator } from './run.js';

type Trusted = CoveredRange['trusted'][number];
type TrustedHeader = Pick<NonNullable<MemberCursor['firstHeader']>, 'file' | 'header'>;

/** The number of recent events that a divergence report shows for each member. */
const contextEvents = 4;

/**
 * Builds the trace validation report for one cluster configuration (one membership).
 *
 * @param incompleteReasons why the traces of some members are incomplete
 * @param module the TLA+ module that the traces violate, if they diverge
 */
export function configurationReport(
  validator: ConfigurationValidator,
  incompleteReasons: readonly string[],
  module: ModuleText | undefined,
): Omit<TraceReport, 'seconds'> {
  const { divergedCursor, cursors, prefix } = validator;
  const { events } = divergedCursor === undefined ? (prefix ?? validator) : validator;
  const omitted = validator.gapCount - validator.gaps.length;
  const gaps = [
    ...validator.gaps,
    ...(omitted > 0 ? [`${moreText(omitted, 'gap')}.`] : []),
    ...incompleteReasons,
  ];
  const spec = divergedCursor?.violation?.module ?? 'ReplicatedLog';
  const report = {
    files: cursors.flatMap(({ reader }) => reader.files),
    spec,
    against: spec,
    engine: 'window',
    order: 'clock',
    events: events + (divergedCursor === undefined ? 0 : 1),
    matched: events,
    warnings: [],
  } as const;
  if (divergedCursor !== undefined && module !== undefined)
    return {
      ...report,
      warnings: gaps,
      // The rest of the files has not been read, so it may have cases of any class.
      unchecked: uncheckedProperties({
        configuration: validator.header.configuration,
        records: validator.records.coverage().filter(({ status }) => status !== 'nothing-to-check'),
      }),
      verdict: 'diverges',
      divergence: divergenceOf(validator, divergedCursor, module),
    };
  const covered = coveredRange(validator, gaps);
  const unchecked = uncheckedProperties(covered);
  if (gaps.length === 0) {
    const undecided = unchecked.find(({ status }) => status === 'undecided');
    if (undecided === undefined) return { ...report, covered, unchecked, verdict: 'conforms' };
    const reason = `${describeCheck(undecided)} could not be checked: ${undecided.reason}.`;
    return { ...report, covered, unchecked, verdict: 'could not tell', reason };
  }
  const problemCount = validator.gapCount + incompleteReasons.length;
  const more = problemCount === 1 ? '' : ` ${moreText(problemCount - 1, 'problem')} of this kind.`;
  return { ...report, covered, unchecked, verdict: 'could not tell', reason: `${gaps[0]}${more}` };
}

function moreText(count: number, noun: string): string {
  return count === 1 ? `There is 1 more ${noun}` : `There are ${count} more ${noun}s`;
}

/** Summarizes what was validated. `trusted` lists the members' initial checkpoints, which are assumed to be correct. */
function coveredRange(validator: ConfigurationValidator, gaps: readonly string[]): CoveredRange {
  const { cursors, header, coveredSlots: slots, prefix } = validator;
  const trusted = [
    ...cursors
      .flatMap(({ member, firstHeader }) =>
        firstHeader === undefined ? [] : trustedCheckpoint(member, firstHeader),
      )
      .filter(({ ballot, slot }) => ballot >= 0 || slot > 0),
    ...validator.lostTails
      .filter(({ restart }) => !restart.isGap)
      .map(({ member, restart }) => ({
        ...trustedCheckpoint(member, restart),
        afterCrash: true,
      })),
  ];
  return {
    configuration: header.configuration,
    members: header.members,
    ...(slots !== undefined && { slots }),
    ...(prefix !== undefined && {
      omitted: { events: validator.events - prefix.events, members: [...prefix.members] },
    }),
    trusted,
    checked: {
      reads: validator.reads.checkedCount,
      resultDigests: validator.executions.comparedCounts.results,
      stateDigests: validator.executions.comparedCounts.states,
      snapshotInstalls: validator.installCount,
    },
    records: validator.records.coverage(),
    assumedEvents: validator.assumedEvents,
    gaps,
  };
}

function trustedCheckpoint(member: string, { file, header: { checkpoint, time } }: TrustedHeader): Trusted {
  return { member, file, time, ballot: checkpoint.maxBal, slot: checkpoint.done };
}

function divergenceOf(
  { cursors, events }: ConfigurationValidator,
  divergedCursor: MemberCursor,
  module: ModuleText,
): DivergenceReport {
  const head = divergedCursor.head as Entry;
  const first = eventReport(divergedCursor, head, events);
  const next = [mismatchOf(first, divergedCursor.violation as Violation, module)];
  let index = events;
  const lanes = cursors.map((cursor) => {
    const recent = cursor.recent
      .slice(-contextEvents)
      .map((entry) => eventReport(cursor, entry, (index += 1)));
    return {
      process: cursor.member,
      matched: cursor.consumedCount,
      events: cursor === divergedCursor ? [...recent, first] : recent,
      earlier: cursor.consumedCount - recent.length,
    };
  });
  return singlePrefixDivergence(events, next, lanes);
}

function mismatchOf(
  event: EventReport,
  { problem, module: name, isUnspecified }: Violation,
  module: ModuleText,
): MismatchReport {
  const { action = '', process, params } = event;
  if (isUnspecified === true && problem.type === 'violated') {
    const message = `${problem.invariant} is violated: ${problem.because}`;
    return { event, kind: 'observation', message, conjuncts: [], possible: [] };
  }
  const isCheckpoint = params === undefined;
  const conjuncts = guardsOf(problem).map(({ guard, because }) => ({
    text: guard,
    note: because,
    file: module.file,
    // The only guard that a checkpoint can violate is the guard of Phase1b.
    line:
      name === 'Reads'
        ? guardLineInReads(module.text, guard)
        : guardLine(module.text, isCheckpoint ? 'Phase1b' : action, guard),
  }));
  return isCheckpoint
    ? {
        event,
        kind: 'observation',
        message: `no step leads to this state of ${process}`,
        conjuncts,
        possible: [],
      }
    : {
        event,
        kind: 'parameters',
        message: `${action} is not enabled with these parameters`,
        conjuncts,
        possible: [],
      };
}

/**
 * The line of a guard in Reads.tla. The whole module is searched, because the actions `Look` and `Answer` are recorded
 * as one event.
 */
function guardLineInReads(text: string, guard: string): number {
  return text.split('\n').findIndex((line) => line.startsWith('   /\\ ') && line.includes(guard)) + 1;
}

function eventReport({ member }: MemberCursor, entry: Entry, index: number): EventReport {
  const { file, line } = entry;
  const common = { index, process: member, file, line };
  if (entry.type !== 'event') {
    const action = entry.type === 'header' && entry.header.cause === 'start' ? 'Start' : 'Checkpoint';
    return { ...common, action, text: `${action}(${member})` };
  }
  const { clock: _, wallTime: __, action, ...params } = entry.event;
  const values = Object.entries(params).map(
    ([name, value]) => `${name} = ${typeof value === 'object' ? JSON.stringify(value) : String(value)}`,
  );
  return { ...common, action, params, text: `${action}(${[member, ...values].join(', ')})` };
}
