import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { memoryNetwork, openLog } from '@synod/log';
import { expect, onTestFinished, test } from 'vitest';

const maxCommandBytes = 15 * 1024 ** 2;

function options() {
  const data = mkdtempSync(join(tmpdir(), 'synod-large-command-'));
  onTestFinished(() => rmSync(data, { recursive: true }));
  const transport = memoryNetwork(['a1']).transport('a1');
  return { id: 'a1', members: ['a1'], transport, data, tick: 10, timing: { requestTimeout: 30_000 } };
}

test('the largest command fits into a record on disk, and a larger one is rejected', async () => {
  const log = await openLog({ ...options(), maxCommandBytes });
  try {
    const proposed = [1000, maxCommandBytes, 1000].map((length) => log.propose(new Uint8Array(length)));
    expect(await Promise.all(proposed)).toEqual([1, 2, 3]);
    await expect(log.propose(new Uint8Array(maxCommandBytes + 1))).rejects.toMatchObject({
      code: 'not-executed',
    });
  } finally {
    await log.stop();
  }
});

test('maxCommandBytes cannot be raised above 15 MiB', async () => {
  await expect(openLog({ ...options(), maxCommandBytes: maxCommandBytes + 1 })).rejects.toMatchObject({
    code: 'bad-option',
  });
});
