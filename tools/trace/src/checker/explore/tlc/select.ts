import type { Phases } from '@synod/explorer/internal';
import { InputError } from '@synod/tla';
import type { ExploreFlags } from '../flags.js';

type Flag = keyof ExploreFlags;

/** Each flag with the one that it modifies. */
const prerequisites: readonly (readonly [Flag, Flag])[] = [
  ['checkpointEvery', 'checkpoint'],
  ['recover', 'checkpoint'],
];

/** The flags that TLC honours. Any other is rejected, so that a new one is never silently ignored. */
const supported: ReadonlySet<string> = new Set<Flag>([
  ...(['engine', 'checkpoint', 'checkpointEvery', 'recover', 'distributed', 'workers', 'timeout'] as const),
  ...([
    'config',
    'library',
    'check',
    'json',
    'junit',
    'allow',
    'deny',
    'html',
    'saveTrace',
    'color',
  ] as const),
  ...(['constant', 'invariant', 'deadlock', 'leftOut'] as const),
]);

const spelling = (flag: string): string =>
  `--${flag.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;

/**
 * The phases that replace Synod's own search, if the flags ask for TLC.
 *
 * @throws InputError `options` for a flag that the selected engine would ignore
 */
export async function selectEngine(flags: ExploreFlags): Promise<Phases | undefined> {
  for (const [flag, required] of prerequisites)
    if (flags[flag] !== undefined && flags[required] === undefined)
      throw new InputError('options', `${spelling(flag)} requires ${spelling(required)}`);
  if (flags.engine !== 'tlc') {
    const flag = (['checkpoint', 'distributed'] as const).find((name) => flags[name] !== undefined);
    if (flag !== undefined) throw new InputError('options', `--${flag} requires --engine tlc`);
    return undefined;
  }
  for (const [flag, value] of Object.entries(flags)) {
    // `memo` is true unless `--no-memo` is given.
    if (supported.has(flag) || value === undefined || (flag === 'memo' && value === true)) continue;
    throw new InputError(
      'options',
      `--engine tlc does not support ${flag === 'memo' ? '--no-memo' : spelling(flag)}`,
    );
  }
  if (flags.distributed !== undefined && flags.workers !== undefined)
    throw new InputError('options', 'a server does not search: give --workers to "synod tlc-worker" instead');
  if (flags.distributed !== undefined && flags.checkpoint !== undefined)
    throw new InputError('options', '--distributed does not support --checkpoint');
  return (await import('./phases.js')).tlcPhases(flags);
}
