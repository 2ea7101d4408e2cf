import { existsSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as deployedReplica from '@synod/replica';
import type * as deployedRoles from '@synod/roles';
import type { LedgerRecord } from '@synod/roles';
import type { Protocol } from '@synod/simulator';
import { InputError } from '@synod/tla';
import { copyPackages } from '../damaged-tree.js';
import { type Parts, partFiles } from '../services/service-parts.js';
import type { Mistake, Patch } from './mistake.js';

/**
 * The roles with a mistake.
 *
 * @param scratch the folder to copy them to
 * @throws InputError if a patch does not fit
 */
export async function loadRoles(mistake: Change, scratch?: string): Promise<Roles> {
  return (await loadCopy('roles', mistake, scratch))[0] as Roles;
}

/** The state machine of the log with a mistake. @throws InputError if a patch does not fit */
export async function loadReplica(mistake: Change, scratch?: string): Promise<ReplicaPackage> {
  return (await loadCopy('replica', mistake, scratch))[0] as ReplicaPackage;
}

/** The services with a mistake; without a change, as they are deployed. @throws InputError if a patch does not fit */
export async function loadServices(mistake: Change, scratch?: string): Promise<Parts> {
  return Object.assign({}, ...(await loadCopy('services', mistake, scratch, partFiles))) as Parts;
}

/** The exports of `@synod/replica`. */
export type ReplicaPackage = typeof deployedReplica;

type Change = Pick<Mistake, 'id' | 'patches'>;

/**
 * A compiled package, copied to a folder of its own and patched there. The copy is removed as soon as it is loaded.
 *
 * @param more files to load beside its index
 */
async function loadCopy(
  name: 'replica' | 'roles' | 'services',
  { id, patches }: Change,
  scratch: string | undefined,
  more: readonly string[] = [],
): Promise<readonly unknown[]> {
  const { folder, scope } = await copyPackages([name], scratch);
  const copy = join(scope, name, 'dist');
  try {
    for (const patch of patches) {
      const file = join(copy, patch.file);
      if (!existsSync(file)) {
        const message = `the source has changed: there is no such file, and the mutant ${id} patches it`;
        throw new InputError('file-changed', message, { file: `${name}/dist/${patch.file}` });
      }
      await writeFile(file, patched(await readFile(file, 'utf8'), patch, id, name));
    }
    return await Promise.all(
      ['index.js', ...more].map((file) => import(pathToFileURL(join(copy, file)).href)),
    );
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/**
 * Applies a patch to the text of a compiled file.
 *
 * @throws InputError if the text to replace is not there exactly once: the source has changed since the mutant was written
 */
export function patched(
  text: string,
  { file, in: name, find, replace }: Patch,
  id: string,
  from: string = 'roles',
): string {
  const [start, end] = name === undefined ? [0, text.length] : functionIn(text, name);
  const [before, after, ...more] = text.slice(start, end).split(find);
  if (before !== undefined && after !== undefined && more.length === 0) {
    return text.slice(0, start) + before + replace + after + text.slice(end);
  }
  const times = after === undefined ? 'is not there' : `is there ${more.length + 1} times`;
  const message = `the source has changed: "${find}" ${times}, and the mutant ${id} replaces it; write the mutant anew`;
  throw new InputError('file-changed', message, { file: `${from}/dist/${file}` });
}

/** Where a function of a file begins and ends: two equal numbers if the file has none of that name. */
function functionIn(text: string, name: string): readonly [start: number, end: number] {
  const start = text.indexOf(`function ${name}(`);
  return start === -1 ? [0, 0] : [start, text.indexOf('\n}', start)];
}

/** The exports of `@synod/roles`: of the deployed package, or of a copy with a mistake. */
export type Roles = typeof deployedRoles;

/** Roles whose nodes start again from compacted ledgers. What the trace lacks is written before a ledger is compacted. */
export function compacting(roles: Roles): Protocol {
  const whole = new WeakMap<LedgerRecord, readonly LedgerRecord[]>();
  return {
    ...roles,
    readLedger(bytes) {
      const reading = roles.readLedger(bytes);
      const entries = roles.compactEntries(reading.entries);
      const last = entries.at(-1)?.record;
      const all = reading.entries.map(({ record }) => record);
      if (last !== undefined) whole.set(last, all);
      return { ...reading, entries };
    },
    missingActions(id, records, trace) {
      const last = [...records].at(-1);
      return roles.missingActions(id, (last && whole.get(last)) ?? records, trace);
    },
  };
}
