import {
  type AnyVocabulary,
  divergenceError,
  type Model,
  type NativeEvent,
  type Vocabulary,
} from '@synod/state-space/internal';
import {
  type FileReference,
  type ModelOptions,
  modelOptionKinds,
  modelSettings,
} from '@synod/state-space/node/internal';
import { checkOptions, checkRequired, type OptionRule, rejectOptions } from '@synod/tla/internal';
import { assertDecided } from '../assert-decided.js';
import { generateBehaviours } from '../generate/generate.js';
import { printOnce, printUnchecked } from '../print-once.js';
import type { AnyAdapter, AnyState, UntypedAdapter } from './adapter.js';
import { driveOptionKinds } from './drive.js';
import { type DriveResult, Driver, driveAll } from './driver.js';
import { formatDriveFailure } from './failure.js';
import { processSnapshots } from './process-adapter.js';
import type { DriveOptions } from './report.js';
import { openInTime } from './time-limit.js';

/** Options for `assertConforms`. */
export interface ConformsOptions extends DriveOptions, ModelOptions {
  /**
   * Whether to search the implementation's own states with the adapter's `snapshot`. Default: only for a
   * `processAdapter` that has this option.
   */
  readonly snapshot?: boolean | undefined;
}

/**
 * Drives an implementation through every transition of a specification, and checks that it rejects the disabled actions
 * in each state, and that the invariants and safety properties of the cfg file hold.
 * With the option `snapshot`, it does so in every state of the implementation.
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
export async function assertConforms<V extends Vocabulary>(
  model: Model<V> | FileReference,
  adapter: UntypedAdapter,
  options: ConformsOptions = {},
): Promise<void> {
  const modelKind: OptionRule = ['a model, a path or a file URL', (value) => value !== null];
  const adapterKind: OptionRule = ['an object', (value) => Object(value) === value];
  const kinds = { model: modelKind, adapter: adapterKind, options: 'object' } as const;
  checkRequired({ model, adapter, options }, kinds, 'assertConforms');
  checkOptions(options, { ...driveOptionKinds, ...modelOptionKinds, snapshot: 'boolean' }, 'assertConforms');
  const settings = modelSettings(options);
  const opened = await openInTime(model, settings, (each) => each.graph());
  const driveOptions = { ...options, expired: settings.expired };
  if (!usesSnapshot(adapter, options.snapshot)) {
    const { behaviours } = generateBehaviours(opened.graph(), { cover: 'steps' });
    return assertPassed(await driveAll(opened, adapter, { behaviours }, driveOptions));
  }
  const driver = new Driver(opened, adapter, driveOptions);
  assertPassed(await driver.search({ limit: settings.maxStates, limitName: '"maxStates"' }));
}

function assertPassed({ conclusion, report, events }: DriveResult): void {
  const { failure } = report;
  if (conclusion.verdict === 'violated') {
    const labels = failure?.labels.join(', ') || 'no steps';
    throw divergenceError(`${failure && formatDriveFailure(failure)}\n\nbehaviour: ${labels}`, events);
  }
  assertDecided(conclusion);
  for (const warning of report.warnings) console.warn(`synod: warning: ${warning}`);
  printUnchecked(conclusion.unchecked, report.against);
}

/** A method called `snapshot` may do something else, such as compacting a log, so it is never called unasked. */
function usesSnapshot(adapter: object, option: boolean | undefined): boolean {
  const snapshot: unknown = option === false ? undefined : Reflect.get(adapter, 'snapshot');
  if (typeof snapshot !== 'function')
    return option === true && rejectOptions('"snapshot" is true, but the adapter has no such method');
  if (option === true || processSnapshots.has(snapshot)) return true;
  printOnce([
    "warning: the adapter's snapshot method was not used. Pass { snapshot: true } to search the program's own states with it, or { snapshot: false } if it has another purpose.",
  ]);
  return false;
}
