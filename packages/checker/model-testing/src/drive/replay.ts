// Replays a counterexample of the specification against an implementation, to find out whether it has the same bug.

import {
  type Check,
  type Checklist,
  type Conclusion,
  concludeRun,
  type RemarkOptions,
} from '@synod/checklist/internal';
import type { Label } from '@synod/spec';
import { type Model, modelChecklist, type SpaceStep } from '@synod/state-space/internal';
import { formatError, InputError } from '@synod/tla';
import { type SavedViolation, satisfiesChecks, type Trace } from '@synod/trace-validation/internal';
import { stepLookup } from '../behaviour/by-labels.js';
import { type JsonValues, paramsJson, stateJson } from '../behaviour/to-trace.js';
import { replayPolicy } from '../graph-policy.js';
import type { NativeAdapter } from './adapter.js';
import { type Counterexample, resolveCounterexample } from './counterexample.js';
import { sampleLabels } from './labels.js';
import { createObserver, differenceText, type Observation, type Observer } from './observer.js';
import { acceptsAction } from './probe-action.js';

/** The result of a replay. It is plain data. */
export interface ReplayReport {
  readonly spec: string;
  readonly against: string;
  readonly outcome: 'reproduced' | 'not reproduced' | 'inconclusive';
  /** What the counterexample violates, such as `invariant Small`. Undefined if that is not known. */
  readonly violation: string | undefined;
  /** Why the replay has this outcome. */
  readonly message: string;
  /** The labels of the counterexample's steps. The loop of a lasso is repeated. */
  readonly labels: readonly string[];
  /** The number of those steps that the implementation took as planned. */
  readonly steps: number;
  readonly warnings: readonly string[];
}

type Ending = Pick<ReplayReport, 'outcome' | 'message'>;

const inconclusive = (message: string): Ending => ({ outcome: 'inconclusive', message });

function notReproduced(message: string, { action }: Label, isKnown: boolean): Ending {
  if (isKnown)
    return { outcome: 'not reproduced', message: `${message}. Other steps may still lead to the violation` };
  return inconclusive(
    `${message}. However, it was never seen to perform ${action}, so its adapter may not know that name`,
  );
}

/** A replay in progress. */
interface Replay extends Counterexample {
  readonly adapter: NativeAdapter;
  readonly observer: Observer;
  /** For the start and for each step taken, the states that the implementation may be in. */
  readonly candidates: (readonly number[])[];
  observation: Observation | undefined;
}

/**
 * Requests the steps of a counterexample from an implementation. The conclusion is violated if the implementation takes
 * them all, passed if it rejects one, and otherwise inconclusive.
 *
 * @throws InputError if the trace is not a behaviour of the model
 */
export async function replayCounterexample(
  model: Model,
  adapter: NativeAdapter,
  trace: Trace,
  options: RemarkOptions = {},
): Promise<{ readonly conclusion: Conclusion; readonly report: ReplayReport }> {
  const checklist = modelChecklist(model, replayPolicy);
  const counterexample = resolveCounterexample(model, trace);
  const { space, behaviour, violation } = counterexample;
  const observer = createObserver(space);
  const replay: Replay = { ...counterexample, adapter, observer, candidates: [], observation: undefined };
  const ending = await run(replay).catch((error: unknown) => {
    // A crash says nothing about the bug in the design.
    const [cause] = (error instanceof InputError ? formatError(error) : String(error)).split('\n');
    return inconclusive(`the replay could not be completed: ${cause}`);
  });
  const report: ReplayReport = {
    spec: model.spec,
    against: model.name,
    outcome: ending.outcome,
    message: ending.message,
    violation: violation && [violation.kind, violation.name ?? []].flat().join(' '),
    labels: behaviour.steps.map(({ label }) => label.key),
    steps: Math.max(0, replay.candidates.length - 1),
    warnings: [...model.warnings, ...trace.warnings],
  };
  decide(checklist, replay, ending);
  return { conclusion: concludeRun(checklist, undefined, options), report };
}

/** The check of the cfg file that each kind of violation fails. */
const violatedKinds: { readonly [kind: string]: Check['kind'] } = {
  invariant: 'invariant',
  property: 'property',
  liveness: 'property',
  deadlock: 'deadlock',
};

