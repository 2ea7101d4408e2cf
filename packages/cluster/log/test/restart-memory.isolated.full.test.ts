import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { memoryNetwork, openLog } from '@synod/log';
import { expect, onTestFinished, test, vi } from 'vitest';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

test('the segments read at startup are freed once a snapshot covers them', async () => {
  const data = mkdtempSync(join(tmpdir(), 'synod-restart-'));
  onTestFinished(() => rmSync(data, { recursive: true }));
  const open = () =>
    openLog({
      id: 'a1',
      members: ['a1'],
      transport: memoryNetwork(['a1']).transport('a1'),
      data,
      tick: 10,
      timing: { requestTimeout: 30_000 },
      limits: { kept: 0 },
      snapshot: () => ['state'],
    });
  const first = await open();
  for (let count = 0; count < 3; count += 1) await first.propose(new Uint8Array(100_000));
  await first.stop();

  const log = await open();
  onTestFinished(() => log.stop());
  let segment: WeakRef<ArrayBufferLike> | undefined;
  void (async () => {
    for await (const entry of log.entries())
      if (entry.type === 'command') segment ??= new WeakRef(entry.command.buffer);
  })();
  await log.applied(await log.propose('last'));
  expect(segment?.deref()?.byteLength).toBeGreaterThan(300_000);
  log.takeSnapshot();
  await vi.waitUntil(
    () => {
      collectGarbage();
      return segment?.deref() === undefined;
    },
    { timeout: 20_000, interval: 50 },
  );
});
