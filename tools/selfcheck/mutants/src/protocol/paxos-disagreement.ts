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
import { firstMismatch, shorten } from '@synod/conformance/text';
import { Paxos } from '@synod/paxos';
import { none, type TraceEvent } from '@synod/roles';
import type { Run, SimulatedEvent } from '@synod/simulator';
import { type Constants, instantiate } from '@synod/spec';
import { interval, key, type TlaValue } from '@synod/tla';
import type { Scenario } from './scenario.js';

/** Gives the guards of the module's own text, evaluated in the states of a space. */
export type GuardsOf = (constants: Constants, space: StateSpace) => ExplainGuards;

/** Why a run is not a behaviour of Paxos.tla. */
export interface Disagreement {
  /** The part that does not match: the action, its parameters, or the observed values. */
  readonly kind: 'init' | 'action' | 'parameters' | 'observation';
  /** One sentence. */
  readonly sentence: string;
  /** The false conjuncts of the action. */
  readonly decides: readonly { readonly text: string; readonly file: string; readonly line: number }[];
}

/** The description of a divergence is cut after this many characters. */
const longest = 200;

/** For so many runs states are kept: what one run goes through, the next ones need not find out again. */
const runsOfASpace = 8;

/** Holds the runs of a scenario against Paxos.tla as it is transcribed in TypeScript. */
export function specificationOf(
  { values }: Scenario,
  guards: GuardsOf | undefined,
): (run: Run) => Disagreement | undefined {
  // Only the ballots differ from run to run.
  const spaces = new Map<string, StateSpace>();
  let runs = 0;
  const spaceOf = (constants: Constants): StateSpace => {
    if (++runs % runsOfASpace === 0) spaces.clear();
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
      Ballot: interval(0, lastBallot(run)),
    };
    const space = spaceOf(constants);
    const validation = validateTrace(trace, space);
    if (validation.outcome.conforms) return undefined;
    const divergence = explainTrace(validation, guards?.(constants, space));
    const mismatch = firstMismatch(divergence)?.mismatch;
    const { index, text } = divergence.first;
    const { message, nearest } = mismatch ?? { message: 'it is not possible', nearest: undefined };
    const [difference] = nearest?.differences ?? [];
    const why = difference === undefined ? message : differenceText(difference);
    return {
      kind: mismatch?.kind ?? 'action',
      sentence: shorten(`event ${index + 1}, ${text}: ${why}`, longest),
      decides: (mismatch?.conjuncts ?? []).map(placed),
    };
  };
}

function placed({ text, file, line }: Conjunct): Disagreement['decides'][number] {
  return { text, file, line };
}

function differenceText({ path, trace, specification = 'nothing' }: Difference): string {
  if (path !== 'chosen') return `it says ${path} = ${JSON.stringify(trace)}, and it is ${specification}`;
  return `after it learners know of ${chosenIn({ chosen: trace }).join(', ')}, and chosen is ${specification}`;
}

/**
 * Moves the report of a learner to the step before. In a total order the state is the same there, and an
 * event without an action might be any step.
 */
function inTotalOrder(events: readonly SimulatedEvent[]): readonly object[] {
  const lines: TraceEvent[] = [];
  for (const { clock: _, seq: __, process: ___, ...event } of events) {
    const before = lines.at(-1);
    if (event.action !== undefined || before === undefined) lines.push(event);
    else lines[lines.length - 1] = { ...before, derived: both(before.derived, event.derived) };
  }
  return lines;
}

type Derived = Readonly<Record<string, unknown>>;

/** Joins the values that learners know: each of them must be among the chosen ones. */
function both(one: Derived | undefined, other: Derived | undefined): Derived {
  return { chosen: { '#contains': [...new Set([...chosenIn(one), ...chosenIn(other)])] } };
}

/** The values that a learner knows, of what an event says. */
function chosenIn(derived: Derived = {}): readonly string[] {
  const { '#contains': values = [] } = (derived['chosen'] ?? {}) as {
    readonly '#contains'?: readonly string[];
  };
  return values;
}

/** A last ballot for a model that many runs share: one less than a power of two, and none of the run's is above it. */
function lastBallot({ events }: Run): number {
  let highest = 7;
  for (const { params, state } of events) {
    const { maxBal = {} } = (state ?? {}) as { readonly maxBal?: Readonly<Record<string, number>> };
    highest = Math.max(highest, Number(params?.['b'] ?? 0), ...Object.values(maxBal));
  }
  return 2 ** Math.ceil(Math.log2(highest + 1)) - 1;
}
