import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type LogProtocol, productionLogProtocol } from '@synod/simulator';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { exitCodeOf } from '../../terminal/conclusion.js';
import { simulateLogCommand } from './log/handler.js';
import type { SimulateOptions } from './options.js';

const dir = mkdtempSync(join(tmpdir(), 'simulate-log-'));
afterAll(() => rmSync(dir, { recursive: true }));

/** Runs the command and returns its exit code and output. */
async function runSimulate(
  options: Partial<SimulateOptions>,
  protocol: LogProtocol = productionLogProtocol,
): Promise<readonly [number, string]> {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  try {
    const allOptions = { log: true, seeds: '1..5', faults: 'all', color: false, ...options };
    return [exitCodeOf(await simulateLogCommand(allOptions, protocol)), log.mock.calls.flat().join('\n')];
  } finally {
    log.mockRestore();
  }
}

/** A faulty protocol whose members lose their promises on restart. */
const losesPromises: LogProtocol = {
  ...productionLogProtocol,
  readRecords(bytes) {
    const { records, rest } = productionLogProtocol.readRecords(bytes);
    return { records: records.filter(({ type }) => type !== 'promise'), rest };
  },
};

describe('synod simulate --log', () => {
  it('runs only the seeds of a shard, and says so', async () => {
    const options = { seeds: '11..15', shard: { index: 2, count: 3 } };
    expect(await runSimulate(options)).toEqual([
      0,
      expect.stringContaining('shard 2/3 has 2 of 5 seeds: 12..13'),
    ]);
    expect(JSON.parse((await runSimulate({ ...options, json: true }))[1])).toMatchObject({
      seeds: { from: 12, to: 13 },
      shard: { index: 2, count: 3, selected: 2, total: 5 },
      tally: { runs: 2 },
      unchecked: [{ name: 'the other seeds', status: 'waived' }],
    });
  });

  it('prints statistics and writes traces', async () => {
    const [exitCode, text] = await runSimulate({ record: dir, nodes: 5 });
    expect(exitCode).toBe(0);
    expect(text).toMatch(/^runs {5}5, replicated log with 5 nodes; faults: all\n/u);
    expect(text).toMatch(/\nconforms: every run is a behaviour of ReplicatedLog; [^\n]+$/u);
    expect(readdirSync(dir)).toHaveLength(5);
    const [header] = readFileSync(join(dir, 'seed-1.ndjson'), 'utf8').split('\n');
    expect(JSON.parse(header ?? '')).toMatchObject({ trace: 1, spec: 'ReplicatedLog' });
  });

  it('shows a failing run and the commands that reproduce it', async () => {
    const save = join(dir, 'failing.ndjson');
    const [exitCode, text] = await runSimulate(
      { seeds: '1..100', faults: 'crash,loss', save },
      losesPromises,
    );
    expect(exitCode).toBe(1);
    expect(text).toContain('violation (durability) after move ');
    expect(text).toContain(`To replay it: synod simulate --log --replay ${save}`);
    expect(text).toMatch(/\nTo repeat the full run: synod simulate --log --seeds \d+ --faults crash,loss$/u);
    const [replayExitCode, report] = await runSimulate({ replay: save, json: true }, losesPromises);
    expect(replayExitCode).toBe(1);
    expect(JSON.parse(report)).toMatchObject({ exitCode: 1, verdict: 'fails', failure: 'durability' });
  });

  it.each([
    [{ learning: 'set' }, '--learning cannot be used with --log'],
    [{ model: 'MCPaxosTiny' }, '--model cannot be used with --log'],
    [{ minStates: 0 }, '--min-states cannot be used with --log'],
    [{ mapping: true }, '--mapping cannot be used with --log'],
    [{ nodes: 10 }, '--nodes must be from 1 to 9.'],
    [{ seeds: '' }, '--seeds: expected an integer'],
  ] as const)('rejects %j with a one-line error', async (options, message) => {
    await expect(runSimulate(options)).rejects.toThrow(message);
  });
});