function decide(checklist: Checklist, replay: Replay, { outcome, message }: Ending): void {
  const { violation, observer, space } = replay;
  const listed = (kind: Check['kind'], name: string): Check => {
    checklist.add({ kind, name });
    return { kind, name };
  };
  const check = listed('replay', 'the counterexample');
  if (outcome === 'inconclusive') checklist.leaveUndecided(check, message);
  else checklist.pass(check, { unit: 'runs', count: 1 });
  if (outcome === 'reproduced')
    checklist.fail(listed(violatedKinds[violation?.kind ?? ''] ?? 'replay', violation?.name ?? 'deadlock'));
  for (const name of new Set(space.variables).difference(observer.variables))
    checklist.remark({ kind: 'comparison', name: `the value of ${name}` }, 'hidden-by-option');
}

async function run(replay: Replay): Promise<Ending> {
  const { adapter, space, behaviour } = replay;
  await adapter.reset(stateJson(space, behaviour.start));
  const { checks } = await observe(replay);
  if (!satisfiesChecks(checks, behaviour.start)) {
    const difference = differenceText(checks, [behaviour.start]);
    return inconclusive(
      `after reset, the program is not in the initial state of the counterexample: ${difference}`,
    );
  }
  replay.candidates.push([behaviour.start]);
  for (const step of behaviour.steps) {
    const ending = await takeStep(replay, step);
    if (ending !== undefined) return ending;
  }
  return judgeLastState(replay);
}

async function observe(replay: Replay): Promise<Observation> {
  replay.observation = replay.observer.read(await replay.adapter.observe());
  return replay.observation;
}

/** Returns whether the implementation took the step. */
async function request({ adapter, space }: Replay, label: Label, to?: number): Promise<boolean> {
  const expected = to === undefined ? undefined : stateJson(space, to);
  return (await adapter.step(label.action, paramsJson(space, label) as JsonValues, expected)) !== false;
}

async function takeStep(replay: Replay, { label, to }: SpaceStep): Promise<Ending | undefined> {
  const { space, behaviour, candidates, observation: before } = replay;
  const current = candidates.at(-1) as readonly number[];
  const step = `step ${candidates.length} of ${behaviour.steps.length}, ${label.key}`;
  const isTaken = await request(replay, label, to);
  const observation = await observe(replay);
  if (!isTaken) {
    const doubt =
      observation.text() === before?.text() ? doubtAboutRejection(replay, label) : 'its state changed';
    if (doubt !== undefined) return inconclusive(`the program rejected ${step}, but ${doubt}`);
    const message = `the program rejected ${step}, so it does not follow this counterexample`;
    const isKnown =
      hasTaken(replay, label) || (await acceptsAction(replay.adapter, space, behaviour.start, label.action));
    return notReproduced(message, label, isKnown);
  }
  const { checks } = observation;
  if (!satisfiesChecks(checks, to))
    return inconclusive(
      `after ${step}, the program is in another state than the counterexample: ${differenceText(checks, [to])}`,
    );
  // The observed values spare the search of a set that cannot be enumerated.
  const after = space.variables.map((name) => checks.find((check) => check.name === name)?.pattern);
  const reached = current.flatMap((state) => stepLookup(space, after)(state, label).map((next) => next.to));
  candidates.push([...new Set([to, ...reached])].filter((state) => satisfiesChecks(checks, state)));
  return undefined;
}

/** Whether the implementation has already taken a step of this action. */
function hasTaken({ behaviour, candidates }: Replay, { action }: Label): boolean {
  return behaviour.steps.slice(0, candidates.length - 1).some(({ label }) => label.action === action);
}

/** Why a rejected step does not show that the implementation rules out the counterexample. */
function doubtAboutRejection(replay: Replay, label: Label): string | undefined {
  const { space, candidates, unnamed } = replay;
  if (unnamed.includes(label.action) && !hasTaken(replay, label))
    return `may not know this step: it is a part of ${label.action} that has no name. Define it as an action`;
  const current = candidates.at(-1) as readonly number[];
  return current.length > 1 && current.some((state) => stepLookup(space)(state, label).length === 0)
    ? 'may have left the counterexample before: it does not report enough of its state'
    : undefined;
}

