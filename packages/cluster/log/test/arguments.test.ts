import { expect, onTestFinished, test } from 'vitest';
import { memoryNetwork, openLog } from '../src/index.js';
import { writeChunks } from '../src/snapshots/chunks.js';

test.each([
  ['Map', new Map([[1, 2]])],
  ['Set', new Set([1])],
  ['Date', new Date(5)],
  ['URL', new URL('file:///a')],
])('a %s is rejected as a command and as a snapshot chunk', async (name, value) => {
  const log = await openLog({ id: 'a1', members: ['a1'], transport: memoryNetwork(['a1']).transport('a1') });
  onTestFinished(() => log.stop());
  const error = { code: 'bad-data', message: expect.stringContaining(name) };
  await expect(log.propose(value as never)).rejects.toMatchObject(error);
  await expect(writeChunks({ discard() {} } as never, [value as never])).rejects.toMatchObject(error);
});

test('the channel of a custom transport may be sealed', async () => {
  const transport = memoryNetwork(['a1']).transport('a1');
  Object.seal(transport.channel);
  const log = await openLog({ id: 'a1', members: ['a1'], transport });
  onTestFinished(() => log.stop());
  await expect(log.propose(Uint8Array.of(1))).resolves.toBe(1);
});

test.each(['format', 'recoveryPoint', 'joinGuard', 'applicationRecords'])(
  'the internal option %s is unknown to openLog',
  async (name) => {
    const opening = openLog({ id: 'a1', members: ['a1'], [name]: {} });
    await expect(opening).rejects.toMatchObject({ code: 'unknown-option' });
  },
);
