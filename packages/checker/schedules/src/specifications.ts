import { compiledEngine, type ExtendedSpace, engineModel, type Model } from '@synod/state-space/internal';
import { type FileReference, openEngine } from '@synod/state-space/node/internal';
import { InputError } from '@synod/tla';
import type { ScheduleOptions } from './options.js';

const bundledNames = ['Limiter', 'Pool', 'SingleFlight'];

/** Opens a bundled specification by its name, or any other by its path. */
export async function openModel(
  module: FileReference,
  { cfg, library }: ScheduleOptions,
): Promise<{ model: Model; actions: readonly string[] }> {
  const name = typeof module === 'string' && !module.endsWith('.tla') ? module : undefined;
  if (name !== undefined && !bundledNames.includes(name)) {
    const message = `unknown specification "${name}". Pass a .tla file, or one of ${bundledNames.join(', ')}.`;
    throw new InputError('spec', message);
  }
  const spec = name === undefined ? module : new URL(`../library/${name}.tla`, import.meta.url);
  const opened = await openEngine({ spec, cfg, library, asked: true });
  // The validator's engine also lists Next, and the definitions that only call an action.
  const { actions } = compiledEngine(opened.spec, opened.file, false).engine;
  return { model: engineModel(opened, { name }), actions: actions.map((action) => action.name) };
}

/** Whether some module defines `Idle`, even if Next does not use it. */
export function definesIdle({ checks }: ExtendedSpace): boolean {
  return [...(checks?.modules.values() ?? [])].some(({ text = '' }) => /^\s*Idle\s*==/m.test(text));
}
