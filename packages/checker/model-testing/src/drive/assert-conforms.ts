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
import { checkOptions, rejectOptions } from '@synod/tla/internal';
import { assertDecided } from '../assert-decided.js';
import { generateBehaviours } from '../generate/generate.js';
import { printOnce, printUnchecked } from '../print-once.js';
import type { AnyAdapter, AnyState } from './adapter.js';
import { partlyObserved } from './checklist.js';
import { driveOptionKinds } from './drive.js';
import { Driver, driveAll } from './driver.js';
import { formatDriveFailure } from './failure.js';
import type { DriveOptions } from './report.js';
import { openInTime } from './time-limit.js';

export interface ConformsOptions extends DriveOptions, ModelOptions {
  /** Whether to use the adapter's `snapshot`. Default: true if the adapter is a plain object that has one. */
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
export async function assertConforms<
  V extends Vocabulary = AnyVocabulary,
  State = AnyState,
  Event extends { readonly type: string } = NativeEvent,
>(
  model: Model<V> | FileReference,
  adapter: AnyAdapter<V, State, Event>,
  options: ConformsOptions = {},
): Promise<void> {
  checkOptions(options, { ...driveOptionKinds, ...modelOptionKinds, snapshot: 'boolean' }, 'assertConforms');
  const isSearch = usesSnapshot(adapter, options.snapshot);
  const settings = modelSettings(options);
  const opened = await openInTime(model, settings, (each) => each.graph());
  const driveOptions = { ...options, expired: settings.expired };
  const { conclusion, report, events } = isSearch
    ? await new Driver(opened, adapter, driveOptions).search({
        limit: settings.limit,
        limitName: '"maxStates"',
      })
    : await driveAll(
        opened,
        adapter,
        { behaviours: generateBehaviours(opened.graph(), { cover: 'steps' }).behaviours },
        driveOptions,
      );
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
    opened.name,
  );
}

/** A class may have a method of this name for another purpose, such as compacting a log, so it is not called unasked. */
function usesSnapshot(adapter: object, option: boolean | undefined): boolean {
  const snapshot: unknown = option === false ? undefined : Reflect.get(adapter, 'snapshot');
  if (typeof snapshot !== 'function')
    return option === true && rejectOptions('"snapshot" is true, but the adapter has no such method');
  const prototype: unknown = Object.getPrototypeOf(adapter);
  const isPlain = prototype === null || Object.getPrototypeOf(prototype) === null;
  if (option === true || (isPlain && snapshot.length === 0)) return true;
  printOnce([
    `warning: the adapter's snapshot method was not used, because it ${isPlain ? 'has parameters' : 'belongs to a class'}. Pass { snapshot: true } to search the program's own states with it, or { snapshot: false } if it has another purpose.`,
  ]);
  return false;
}
