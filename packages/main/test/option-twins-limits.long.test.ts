// More twins as in option-twins.long.test.ts: those of the limits, and of the options for the bundled specifications.
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { checkTrace, openSpecification, readExecutionSync } from '@synod/conformance';
import type { Model } from '@synod/linearizable';
import type { ScheduleOptions, ScheduleScenario } from '@synod/schedules';
import { afterAll, beforeEach, describe, expect, it, vi } from 'vitest';
import * as synod from '../src/index.js';

const root = resolve(import.meta.dirname, '../../..');
const dir = mkdtempSync(join(tmpdir(), 'synod-twins-'));
afterAll(() => rmSync(dir, { recursive: true }));
beforeEach(() => {
  for (const level of ['warn', 'info'] as const) vi.spyOn(console, level).mockReturnValue();
});

const lines = (...values: readonly unknown[]): string =>
  values.map((value) => `${JSON.stringify(value)}\n`).join('');

// Three states match a `Pick`, and a `Reset` may follow only one of them. `Stop` is never enabled.
const spec = join(dir, 'Dial.tla');
writeFileSync(
  spec,
  String.raw`---- MODULE Dial ----
VARIABLE n
Init == n = 0
Pick == n = 0 /\ n' \in {1, 2, 3}
Reset == n = 3 /\ n' = 0
Stop == n = 4 /\ n' = n
Next == Pick \/ Reset \/ Stop
====`,
);
writeFileSync(join(dir, 'Dial.cfg'), 'INIT Init NEXT Next');

describe('checkTrace', () => {
  async function check(actions: readonly string[], options: object, header: object = {}): Promise<string> {
    const text = lines({ trace: 1, spec: 'Dial', ...header }, ...actions.map((action) => ({ action })));
    const model = await openSpecification({ spec });
    return checkTrace(readExecutionSync(text, 'run'), model, ['run'], options).report.verdict;
  }
  const lap = ['Pick', 'Reset'];
  const limit = (cause: string) => ({ code: 'limit', message: expect.stringContaining(cause) });

  it('maxFrontier', async () => {
    expect(await check(lap, { maxFrontier: 3 })).toBe('conforms');
    await expect(check(lap, { maxFrontier: 2 })).rejects.toMatchObject(limit('more than 2'));
  });

  it('expired', async () => {
    expect(await check(lap, { expired: () => false })).toBe('conforms');
    await expect(check(lap, { expired: () => true })).rejects.toMatchObject(limit('timed out'));
  });

  // It selects the strategy of the search for hidden steps, and must not change the verdict.
  it.each([0, 1e6])('patience: %i', async (patience) => {
    const header = { hidden: ['Reset'] };
    expect(await check(['Pick', 'Pick'], { patience }, header)).toBe('conforms');
    expect(await check(['Pick', 'Pick', 'Stop'], { patience }, header)).toBe('diverges');
  });
});

it('validateTraces: project', async () => {
  // Without the export, the TypeScript transcription would decide, and not the project's module.
  for (const part of ['specs', 'traces/tlc/MCConsensus'])
    cpSync(join(root, part), join(dir, part), { recursive: true });
  const trace = join(root, 'traces/executions/consensus.ndjson');
  const check = async () => (await synod.validateTraces([trace], { project: dir })).verdict;
  expect(await check()).toBe('conforms');
  const module = join(dir, 'specs/Consensus.tla');
  writeFileSync(module, readFileSync(module, 'utf8').replace("chosen' = {v}", "chosen' = Value"));
  expect(await check()).toBe('diverges');
});

describe('assertSchedules', () => {
  const diverges = (action: string) => ({ code: 'diverges', message: expect.stringContaining(action) });

  // The first schedule always runs, whatever the budget.
  it('budgetMs', async () => {
    const check = (...actions: readonly string[]) => {
      const scenario: ScheduleScenario = ({ log }) => {
        for (const action of actions) log(action);
      };
      return synod.assertSchedules(spec, scenario, { budgetMs: 1 });
    };
    expect(await check('Pick', 'Reset')).toMatchObject({ mode: 'random' });
    await expect(check('Reset')).rejects.toMatchObject(diverges('Reset'));
  });

  it('repeatable', async () => {
    const promisesTwice: ScheduleScenario = ({ log }) => {
      log('Phase1a', { b: 0 });
      for (const a of ['a1', 'a1', 'a2', 'a3']) log('Phase1b', { a });
    };
    const check = (repeatable: ScheduleOptions['repeatable']) =>
      synod.assertSchedules('Paxos', promisesTwice, {
        repeatable,
        constants: { Acceptor: ['a1', 'a2', 'a3'] },
      });
    await check(['Phase1b']);
    await expect(check(['Phase2a'])).rejects.toMatchObject(diverges('Phase1b'));
  });
});

it('checkLinearizability: seconds', () => {
  const list: Model<string> = {
    name: 'list',
    init: '',
    step: (state, f, value, result) =>
      f === 'append' ? `${state} ${String(value)}` : result === state ? state : undefined,
  };
  /** Appends of different values, all at once, and a read of the first alone. */
  function check(count: number, seconds: number) {
    const history = lines(
      ...['invoke', 'ok'].flatMap((type) =>
        Array.from({ length: count }, (_, value) => ({ process: value, type, f: 'append', value })),
      ),
      ...['invoke', 'ok'].map((type) => ({ process: 0, type, f: 'read', value: ' 0' })),
    );
    return synod.checkLinearizability(synod.readHistory(history).events, list, {
      seconds,
      configurations: 1e9,
    });
  }
  expect(check(1, 9999)).toMatchObject({ type: 'linearizable' });
  // No search gets through the 40! orders.
  expect(check(40, 0.001)).toMatchObject({ type: 'unknown', reason: 'time' });
});
