import { type Label, labelKey } from '@synod/spec';
import { InputError } from '@synod/tla';
import { checkOptions, type OptionKinds } from '@synod/tla/internal';
import type { SpaceBehaviour } from '../behaviour/behaviour.js';
import { stepLookup } from '../behaviour/by-labels.js';
import { checkTrace } from '../model/check-trace.js';
import type { Model } from '../model/model.js';
import type { AnyVocabulary, Vocabulary } from '../model/vocabulary.js';
import { emptyObjectWarningText } from '../trace/pattern/empty-objects.js';
import { readTrace } from '../trace/read/parser.js';
import type { TraceReport } from '../trace/report.js';
import { describeUnlabelled, labelledExportAdvice, spaceName } from '../trace/search/bind.js';
import type { SpaceStep, StateSpace } from '../trace/space/state-space.js';
import type { Trace } from '../trace/trace.js';
import type { Adapter, NativeAdapter } from './adapter.js';
import { createObserver } from './observer.js';
import type { DriveFailure, DriveReport } from './report.js';
import type { DriveContext, RunOutcome } from './run.js';
import { runPlan } from './run.js';
import { type FailedRun, reproduceAndShrink, type ShrunkFailure } from './shrink.js';

/** Options for `driveBehaviours`. */
export interface DriveOptions {
  /** Whether to check, once in each state, that the implementation rejects the disabled steps. Default: true. */
  readonly refusals?: boolean;
  /** Whether to shrink a failing behaviour. Default: true. */
  readonly shrink?: boolean;
  /** Called after each behaviour with the running totals. */
  readonly onProgress?: (totals: Pick<DriveReport, 'behaviours' | 'steps' | 'refusals'>) => void;
  /** Called with the message of a failure, before it is reproduced and shrunk. */
  readonly onFailure?: (message: string) => void;
  /** Called with each step that the implementation is known to have taken, and the step's source state. */
  readonly onStep?: (from: number, step: SpaceStep) => void;
}

export const driveOptionKinds: OptionKinds<DriveOptions> = {
  refusals: 'boolean',
  shrink: 'boolean',
  onProgress: 'function',
  onFailure: 'function',
  onStep: 'function',
};

/**
 * Drives an implementation through behaviours of a specification (model-based testing). After each step, the observed
 * values are compared with the set of possible states, so the implementation need not expose every variable and may
 * choose any transition with the requested label. On the first visit to a state, every disabled step is attempted and
 * must be rejected. The run stops at the first failure, which is reproduced and shrunk.
 *
 * @throws InputError if there are no behaviours, or `observe` returns an invalid value
 */
export async function driveBehaviours<V extends Vocabulary = AnyVocabulary>(
  model: Model<V>,
  adapter: Adapter<V> | NativeAdapter<V>,
  behaviours: Iterable<SpaceBehaviour>,
  options: DriveOptions = {},
): Promise<DriveReport> {
  checkOptions(options, driveOptionKinds, 'driveBehaviours');
  const { refusals: probesDisabledSteps = true, shrink = true, onProgress, onFailure, onStep } = options;
  const { space } = model;
  const context: DriveContext = {
    model: model as Model,
    adapter: adapter as unknown as NativeAdapter,
    labels: allLabels(space),
    stepsOf: stepLookup(space),
    observer: createObserver(space),
    ...(onStep === undefined ? {} : { onStep }),
  };
  const probed = probesDisabledSteps ? new Set<number>() : undefined;
  // `refusals` counts rejected disabled steps, and `left` counts abandoned behaviours.
  const total = { behaviours: 0, steps: 0, refusals: 0, left: 0 };
  let failure: DriveFailure | undefined;
  for (const behaviour of behaviours) {
    const run = await runPlan(context, { behaviour }, probed);
    total.behaviours += 1;
    addToTotals(total, run);
    const { failed } = run;
    onProgress?.(total);
    if (failed === undefined) continue;
    assertAritiesKnown(space, failed.message);
    onFailure?.(failed.message);
    const failedRun = { ...run, failed };
    const silentContext = { ...context, onStep: () => {} };
    failure = await failureReport(
      context.model,
      failedRun,
      await reproduceAndShrink(silentContext, failedRun, shrink),
      behaviour.steps.length,
    );
    break;
  }
  if (total.behaviours === 0) {
    const message = 'there are no behaviours to run, so nothing would be checked.';
    throw new InputError('no-behaviours', message);
  }
  return {
    spec: model.spec,
    against: model.name,
    verdict: failure === undefined ? 'conforms' : 'diverges',
    ...total,
    ...(failure === undefined ? {} : { failure }),
    warnings: [
      ...model.warnings,
      ...unobservedWarnings(context),
      ...Array.from(context.observer.uncompared, (name) => emptyObjectWarningText([`observe().${name}`])),
    ],
  };
}

