import { connectLog, openLog } from '@synod/log';
import { clusterOf } from '@synod/roles';
import { connect, memoryDisk, openLedger, startNode, tcpTransport } from '@synod/runtime';
import { freePorts } from '@synod/testing';
import { expect, onTestFinished, test, vi } from 'vitest';

test('a client proposes commands over TCP, and responses are matched to their requests', async () => {
  const [port = 0] = await freePorts(1);
  const address = `127.0.0.1:${port}`;
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  const log = await openLog({ id: 'a1', members: { a1: address }, tick: 10 });
  expect(warn).toHaveBeenCalledExactlyOnceWith(
    expect.stringMatching(/^a1 has no persistent storage: .* Set "data" to a directory/),
    { type: 'SynodWarning', code: 'no-data' },
  );
  warn.mockRestore();
  onTestFinished(() => log.stop());
  const client = await connectLog(address);
  const indexes = await Promise.all(['x', 'y', 'z'].map((command) => client.propose(command)));
  expect(indexes).toEqual([1, 2, 3]);
  expect(await client.barrier()).toBe(3);
  expect(await client.status()).toMatchObject({ member: 'a1', role: 'leading', index: 3 });

  const other = await connect({ host: '127.0.0.1', port });
  await expect(other.propose('law', 'olives')).rejects.toThrow('a1 serves a replicated log');
  await other.close();

  const late = client.propose('late').catch((error: unknown) => error);
  const barrier = client.barrier().catch((error: unknown) => error);
  await client.close();
  expect(await late).toMatchObject({ code: 'outcome-unknown' });
  // The message for a barrier does not mention a proposal.
  const message = 'a1 could not determine the current commit index; it is safe to retry.';
  expect(await barrier).toMatchObject({ code: 'outcome-unknown', message });
  await expect(client.propose('later')).rejects.toMatchObject({ code: 'not-executed' });
  await log.stop();
  await expect(log.barrier()).rejects.toMatchObject({ code: 'not-executed', message });
});

test('a timeout that is not a number is rejected, because it would expire immediately', async () => {
  await expect(connectLog('127.0.0.1:1', { requestTimeout: '5' as never })).rejects.toMatchObject({
    code: 'bad-option',
  });
});

test('connecting to a single-decree node fails with not-a-log', async () => {
  const [port = 0] = await freePorts(1);
  const cluster = clusterOf(['a1'], { name: 'log' });
  const ledger = await openLedger('a1', { cluster: 'log', node: 'a1', disk: memoryDisk() });
  const transport = tcpTransport({ id: 'a1', cluster, addresses: { a1: { host: '127.0.0.1', port } } });
  const node = await startNode({ id: 'a1', cluster, ledger, transport });
  onTestFinished(() => node.stop());
  await expect(connectLog(`127.0.0.1:${port}`)).rejects.toMatchObject({
    code: 'not-a-log',
  });
});

test.each([
  [undefined, 'bad-option', 'openLog requires an options object'],
  [{ id: 'a1' }, 'configuration', '"members" is required'],
  [
    { members: { a1: '127.0.0.1:7001', a2: '127.0.0.1:7002' } },
    'stranger',
    '"id" is required and must be one of the members: a1, a2.',
  ],
  [{ id: 'a4', members: { a1: '127.0.0.1:7001' } }, 'stranger', '"a4" is not one of the members: a1.'],
  [{ id: 'a1', members: { a1: 'here' } }, 'bad-address', 'Invalid address "here" for a1'],
  [{ id: 'a1', members: ['a1', 'a2'] }, 'bad-address', "a1: 'HOST:PORT'"],
  [{ id: 'a1', members: ['a1', 'a1'] }, 'configuration', 'a1 is listed twice'],
  [{ id: 'a1', members: {} }, 'configuration', 'there are no acceptors'],
  [{ id: 'a1', members: {}, date: 'a1' }, 'unknown-option', 'openLog has no option "date"'],
  [{ id: 'a1', members: {}, limits: { keep: 5 } }, 'unknown-option', '"limits" has no option "keep"'],
  [{ id: 'a1', members: {}, timing: { beat: 5 } }, 'unknown-option', '"timing" has no option "beat"'],
])('invalid options are reported with a code and a message: %j', async (options, code, message) => {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  await expect(openLog(options as never)).rejects.toMatchObject({
    code,
    message: expect.stringContaining(message),
  });
  expect(warn).not.toHaveBeenCalled();
});
