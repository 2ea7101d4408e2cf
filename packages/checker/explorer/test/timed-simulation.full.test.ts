// Every run ends at its number of walks or at a violation, long before its duration, unless the test says otherwise.
import { Turn } from '@synod/compiler/internal';
import { type CheckModelOptions, type CheckResult, checkModel } from '@synod/explorer';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { writeModel } from './write-model.js';

// The exhaustive search would decide these small models before the first walk, so it gets no share of the work.
beforeEach(() => {
  const pair = Turn.pair.bind(Turn);
  const spy = vi.spyOn(Turn, 'pair').mockImplementation(() => pair(0));
  return () => spy.mockRestore();
});

function simulate(definitions: string, cfg: string, options: CheckModelOptions = {}): Promise<CheckResult> {
  const M = String.raw`---- MODULE M ----
EXTENDS Integers, TLC
VARIABLE x
Up == x < 9 /\ x' = x + 1
Down == x > 0 /\ x' = x - 1
${definitions}
Spec == x = 0 /\ [][Next]_x /\ WF_x(Next)
====`;
  return checkModel(writeModel('M', { M }, `SPECIFICATION Spec ${cfg}`), {
    workers: 1,
    ...options,
    simulate: { durationMs: 1e9, walks: 200, ...options.simulate },
  });
}

function valuesOf(result: CheckResult): readonly unknown[] | undefined {
  const trace = result.verdict === 'holds' ? result.witness : result.counterexample;
  return trace?.steps.map(({ state }) => state['x']);
}

const upTo = (last: number): number[] => Array.from({ length: last + 1 }, (_, index) => index);
const wander = 'Next == Up \\/ Down\n';

describe('a planted violation', () => {
  // Each model is wrong with N = 9, and correct with N = 10.
  it.each([
    ['invariant', `${wander}P == x # N`, 'INVARIANT P', upTo(9)],
    ['invariant', `${wander}P == x # N\nC == x < 9`, 'INVARIANT P CONSTRAINT C', upTo(9)],
    ['invariant', `${wander}P == x # 9\nC == x # 18 - N`, 'INVARIANT P CONSTRAINT C', upTo(9)],
    ['invariant', `${wander}P == x # 9\nC == x' # 18 - N`, 'INVARIANT P ACTION_CONSTRAINT C', upTo(9)],
    ['property', `${wander}P == [](x # N)`, 'PROPERTY P', upTo(9)],
    ['property', `${wander}P == [][x # N]_x`, 'PROPERTY P', [...upTo(9), 8]],
    ['property', `${wander}P == x = N - 10`, 'PROPERTY P\n\\* synod: allow initial-states-only', [0]],
    ['deadlock', 'Next == Up \\/ (x # N /\\ Down)', '', upTo(9)],
    ['deadlock', "Next == Up \\/ (x # N /\\ x' = x)", '', upTo(9)],
    ['deadlock', "Next == Up \\/ (x # N /\\ x' = 99)\nC == x < 99", 'CONSTRAINT C', upTo(9)],
    ['assertion', 'Next == Up \\/ (Assert(x # N, "no") /\\ Down)', '', upTo(9)],
    ['assumption', `${wander}ASSUME N = 10`, '', []],
    ['liveness', "Next == Up \\/ (x = 9 /\\ x' = 10 - N)\nP == []<>(x = 0)", 'PROPERTY P', upTo(9)],
    ['liveness', 'Next == x < N - 1 /\\ Up\nP == <>(x = 9)', 'PROPERTY P CHECK_DEADLOCK FALSE', upTo(8)],
  ])('of kind %s is found without loops, and its twin passes: %j, %s', async (kind, text, cfg, values) => {
    const wrong = await simulate(`N == 9\n${text}`, cfg);
    expect([wrong.violation?.kind, valuesOf(wrong)]).toEqual([kind, values]);
    expect((await simulate(`N == 10\n${text}`, cfg)).verdict).toBe('holds');
  });

  it('is found in the first walk if it is one of many successors of an action', async () => {
    const wide = (bad: number): Promise<CheckResult> =>
      simulate(`Next == x' \\in (x + 1)..(x + 5000)\nP == x # ${bad}`, 'INVARIANT P', {
        simulate: { walks: 1 },
      });
    expect(valuesOf(await wide(20_000))?.at(-1)).toBe(20_000);
    expect((await wide(-1)).verdict).toBe('holds');
  });

  it('is found at the depth, and not beyond', async () => {
    const within = (depth: number): Promise<CheckResult> =>
      simulate(`${wander}P == x # 9`, 'INVARIANT P', { simulate: { depth } });
    expect(valuesOf(await within(10))).toEqual(upTo(9));
    expect(await within(9)).toMatchObject({ verdict: 'holds', stats: { depth: 9 } });
  });

  it('is found where uniform walks do not get, and again with the same seed', async () => {
    const lock = "Next == x' \\in {0, x + 1}\nP == x < 40";
    const run = (durationMs?: number): Promise<CheckResult> =>
      simulate(lock, 'INVARIANT P', { workers: durationMs && 1, simulate: { walks: 2000, durationMs } });
    const found = await run(1e9);
    expect(valuesOf(found)).toEqual(upTo(40));
    expect((await run(2e9)).stats.simulation).toEqual(found.stats.simulation);
    expect((await run()).verdict).toBe('holds');
  });
});

