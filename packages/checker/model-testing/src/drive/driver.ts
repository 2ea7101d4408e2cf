import { Checklist, type Conclusion, type Unchecked } from '@synod/checklist/internal';
import { type Model, modelChecklist, type SpaceStep, type Vocabulary } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { emptyObjectWarningText } from '@synod/trace-validation/internal';
import type { SpaceBehaviour } from '../behaviour/behaviour.js';
import { stepLookup } from '../behaviour/by-labels.js';
import { constraintsOf, drivePolicy } from '../graph-policy.js';
import type { Adapter, NativeAdapter } from './adapter.js';
import {
  type BehaviourChoice,
  transitionKey,
  waiveUnobserved,
  waiveUnrequested,
  waiveUntested,
} from './checklist.js';
import { failureReport } from './failure.js';
import { fallsThrough } from './fall-through.js';
import { assertAritiesKnown, requestsOf } from './labels.js';
import { createObserver } from './observer.js';
import type { DriveFailure, DriveOptions, DriveReport } from './report.js';
import { type DriveContext, knowsDisabledSteps, type RunOutcome, runPlan } from './run.js';
import { reproduceAndShrink } from './shrink.js';
import { openUnconstrained } from './unconstrained.js';

/** The result of a model-based test. The report's verdict holds only if the conclusion is not inconclusive. */
export interface DriveResult {
  readonly conclusion: Conclusion;
  readonly report: DriveReport;
  /** The number of distinct transitions that the implementation is known to have taken. */
  readonly covered: number;
}

/** Drives an implementation through behaviours, and keeps the evidence for a verdict. */
export interface Driver {
  /**
   * Drives it through one behaviour.
   *
   * @param probed the states whose disabled steps need not be attempted again; by default, those of earlier runs
   * @throws InputError if the adapter violates its contract
   */
  run(behaviour: SpaceBehaviour, probed?: Set<number>): Promise<DriveFailure | undefined>;
  /** Whether a run has taken a step that may or may not be allowed. */
  isUndecided(): boolean;
  /** The values that were not compared and the steps that were not requested, so far. It is cheaper than `conclude`. */
  omitted(): readonly Unchecked[];
  conclude(choice: BehaviourChoice): DriveResult;
}

const steps = { kind: 'transitions', name: 'the steps of the implementation' } as const;

/** @throws InputError if the model's transitions lack action names or parameters */
export function createDriver<V extends Vocabulary>(
  model: Model<V>,
  adapter: Adapter<V> | NativeAdapter<V>,
  { refusals = true, shrink = true, strict = false, onProgress, onFailure, onStep, deny }: DriveOptions,
): Driver {
  const taken = new Set<string>();
  const context = createContext(model as Model, adapter as unknown as NativeAdapter, strict, (from, step) => {
    taken.add(transitionKey(from, step));
    onStep?.(from, step);
  });
  const checklist = modelChecklist(model, drivePolicy);
  checklist.add(steps);
  const canProbe = knowsDisabledSteps(context);
  const allProbed = new Set<number>();
  // `refusals` counts rejected disabled steps, and `left` counts abandoned behaviours.
  const total = { behaviours: 0, steps: 0, refusals: 0, left: 0 };
  let failure: DriveFailure | undefined;
  let isUndecided = false;
  return {
    isUndecided: () => isUndecided,
    async run(behaviour, probed = allProbed) {
      const run = await runBehaviour(context, behaviour, refusals && canProbe ? probed : undefined);
      if (probed !== allProbed) for (const state of probed) allProbed.add(state);
      total.behaviours += 1;
      total.steps += run.steps;
      total.refusals += run.rejections;
      if (run.abandoned) total.left += 1;
      onProgress?.(total);
      const { failed, undecided } = run;
      isUndecided ||= undecided !== undefined;
      if (undecided !== undefined) checklist.leaveUndecided(steps, undecided);
      if (failed === undefined) return undefined;
      assertAritiesKnown(model.space, failed.message);
      checklist.fail(steps);
      onFailure?.(failed.message);
      const failedRun = { ...run, failed };
      const shrunk = await reproduceAndShrink({ ...context, onStep: () => {} }, failedRun, shrink);
      failure = await failureReport(context.model, failedRun, shrunk, behaviour.steps.length);
      return failure;
    },
    omitted() {
      const omitted = new Checklist();
      waiveUnobserved(omitted, context.observer);
      if (refusals) waiveUnrequested(omitted, context);
      return omitted.conclude({ deny }).unchecked;
    },
    conclude(choice) {
      const examined = choice.isReplay === true ? total.behaviours : total.steps;
      const unit = choice.isReplay === true ? 'runs' : 'requested steps';
      if (examined > 0) checklist.pass(steps, { unit, count: examined });
      else checklist.leaveUndecided(steps, 'no step was executed');
      if (failure === undefined) {
        const evidence = { taken, probed: allProbed, abandoned: total.left, refusals, canProbe };
        waiveUntested(checklist, context, evidence, choice);
      }
      const conclusion = checklist.conclude({ deny });
      const report: DriveReport = {
        spec: model.spec,
        against: model.name,
        verdict: conclusion.verdict === 'violated' ? 'diverges' : 'conforms',
        ...total,
        ...(failure === undefined ? {} : { failure }),
        warnings: [...model.warnings, ...observationWarnings(context)],
        unchecked: conclusion.unchecked,
      };
      return { conclusion, report, covered: taken.size };
    },
  };
}

