import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { cpSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectService, getMemberStatuses } from '@synod/services';
import { freeAddress, startProcess, type TestProcess, temporaryDir } from '@synod/testing';
import { onTestFinished, vi } from 'vitest';
import { root } from '../synod.js';

const commits = { '1.4.0': '37116a519', '1.5.0': 'c1767d978' };
export type Release = keyof typeof commits | 'current';

const built = new Map<Release, string>([['current', root]]);

/** Builds a release from the repository's history, unless that is cached. */
export function directoryOf(release: Release): string {
  const script = join(root, 'tools/dev/setup/earlier.mjs');
  if (!built.has(release) && release !== 'current')
    built.set(
      release,
      execFileSync(process.execPath, [script, commits[release]], { encoding: 'utf8' }).trim(),
    );
  return built.get(release) ?? '';
}

export const until = <T>(check: () => T | Promise<T>) =>
  vi.waitFor(check, { timeout: 120_000, interval: 20 });

export interface StartOptions {
  /** Runs `versioned-member.mjs` in place of the key-value store. */
  readonly machineVersion?: number;
  readonly settings?: object;
  /** Signals the member after this many changes to its disk, counted from the call of `arm`. */
  readonly stopAt?: { readonly point: number; readonly signal: string };
}

export type Cluster = Awaited<ReturnType<typeof clusterOfReleases>>;

/** Members in processes of their own, each of which may run any release. */
export async function clusterOfReleases(ids: readonly string[]) {
  const dir = temporaryDir();
  const data = join(dir, 'data');
  const members: Record<string, string> = {};
  const move = async () => {
    for (const id of ids) members[id] = await freeAddress();
  };
  await move();
  const cluster = randomUUID();
  const processes = new Map<string, TestProcess>();
  const hasExited = (id: string) =>
    (processes.get(id)?.child.exitCode ?? processes.get(id)?.child.signalCode) !== null;
  return {
    ids,
    dir,
    processes,
    hasExited,
    /** Gives the members new addresses for their next start, which no earlier client knows. */
    move,
    arm: () => writeFileSync(join(dir, 'armed'), ''),
    holdSnapshots: () => writeFileSync(join(dir, 'held'), ''),
    releaseSnapshots: () => rmSync(join(dir, 'held'), { force: true }),
    async start(id: string, release: Release, { machineVersion, settings, stopAt }: StartOptions = {}) {
      const options = { cluster, members, data: join(data, id), http: await freeAddress(), ...settings };
      const config = join(dir, `${id}.json`);
      writeFileSync(config, JSON.stringify(options));
      const inRelease = (path: string) => join(directoryOf(release), path);
      const args =
        machineVersion === undefined
          ? [inRelease('tools/trace/dist/bundle/main.js'), 'serve', '--config', config, '--id', id]
          : [
              join(import.meta.dirname, 'versioned-member.mjs'),
              inRelease('packages/cluster/services/dist/index.js'),
              String(machineVersion),
              JSON.stringify({ ...options, id }),
            ];
      const preload = stopAt ? ['--import', join(import.meta.dirname, 'stop-at-write.mjs')] : [];
      const env = {
        ARMED: join(dir, 'armed'),
        HELD: join(dir, 'held'),
        SIGNAL: stopAt?.signal,
        POINT: String(stopAt?.point),
      };
      processes.set(id, startProcess(process.execPath, [...preload, ...args], { env }));
    },
    stopAll: (signal?: NodeJS.Signals) =>
      Promise.all([...processes.values()].map((member) => member.stop(signal))),
    /** Copies the stopped members' data. @returns a function that puts the copy back */
    save() {
      const copy = join(temporaryDir(), 'data');
      cpSync(data, copy, { recursive: true, filter: (path) => !statSync(path).isSocket() });
      return () => {
        rmSync(data, { recursive: true });
        cpSync(copy, data, { recursive: true });
      };
    },
    reports: () => getMemberStatuses(Object.values(members), { timeout: 1000 }),
    async connect() {
      const client = await connectService<unknown, never, unknown, never>(Object.values(members), {
        cluster,
        timeout: 120_000,
        wait: 120_000,
      });
      onTestFinished(() => void client.close().catch(() => {}));
      return client;
    },
  };
}