/** Decides a replay in which the implementation has taken every step. */
async function judgeLastState(replay: Replay): Promise<Ending> {
  const { behaviour, violation, observer, loopLength } = replay;
  const count = behaviour.steps.length;
  const followed =
    count === 0
      ? 'the program starts in the state of the counterexample'
      : `the program took ${count === 1 ? 'the only step' : `all ${count} steps`}`;
  const reproduced = (effect: string): Ending => ({
    outcome: 'reproduced',
    message: `${followed}, ${effect}. The bug in the design is also in the code`,
  });
  if (observer.variables.size === 0)
    return inconclusive(`${followed}, but it reports no variable, so its state is unknown`);
  if (violation === undefined)
    return inconclusive(
      `${followed}, but the trace names no violation, and its last state violates no invariant of the cfg file`,
    );
  const doubt = doubtAboutViolation(replay, violation);
  if (doubt !== undefined) return inconclusive(`${followed}, but ${doubt}`);
  const { kind, name } = violation;
  if (kind === 'invariant') return reproduced(`and its state violates ${name}`);
  if (kind === 'property') return reproduced(`which violates ${name}`);
  if (loopLength > 0) return reproduced(`repeating a loop that violates ${name}`);
  return (
    (await findProgress(replay, followed)) ??
    reproduced('and then rejected every step that could leave that state')
  );
}

/** Why the states that the implementation went through may not be a violation. The specification may have changed too. */
function doubtAboutViolation(
  { space, behaviour, candidates, loopLength }: Replay,
  { kind, name = '' }: SavedViolation,
): string | undefined {
  const unidentified = 'it does not report enough of its state to show that it reached the violation';
  if (kind === 'invariant') {
    const invariant = space.invariants?.find((candidate) => candidate.name === name);
    if (invariant === undefined) return `the model has no invariant ${name}`;
    const states = candidates.at(-1) as readonly number[];
    const holding = states.filter((state) => invariant.holds(state)).length;
    if (holding === states.length) return `${name} is now true in the last state`;
    return holding > 0 ? unidentified : undefined;
  }
  if (violatedKinds[kind] === undefined) return `a replay cannot show this kind of violation (${kind})`;
  const relevant = candidates.slice(kind === 'property' ? -2 : -1 - loopLength);
  if (relevant.some((states) => states.length > 1)) return unidentified;
  if (kind === 'deadlock') return undefined;
  const property = space.properties?.().find((candidate) => candidate.name === name);
  if (property === undefined) return `the model has no property ${name}`;
  if (kind === 'liveness') return undefined;
  const [from, to = from] = relevant.flat() as [number, number?];
  const results = [property.initial?.(behaviour.start), property.always?.(to), property.step?.(from, to)];
  return results.includes(false) ? undefined : `${name} now allows these steps`;
}

/** A deadlock, or a behaviour that stutters forever, is reproduced only if the implementation is stuck too. */
async function findProgress(replay: Replay, followed: string): Promise<Ending | undefined> {
  const { space, behaviour, candidates, violation } = replay;
  const [state] = candidates.at(-1) as readonly [number];
  const labels = [...sampleLabels(space, state), ...behaviour.steps.map(({ label }) => label)];
  for (const label of new Map(labels.map((each) => [each.key, each])).values()) {
    const allowed = stepLookup(space)(state, label);
    if (allowed.length > 0 && violation?.kind === 'deadlock')
      return inconclusive(`${followed}, but the specification now allows ${label.key} in the last state`);
    if (allowed.length > 0 && allowed.every(({ to }) => to === state)) continue;
    if (!(await request(replay, label, allowed[0]?.to))) continue;
    // An adapter that returns nothing for an action that it does not know seems to accept it.
    const before = replay.observation?.text();
    const isKnown = hasTaken(replay, label) || (await observe(replay)).text() !== before;
    return allowed.length > 0
      ? inconclusive(
          `${followed}. The counterexample then stops forever although ${label.key} is possible, and a replay cannot show whether the program would`,
        )
      : notReproduced(
          `${followed}, but is not stuck there: it accepted ${label.key}, which the specification does not allow`,
          label,
          isKnown,
        );
  }
  return undefined;
}