describe('a run that finds nothing', () => {
  it('passes when its time is up, after at least one step, and names the actions not taken', async () => {
    const options = { simulate: { durationMs: 1e-6, walks: undefined } };
    const result = await simulate("Never == x < 0 /\\ x' = 0\nNext == Up \\/ Down \\/ Never", '', options);
    expect(result).toMatchObject({ verdict: 'holds', unchecked: [{ kind: 'deadlock', status: 'partial' }] });
    expect(result.stats.simulation?.steps).toBeGreaterThan(0);
    expect(result.stats.simulation?.neverTaken).toContain('Never');
  });

  it('checks the temporal properties of the walk that the time cuts short', async () => {
    const options = { simulate: { durationMs: 1e-6, walks: undefined } };
    const result = await simulate("Next == x' = 1\nP == <>(x = 2)", 'PROPERTY P', options);
    expect(result.violation?.kind).toBe('liveness');
  });

  it.each<[string, string, string, CheckModelOptions]>([
    ['it times out', wander, '', { timeoutMs: 200, workers: 2, simulate: { walks: undefined } }],
    ['it misses its goal', wander, '', { until: 'x = 10' }],
    ['there is no state', `${wander}C == x < 0`, 'CONSTRAINT C', {}],
    ['no walk is fair', "Next == x' = x + 1\nP == <>(x < 0)", 'PROPERTY P', { workers: 2 }],
    ['a check cannot be evaluated', `${wander}P == x < 9 \\/ x = "a"`, 'INVARIANT P', {}],
  ])('is inconclusive if %s', async (_, text, cfg, options) => {
    expect((await simulate(text, cfg, options)).verdict).toBe('inconclusive');
  });

  it('is inconclusive if it is aborted', async () => {
    const controller = new AbortController();
    const options = { signal: controller.signal, onProgress: () => controller.abort(), workers: 2 };
    expect((await simulate(wander, '', { ...options, simulate: { walks: undefined } })).reason).toBe(
      'aborted',
    );
  });
});

it('keeps its guidance and its threads if the model prints', async () => {
  const printed: string[] = [];
  const lock = "Next == x' \\in {0, x + 1}\nP == x < 40 \\/ Print(x, FALSE)";
  const options = {
    workers: 2,
    simulate: { walks: 8000 },
    onPrint: (text: string) => void printed.push(text),
  };
  const result = await simulate(lock, 'INVARIANT P', options);
  expect([valuesOf(result), result.stats.workers, printed[0]]).toEqual([upTo(40), 2, '40  FALSE']);
});

it('confirms a counterexample with model values whose names do not parse', async () => {
  const text = 'E == INSTANCE TLCExt\nV == E!TLCModelValue("a-1")\nNext == x\' = V\nP == x # V';
  expect((await simulate(text, 'INVARIANT P')).verdict).toBe('violated');
});

it('reaches a goal without loops', async () => {
  expect(valuesOf(await simulate(wander, '', { until: 'x = 9' }))).toEqual(upTo(9));
});

it('keeps the loops of a model with side effects, in one thread', async () => {
  const counting = "ASSUME TLCSet(1, 0)\nNext == x' = 1 - x /\\ TLCSet(1, TLCGet(1) + 1)\nP == TLCGet(1) < 4";
  const result = await simulate(counting, 'INVARIANT P', { workers: 2 });
  expect([valuesOf(result), result.stats.workers]).toEqual([[0, 1, 0, 1, 0], 1]);
});

describe('with two threads', () => {
  // The only walk of each thread picks one of many values, and then alternates between it and its negation.
  const pick = "Next == IF x = 0 THEN x' \\in 1..50 ELSE x' = -x\n";
  const two = { workers: 2, simulate: { walks: 2 } };
  const onlyMainPasses = async (): Promise<string> => {
    const [, value] = valuesOf(await simulate(pick, '', { until: 'x > 0' })) ?? [];
    return `${pick}Ok == x \\in {0, ${Number(value)}, -${Number(value)}}\n`;
  };

  it.each([
    ['P == Ok', 'INVARIANT P', 'violated'],
    ['P == []<>Ok', 'PROPERTY P', 'violated'],
    ['P == Ok \\/ x = "a"', 'INVARIANT P', 'inconclusive'],
    ['P == []<>(Ok \\/ x = "a")', 'PROPERTY P', 'inconclusive'],
  ])('reports what only the worker finds, with a seed for one thread: %s', async (check, cfg, verdict) => {
    const text = (await onlyMainPasses()) + check;
    expect((await simulate(text, cfg, { simulate: { walks: 1 } })).verdict).toBe('holds');
    const found = await simulate(text, cfg, two);
    const again = await simulate(text, cfg, { simulate: { walks: 1, seed: found.stats.simulation?.seed } });
    expect(found.verdict).toBe(verdict);
    expect([again.reason, valuesOf(again)]).toEqual([found.reason, valuesOf(found)]);
  });

  it('adds up the counts', async () => {
    const stats = { workers: 2, walks: 2, simulation: { steps: 198, seed: 0 } };
    expect(await simulate(pick, '', two)).toMatchObject({ verdict: 'holds', stats });
  });
});
