import { openInTime } from '@synod/model-testing/drive/internal';
import type { ExtendedSpace, Model } from '@synod/state-space/internal';
import type { FileReference, ModelSettings } from '@synod/state-space/node/internal';
import { InputError } from '@synod/tla';

const bundledNames = ['Limiter', 'Pool', 'SingleFlight'];

/** Opens a bundled specification by its name, or any other by its path. */
export async function openModel(module: FileReference, settings: ModelSettings): Promise<Model> {
  const name = typeof module === 'string' && !module.endsWith('.tla') ? module : undefined;
  if (name !== undefined && !bundledNames.includes(name)) {
    const message = `unknown specification "${name}". Pass a .tla file, or one of ${bundledNames.join(', ')}.`;
    throw new InputError('spec', message);
  }
  const spec = name === undefined ? module : new URL(`../library/${name}.tla`, import.meta.url);
  return openInTime(spec, { ...settings, name, limit: undefined }, () => {});
}

/** Whether some module defines `Idle`, even if Next does not use it. */
export function definesIdle({ checks }: ExtendedSpace): boolean {
  return [...(checks?.modules.values() ?? [])].some(({ units }) =>
    units.some((unit) => unit.type === 'definition' && unit.name === 'Idle'),
  );
}
