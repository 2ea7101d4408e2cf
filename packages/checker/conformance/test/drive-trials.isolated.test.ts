import { assertConforms, type NativeAdapter, processAdapter } from '@synod/model-testing/internal';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { modelOfText } from '../../trace-validation/test/text-model.js';

const model = await modelOfText(
  `---- MODULE Review ----
VARIABLE status
Set(s) == status' = s
Init == status = "draft"
Approve == status = "draft" /\\ Set("approved")
Next == Approve
====`,
  'INIT Init NEXT Next CHECK_DEADLOCK FALSE',
);

const sleep = (ms: number): Promise<void> => new Promise((resolve) => void setTimeout(resolve, ms));

/** Runs the clock until nothing waits for it. */
async function failureOf(adapter: NativeAdapter): Promise<unknown> {
  const failure = assertConforms(model, adapter).catch((error: unknown) => error);
  await vi.runAllTimersAsync();
  return failure;
}

describe('the trials of other names after a failure', () => {
  beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }));
  afterEach(() => void vi.useRealTimers());

  it.each<readonly [string, () => Promise<void>]>([
    ['never comes', () => new Promise(() => {})],
    ['is late', () => sleep(60_000)],
    ['is a late error', () => sleep(60_000).then(() => Promise.reject(new Error('unknown action')))],
  ])('end with the first answer that %s', async (_, answer) => {
    const calls: string[] = [];
    const failure = await failureOf({
      reset: () => void calls.push('reset'),
      step(action) {
        calls.push(action);
        return action === 'Set' ? false : answer();
      },
      observe() {
        calls.push('observe');
        return { status: 'draft' };
      },
    });
    expect(failure).toMatchObject({ code: 'diverges', message: expect.not.stringContaining('events:') });
    expect(calls.slice(calls.indexOf('Approve'))).toEqual(['Approve']);
  });

  it('wait longer for an adapter that is always slow', async () => {
    let status = '';
    const failure = await failureOf({
      reset: () => void (status = 'draft'),
      async step(action) {
        await sleep(2100);
        if (action === 'Approve') status = 'approved';
        return action === 'Approve';
      },
      observe: () => ({ status }),
    });
    expect(failure).toMatchObject({ message: expect.stringContaining("events: ['Approve']") });
  });
});

it('restarts a process that has not answered an abandoned request', async () => {
  const program = `require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
    if (!JSON.parse(line).step) console.log(JSON.stringify({ ok: true, state: { pid: process.pid } }));
  });`;
  const adapter = processAdapter(process.execPath, ['-e', program], { timeout: 600 });
  onTestFinished(() => adapter.close());
  await adapter.reset({});
  const before = await adapter.observe();
  const abandoned = Promise.resolve(adapter.step('Approve', {}, undefined)).catch(() => 'ended');
  await adapter.reset({});
  expect(await adapter.observe()).not.toEqual(before);
  expect(await abandoned).toBe('ended');
});

describe('an adapter that reads a choice which it was not sent', async () => {
  const meter = await modelOfText(
    String.raw`---- MODULE Meter ----
EXTENDS Integers
VARIABLES level, label
Init == level = 0 /\ label = "none"
Fill == level = 0 /\ \E amount \in 1..2 : level' = level + amount /\ UNCHANGED label
Name == level > 0 /\ \E text \in {"a", "b"} : label' = text /\ UNCHANGED level
Next == Fill \/ Name
====`,
    'INIT Init NEXT Next CHECK_DEADLOCK FALSE',
  );

  it('is told all of the events, although it stores NaN and undefined', async () => {
    // A trial has a time limit, which a busy machine must not reach.
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
    onTestFinished(() => void vi.useRealTimers());
    let state = { level: 0, label: 'none' };
    const adapter = {
      reset: () => void (state = { level: 0, label: 'none' }),
      step(action, { amount, text }) {
        if ((action === 'Fill') !== (state.level === 0)) return false;
        state = action === 'Fill' ? { ...state, level: state.level + amount } : { ...state, label: text };
        return true;
      },
      observe: () => state,
    };
    await expect(assertConforms(meter, adapter)).rejects.toThrow(
      /NaN.*The last request was Fill\..*events: \['Fill\(amount\)', 'Name\(text\)'\]/s,
    );
  });
});
