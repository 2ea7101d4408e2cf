import { join } from 'node:path';
import { memoryLogDisk, memoryNetwork, openLog } from '@synod/log';
import { expect, it } from 'vitest';
import { bench, slow } from '../bench.js';

const { folder, validate } = bench();

/** Runs a single-member log once for each entry of `traced`, on the same disk, and validates the trace. */
async function validateRuns(name: string, traced: readonly boolean[]): ReturnType<typeof validate> {
  const data = memoryLogDisk();
  for (const isTraced of traced) {
    const log = await openLog({
      id: 'a1',
      members: ['a1'],
      transport: memoryNetwork(['a1']).transport('a1'),
      data,
      tick: 10,
      snapshot: () => ['no state'],
      ...(isTraced && { trace: join(folder, name) }),
    });
    void (async () => {
      for await (const _ of log.entries());
    })().catch(() => {});
    await log.propose('command');
    await log.stop();
  }
  return validate(['--together', name]);
}

it('reports a trace that starts in the middle of a run as inconclusive', slow, async () => {
  const { status, stderr } = await validateRuns('late', [false, true]);
  expect(stderr).toContain('a1.ndjson:1: this trace starts in the middle of a run');
  expect(status).toBe(2);
});

it('accepts a trace that continues after a restart', slow, async () => {
  expect((await validateRuns('whole', [true, true])).status).toBe(0);
});
