import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { type CheckModelOptions, checkModel } from '../src/index.js';
import { type Host, type Phases, runCheck, runPhases } from '../src/internal.js';
import { writeModel } from './write-model.js';

const module = `---- MODULE M ----
EXTENDS Naturals, TLC
VARIABLE x
Init == x = 0
Next == x < 5 /\\ x' = x + 1
Asserting == Next /\\ Assert(x # 4, "four")
NotTwo == x # 2
Small == x < 2
NotFour == x # 4
Natural == x \\in Nat
Broken == x < 3 \\/ <<1>>[x] = 1
Slow == [][x' < 3]_x
Ends == <>(x = 5)
Starts == [](x = 1 => [](x > 0))
====`;

const check = (cfg: string, options: CheckModelOptions = {}) =>
  checkModel(writeModel('M', { M: module }, `INIT Init ${cfg}`), {
    continueAfterViolation: true,
    ...options,
  });

it('reports each violated check with its shortest counterexample, and decides the others', async () => {
  const result = await check('NEXT Next INVARIANTS NotFour NotTwo Natural Small PROPERTIES Ends Slow Starts');
  expect(
    result.violations?.map(({ violation, counterexample }) => [
      violation.name,
      violation.kind,
      counterexample.steps.length,
    ]),
  ).toEqual([
    ['NotTwo', 'invariant', 3],
    ['Small', 'invariant', 3],
    ['Slow', 'property', 4],
    ['NotFour', 'invariant', 5],
    [undefined, 'deadlock', 6],
    ['Ends', 'liveness', 1],
  ]);
  expect(result).toMatchObject({
    verdict: 'violated',
    violation: { name: 'NotTwo' },
    stats: { states: 6 },
    unchecked: [],
  });
  expect(result.passed.map(({ name }) => name)).toEqual(['Natural', 'Starts']);
});

it('changes nothing if every check holds', async () => {
  const result = await check('NEXT Next INVARIANT Natural CHECK_DEADLOCK FALSE');
  expect([result.verdict, result.violations]).toEqual(['holds', undefined]);
});

it.each([
  ['a limit', 'NEXT Next INVARIANTS NotTwo Natural', { maxStates: 4 }],
  ['an evaluation error', 'NEXT Next INVARIANTS NotTwo Natural Broken', {}],
])('passes nothing if %s ends the last search', async (_, cfg, options) => {
  expect(await check(cfg, options)).toMatchObject({
    verdict: 'violated',
    violations: [{ violation: { name: 'NotTwo' } }],
    passed: [],
    warnings: [expect.stringContaining('there may be more violations')],
  });
});

it('ends at a failed assertion', async () => {
  const result = await check('NEXT Asserting INVARIANTS NotTwo Natural');
  expect(result.violations?.map(({ violation }) => violation.kind)).toEqual(['invariant', 'assertion']);
  expect(result.passed).toEqual([]);
});

it('cannot be combined with a search for a goal', async () => {
  await expect(check('NEXT Next', { until: 'Small' })).rejects.toThrow('cannot be combined with until');
});

describe('between two searches', () => {
  const host: Host = { optionName: (option) => option, aroundSearch: (search) => search() };
  const run = (
    phases: Phases,
    options: CheckModelOptions = {},
    onSnapshot?: Parameters<typeof runCheck>[4],
  ) => {
    const file = writeModel(
      'M',
      { M: module },
      'INIT Init NEXT Next PROPERTIES Ends Starts CHECK_DEADLOCK FALSE',
    );
    return runCheck(file, { continueAfterViolation: true, ...options }, host, phases, onSnapshot);
  };
  const afterSearch =
    (stop: () => void): Phases =>
    (job) =>
      runPhases(job).finally(stop);

  it('an abort says that there may be more violations', async () => {
    const controller = new AbortController();
    const { result } = await run(
      afterSearch(() => controller.abort()),
      { signal: controller.signal },
    );
    expect(result.warnings).toEqual(['there may be more violations: the search was aborted']);
  });

  it('so does the deadline', async () => {
    onTestFinished(() => void vi.restoreAllMocks());
    const { result } = await run(
      afterSearch(() => vi.spyOn(performance, 'now').mockReturnValue(1e12)),
      { timeoutMs: 1e9 },
    );
    expect(result.warnings).toEqual(['there may be more violations: the search timed out']);
  });

  it('so does every snapshot with a violation', async () => {
    const warnings = new Set<string | undefined>();
    await run(runPhases, {}, async (snapshot) => {
      const { result } = await snapshot('memory');
      if (result.verdict === 'violated') warnings.add(result.warnings.at(-1));
    });
    expect([...warnings]).toEqual(['there may be more violations: the search ran out of memory']);
  });

  it('the graph of the first is released', async () => {
    setFlagsFromString('--expose-gc');
    const collectGarbage = runInNewContext('gc') as () => void;
    const graphs: WeakRef<object>[] = [];
    const areKept: boolean[] = [];
    await run(async (job) => {
      // A weak reference keeps its target until the current task ends.
      await setImmediate();
      collectGarbage();
      areKept.push(...graphs.map((graph) => graph.deref() !== undefined));
      const results = await runPhases(job);
      graphs.push(new WeakRef(results.search.graph as object));
      return results;
    });
    expect(areKept).toEqual([false]);
  });
});
