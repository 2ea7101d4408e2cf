import { type Label, labelKey } from '@synod/spec';
import { InputError } from '@synod/tla';
import { stepsOf } from '../behaviour/behaviour-of.js';
import type { SpaceBehaviour } from '../behaviour/reached.js';
import { judgeTrace } from '../model/judge-trace.js';
import type { Model } from '../model/model.js';
import type { AnyVocabulary, Vocabulary } from '../model/model-vocabulary.js';
import { calledIn, namedExport, withoutActions } from '../trace/bind.js';
import { wildcardText } from '../trace/empty-objects.js';
import { readTrace } from '../trace/read/bytes/trace-bytes.js';
import type { SpaceStep, StateSpace } from '../trace/space.js';
import type { Trace } from '../trace/trace.js';
import type { TraceReport } from '../trace/trace-report.js';
import type { Adapter } from './adapter.js';
import type { DriveFailure, DriveReport } from './drive-report.js';
import { type FailedRun, runPlan, type Shortest, shortestRun } from './drive-run.js';
import { observer } from './observed.js';
import type { DriveContext, RunOutcome } from './running.js';

/** How an implementation is driven. */
export interface DriveOptions {
  /** Whether it is asked for the steps that are not allowed too, once in each state (default: yes). */
  readonly refusals?: boolean;
  /** Whether a shortest failing behaviour is looked for (default: yes). */
  readonly shrink?: boolean;
  /** Called after each behaviour with what was run so far. */
  readonly onProgress?: (soFar: Pick<DriveReport, 'behaviours' | 'steps' | 'refusals'>) => void;
  /** Called before a failure, given in one sentence, is run again to find a shorter one. */
  readonly onFailure?: (message: string) => void;
  /** Called with each step that was surely taken, and the state that it was taken from. */
  readonly onStep?: (from: number, step: SpaceStep) => void;
}

/**
 * Runs an implementation through behaviours of a specification, and compares what it shows after each step with the states
 * that are possible then: all of them are kept, so that it need not show everything, and may take any of several steps with
 * the same label. In every state that it is in for the first time, it is asked for the steps that are not allowed there,
 * and must refuse them. Ends at the first failure, which is run again and made shorter.
 *
 * @throws InputError if there are no behaviours, or the adapter gives what is not an observation
 */
export async function driveBehaviours<V extends Vocabulary = AnyVocabulary>(
  model: Model<V>,
  adapter: Adapter<V>,
  behaviours: Iterable<SpaceBehaviour>,
  options: DriveOptions = {},
): Promise<DriveReport> {
  const { refusals = true, shrink = true, onProgress, onFailure, onStep } = options;
  const { space } = model;
  const context: DriveContext = {
    model: model as Model,
    adapter: adapter as unknown as Adapter,
    labels: allLabels(space),
    stepsOf: stepsOf(space),
    observer: observer(space),
    ...(onStep === undefined ? {} : { onStep }),
  };
  const met = refusals ? new Set<number>() : undefined;
  const total = { behaviours: 0, steps: 0, refusals: 0, left: 0 };
  let failure: DriveFailure | undefined;
  for (const behaviour of behaviours) {
    const run = await runPlan(context, { behaviour }, met);
    total.behaviours += 1;
    add(total, run);
    const { failed } = run;
    onProgress?.(total);
    if (failed === undefined) continue;
    refuseUncertain(space, failed.message);
    onFailure?.(failed.message);
    const found = { ...run, failed };
    const quiet = { ...context, onStep: () => {} };
    failure = await failureReport(
      context.model,
      found,
      await shortestRun(quiet, found, shrink),
      behaviour.steps.length,
    );
    break;
  }
  if (total.behaviours === 0) {
    const message = 'there are no behaviours to run: a check that ran nothing proves nothing.';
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
      ...notObserved(context),
      ...Array.from(context.observer.uncompared, (name) => wildcardText([`observe().${name}`])),
    ],
  };
}

function add(total: { steps: number; refusals: number; left: number }, run: RunOutcome): void {
  total.steps += run.steps;
  total.refusals += run.refusals;
  if (run.left) total.left += 1;
}