/**
 * Drives an implementation through behaviours, up to the first failure.
 *
 * @throws InputError if there are no behaviours, or the model or the adapter is invalid
 */
export async function driveAll<V extends Vocabulary>(
  model: Model<V>,
  adapter: Adapter<V> | NativeAdapter<V>,
  choice: BehaviourChoice & { readonly behaviours: Iterable<SpaceBehaviour> },
  options: DriveOptions,
): Promise<DriveResult> {
  const driver = createDriver(model, adapter, options);
  for (const behaviour of choice.behaviours) if ((await driver.run(behaviour)) !== undefined) break;
  const result = driver.conclude(choice);
  if (result.report.behaviours > 0) return result;
  throw new InputError('no-behaviours', 'there are no behaviours to run, so nothing would be checked.');
}

/** Each one may cost a restart or a timeout. After this many, no never-enabled step of the action is requested. */
const maxUnsupportedPerAction = 10;

/**
 * An adapter may have no code for a step that the model never takes. Unless the test is strict, an error or a fall-through
 * there is neither a failure nor a rejection: the behaviour starts again without that request.
 */
async function runBehaviour(
  context: DriveContext,
  behaviour: SpaceBehaviour,
  probed: Set<number> | undefined,
): Promise<RunOutcome> {
  const { strict, neverEnabled, unsupported } = context;
  let rejections = 0;
  for (;;) {
    const run = await runPlan(context, { behaviour }, probed);
    rejections += run.rejections;
    const label = run.failed?.label;
    if (strict || label === undefined) return { ...run, rejections };
    const hasThrown = run.failed?.isUnsupported === true;
    if (!hasThrown && !fallsThrough(context, run)) return { ...run, rejections };
    const reason = hasThrown
      ? `the implementation threw instead of rejecting ${label.key}`
      : `the adapter has no branch for ${label.action}; return false for an action that it does not know`;
    unsupported.set(label, reason);
    const siblings = [...neverEnabled].filter(({ action }) => action === label.action);
    if (siblings.filter((sibling) => unsupported.has(sibling)).length >= maxUnsupportedPerAction)
      for (const sibling of siblings) unsupported.set(sibling, unsupported.get(sibling) ?? reason);
  }
}

function createContext(
  model: Model,
  adapter: NativeAdapter,
  strict: boolean,
  onStep: (from: number, step: SpaceStep) => void,
): DriveContext {
  const { space } = model;
  const requests = requestsOf(model);
  const constraints = constraintsOf(space);
  return {
    model,
    adapter,
    ...requests,
    strict,
    unsupported: new Map(),
    stepsOf: stepLookup(space),
    observer: createObserver(space),
    constraints,
    unconstrained: constraints === '' ? undefined : openUnconstrained(space, requests.labels),
    onStep,
  };
}

/** Warns about the values that were never compared. */
function observationWarnings({
  observer: { variables, uncompared },
  model,
}: DriveContext): readonly string[] {
  const partial = Array.from(uncompared, (name) => emptyObjectWarningText([`observe().${name}`]));
  const missing = model.space.variables.filter((name) => !variables.has(name));
  if (missing.length === 0) return partial;
  if (variables.size === 0) return ['no state was compared: observe() never returned a variable.'];
  return [`not compared, because observe() never returned a value for: ${missing.join(', ')}.`, ...partial];
}
