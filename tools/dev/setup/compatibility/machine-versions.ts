// The data of a state machine that has switched its version twice: once before its snapshot, and once in the log after it.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { ServiceError, ServiceMember, StateMachine } from '@synod/services';
import { freeAddresses, importPackage, until, withScratch } from './clone.js';
import { type Files, pack, unpack } from './stored-data.js';

export interface VersionSample {
  /** The data directory `member/`, and `unverified.backup`, which was taken from the same state. */
  readonly files: Files;
  readonly member: object;
  readonly backup: object;
}

type Journal = StateMachine<string, string, null, string>;
type Member = ServiceMember<string, string, null, string>;

const common = { id: 'a1', cluster: 'shop', tick: 5, timeout: 120_000, snapshotOnStop: false, log: () => {} };

/** Its state lists each command and migration with its version. `resultSuffix` is an undeclared change of the rules. */
function journal(machineVersion: number, resultSuffix = ''): Journal {
  let state = '';
  return {
    machineVersion,
    migrate: (version) => void (state += `migrate@${version} `),
    apply: (command, { version }) => (state += `${command}@${version} `) + resultSuffix,
    query: (_, context) => `${state}query@${context?.version}`,
    snapshot: (version) => [`${version}:${state}`],
    restore: async (chunks, version) => {
      state = (await text(chunks)).replace(`${version}:`, '');
    },
  };
}

export function writeVersionSample(root: string): Promise<VersionSample> {
  return withScratch(async ({ dir, defer }) => {
    const { backUp, replicate } = await importPackage(root, 'services');
    const members = await freeAddresses('a1');
    const options = { ...common, members, data: join(dir, 'member') };
    let current: Member | undefined;
    const run = async (version: number, create = () => journal(version)): Promise<Member> => {
      const member = await replicate(create, { ...options, check: false });
      current = member;
      defer(() => member.stop());
      await until('the switch', () => (member.status().machineVersion ?? 1) === version);
      await member.execute('first');
      if (version === 2) await takeSnapshot(member);
      await member.execute('second');
      await untilReported(member);
      return member;
    };
    for (const version of [1, 2]) await (await run(version)).stop();
    // A switch triggers a snapshot, which would replace its entry in the log. So the copy is made while that is pending.
    let copy: Files | undefined;
    async function* afterCopy(chunks: ReturnType<Journal['snapshot']>): AsyncGenerator<string | Uint8Array> {
      await until('the copy', () => copy !== undefined);
      yield* chunks;
    }
    // The start and the rehearsals take snapshots too, which must not wait.
    const hasSwitched = (): boolean => current?.status().machineVersion === 3;
    await run(3, () => {
      const code = journal(3);
      return {
        ...code,
        snapshot: (version) => (hasSwitched() ? afterCopy(code.snapshot(version)) : code.snapshot(version)),
      };
    });
    copy = pack(dir);
    const backup = join(dir, 'unverified.backup');
    await backUp([members.a1], backup, { unverifiedFrom: 'a1' });
    const files = { ...copy, 'unverified.backup': readFileSync(backup, 'base64') };
    return { files, member: await readWithEachCode(root, files), backup: await readBackup(root, files) };
  });
}

export async function takeSnapshot(member: Pick<Member, 'status' | 'takeSnapshot'>): Promise<void> {
  const { slot } = member.status();
  member.takeSnapshot();
  await until('a snapshot', () => member.status().snapshot >= slot);
}

/** Counts slots, because a report may have two entries, which share one. */
export async function untilReported(member: Pick<Member, 'status'>): Promise<void> {
  const { slot } = member.status();
  await until('a check, its report and a later entry', () => member.status().slot >= slot + 3);
}

/** Returns the state of a data directory, or the code of the error that stops its member. */
function readState(root: string, data: string, create: () => Journal): Promise<string> {
  return withScratch(async ({ defer }) => {
    const { replicate } = await importPackage(root, 'services');
    const transport = (await importPackage(root, 'log')).memoryNetwork(['a1']).transport('a1');
    const member = await replicate(create, { ...common, members: ['a1'], data, transport });
    defer(() => member.stop());
    return member.read(null).catch(() => member.stopped.then(() => 'stopped'));
  }).catch((error: unknown) => (error as ServiceError).code);
}

export async function readWithEachCode(root: string, files: Files): Promise<object> {
  const readWith = (version: number, resultSuffix?: string): Promise<string> =>
    withScratch(({ dir }) => {
      unpack(files, dir);
      return readState(root, join(dir, 'member'), () => journal(version, resultSuffix));
    });
  return {
    'version 1': await readWith(1),
    'version 2': await readWith(2),
    'version 3': await readWith(3),
    'version 3 with other results': await readWith(3, '!'),
  };
}

export function readBackup(root: string, files: Files): Promise<object> {
  return withScratch(async ({ dir }) => {
    unpack(files, dir);
    const { restoreBackup } = await importPackage(root, 'services');
    const target = { id: 'a1', data: join(dir, 'restored'), address: '', cluster: 'shop' };
    const { from } = await restoreBackup(() => journal(3), join(dir, 'unverified.backup'), target);
    return { from, state: await readState(root, target.data, () => journal(3)) };
  });
}
