import { type RemarkOptions } from '@synod/checklist/internal';
import type { ProveOptions } from '@synod/prover';
import { InputError } from '@synod/tla';

/** The parsed flags of `synod prove`. */
export interface ProveFlags extends RemarkOptions {
  readonly invariant?: readonly string[];
  readonly spec?: string;
  readonly theorem?: readonly string[];
  readonly infer?: boolean;
  readonly cfg?: string | undefined;
  readonly constant?: readonly string[];
  readonly library?: readonly string[];
  readonly rounds?: number;
  readonly record?: boolean;
  readonly emitSmt?: string;
  /** The total time limit for all modules, in seconds. */
  readonly timeout?: number;
  readonly json?: boolean;
  readonly junit?: string;
  readonly color: boolean;
}

const moduleFlags = ['invariant', 'spec', 'theorem', 'infer', 'cfg', 'constant', 'library'] as const;

/** @throws InputError `options` for a flag that would have no effect, or a name that is not an identifier */
export function toOptions(file: string | undefined, flags: ProveFlags): ProveOptions {
  const { invariant, spec, theorem, infer, cfg, library, rounds, record } = flags;
  const ineffectiveFlag =
    file === undefined ? moduleFlags.find((name) => flags[name] !== undefined) : undefined;
  if (ineffectiveFlag !== undefined)
    reject(`--${ineffectiveFlag} requires a file: synod prove FILE.tla --${ineffectiveFlag} …`);
  if (invariant !== undefined && theorem !== undefined)
    reject('use either --invariant or --theorem, not both');
  if (spec !== undefined && invariant === undefined) reject('--spec requires --invariant');
  for (const name of invariant ?? []) requireName('--invariant', name);
  if (spec !== undefined) requireName('--spec', spec);
  return {
    invariants: invariant,
    specification: spec,
    theorems: theorem,
    infer,
    cfg,
    constant: flags.constant,
    libraries: library,
    rounds,
    record,
    allow: flags.allow,
    deny: flags.deny,
  };
}

function requireName(flag: string, text: string): void {
  if (!/^\w+(?:!\w+)*$/.test(text)) reject(`${flag} expects the name of a definition, not "${text}"`);
}

function reject(message: string): never {
  throw new InputError('options', message);
}
