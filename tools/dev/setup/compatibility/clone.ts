// Access to a built clone of this repository, through the entry points of its packages.

import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { format } from 'node:util';
import type * as Log from '@synod/log';
import type * as Recorder from '@synod/recorder';
import type * as Roles from '@synod/roles';
import type * as Runtime from '@synod/runtime';
import type * as RuntimeInternal from '@synod/runtime/internal';
import type * as Schedules from '@synod/schedules';
import type * as Services from '@synod/services';
import type * as ServicesInternal from '@synod/services/internal';
import type * as Simulator from '@synod/simulator';
import type * as Trace from '@synod/trace/internal';
import { packageDir } from '../packages.mjs';

/** The root directory of this repository. */
export const thisClone: string = resolve(import.meta.dirname, '../../../..');

interface Packages {
  readonly log: typeof Log;
  readonly recorder: typeof Recorder;
  readonly roles: typeof Roles;
  readonly runtime: typeof Runtime & typeof RuntimeInternal;
  readonly schedules: typeof Schedules;
  readonly services: typeof Services & typeof ServicesInternal;
  readonly simulator: typeof Simulator;
  readonly trace: typeof Trace;
}

function manifestOf(root: string, name: string) {
  const dir = join(root, packageDir(root, name));
  return { dir, ...JSON.parse(readFileSync(join(dir, 'package.json'), 'utf8')) };
}

/** Imports `@synod/NAME` with its internal exports, because a name can be public in one release and internal in another. */
export async function importPackage<Name extends keyof Packages>(
  root: string,
  name: Name,
): Promise<Packages[Name]> {
  const { dir, exports } = manifestOf(root, name);
  const entries = [exports['./internal'], exports['.']].filter((entry) => entry !== undefined);
  const modules = entries.map((entry) => import(pathToFileURL(join(dir, entry.default)).href));
  return Object.assign({}, ...(await Promise.all(modules)));
}

/** The path of the `synod` executable. */
export function executable(root: string): string {
  const { dir, bin } = manifestOf(root, 'trace');
  return join(dir, bin.synod);
}

/** Runs a command in this process, which is much cheaper than starting another. Calls must not overlap. */
export async function runCommand(
  root: string,
  args: readonly string[],
): Promise<{ exitCode: number; stdout: string }> {
  const { program } = await importPackage(root, 'trace');
  const result = { exitCode: -1, stdout: '' };
  const { stdout } = process;
  const [write, log] = [stdout.write.bind(stdout), console.log.bind(console)];
  stdout.write = (chunk: string | Uint8Array, ...rest: unknown[]): boolean => {
    result.stdout += Buffer.from(chunk).toString();
    for (const callback of rest) if (typeof callback === 'function') callback();
    return true;
  };
  console.log = (...values: unknown[]): void => {
    result.stdout += `${format(...values)}\n`;
  };
  try {
    await program((exitCode) => (result.exitCode = exitCode)).parseAsync(['node', 'synod', ...args]);
    return result;
  } finally {
    stdout.write = write;
    console.log = log;
  }
}

/** A temporary directory, and a way to register cleanup actions, which run in reverse order before it is removed. */
export interface Scratch {
  readonly dir: string;
  readonly defer: (cleanup: () => unknown) => void;
}

export async function withScratch<Result>(work: (scratch: Scratch) => Promise<Result>): Promise<Result> {
  const dir = mkdtempSync(join(tmpdir(), 'synod-compatibility-'));
  const cleanups: (() => unknown)[] = [];
  try {
    return await work({ dir, defer: (cleanup) => void cleanups.unshift(cleanup) });
  } finally {
    for (const cleanup of cleanups) await cleanup();
    rmSync(dir, { recursive: true, force: true });
  }
}

/** Returns a distinct, currently free loopback address for each name. */
export async function freeAddresses<Name extends string>(...names: Name[]): Promise<Record<Name, string>> {
  const servers = names.map(() => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const addresses = servers.map((server, index) => [
    names[index],
    `127.0.0.1:${(server.address() as AddressInfo).port}`,
  ]);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return Object.fromEntries(addresses);
}

/** Polls until a condition holds. The long timeout only guards against hangs. */
export async function until(description: string, condition: () => boolean | Promise<boolean>): Promise<void> {
  const deadline = Date.now() + 120_000;
  while (!(await condition())) {
    if (Date.now() > deadline) throw new Error(`timed out waiting for ${description}`);
    await new Promise((done) => setTimeout(done, 20));
  }
}
