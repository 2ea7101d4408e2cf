import { readExecutionSync } from '@synod/conformance';
import {
  type Conjunct,
  type Difference,
  type ExplainGuards,
  explainTrace,
  headerConstants,
  modelSpace,
  type StateSpace,
  validateTrace,
} from '@synod/conformance/internal';
import { firstMismatch, shorten } from '@synod/conformance/text/internal';
import { Paxos } from '@synod/paxos';
import { none } from '@synod/roles';
import type { TraceEvent } from '@synod/roles/internal';
import type { Run, SimulatedEvent } from '@synod/simulator';
import { type Constants, instantiate } from '@synod/spec';
import { interval, key, type TlaValue } from '@synod/tla';
import type { Scenario } from './scenario.js';

/** Returns a function that evaluates the guards of the TLA+ source in the states of a state space. */
export type GuardsOf = (constants: Constants, space: StateSpace) => ExplainGuards;

/** Why a simulation run is not a behaviour of Paxos.tla. */
export interface TraceMismatch {
  /** What does not match: the initial state, the action, its parameters, or the observed values. */
  readonly kind: 'init' | 'action' | 'parameters' | 'observation';
  /** The failure message. */
  readonly sentence: string;
  /** The false conjuncts of the action. */
  readonly decides: readonly { readonly text: string; readonly file: string; readonly line: number }[];
}

/** The length to which a divergence message is truncated. */
const maxMessageLength = 200;

/** State spaces are cached for this many runs, so that later runs reuse the states of earlier ones. */
const runsPerCache = 8;

/** Returns a function that validates the runs of a scenario against the TypeScript transcription of Paxos.tla. */
export function createPaxosValidator(
  { values }: Scenario,
  guards: GuardsOf | undefined,
): (run: Run) => TraceMismatch | undefined {
  // Keyed by `Ballot`, the only constant that differs between runs.
  const spaces = new Map<string, StateSpace>();
  let runs = 0;
  const spaceOf = (constants: Constants): StateSpace => {
    if (++runs % runsPerCache === 0) spaces.clear();
    const ballots = key(constants['Ballot'] as TlaValue);
    const space = spaces.get(ballots) ?? modelSpace(instantiate(Paxos, constants));
    spaces.set(ballots, space);
    return space;
  };
  return (run) => {
    if (run.events.length === 0) return undefined;
    const header = { ...run.header, constants: { ...run.header.constants, Value: values, None: none } };
    const lines = [header, ...inTotalOrder(run.events)].map((line) => `${JSON.stringify(line)}\n`);
    const trace = readExecutionSync(lines.join(''), `seed ${run.schedule.seed ?? '–'}`);
    const constants = {
      ...headerConstants(trace, Paxos.constantNames),
      Ballot: interval(0, ballotBound(run)),
    };
    const space = spaceOf(constants);
    const validation = validateTrace(trace, space);
    if (validation.outcome.conforms) return undefined;
    const divergence = explainTrace(validation, guards?.(constants, space));
    const mismatch = firstMismatch(divergence)?.mismatch;
    const { index, text } = divergence.first;
    const { message, nearest } = mismatch ?? { message: 'the action is not enabled', nearest: undefined };
    const [difference] = nearest?.differences ?? [];
    const reason = difference === undefined ? message : differenceText(difference);
    return {
      kind: mismatch?.kind ?? 'action',
      sentence: shorten(`event ${index + 1}, ${text}: ${reason}`, maxMessageLength),
      decides: (mismatch?.conjuncts ?? []).map(toLocation),
    };
  };
}

function toLocation({ text, file, line }: Conjunct): TraceMismatch['decides'][number] {
  return { text, file, line };
}

function differenceText({ path, trace, specification = 'nothing' }: Difference): string {
  if (path !== 'chosen')
    return `the trace has ${path} = ${JSON.stringify(trace)}, but the specification has ${specification}`;
  return `learners have learned ${learnedValues({ chosen: trace }).join(', ')} after this step, but chosen is ${specification}`;
}

/**
 * Converts the events to a totally ordered trace. An event that only records a learned value is merged into the
 * preceding event, because the two describe the same state, and an event without an action could match any step.
 */
function inTotalOrder(events: readonly SimulatedEvent[]): readonly object[] {
  const lines: TraceEvent[] = [];
  for (const { clock: _, seq: __, process: ___, ...event } of events) {
    const previous = lines.at(-1);
    if (event.action !== undefined || previous === undefined) lines.push(event);
    else
      lines[lines.length - 1] = { ...previous, derived: mergeObservations(previous.derived, event.derived) };
  }
  return lines;
}

type Derived = Readonly<Record<string, unknown>>;

/** Combines two observations: every learned value must be chosen. */
function mergeObservations(first: Derived | undefined, second: Derived | undefined): Derived {
  return { chosen: { '#contains': [...new Set([...learnedValues(first), ...learnedValues(second)])] } };
}

/** The learned values that an event records. */
function learnedValues(derived: Derived = {}): readonly string[] {
  const { '#contains': values = [] } = (derived['chosen'] ?? {}) as {
    readonly '#contains'?: readonly string[];
  };
  return values;
}

/** An upper bound on the run's ballots, rounded up to one less than a power of two so that many runs share a model. */
function ballotBound({ events }: Run): number {
  let highest = 7;
  for (const { params, state } of events) {
    const { maxBal = {} } = (state ?? {}) as { readonly maxBal?: Readonly<Record<string, number>> };
    highest = Math.max(highest, Number(params?.['b'] ?? 0), ...Object.values(maxBal));
  }
  return 2 ** Math.ceil(Math.log2(highest + 1)) - 1;
}
