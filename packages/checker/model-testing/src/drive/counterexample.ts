// Finds the behaviour and the violation that a saved counterexample describes.
import {
  type ExtendedSpace,
  type Model,
  onDemandOf,
  type SpaceStep,
  type StateSpace,
} from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import {
  type SavedViolation,
  savedViolationOf,
  type Trace,
  type Validation,
  validateTrace,
} from '@synod/trace-validation/internal';
import { endOf, type SpaceBehaviour } from '../behaviour/behaviour.js';
import { assertFullyLabelled } from './labels.js';

/** A counterexample in a state space. */
export interface Counterexample {
  readonly space: ExtendedSpace;
  /** The loop of a lasso is repeated. */
  readonly behaviour: SpaceBehaviour;
  /** The number of steps in the loop of a lasso; 0 if there is none, or if the behaviour ends by stuttering. */
  readonly loopLength: number;
  readonly violation: SavedViolation | undefined;
  /** The labels that a step gets if it belongs to no named action. */
  readonly unnamed: readonly (string | undefined)[];
}

/** One round of a loop would not show that the implementation can repeat it. */
const loopRounds = 3;

/** @throws InputError `replay` if the trace does not describe one behaviour of the model */
export function resolveCounterexample(model: Model, trace: Trace): Counterexample {
  const { header } = trace;
  if (header.order !== 'total' || header.hidden.length > 0 || (trace.leftOut ?? []).length > 0) {
    const message =
      'cannot replay this trace: it must list every step in order, without hidden actions or skipped lines.';
    throw new InputError('replay', message, header.place);
  }
  model.checkHeader?.(trace);
  const bounded: ExtendedSpace = (onDemandOf(model) ?? model).space;
  // As in TLC, the last state of a counterexample may lie beyond a constraint.
  const space = onDemandOf(model) === undefined ? bounded : (bounded.unconstrained?.(() => {}) ?? bounded);
  assertFullyLabelled(space);
  const { start, steps } = matchingBehaviour(validateTrace(trace, space), model.name);
  const violation = savedViolationOf(header) ?? violatedInvariant(space, endOf({ start, steps }));
  const loop = steps.slice(violation?.loop ?? steps.length);
  if (loop.length > 0 && loop.at(-1)?.to !== endOf({ start, steps: steps.slice(0, -loop.length) }))
    throw new InputError(
      'replay',
      'cannot replay this trace: its loop does not return to its start.',
      header.place,
    );
  const repeats = Array.from({ length: loopRounds - 1 }, () => loop).flat();
  return {
    space,
    behaviour: { start, steps: [...steps, ...repeats] },
    loopLength: loop.length,
    violation,
    unnamed: [bounded.checks?.nextName ?? 'Next', bounded.checks?.config?.specification],
  };
}

function matchingBehaviour(
  { trace, space, outcome, order, search }: Validation,
  name: string,
): SpaceBehaviour {
  const walk = outcome.conforms ? search.walk(order.counts) : undefined;
  if (walk === undefined) {
    const message = `cannot replay this trace, because it is not a behaviour of ${name}. Pass the specification and the cfg file that it came from; "synod validate" shows the difference.`;
    throw new InputError('replay', message, outcome.first?.place ?? trace.header.place);
  }
  const steps: SpaceStep[] = [];
  let from = walk.start;
  for (const [index, { state }] of walk.steps.entries()) {
    const kind = search.binder.kinds[
      search.kinds[0]?.[index] as number
    ] as (typeof search.binder.kinds)[number];
    // An event without an action may only observe the state.
    if (kind.question === undefined && state === from) continue;
    const step = Array.from(space.steps(from, kind.steps)).find(({ to }) => to === state);
    if (step !== undefined) steps.push(step);
    from = state;
  }
  return { start: walk.start, steps };
}

/** The traces of other model checkers do not say what they violate. */
function violatedInvariant({ invariants = [] }: StateSpace, state: number): SavedViolation | undefined {
  const name = invariants.find(({ holds }) => !holds(state))?.name;
  return name === undefined ? undefined : { kind: 'invariant', name };
}
