import { readExecutionSync } from '@synod/conformance';
import {
  headerConstants,
  modelSpace,
  type Trace,
  type Validation,
  validateAgainstSpace,
  validateTrace,
} from '@synod/conformance/internal';
import { openBundled } from '@synod/models/internal';
import { Paxos } from '@synod/paxos';
import { none } from '@synod/roles';
import { type Run, type SimulatedEvent, traceOf } from '@synod/simulator';
import { instantiate } from '@synod/spec';
import { interval } from '@synod/tla';
import { staleExportHook } from '../../checker/open/specification.js';
import type { SimulationPlan } from './options.js';

/** The result of checking a run. */
interface RunVerdict {
  /** The kind of failure: the type of the first violation, or the action that the specification does not allow. */
  readonly failure: string | undefined;
  /** The result of validating the trace, or undefined if it has no events. */
  readonly validation: Validation | undefined;
}

/** Checks a run. @throws InputError if too many specification states are consistent with the trace */
export type RunChecker = (run: Run) => RunVerdict;

/**
 * Creates the checker for simulation runs. It uses TLC's exported graph if the plan has a model, and otherwise the
 * TypeScript transcription, instantiated with each run's ballots.
 */
export async function openRunChecker(plan: SimulationPlan): Promise<RunChecker> {
  const model =
    plan.model === undefined ? undefined : await openBundled(plan.project, plan.model, staleExportHook);
  const validate =
    model === undefined
      ? validateAgainstTypeScript
      : (trace: Trace) => validateAgainstSpace(trace, model).validation;
  return (run) => {
    const trace = traceForValidation(run, plan, `seed ${run.schedule.seed ?? '–'}`);
    const validation = trace === undefined ? undefined : validate(trace);
    return { failure: failureKind(run, validation), validation };
  };
}

/** Uses a new state space for each run, because runs share hardly any states. */
function validateAgainstTypeScript(trace: Trace): Validation {
  const Ballot = interval(0, highestBallot(trace));
  const constants = { ...headerConstants(trace, Paxos.constantNames), Ballot };
  return validateTrace(trace, modelSpace(instantiate(Paxos, constants)));
}

/** The highest ballot that was started. A step in any other ballot diverges anyway, because it has no 1a message. */
function highestBallot({ events }: Trace): number {
  let highest = 0;
  for (const { action, parameters } of events) {
    if (action !== 'Phase1a' || parameters?.by !== 'name') continue;
    highest = Math.max(highest, Number(parameters.values.get('b')?.json));
  }
  return highest;
}

function failureKind({ violations }: Run, validation: Validation | undefined): string | undefined {
  const [violation] = violations;
  if (violation !== undefined) return violation.type;
  if (validation === undefined || validation.outcome.conforms) return undefined;
  return `diverges at ${validation.outcome.first?.action ?? 'a learned value'}`;
}

type Header = Run['header'] & { readonly model?: string };

/** The header of a run's trace, with all constants. If the plan has a model, the model's constants are used. */
function traceHeader(run: Run, { model, values }: Pick<SimulationPlan, 'model' | 'values'>): Header {
  const { constants } = run.header;
  // A model's `Value` set is fixed, so it also includes values that the run did not propose.
  const Value = model === undefined ? run.proposed : values;
  return {
    ...run.header,
    ...(model === undefined ? {} : { model }),
    constants: { ...constants, Value, None: none } as Header['constants'],
  };
}

/** Serializes a run's trace, with the events in the order in which they occurred. */
export function serializeTrace(run: Run, plan: Pick<SimulationPlan, 'model' | 'values'>): string {
  const lines = traceOf({ header: traceHeader(run, plan), events: run.events });
  return `${lines.join('\n')}\n`;
}

/**
 * Builds the trace to validate, with each learner observation attached to the preceding step. In a general trace, an
 * observation could follow a hidden step. The simulator logs every step, so this check is both stricter and faster.
 *
 * @returns undefined if the run has no events
 */
export function traceForValidation(
  run: Run,
  plan: Pick<SimulationPlan, 'model' | 'values'>,
  file: string,
): Trace | undefined {
  const events: TraceEvent[] = [];
  for (const { process: _, seq: __, clock: ___, ...event } of run.events) {
    const previous = events.at(-1);
    if (event.action !== undefined || previous === undefined) events.push(event);
    else
      events[events.length - 1] = {
        ...previous,
        derived: mergeObservations(previous.derived, event.derived),
      };
  }
  if (events.length === 0) return undefined;
  const lines = traceOf({
    header: traceHeader(run, plan),
    events: events as unknown as readonly SimulatedEvent[],
  });
  return readExecutionSync(`${lines.join('\n')}\n`, file);
}

type TraceEvent = Omit<SimulatedEvent, 'process' | 'seq' | 'clock'>;

/** Merges the values that two learners have learned. Validation then requires that each of these values is chosen. */
function mergeObservations(
  a: TraceEvent['derived'] = {},
  b: TraceEvent['derived'] = {},
): NonNullable<TraceEvent['derived']> {
  return Object.fromEntries(
    [...new Set([...Object.keys(a), ...Object.keys(b)])].map((name) => [
      name,
      { '#contains': [...elements(a[name]), ...elements(b[name])] },
    ]),
  );
}

function elements(contains: unknown): readonly unknown[] {
  return (contains as { readonly '#contains'?: readonly unknown[] } | undefined)?.['#contains'] ?? [];
}
