// A snapshot and a backup of an unconfirmed state, and a log whose only digests are in a `content-report` entry.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ServiceError } from '@synod/services';
import { freeAddresses, importPackage, withScratch } from './clone.js';
import { takeSnapshot, untilReported } from './machine-versions.js';
import { orders, start, type Variant } from './recovery-point.js';
import { type Files, pack, unpack } from './stored-data.js';

export interface CopySample {
  readonly files: Files;
  /** What each data directory or backup gives: a state, or the code of an error. */
  readonly outcomes: Readonly<Record<string, string>>;
}

export function writeCopySample(root: string): Promise<CopySample> {
  return withScratch(async (scratch) => {
    const { backUp } = await importPackage(root, 'services');
    const path = (name: string): string => join(scratch.dir, name);
    const members = await freeAddresses('a1');
    const options = { members, compareEvery: 1 };

    const first = await start(root, scratch, 'member', { rules: 'a' }, options);
    await first.read(null);
    // A comparison at the member's first tick would omit the state.
    await sleep(300);
    await first.execute('reported');
    await untilReported(first);
    await backUp([members.a1], path('confirmed.backup'));
    unpack(pack(path('member')), path('reported'));
    await first.stop();

    const second = await start(root, scratch, 'member', { rules: 'b' }, options);
    await backUp([members.a1], path('unconfirmed.backup'));
    await second.execute('later');
    await takeSnapshot(second);
    await second.stop();
    // Without the recovery point, only the snapshot has the doubt.
    const logOnly = Object.entries(pack(path('member'))).filter(([name]) => !name.includes('recovery'));
    unpack(Object.fromEntries(logOnly), path('marked'));
    rmSync(path('member'), { recursive: true });

    const files = pack(scratch.dir);
    return { files, outcomes: await readCopySample(root, files) };
  });
}

export async function readCopySample(root: string, files: Files): Promise<CopySample['outcomes']> {
  const { restoreBackup } = await importPackage(root, 'services');
  const read = (name: string, variant: Variant = { rules: 'a' }): Promise<string> =>
    withScratch(async (scratch) => {
      unpack(files, scratch.dir);
      const isBackup = name.endsWith('.backup');
      const target = { id: 'a1', data: join(scratch.dir, 'restored'), address: '', cluster: 'shop' };
      if (isBackup) await restoreBackup(() => orders(variant), join(scratch.dir, name), target);
      const member = await start(root, scratch, isBackup ? 'restored' : name, variant);
      const state = await member.read(null).catch(() => member.stopped.then(() => 'stopped'));
      return member.status().unconfirmed === undefined ? state : `unconfirmed: ${state}`;
    }).catch((error: unknown) => (error as ServiceError).code);
  return {
    'a marked snapshot': await read('marked'),
    'a marked backup': await read('unconfirmed.backup'),
    'a confirmed backup': await read('confirmed.backup'),
    'the reported results': await read('reported'),
    'other results': await read('reported', { rules: 'a', result: (count) => ({ count }) }),
  };
}
