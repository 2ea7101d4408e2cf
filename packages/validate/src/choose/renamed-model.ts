// 1.3.0 called the model MCObservedPaxosMembers by the name MCObservedPaxos, which every other release gives to another model.
import { existsSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Trace } from '@synod/trace-validation/internal';
import type { ValidationContext } from '../context.js';
import type { Settings } from '../options.js';

const oldName = 'MCObservedPaxos';
const newName = 'MCObservedPaxosMembers';

export const isAmbiguousModel = (name: string | undefined): boolean => name === oldName;

/** Only the renamed model has these variables and this rule. */
export function currentModelName(
  name: string | undefined,
  { header, events }: Pick<Trace, 'header' | 'events'>,
): string | undefined {
  if (!isAmbiguousModel(name)) return name;
  const waived = JSON.stringify(header.constants.get('Waived') ?? []);
  const hasMembers = events.some(({ state }) => state.has('configured') || state.has('members'));
  return hasMembers || waived.includes('"AdoptsHighestVote"') ? newName : name;
}

/** Renames only the bundled files, so a user's own module or cfg file is always the one that is checked. */
export async function withCurrentModel(
  { options, host }: ValidationContext,
  { header }: Trace,
): Promise<Settings> {
  const { spec, cfg, graph } = options;
  if (spec === undefined || graph !== undefined || header.spec !== 'ObservedPaxosMembers') return options;
  const { specs } = await host.openProject();
  const renamed = (file: string, extension: string): string => {
    const bundled = join(specs, `${oldName}.${extension}`);
    const isBundled = [file, bundled].every(existsSync) && realpathSync(file) === realpathSync(bundled);
    return isBundled ? join(dirname(file), `${newName}.${extension}`) : file;
  };
  const module = renamed(spec, 'tla');
  if (module === spec) return options;
  return { ...options, spec: module, ...(cfg === undefined ? {} : { cfg: renamed(cfg, 'cfg') }) };
}
