// Decides how much of the order of a run's lines to trust, and checks the run in that order.

import { formatError, InputError } from '@synod/tla';
import { hasClocks, type TraceEvent, type TraceReport } from '@synod/trace-validation/internal';
import { EntryTable } from './entry-table.js';
import { fileLane, serverLanes } from './lanes.js';
import { machineRules } from './machine/rules.js';
import { type Failure, type Lane, type MergeResult, merge } from './merge.js';
import type { Leniency, Monitor, ObservedSpecification, Precedes } from './monitor.js';
import type { Run } from './run.js';
import { Situations } from './situations.js';
import type { Survey } from './survey.js';

/** The result of one order of the lines. */
export interface Attempt extends MergeResult {
  readonly committedCount: number;
  readonly situations: Situations;
  /** Whether the trace vouches for the real-time order of all lines. */
  readonly isRealTime?: boolean;
  readonly order: TraceReport['order'];
  /** Why the violation may be due to the input. */
  readonly doubt?: string;
  /** What was ignored to let the run conform. */
  readonly warning?: string;
  readonly skippedEntry: InputError | undefined;
  readonly guess: string | undefined;
}

const byClock: Precedes = (a, b) => {
  const own = a.process === undefined ? undefined : a.clock?.get(a.process);
  return own !== undefined && own > 0 && (b.clock?.get(a.process as string) ?? 0) >= own;
};

/** Rounding a long timestamp can only make two events concurrent. */
const byTime: Precedes = ({ start, end = start }: TraceEvent, b) =>
  end !== undefined && b.start !== undefined && end < b.start;

/**
 * Uses all that the trace says about the order of its lines. If the header does not vouch for that order, and a violation
 * could be an artefact of it, the run is checked again with only each server's own order.
 */
export async function checkInOrder(run: Run, together: boolean): Promise<Attempt> {
  const { sources, streams, survey } = run;
  const [{ header }] = streams;
  const isDeclared = header.declaresTotalOrder === true;
  if (survey === undefined || (isDeclared && sources.length === 1))
    return { ...(await attempt(run, [fileLane(run)], 'total')), isRealTime: true };
  if (header.order === 'total' && sources.length === 1 && !together) return inLineOrderByDefault(run, survey);
  if (hasClocks(header.order) || !survey.hasTimestamps) return inCausalOrder(run, survey);
  return inTimeOrder(run, survey, header.order === 'interval' && header.byTime !== true);
}

function inCausalOrder(run: Run, survey: Survey): Promise<Attempt> {
  return inPartialOrder(run, survey, 'clock', survey.hasClocks ? byClock : undefined);
}

export const askForOrder =
  'Add timestamps from a shared clock and "order": "interval", or write all lines to one file with "order": "total"';

/** The merge tries one position for each Configure line. A violation counts only if no other position avoids it. */
async function inPartialOrder(
  run: Run,
  survey: Survey,
  order: Attempt['order'],
  precedes: Precedes | undefined,
): Promise<Attempt> {
  const first = await mergeServers(run, survey, order, precedes);
  if (!dependsOnOrder(first.failure) || !first.hadChoice || survey.configurations.size === 0) return first;
  const lenient = await mergeServers(run, survey, order, precedes, survey);
  if (lenient.failure !== undefined) return lenient;
  const doubt = `That depends on the order of a Configure line and the lines of other servers. ${askForOrder}`;
  return { ...first, doubt };
}

/** If lines of the log and of a client wait for each other, the client's is the cause unless the log also fails on its own. */
async function mergeServers(
  run: Run,
  survey: Survey,
  order: Attempt['order'],
  precedes: Precedes | undefined,
  leniency?: Leniency,
): Promise<Attempt> {
  const whole = await attempt(run, serverLanes(run, survey), order, precedes, leniency);
  const failure = whole.waiting?.find(({ rule }) => rule in machineRules);
  if (failure === undefined || (whole.failure as Failure).rule in machineRules) return whole;
  const specification = withoutMachineRules(run.specification);
  const log = await attempt({ ...run, specification }, serverLanes(run, survey), order, precedes, leniency);
  return log.failure === undefined ? { ...whole, failure } : log;
}

function withoutMachineRules(specification: ObservedSpecification): ObservedSpecification {
  return {
    ...specification,
    createMonitor(context): Monitor {
      const monitor = specification.createMonitor(context);
      return {
        ...monitor,
        step(step, force) {
          const violation = monitor.step(step, force);
          return violation !== undefined && violation.rule in machineRules ? undefined : violation;
        },
      };
    },
  };
}

async function inLineOrderByDefault(run: Run, survey: Survey): Promise<Attempt> {
  const inLineOrder = await attempt(run, [fileLane(run)], 'total');
  if (!dependsOnOrder(inLineOrder.failure)) return inLineOrder;
  const causal = await inCausalOrder(run, survey);
  if (causal.failure !== undefined && causal.doubt === undefined)
    return causal.failure.line.index === inLineOrder.failure.line.index ? inLineOrder : causal;
  const doubt =
    'That is a violation only if the lines are in the order in which they happened. If they are, add "order": "total" to the header. If they were merged from several servers, pass --together';
  return { ...inLineOrder, doubt };
}

async function inTimeOrder(run: Run, survey: Survey, hasSharedClock: boolean): Promise<Attempt> {
  const timed = await inPartialOrder(run, survey, 'interval', byTime);
  if (hasSharedClock) return { ...timed, isRealTime: survey.isFullyTimed };
  if (!dependsOnOrder(timed.failure)) return timed;
  const causal = await inCausalOrder(run, survey);
  const warning = `${failureText(timed.failure)}. This follows from the timestamps, which were then ignored. If the servers share a clock, use "order": "interval".`;
  return causal.failure === undefined ? { ...causal, warning } : causal;
}

async function attempt(
  run: Run,
  lanes: readonly Lane[],
  order: Attempt['order'],
  precedes?: Precedes,
  leniency?: Leniency,
): Promise<Attempt> {
  const table = new EntryTable();
  try {
    const situations = new Situations();
    const monitor = run.specification.createMonitor({
      constants: run.constants,
      table,
      situations,
      order: order === 'total' ? order : precedes,
      leniency,
    });
    const result = await merge(lanes, monitor, precedes, run.onMatched);
    return {
      ...result,
      committedCount: monitor.committedCount,
      situations,
      order,
      skippedEntry: monitor.skippedEntry?.(),
      guess: monitor.guess?.(),
    };
  } finally {
    table.close();
    for (const { lines } of lanes) await lines.return?.();
  }
}

/** Whether lines of other servers could have prevented the failure. */
export function dependsOnOrder(failure: Failure | undefined): failure is Failure {
  return failure !== undefined && !failure.isFinal;
}

/** The monitor's guess about a log, unless the failure does not depend on any log. */
export function guessBehind({ rule }: Failure, guess: string | undefined): string | undefined {
  return rulesWithoutLogs.has(rule) ? undefined : guess;
}

const rulesWithoutLogs = new Set(['TermNeverDecreases', 'OneVotePerTerm', ...Object.keys(machineRules)]);

export function failureText({ line, rule, message }: Failure): string {
  return formatError(new InputError('rule', `${rule}: ${message}`, line.step.place));
}
