import {
  type AnyVocabulary,
  type AssertionFailure,
  divergenceError,
  type Model,
  type NativeEvent,
  type StateSpace,
  type Vocabulary,
  withEvents,
} from '@synod/state-space/internal';
import {
  type FileReference,
  type ModelOptions,
  modelOptionKinds,
  modelSettings,
} from '@synod/state-space/node/internal';
import { InputError } from '@synod/tla';
import { checkOptions, rejectOptions } from '@synod/tla/internal';
import { assertDecided } from '../assert-decided.js';
import { generateBehaviours } from '../generate/generate.js';
import { printOnce, printUnchecked } from '../print-once.js';
import type { Adapter, AnyAdapter, AnyState, NativeAdapter, UntypedAdapter } from './adapter.js';
import { partlyObserved } from './checklist.js';
import { driveOptionKinds } from './drive.js';
import { type DriveResult, Driver, driveAll } from './driver.js';
import { formatDriveFailure } from './failure.js';
import type { DriveOptions } from './report.js';
import { openInTime } from './time-limit.js';

/** Options for `assertConforms`. */
export interface ConformsOptions extends DriveOptions, ModelOptions {
  /**
   * Whether to use the adapter's `snapshot`. Default: true if the adapter is a plain object that has one without
   * parameters, and no action is called Snapshot.
   */
  readonly snapshot?: boolean | undefined;
}

/**
 * Drives an implementation through every transition of a specification, and checks that it rejects the disabled actions
 * in each state. If the adapter has a `snapshot`, it does so in every state of the implementation.
 * It works with any test runner. It prints what it did not check.
 *
 * @param model a model, or the path of a TLA+ module
 * @throws AssertionFailure `diverges` for the first failure, with its cause and the shortest behaviour found that reproduces it
 * @throws InputError if the model or the adapter is invalid, or the result is inconclusive
 */
export function assertConforms<
  V extends Vocabulary = AnyVocabulary,
  State = AnyState,
  Event extends { readonly type: string } = NativeEvent,
>(
  model: Model<V> | FileReference,
  adapter: AnyAdapter<V, State, Event>,
  options?: ConformsOptions,
): Promise<void>;
/** The same, for an adapter that receives the trace format. `Parameters` sees only this last signature. */
export function assertConforms<V extends Vocabulary = AnyVocabulary>(
  model: Model<V> | FileReference,
  adapter: Adapter<V> | NativeAdapter<V>,
  options?: ConformsOptions,
): Promise<void>;
export async function assertConforms<V extends Vocabulary>(
  model: Model<V> | FileReference,
  adapter: UntypedAdapter,
  options: ConformsOptions = {},
): Promise<void> {
  checkOptions(options, { ...driveOptionKinds, ...modelOptionKinds, snapshot: 'boolean' }, 'assertConforms');
  const settings = modelSettings(options);
  const opened = await openInTime(model, settings, (each) => each.graph());
  const driveOptions = { ...options, expired: settings.expired };
  if (!usesSnapshot(adapter, opened.space, options.snapshot)) {
    const { behaviours } = generateBehaviours(opened.graph(), { cover: 'steps' });
    return assertPassed(await driveAll(opened, adapter, { behaviours }, driveOptions), false);
  }
  const driver = new Driver(opened, adapter, driveOptions);
  try {
    assertPassed(await driver.search({ limit: settings.limit, limitName: '"maxStates"' }), true);
  } catch (error) {
    throw options.snapshot === true ? error : withOptOut(error);
  }
}

function assertPassed({ conclusion, report, events }: DriveResult, isSearch: boolean): void {
  const { failure, left: abandoned } = report;
  if (conclusion.verdict === 'violated') {
    const labels = failure?.labels.join(', ') || 'no steps';
    throw divergenceError(`${failure && formatDriveFailure(failure)}\n\nbehaviour: ${labels}`, events);
  }
  assertDecided(conclusion);
  for (const warning of report.warnings) console.warn(`synod: warning: ${warning}`);
  if (abandoned > 0 && !isSearch) {
    console.warn(
      `synod: warning: not every transition was tested: ${abandoned} of ${report.behaviours} behaviours ended early, because the implementation chose another allowed transition.`,
    );
  }
  // Leave out what the warnings have said.
  printUnchecked(
    conclusion.unchecked.filter(({ kind, waiver, reason }) =>
      kind === 'comparison'
        ? reason === partlyObserved || waiver === 'hidden-by-option'
        : waiver !== 'nondeterminism' || isSearch,
    ),
    report.against,
  );
}

const searchErrorCodes = new Set(['program-failed', 'nondeterministic', 'unreadable-state', 'inconclusive']);

/** The user may not know that there was a search, if the method was written for another purpose. */
function withOptOut(error: unknown): unknown {
  if (!(error instanceof InputError) || !searchErrorCodes.has(error.code)) return error;
  const { code, message, place, cause, events } = error as InputError & Partial<AssertionFailure>;
  const text = `${message}\n\nThe program's own states were searched because the adapter has a snapshot method. Pass { snapshot: false } to turn that search off.`;
  const extended = new InputError(code, text, place, cause === undefined ? {} : { cause });
  return events === undefined ? extended : withEvents(extended, events);
}

function usesSnapshot(adapter: object, space: StateSpace, option: boolean | undefined): boolean {
  const snapshot: unknown = option === false ? undefined : Reflect.get(adapter, 'snapshot');
  if (typeof snapshot !== 'function')
    return option === true && rejectOptions('"snapshot" is true, but the adapter has no such method');
  const doubt = option === true ? undefined : signOfOtherPurpose(adapter, snapshot.length, space);
  if (doubt === undefined) return true;
  printOnce([
    `warning: the adapter's snapshot method was not used, because it ${doubt}. Pass { snapshot: true } to search the program's own states with it, or { snapshot: false } if it has another purpose.`,
  ]);
  return false;
}

/** A method called `snapshot` may do something else, such as compacting a log, and must then not be called unasked. */
function signOfOtherPurpose(adapter: object, arity: number, { actions }: StateSpace): string | undefined {
  const prototype: unknown = Object.getPrototypeOf(adapter);
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null) return 'belongs to a class';
  if (arity > 0) return 'has parameters';
  const action = [...actions.keys()].find((name) => name.toLowerCase() === 'snapshot');
  return action && `may implement the action ${action}`;
}