function addToTotals(total: { steps: number; refusals: number; left: number }, run: RunOutcome): void {
  total.steps += run.steps;
  total.refusals += run.rejections;
  if (run.abandoned) total.left += 1;
}

/** Warns about variables that the adapter never exposed, because they were never compared. */
function unobservedWarnings({ observer: { variables }, model }: DriveContext): readonly string[] {
  const missing = model.space.variables.filter((name) => !variables.has(name));
  if (missing.length === 0) return [];
  if (variables.size === 0) return ['no state was compared: observe() never returned a variable.'];
  return [`not compared, because observe() never returned a value for: ${missing.join(', ')}.`];
}

async function failureReport(
  model: Model,
  failedRun: FailedRun,
  { run, remark }: ShrunkFailure,
  originalLength: number,
): Promise<DriveFailure> {
  const { kind, message, label, thrown, plan } = run.failed;
  const labels = plan.behaviour.steps.map((step) => step.label.key);
  const endsInDisabledStep = plan.disabledStep !== undefined && label !== undefined;
  const report = await traceReport(model, run.trace);
  return {
    kind,
    message: remark === undefined ? message : `${message}. ${remark}`,
    labels: endsInDisabledStep ? [...labels, label.key] : labels,
    foundIn: Math.max(originalLength, failedRun.failed.plan.behaviour.steps.length),
    trace: run.trace,
    ...(report === undefined ? {} : { report }),
    ...(thrown === undefined ? {} : { thrown }),
  };
}

/** Validates the trace of a run. Returns undefined if the trace conforms or has no events. */
async function traceReport(model: Model, lines: readonly string[]): Promise<TraceReport | undefined> {
  if (lines.length < 2) return undefined;
  const trace = await readTrace({ chunks: lines.map((line) => `${line}\n`), file: 'run' });
  const { report } = checkTrace(withoutLocations(trace), model, [], { invariants: false });
  return report.verdict === 'diverges' ? report : undefined;
}

/** Removes source locations, because the trace is not in any file. */
function withoutLocations({ header, events, warnings }: Trace): Trace {
  return {
    header: { ...header, place: {} },
    events: events.map((event) => ({ ...event, place: {} })),
    warnings,
  };
}

/**
 * Lists all possible labels: those of a graph or, for a TypeScript specification, each action with each parameter
 * tuple.
 *
 * @throws InputError if the transitions lack action names or parameters
 */
function allLabels(space: StateSpace): readonly Label[] {
  assertFullyLabelled(space);
  const labels = new Map<string, Label>();
  for (const action of space.actions.keys()) {
    for (const parameters of space.parameters({ action, parameters: [] })) {
      const key = labelKey(action, parameters);
      labels.set(key, { action, parameters, key });
    }
  }
  if (labels.size > 0) return [...labels.values()];
  const message = `cannot drive an implementation: the transitions of ${spaceName(space)} have no action labels. Run TLC with -dump dot,actionlabels.`;
  throw new InputError('no-actions', message);
}

/** An implementation can perform a step only if its action and parameters are known. */
function assertFullyLabelled(space: StateSpace): void {
  const { coarse: coarseLabels, actions } = space;
  if (coarseLabels !== undefined) {
    const message = `cannot drive an implementation without action labels: ${describeUnlabelled(spaceName(space), coarseLabels)}. ${labelledExportAdvice}.`;
    throw new InputError('no-actions', message);
  }
  const withoutParameters = [...actions].find(
    ([, { arity, formals = [] }]) => arity === undefined && formals.length > 0,
  );
  if (withoutParameters === undefined) return;
  const [name, { formals = [] }] = withoutParameters;
  const message = `cannot drive an implementation: ${name} needs ${formals.join(', ')}, but the transitions of ${spaceName(space)} have no parameters. Export the graph with "synod export --spec MODULE.tla", which includes them.`;
  throw new InputError('no-parameters', message);
}

/**
 * If the labels have no parameters and the actions' arities are unknown, a step may have been requested without its
 * parameters. A failure is then reported as an input error, because the implementation may be correct.
 *
 * @param message the failure that would otherwise be reported
 * @throws InputError if the arity of an action is unknown
 */
function assertAritiesKnown(space: StateSpace, message: string): void {
  if (![...space.actions.values()].some(({ arity, formals }) => arity === undefined && formals === undefined))
    return;
  const explanation = `${message}. However, the request may have lacked parameters, because the transitions of ${spaceName(space)} have none. Pass the module with --spec to check whether its actions take any.`;
  throw new InputError('no-parameters', explanation);
}