/** Variables that the adapter never showed were never compared. */
function notObserved({ observer: { variables }, model }: DriveContext): readonly string[] {
  const missing = model.space.variables.filter((name) => !variables.has(name));
  if (missing.length === 0) return [];
  if (variables.size === 0) return ['no state was compared: observe() never gives a variable.'];
  return [`observe() never gives ${missing.join(', ')}: it is not compared.`];
}

/** A failure for people and programs. */
async function failureReport(
  model: Model,
  found: FailedRun,
  { run, remark }: Shortest,
  foundIn: number,
): Promise<DriveFailure> {
  const { kind, message, label, thrown, plan } = run.failed;
  const taken = plan.behaviour.steps.map((step) => step.label.key);
  const isAsked = plan.last !== undefined && label !== undefined;
  const report = await traceReport(model, run.trace);
  return {
    kind,
    message: remark === undefined ? message : `${message}. ${remark}`,
    labels: isAsked ? [...taken, label.key] : taken,
    foundIn: Math.max(foundIn, found.failed.plan.behaviour.steps.length),
    trace: run.trace,
    ...(report === undefined ? {} : { report }),
    ...(thrown === undefined ? {} : { thrown }),
  };
}

/** Why the run, as a trace, is none of the specification's; nothing if it is one, or has no events. */
async function traceReport(model: Model, lines: readonly string[]): Promise<TraceReport | undefined> {
  if (lines.length < 2) return undefined;
  const trace = await readTrace({ chunks: lines.map((line) => `${line}\n`), file: 'run' });
  const { report } = judgeTrace(withoutPlaces(trace), model, [], { invariants: false });
  return report.verdict === 'diverges' ? report : undefined;
}

/** It is in no file that somebody could open. */
function withoutPlaces({ header, events, warnings }: Trace): Trace {
  return {
    header: { ...header, place: {} },
    events: events.map((event) => ({ ...event, place: {} })),
    warnings,
  };
}

/**
 * All labels that steps may have: those of a graph; of a specification in TypeScript, each action with each choice of its
 * parameters.
 *
 * @throws InputError if the steps do not say which action they are of, or with which parameters
 */
function allLabels(space: StateSpace): readonly Label[] {
  refuseVague(space);
  const labels = new Map<string, Label>();
  for (const action of space.actions.keys()) {
    for (const parameters of space.parameters({ action, parameters: [] })) {
      const key = labelKey(action, parameters);
      labels.set(key, { action, parameters, key });
    }
  }
  if (labels.size > 0) return [...labels.values()];
  const message = `the steps of ${calledIn(space)} name no actions, so that there is nothing to ask an implementation for: have TLC write the graph with -dump dot,actionlabels.`;
  throw new InputError('no-actions', message);
}

/** An implementation can only take a step that it is told whole. */
function refuseVague(space: StateSpace): void {
  const { coarse, actions } = space;
  if (coarse !== undefined) {
    const message = `an implementation cannot be asked for steps that have no name: ${withoutActions(calledIn(space), coarse)}. ${namedExport}.`;
    throw new InputError('no-actions', message);
  }
  const bare = [...actions].find(([, { arity, formals = [] }]) => arity === undefined && formals.length > 0);
  if (bare === undefined) return;
  const [name, { formals = [] }] = bare;
  const message = `an implementation cannot be asked for ${name} without ${formals.join(', ')}, and the steps of ${calledIn(space)} carry no parameters: let "synod export --spec MODULE.tla" write the graph, which names them.`;
  throw new InputError('no-parameters', message);
}

/**
 * Refuses to blame an implementation for a step that may have been asked for without its parameters: steps carry none, and
 * nothing says whether their actions have any.
 *
 * @param message what it would be blamed for
 * @throws InputError
 */
function refuseUncertain(space: StateSpace, message: string): void {
  if (![...space.actions.values()].some(({ arity, formals }) => arity === undefined && formals === undefined))
    return;
  const why = `${message}; but it may have been asked without parameters, for the steps of ${calledIn(space)} carry none: name the module with --spec, so that it is known whether its actions have any.`;
  throw new InputError('no-parameters', why);
}
