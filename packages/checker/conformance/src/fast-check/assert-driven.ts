import { InputError } from '@synod/tla';
import * as fc from 'fast-check';
import type { Adapter } from '../drive/adapter.js';
import { driveBehaviours } from '../drive/drive.js';
import type { DriveFailure } from '../drive/drive-report.js';
import type { Model } from '../model/model.js';
import type { FileReference } from '../model/model-config.js';
import type { AnyVocabulary, Vocabulary } from '../model/model-vocabulary.js';
import { specModel } from '../model/open-specification.js';
import { divergenceText } from '../trace/text/divergence-text.js';
import { type BehaviourConstraints, behaviours } from './behaviours.js';
import { checked, ownReport } from './majors.js';
import { follow, type ModelBehaviour } from './model-behaviour.js';

/** The options of `fc.assert`, and what an implementation is driven through. */
export type AssertDrivenOptions<V extends Vocabulary = AnyVocabulary> = DrivenOptions &
  Omit<fc.Parameters<[ModelBehaviour<V>]>, 'examples'> & {
    /** Behaviours that are run first: what `behaviours` gave, also read from JSON, or their labels. */
    readonly examples?: readonly (readonly [ModelBehaviour<V> | readonly string[]])[];
  };

/**
 * Drives an implementation through random behaviours of a specification: 100, or `numRuns`. If it does not keep to one
 * of them, the error's message says how, the shortest behaviour that fast-check found, and with which `seed` and `path`
 * it is run again alone.
 *
 * @param model a model, or the path of a TLA+ module with the cfg file of the same name beside it
 * @throws Error at the first behaviour that fails, after it was shrunk
 * @throws InputError if the adapter or the options cannot be used
 */
export async function assertDriven<V extends Vocabulary = AnyVocabulary>(
  model: Model<V> | FileReference,
  adapter: Adapter<V>,
  options: AssertDrivenOptions<V> = {},
): Promise<void> {
  const opened = typeof model === 'object' && 'space' in model ? model : await specModel<V>(model);
  const property = driven(opened, adapter, drivenOptions(options));
  const parameters = options as fc.Parameters<[ModelBehaviour<V>]>;
  // oxlint-disable-next-line typescript/no-deprecated -- versions of fast-check that have no plugins have these
  const { reporter, asyncReporter } = { ...fc.readConfigureGlobal(), ...parameters };
  // Who has a reporter wants its report.
  if (reporter !== undefined || asyncReporter !== undefined) return fc.assert(property, parameters);
  return checked(property, parameters, async (details) => {
    const { errorInstance: cause } = details;
    if (cause instanceof InputError) throw cause;
    if (details.failed) throw new Error(await failedText(details), { cause });
  });
}

/** Without fast-check's own options. */
function drivenOptions({ minLength, maxLength, size, refusals }: DrivenOptions): DrivenOptions {
  return {
    ...(minLength === undefined ? {} : { minLength }),
    ...(maxLength === undefined ? {} : { maxLength }),
    ...(size === undefined ? {} : { size }),
    ...(refusals === undefined ? {} : { refusals }),
  };
}

async function failedText<V extends Vocabulary>(
  details: fc.RunDetails<[ModelBehaviour<V>]>,
): Promise<string> {
  const { counterexample, errorInstance, numRuns, numShrinks, seed, counterexamplePath } = details;
  const full = await ownReport(details);
  // Interrupted, or too much was skipped: fast-check says which.
  if (counterexample === null) return full ?? 'the property failed';
  const why = errorInstance instanceof Error ? errorInstance.message : String(errorInstance);
  const shrunk = numShrinks === 0 ? '' : `, shrunk ${numShrinks === 1 ? 'once' : `${numShrinks} times`}`;
  const replay = `{ seed: ${seed}, path: ${JSON.stringify(counterexamplePath)}, endOnFailure: true }`;
  return [
    why,
    `behaviour (test ${numRuns}${shrunk}): ${fc.stringify(counterexample[0])}`,
    `to run it again, give assertDriven: ${replay}`,
    ...(details.verbose !== fc.VerbosityLevel.None && full !== undefined ? [full] : []),
  ].join('\n\n');
}

/** The implementation to drive, and options. */
export interface DrivenOptions extends BehaviourConstraints {
  /** Whether it is asked for the steps that are not allowed, too, in each state that it comes to (default: yes). */
  readonly refusals?: boolean;
}

/**
 * The property that an implementation keeps to a specification: driven through any behaviour, it takes its steps,
 * refuses what is not allowed, and shows after each step what is possible then. For `fc.assert`; where it is all that is
 * asserted, see `assertDriven`, which says more.
 *
 * @throws InputError if the lengths are none
 */
export function driven<V extends Vocabulary = AnyVocabulary>(
  model: Model<V>,
  adapter: Adapter<V>,
  options: DrivenOptions = {},
): ReturnType<typeof fc.asyncProperty<[ModelBehaviour<V>]>> {
  const { refusals = true, ...constraints } = options;
  return fc.asyncProperty(behaviours(model, constraints), async (given) => {
    const behaviour = follow(model.space, given);
    if (behaviour === undefined) {
      const message = `${model.name} has no such behaviour: ${fc.stringify(given)}; an example is a list of labels, or what behaviours() gave.`;
      throw new InputError('no-behaviour', message);
    }
    const { failure } = await driveBehaviours(model, adapter, [behaviour], { refusals, shrink: false });
    if (failure !== undefined) throw new Error(failureText(failure));
  });
}

/** The reason for a failure, and the place where the run leaves the specification. */
function failureText({ message, report, thrown }: DriveFailure): string {
  const divergence = report === undefined ? undefined : divergenceText(report);
  return [message, divergence, thrown].filter((text) => text !== undefined).join('\n\n');
}
