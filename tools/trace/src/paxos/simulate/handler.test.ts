import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { deployedLog, type LogProtocol } from '@synod/simulator';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { simulateLogCommand } from './log/handler.js';
import type { SimulateOptions } from './options.js';

const folder = mkdtempSync(join(tmpdir(), 'simulate-log-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** The exit code, and what the command prints. */
async function simulated(
  options: Partial<SimulateOptions>,
  protocol: LogProtocol = deployedLog,
): Promise<readonly [number, string]> {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  try {
    const given = { log: true, seeds: '1..5', faults: 'all', color: false, ...options };
    return [await simulateLogCommand(given, protocol), log.mock.calls.flat().join('\n')];
  } finally {
    log.mockRestore();
  }
}

/** Members that forget what they have promised. */
const heedless: LogProtocol = {
  ...deployedLog,
  readRecords(bytes) {
    const { records, rest } = deployedLog.readRecords(bytes);
    return { records: records.filter(({ type }) => type !== 'promise'), rest };
  },
};

describe('synod simulate --log', () => {
  it('tells what happened, and writes traces', async () => {
    const [exitCode, text] = await simulated({ record: folder, nodes: 5 });
    expect(exitCode).toBe(0);
    expect(text).toMatch(/^runs {5}5 of 5 nodes that keep a log; faults: all\n/u);
    expect(text).toMatch(/\nconforms: every run is a behaviour of ReplicatedLog; [^\n]+$/u);
    expect(readdirSync(folder)).toHaveLength(5);
    const [header] = readFileSync(join(folder, 'seed-1.ndjson'), 'utf8').split('\n');
    expect(JSON.parse(header ?? '')).toMatchObject({ trace: 1, spec: 'ReplicatedLog' });
  });

  it('shows how a run fails, and with which commands it can be made again', async () => {
    const save = join(folder, 'failing.ndjson');
    const [exitCode, text] = await simulated({ seeds: '1..100', faults: 'crash,loss', save }, heedless);
    expect(exitCode).toBe(1);
    expect(text).toContain('durability, after move ');
    expect(text).toContain(`To run it again: synod simulate --log --replay ${save}`);
    expect(text).toMatch(
      /\nTo make the whole run again: synod simulate --log --seeds \d+ --faults crash,loss$/u,
    );
    const [again, report] = await simulated({ replay: save, json: true }, heedless);
    expect(again).toBe(1);
    expect(JSON.parse(report)).toMatchObject({ exitCode: 1, verdict: 'fails', failure: 'durability' });
  });

  it.each([
    [{ learning: 'set' }, '--learning is not for --log'],
    [{ model: 'MCPaxosTiny' }, '--model is not for --log'],
    [{ minStates: 0 }, '--min-states is not for --log'],
    [{ mapping: true }, '--mapping is not for --log'],
    [{ nodes: 10 }, '--nodes must be from 1 to 9.'],
    [{ seeds: '' }, '--seeds takes whole numbers'],
  ] as const)('refuses %j in one line', async (options, message) => {
    await expect(simulated(options)).rejects.toThrow(message);
  });
});
