import { readExecutionSync } from '@synod/conformance';
import {
  headerConstants,
  judgementOf,
  modelSpace,
  type Trace,
  type Validation,
  validateTrace,
} from '@synod/conformance/internal';
import { Paxos } from '@synod/paxos';
import { none } from '@synod/roles';
import { type Run, type SimulatedEvent, traceOf } from '@synod/simulator';
import { instantiate } from '@synod/spec';
import { interval } from '@synod/tla';
import { openBundled } from '../../checker/open/specification.js';
import type { Plan } from './options.js';

/** The verdict on a run. */
interface Judged {
  /** In what it failed: the type of its first violation, or the action of the event that the specification does not take. */
  readonly failure: string | undefined;
  /** Its trace held against the specification; nothing if it has no events. */
  readonly validation: Validation | undefined;
}

/** Judges runs. @throws InputError if a trace allows too much */
export type Judge = (run: Run) => Judged;

/**
 * Who judges the runs of a plan: the graph that TLC exported for its model, or the TypeScript specification with the ballots
 * that each run has.
 */
export async function openJudge(plan: Plan): Promise<Judge> {
  const model = plan.model === undefined ? undefined : await openBundled(plan.project, plan.model);
  const validate =
    model === undefined ? againstSpecification : (trace: Trace) => judgementOf(trace, model).validation;
  return (run) => {
    const trace = judgedTrace(run, plan, `seed ${run.schedule.seed ?? '–'}`);
    const validation = trace === undefined ? undefined : validate(trace);
    return { failure: failureOf(run, validation), validation };
  };
}

/** Each run with states of its own: hardly any are the same in two of them. */
function againstSpecification(trace: Trace): Validation {
  const Ballot = interval(0, highestBallot(trace));
  const constants = { ...headerConstants(trace, Paxos.constantNames), Ballot };
  return validateTrace(trace, modelSpace(instantiate(Paxos, constants)));
}

/** Of those that are begun: a step in any other one diverges for want of its 1a message. */
function highestBallot({ events }: Trace): number {
  let highest = 0;
  for (const { action, parameters } of events) {
    if (action !== 'Phase1a' || parameters?.by !== 'name') continue;
    highest = Math.max(highest, Number(parameters.values.get('b')?.json));
  }
  return highest;
}

function failureOf({ violations }: Run, validation: Validation | undefined): string | undefined {
  const [violation] = violations;
  if (violation !== undefined) return violation.type;
  if (validation === undefined || validation.outcome.conforms) return undefined;
  return `diverges at ${validation.outcome.first?.action ?? 'what a learner knows'}`;
}

type Header = Run['header'] & { readonly model?: string };

/** The first line of a run's trace, with all constants: that of the model, where there is one. */
function headerOf(run: Run, { model, values }: Pick<Plan, 'model' | 'values'>): Header {
  const { constants } = run.header;
  // A model has its values, proposed or not.
  const Value = model === undefined ? run.proposed : values;
  return {
    ...run.header,
    ...(model === undefined ? {} : { model }),
    constants: { ...constants, Value, None: none } as Header['constants'],
  };
}

/** A run as its trace is written, in the order in which things happened. */
export function recordedText(run: Run, plan: Pick<Plan, 'model' | 'values'>): string {
  const lines = traceOf({ header: headerOf(run, plan), events: run.events });
  return `${lines.join('\n')}\n`;
}

/**
 * A run as it is judged: what a learner knows is said of the state after the step before. For a trace in general it might be that of
 * one more step, which nobody logged; here it is known that there was none, and so more is compared, in less time.
 *
 * @returns nothing if no step was taken
 */
export function judgedTrace(run: Run, plan: Pick<Plan, 'model' | 'values'>, file: string): Trace | undefined {
  const events: JudgedEvent[] = [];
  for (const { process: _, seq: __, clock: ___, ...event } of run.events) {
    const before = events.at(-1);
    if (event.action !== undefined || before === undefined) events.push(event);
    else events[events.length - 1] = { ...before, derived: both(before.derived, event.derived) };
  }
  if (events.length === 0) return undefined;
  const lines = traceOf({
    header: headerOf(run, plan),
    events: events as unknown as readonly SimulatedEvent[],
  });
  return readExecutionSync(`${lines.join('\n')}\n`, file);
}

type JudgedEvent = Omit<SimulatedEvent, 'process' | 'seq' | 'clock'>;

/** Joins the values that two learners know. Both must be chosen. */
function both(
  one: JudgedEvent['derived'] = {},
  other: JudgedEvent['derived'] = {},
): NonNullable<JudgedEvent['derived']> {
  return Object.fromEntries(
    [...new Set([...Object.keys(one), ...Object.keys(other)])].map((name) => [
      name,
      { '#contains': [...elements(one[name]), ...elements(other[name])] },
    ]),
  );
}

function elements(contains: unknown): readonly unknown[] {
  return (contains as { readonly '#contains'?: readonly unknown[] } | undefined)?.['#contains'] ?? [];
}
