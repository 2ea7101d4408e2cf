import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { memoryNetwork } from '@synod/log';
import { backUp, importEtcd, replicate, restoreBackup, store } from '@synod/services';
import { buildSync } from 'esbuild';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { servedMembers } from './etcd/served-members.js';

const outdir = mkdtempSync(join(tmpdir(), 'synod-killed-'));
const program = join(outdir, 'command.mjs');
// The program starts dozens of times, and a bundle loads much faster.
beforeAll(() => {
  buildSync({
    entryPoints: [join(import.meta.dirname, 'killed-command.mjs')],
    outfile: program,
    bundle: true,
    format: 'esm',
    platform: 'node',
    banner: { js: "const require = process.getBuiltinModule('module').createRequire(import.meta.url);" },
  });
});
afterAll(() => rmSync(outdir, { recursive: true }));

const key = Buffer.from('stock');
const memberIn = (data: string) => ({ id: 'b1', data, address: '' });

/** A running store, and a backup of it. */
async function startSource() {
  const { dir, members, initialMembers } = await servedMembers('a1');
  const [member] = initialMembers;
  const put = (value: string) => member.execute({ type: 'put', key, value: Buffer.from(value) });
  const address = members['a1'] ?? '';
  const file = join(dir, 'shop.backup');
  await put('12');
  await backUp([address], file);
  return { address, file, put, url: member.etcd ?? '', newDirectory: () => mkdtempSync(join(dir, 'b1-')) };
}

/** @returns false if the command finished with fewer file operations */
async function killAfter(count: number, ...args: readonly string[]): Promise<boolean> {
  const child = spawn(process.execPath, [program, ...args, String(count)], { stdio: 'inherit' });
  const [code, signal] = await once(child, 'exit');
  expect([0, 'SIGKILL']).toContain(signal ?? code);
  return code !== 0;
}

/** What a member on this directory serves, or the code with which it refuses to start. */
async function stockIn(data: string): Promise<string> {
  const members = ['b1'];
  const transport = memoryNetwork(members).transport('b1');
  try {
    const member = await replicate(store, { id: 'b1', members, data, transport, tick: 2, check: false });
    const reply = await member.read({ type: 'range', key }).finally(() => member.stop());
    return String('kvs' in reply && reply.kvs[0]?.value);
  } catch (error) {
    return (error as { code: string }).code;
  }
}

test.each(['restore', 'import-etcd'])(
  'a killed %s is complete, or blocks the start and can be repeated',
  async (command) => {
    const { file, url, newDirectory } = await startSource();
    const outcomes = new Set<string>();
    for (let count = 1; ; count += 1) {
      const data = newDirectory();
      if (!(await killAfter(count, command, command === 'restore' ? file : url, data))) break;
      const outcome = await stockIn(data);
      outcomes.add(outcome);
      if (outcome !== 'unfinished-restore') continue;
      await (command === 'restore'
        ? restoreBackup(store, file, memberIn(data))
        : importEtcd(url, memberIn(data)));
      expect(await stockIn(data), `operation ${count}`).toBe('12');
    }
    expect([...outcomes]).toEqual(['unfinished-restore', '12']);
  },
);

test('a killed backup leaves the old file or the new one, and can be repeated', async () => {
  const { address, file, put, newDirectory } = await startSource();
  await put('13');
  const outcomes = new Set<string>();
  for (let count = 1; await killAfter(count, 'backup', address, file); count += 1) {
    const data = newDirectory();
    await restoreBackup(store, file, memberIn(data));
    outcomes.add(await stockIn(data));
  }
  expect([...outcomes]).toEqual(['12', '13']);
});

test('the directory is blocked while the source is read, and stays blocked after a failed repetition', async () => {
  const { file, newDirectory } = await startSource();
  const data = newDirectory();
  const restore = async (): Promise<void> => {
    throw new Error(await stockIn(data));
  };
  await expect(restoreBackup(() => ({ ...store(), restore }), file, memberIn(data))).rejects.toThrow(
    'unfinished-restore',
  );
  mkdirSync(join(data, 'restoring'));
  await expect(restoreBackup(store, `${file}.absent`, memberIn(data))).rejects.toMatchObject({
    code: 'no-file',
  });
  expect(await stockIn(data)).toBe('unfinished-restore');
});
