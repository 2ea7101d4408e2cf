import { openInTime } from '@synod/model-testing/drive/internal';
import type { Model } from '@synod/state-space/internal';
import { type FileReference, type ModelSettings, modelOptionKinds } from '@synod/state-space/node/internal';
import { InputError } from '@synod/tla';
import { rejectOptions } from '@synod/tla/internal';
import type { ScheduleOptions } from './options.js';
import type { Validator } from './validator.js';
import { ConsensusValidator } from './validators/consensus.js';
import { ModelValidator } from './validators/model.js';
import { withoutSpecification } from './validators/none.js';

const libraryNames = ['Limiter', 'Pool', 'SingleFlight'];
const protocolNames = ['Paxos', 'ObservedPaxos', 'ObservedRaft'];
const bundledNames = [...libraryNames, ...protocolNames];

const modelOptions = ['idle', ...Object.keys(modelOptionKinds).filter((name) => name !== 'timeoutMs')];

/**
 * Opens a bundled specification by its name, or any other by its path.
 *
 * @throws InputError `options` if an option does not apply to it
 */
export async function openValidator(
  module: FileReference | undefined,
  options: ScheduleOptions,
  settings: ModelSettings,
): Promise<Validator> {
  const reject = (names: readonly string[], problem: string): void => {
    const given = names.find((option) => Reflect.get(options, option) !== undefined);
    if (given !== undefined) rejectOptions(`the option "${given}" ${problem}.`);
  };
  const name = typeof module === 'string' && !module.endsWith('.tla') ? module : undefined;
  if (name !== undefined && !bundledNames.includes(name)) {
    const message = `unknown specification "${name}". Pass a .tla file, or one of ${bundledNames.join(', ')}.`;
    throw new InputError('spec', message);
  }
  if (name !== 'Paxos') reject(['repeatable'], 'applies only to the name Paxos');
  if (name !== undefined && protocolNames.includes(name)) {
    reject(modelOptions, `does not apply to the name ${name}, which has no bounded model`);
    const { openEngine } = await import('./validators/engines.js');
    return new ConsensusValidator(name, await openEngine(name), options);
  }
  reject(['constants'], 'applies only to the names Paxos, ObservedPaxos and ObservedRaft');
  if (module === undefined) {
    reject([...modelOptions, 'saveTrace'], 'needs a specification as the first argument');
    return withoutSpecification();
  }
  const spec = name === undefined ? module : new URL(`../library/${name}.tla`, import.meta.url);
  const model: Model = await openInTime(spec, { ...settings, name, maxStates: undefined }, () => {});
  return new ModelValidator(model, options.idle !== false);
}
