import { existsSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as productionReplica from '@synod/replica';
import type { LedgerRecord } from '@synod/roles';
import type * as productionRoles from '@synod/roles/internal';
import type { Protocol } from '@synod/simulator';
import { InputError } from '@synod/tla';
import { copyPackages } from '../copy-packages.js';
import { internalFiles, type ServiceInternals } from '../services/internals.js';
import type { Patch, SeededBug } from './bug.js';

/**
 * Loads a copy of `@synod/roles` with a seeded bug.
 *
 * @param scratch the parent directory of the copy
 * @throws InputError if a patch does not apply
 */
export async function loadRoles(bug: PatchSet, scratch?: string): Promise<Roles> {
  return (await loadCopy('roles', bug, scratch, ['internal.js']))[1] as Roles;
}

/**
 * Loads a copy of `@synod/replica` with a seeded bug.
 *
 * @throws InputError if a patch does not apply
 */
export async function loadReplica(bug: PatchSet, scratch?: string): Promise<ReplicaPackage> {
  return (await loadCopy('replica', bug, scratch))[0] as ReplicaPackage;
}

/**
 * Loads a copy of `@synod/services` with a seeded bug, or unmodified if there are no patches.
 *
 * @throws InputError if a patch does not apply
 */
export async function loadServices(bug: PatchSet, scratch?: string): Promise<ServiceInternals> {
  return Object.assign({}, ...(await loadCopy('services', bug, scratch, internalFiles))) as ServiceInternals;
}

/** The exports of `@synod/replica`. */
export type ReplicaPackage = typeof productionReplica;

type PatchSet = Pick<SeededBug, 'id' | 'patches'>;

/**
 * Copies a compiled package to a temporary directory, patches it and imports it. The copy is removed once it is loaded.
 *
 * @param extraFiles files to import in addition to the index
 */
async function loadCopy(
  name: 'replica' | 'roles' | 'services',
  { id, patches }: PatchSet,
  scratch: string | undefined,
  extraFiles: readonly string[] = [],
): Promise<readonly unknown[]> {
  const { dir, scope } = await copyPackages([name], scratch);
  const copy = join(scope, name, 'dist');
  try {
    for (const patch of patches) {
      const file = join(copy, patch.file);
      if (!existsSync(file)) {
        const message = `the source has changed: file not found; update the patch of the mutant ${id}`;
        throw new InputError('file-changed', message, { file: `${name}/dist/${patch.file}` });
      }
      await writeFile(file, applyPatch(await readFile(file, 'utf8'), patch, id, name));
    }
    return await Promise.all(
      ['index.js', ...extraFiles].map((file) => import(pathToFileURL(join(copy, file)).href)),
    );
  } finally {
    await rm(dir, { recursive: true, force: true });
  }
}

/**
 * Applies a patch to the text of a compiled file.
 *
 * @throws InputError if the text to replace is missing or occurs more than once, which means that the source has
 * changed since the patch was written
 */
export function applyPatch(
  text: string,
  { file, in: name, find, replace }: Patch,
  id: string,
  packageName: string = 'roles',
): string {
  const [start, end] = name === undefined ? [0, text.length] : functionRange(text, name);
  const [before, after, ...more] = text.slice(start, end).split(ignoringLayout(find));
  if (before !== undefined && after !== undefined && more.length === 0) {
    return text.slice(0, start) + before + replace + after + text.slice(end);
  }
  const occurrences = after === undefined ? 'does not occur' : `occurs ${more.length + 1} times`;
  const message = `the source has changed: "${find}" ${occurrences}; update the patch of the mutant ${id}`;
  throw new InputError('file-changed', message, { file: `${packageName}/dist/${file}` });
}

/** A pattern for `code` with any indentation and line breaks, which depend on the compiler and on enclosing blocks. */
function ignoringLayout(code: string): RegExp {
  const escaped = code.replaceAll(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`);
  return new RegExp(escaped.trim().replaceAll(/\s+/g, String.raw`\s+`));
}

/** The offsets of a top-level function in a file. The range is empty if there is no such function. */
function functionRange(text: string, name: string): readonly [start: number, end: number] {
  const start = text.indexOf(`function ${name}(`);
  return start === -1 ? [0, 0] : [start, text.indexOf('\n}', start)];
}

/** The exports of `@synod/roles`, or of a copy with a seeded bug. */
export type Roles = typeof productionRoles;

/**
 * Makes nodes restart from a compacted WAL. Trace events lost in a crash are still recovered from the full WAL, because
 * a real node writes them to the trace before it compacts.
 */
export function withCompaction(roles: Roles): Protocol {
  const fullWals = new WeakMap<LedgerRecord, readonly LedgerRecord[]>();
  return {
    ...roles,
    readLedger(bytes) {
      const contents = roles.readLedger(bytes);
      const entries = roles.compactEntries(contents.entries);
      const last = entries.at(-1)?.record;
      const all = contents.entries.map(({ record }) => record);
      if (last !== undefined) fullWals.set(last, all);
      return { ...contents, entries };
    },
    missingActions(id, records, trace) {
      const last = [...records].at(-1);
      return roles.missingActions(id, (last && fullWals.get(last)) ?? records, trace);
    },
  };
}
