import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { rejectionOf } from '../../../trace-validation/test/traces.js';
import { model, randomBehaviours } from '../../test/drive-mailbox.js';
import { driveBehaviours } from './drive.js';
import { type ProcessAdapterOptions, startLineProtocol } from './line-protocol.js';
import { processAdapter } from './process-adapter.js';
import type { DriveReport } from './report.js';

const program = join(import.meta.dirname, '../../test/mailbox-process.mjs');

/** Drives the program, with a seeded bug, through ten behaviours. */
async function drive(bug: string, options: ProcessAdapterOptions = {}): Promise<DriveReport> {
  const adapter = processAdapter(process.execPath, [program, bug], options);
  try {
    return await driveBehaviours(model, adapter, randomBehaviours.slice(0, 10));
  } finally {
    await adapter.close();
  }
}

describe('an implementation in a child process', () => {
  it('passes if it conforms', async () => {
    const report = await drive('none');
    expect(report).toMatchObject({ verdict: 'conforms', steps: 400, left: 0, warnings: [] });
    expect(report.refusals).toBeGreaterThan(20);
  });

  it('fails on each seeded bug', async () => {
    expect((await drive('loses')).failure).toMatchObject({ kind: 'observation', labels: ['Send(2)'] });
    expect((await drive('clears')).failure).toMatchObject({ kind: 'not-allowed', labels: ['Clear'] });
    const { failure } = await drive('errs');
    expect(failure).toMatchObject({
      kind: 'threw',
      message: 'the implementation threw during Clear: the disk is full',
    });
    expect(failure?.labels).toHaveLength(3);
  });

  it('fails if it exits during a step, and is restarted for shrinking', async () => {
    const { failure } = await drive('exits');
    expect(failure?.kind).toBe('threw');
    expect(failure?.message).toContain('exited without replying (exit code 3)');
    expect(failure?.labels).toEqual(['Send(3)', expect.stringMatching(/^Take/), 'Clear']);
  });

  it('can be closed repeatedly, and rejects requests afterwards', async () => {
    const adapter = processAdapter(process.execPath, [program, 'none']);
    await adapter.close();
    await adapter.reset({ sent: { '#set': [] }, last: {} });
    await adapter.close();
    await adapter.close();
    await expect(async () => adapter.observe()).rejects.toThrow('was terminated');
  });
});

describe('a program that violates the protocol causes a one-line error', () => {
  it.each([
    ['text', / replied with ready, which is not JSON\. The adapter must reply/],
    ['array', / replied to \{"reset":.* with \[\]; expected an object\.$/],
    ['empty', / replied to \{"reset":.* with \{\}; expected \{"ok":true\}\.$/],
    ['no-ok', / replied to \{"observe":true\} with \{"okay":true\}; expected \{"state":\{…\}\}\.$/],
    ['twice', / wrote a line while no request was pending: \{"ok":true\}$/],
    ['long', / replied with a line longer than 16000000 bytes\.$/],
  ])('%s', async (bug, message) => {
    expect(await rejectionOf(() => drive(bug))).toMatch(message);
  });

  it('if it does not respond', async () => {
    expect(await rejectionOf(() => drive('silent', { timeout: 0.1 }))).toMatch(
      / did not reply to \{"reset":.* within 0\.1 s\. The adapter must reply/,
    );
  });

  it('if it cannot be started or exits immediately', async () => {
    const run = (command: string, ...args: readonly string[]): Promise<string> =>
      rejectionOf(() => driveBehaviours(model, processAdapter(command, args), randomBehaviours));
    expect(await run('no-such-program')).toMatch(/^cannot run no-such-program: .*ENOENT/);
    expect(await run(process.execPath, '-e', '0')).toMatch(
      / exited without replying \(exit code 0\)\. The adapter must reply/,
    );
  });
});

describe('the encoding of replies', () => {
  const request = (reply: Buffer): Promise<unknown> => {
    const script = `process.stdin.once('data', () => process.stdout.write(Buffer.from('${reply.toString('hex')}', 'hex')))`;
    const client = startLineProtocol(process.execPath, ['-e', script]);
    return client.request({}).finally(() => client.close());
  };

  it.each(['utf8', 'utf16le'] as const)('may be %s with a byte-order mark', async (encoding) => {
    expect(await request(Buffer.from('\ufeff"\u00e9"\n', encoding))).toBe('\u00e9');
  });

  it('may have a byte-order mark before each reply', async () => {
    const script = String.raw`process.stdin.on('data', () => process.stdout.write('\ufeff1\n'))`;
    const client = startLineProtocol(process.execPath, ['-e', script]);
    const replies = client.request({}).then(async (first) => [first, await client.request({})]);
    expect(await replies.finally(() => client.close())).toEqual([1, 1]);
  });

  it.each([
    ['latin1', 'not valid UTF-8'],
    ['utf16le', 'UTF-16 without a byte-order mark'],
  ] as const)('must not be %s', async (encoding, message) => {
    await expect(request(Buffer.from('"\u00e9"\n', encoding))).rejects.toThrow(message);
  });
});
