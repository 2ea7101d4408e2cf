// What TLC would get wrong without saying so.
import { usedBuiltins, usedConstants } from '@synod/compiler/internal';
import { needsJavaOverride } from '@synod/compiler/node/internal';
import type { Job } from '@synod/explorer/internal';
import { InputError, key } from '@synod/tla';
import type { ExploreFlags } from '../flags.js';
import { undistributableSection } from './sections.js';

/** Their results differ between processes, and so between two workers, or before and after a recovery. */
const perProcess = new Set(['TLCSet', 'RandomElement', 'RandomSubset', 'JavaTime']);

/** @throws InputError `options` or `non-ascii` if the model cannot be checked soundly with these flags */
export function requireSupported(
  { model: { lowered }, config }: Job,
  { distributed, checkpoint }: ExploreFlags,
): void {
  requireAscii(lowered);
  if (distributed === undefined && checkpoint === undefined) return;
  const flag = distributed === undefined ? '--checkpoint' : '--distributed';
  // Java overrides read files and the environment, of which a checkpoint has no record, and workers do not load them.
  const use = usedBuiltins(lowered).find(
    ({ name }) =>
      perProcess.has(name) || needsJavaOverride(name) || (name === 'TLCGet' && distributed !== undefined),
  );
  if (use !== undefined) {
    const { file, line, column } = use.span;
    const message = `${flag} does not support ${use.name}, which may depend on the process that evaluates it`;
    throw new InputError('options', message, { file, line, column });
  }
  const section = distributed === undefined ? undefined : undistributableSection(config);
  if (section !== undefined)
    throw new InputError(
      'options',
      `--distributed does not support ${section}, with which TLC's workers can miss states`,
      {
        file: config.file,
      },
    );
}

/** TLC keeps only the low byte of each character, both in fingerprints and on disk. */
function requireAscii(lowered: Job['model']['lowered']): void {
  for (const { value, span } of usedConstants(lowered)) {
    const [character] = /\P{ASCII}/u.exec(key(value)) ?? [];
    if (character === undefined) continue;
    const { file, line, column } = span;
    const message = `--engine tlc does not support "${character}" in a value, because TLC can miss violations with non-ASCII characters: use ASCII, or the default engine`;
    throw new InputError('non-ascii', message, { file, line, column });
  }
}

/** TLC does not save the tableau nodes of the states in its queue, so it ignores the behaviours that go through them. */
export const lostByRecovery = 'after a recovery, TLC can miss a violation of a temporal property';

/** The reason why TLC cannot decide a property, if there is one. */
export function propertyLimit(
  { config }: Job,
  { distributed, recover }: ExploreFlags,
  isTemporal: boolean,
): string | undefined {
  if (distributed !== undefined)
    return 'distributed TLC ignores liveness, and checks an action property only on steps to new states';
  if (isTemporal && recover === true) return lostByRecovery;
  const reduction = config.view === undefined ? config.symmetry && 'SYMMETRY' : 'VIEW';
  return isTemporal && reduction !== undefined
    ? `TLC's check of temporal properties is unsound with ${reduction}`
    : undefined;
}

/** TLC keeps registers per thread, and its statistics depend on the order of the search. */
export function needsOneThread({ model }: Job): boolean {
  return usedBuiltins(model.lowered).some(({ name }) => name.startsWith('TLCGet') || name === 'TLCSet');
}
