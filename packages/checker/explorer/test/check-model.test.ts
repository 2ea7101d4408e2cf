import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { InputError } from '@synod/tla';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { type CheckModelOptions, type CheckResult, checkModel, type Trace } from '../src/index.js';
import { runCheck, runPhases } from '../src/internal.js';
import { writeModel } from './write-model.js';

const definitions = String.raw`
Init == x = 0
Inc == x < 3 /\ x' = x + 1
Reset == x = 3 /\ x' = 0
Next == Inc \/ Reset
Spec == Init /\ [][Next]_x
FairSpec == Spec /\ WF_x(Next)
Forever == x' = x + 1
Never == x \in {}
Asserts == Assert(x < 2, "too large") /\ Inc
Breaks == x' = <<1, 2>>[x + 1]
Exits == Next /\ (x = 1 => TLCSet("exit", TRUE))
Prints == Reset \/ (Inc /\ PrintT(x))
TypeOK == x \in Nat
Small == x < 2
AtTop == x = 3
AtZero == x = 0
Negative == x < 0
Increases == [][x' > x]_x
Returns == []<>AtZero
Starts == <>AtZero
Settles == <>[]AtTop
FourStates == TLCGet("distinct") = 4
FiveStates == TLCGet("distinct") = 5
Doubled == [double |-> 2 * x]`;

function writeCounterModel(cfg: string, extra = ''): string {
  const text = `---- MODULE M ----\nEXTENDS Integers, TLC\nVARIABLE x${definitions}\n${extra}\n====\n`;
  return writeModel('M', { M: text }, cfg);
}

const check = (cfg: string, options?: CheckModelOptions): Promise<CheckResult> =>
  checkModel(writeCounterModel(cfg), options);
const values = (trace: Trace | undefined) => trace?.steps.map(({ state }) => state['x']);
const passed = (result: CheckResult) => result.passed.map(({ name }) => name);
const unchecked = (result: CheckResult) => result.unchecked.map(({ name, status }) => `${name} ${status}`);

const infinite = 'INIT Init NEXT Forever INVARIANT TypeOK';

afterEach(() => vi.restoreAllMocks());

describe('holds', () => {
  it('lists every check as passed, with the counts', async () => {
    const result = await check(
      'SPECIFICATION FairSpec INVARIANT TypeOK PROPERTY Returns POSTCONDITION FourStates',
    );
    expect(result).toMatchObject({
      verdict: 'holds',
      model: 'M',
      stats: { states: 4, generated: 5, depth: 4 },
    });
    expect(passed(result)).toEqual(['TypeOK', 'Returns', 'FourStates', 'deadlock']);
    expect(result.unchecked).toEqual([]);
  });

  it('accepts file URLs, another cfg file and a library', async () => {
    const library = writeCounterModel('SPECIFICATION Spec');
    const spec = writeModel('Top', { Top: '---- MODULE Top ----\nEXTENDS M\n====' }, 'not a cfg file');
    const cfg = pathToFileURL(join(dirname(library), 'M.cfg'));
    const result = await checkModel(pathToFileURL(spec).href, { cfg, libraries: [dirname(library)] });
    expect(result).toMatchObject({ verdict: 'holds', model: 'Top', stats: { states: 4 } });
  });

  it('explains which fairness condition a property needs', async () => {
    const { unfairLoops } = await check('SPECIFICATION FairSpec PROPERTY Returns', { explainFairness: true });
    expect(unfairLoops).toMatchObject([{ name: 'Returns', excludedBy: ['WF_x(Next)'] }]);
  });

  it('returns a witness for `until`, and reports the other checks as skipped', async () => {
    const result = await check('SPECIFICATION Spec INVARIANT Small', { until: 'AtTop' });
    expect(result.verdict).toBe('holds');
    expect(values(result.witness)).toEqual([0, 1, 2, 3]);
    expect(unchecked(result)).toEqual(['Small skipped', 'deadlock skipped']);
  });
});

describe('violated', () => {
  it.each<[string, CheckModelOptions, object, number[]]>([
    ['SPECIFICATION Spec INVARIANT Small', {}, { kind: 'invariant', name: 'Small' }, [0, 1, 2]],
    ['SPECIFICATION Spec INVARIANT Small', { simulate: {} }, { kind: 'invariant', name: 'Small' }, [0, 1, 2]],
    [
      'SPECIFICATION Spec PROPERTY Increases',
      {},
      { kind: 'property', name: 'Increases', part: 'step' },
      [0, 1, 2, 3, 0],
    ],
    ['INIT Init NEXT Inc', {}, { kind: 'deadlock' }, [0, 1, 2, 3]],
    [
      'INIT Init NEXT Asserts',
      {},
      { kind: 'assertion', message: expect.stringContaining('too large') },
      [0, 1, 2],
    ],
    ['SPECIFICATION Spec POSTCONDITION FiveStates', {}, { kind: 'postcondition', name: 'FiveStates' }, []],
    ['SPECIFICATION Spec', { until: 'Negative' }, { kind: 'unreachable', name: 'Negative' }, []],
    [
      'SPECIFICATION Spec',
      { alwaysPossible: { name: 'AtZero', without: ['Reset'] } },
      { kind: 'dead-end', name: 'AtZero' },
      [0, 1],
    ],
  ])('%s with %j', async (cfg, options, violation, path) => {
    const result = await check(cfg, options);
    expect(result).toMatchObject({ verdict: 'violated', violation });
    expect(values(result.counterexample)).toEqual(path);
    expect(passed(result)).not.toContain(result.violation?.name ?? 'deadlock');
  });

  it('reports a false assumption', async () => {
    const result = await checkModel(writeCounterModel('SPECIFICATION Spec', 'ASSUME Wrong == 1 > 2'));
    expect(result).toMatchObject({ violation: { kind: 'assumption', name: 'Wrong' }, passed: [] });
  });

  it.each([
    ['ASSUME Wrong == 1 > 2', 'M: assumption Wrong is violated'],
    ['ASSUME 1 > 2', 'M: the assumption on line 28 is violated'],
  ])('describes %s, and does not report alwaysPossible as passed', async (assumption, message) => {
    const spec = writeCounterModel('SPECIFICATION Spec', assumption);
    const result = await checkModel(spec, { alwaysPossible: { name: 'AtZero' } });
    expect(result).toMatchObject({ message, passed: [] });
    expect(unchecked(result)).toContain('AtZero partial');
  });

  it.each([
    ['CONSTRAINT', 'Small'],
    ['ACTION_CONSTRAINT', 'Reset'],
  ])('warns that %s may hide the target state of `until`', async (section, name) => {
    expect(await check(`SPECIFICATION Spec ${section} ${name}`, { until: 'AtTop' })).toMatchObject({
      violation: { kind: 'unreachable' },
      message: `M: AtTop is unreachable under ${section}`,
      warnings: [
        `AtTop may be reachable without ${section}`,
        expect.stringContaining(`action Reset: it is never enabled under ${section}`),
      ],
    });
  });

  it('finds the target state of `until` that symmetry hides', async () => {
    const extra = "CONSTANT S\nPick == x' \\in S\nOther == x \\in S \\ {CHOOSE s \\in S : TRUE}";
    const spec = writeCounterModel('CONSTANT S = {a, b} INIT Init NEXT Pick', extra);
    expect((await checkModel(spec, { until: 'Other' })).verdict).toBe('holds');
    expect((await checkModel(spec, { until: 'Other', symmetry: true })).verdict).toBe('holds');
  });

  it('reports an unreachable state without a warning if the model is unrestricted', async () => {
    const result = await check('SPECIFICATION Spec', { until: 'Negative' });
    expect(result).toMatchObject({ message: 'M: Negative is unreachable', warnings: [] });
  });

  it('names the actions and the false condition, applies ALIAS, and reports no other check as passed', async () => {
    const result = await check('SPECIFICATION Spec INVARIANTS TypeOK Small ALIAS Doubled');
    expect(result.counterexample?.steps.map(({ action }) => action)).toEqual([undefined, 'Inc', 'Inc']);
    expect(result.counterexample?.steps.at(-1)?.alias).toEqual({ state: { double: 4 } });
    expect(result.counterexample?.falseConditions).toMatchObject([{ text: 'x < 2' }]);
    expect(unchecked(result)).toEqual(['TypeOK partial', 'deadlock partial']);
  });

  it('shows where a lasso loops, and does not report later properties as passed', async () => {
    const result = await check('SPECIFICATION FairSpec INVARIANT TypeOK PROPERTIES Settles Returns');
    expect(result.violation).toEqual({ kind: 'liveness', name: 'Settles' });
    expect(values(result.counterexample)).toEqual([0, 1, 2, 3]);
    expect(result.counterexample?.loop).toMatchObject({ start: 0, stuttering: false, action: 'Reset' });
    expect(passed(result)).toEqual(['TypeOK', 'deadlock']);
    expect(unchecked(result)).toEqual(['Returns partial']);
  });

  it('shows stuttering as a loop on the last state', async () => {
    const { counterexample } = await check('SPECIFICATION Spec PROPERTY Returns');
    expect(values(counterexample)).toEqual([0, 1]);
    expect(counterexample?.loop).toMatchObject({ start: 1, stuttering: true, action: undefined });
  });
});

describe('inconclusive', () => {
  const partial = ['TypeOK partial', 'deadlock partial'];

  it.each<[string, string, CheckModelOptions, string[]]>([
    ['max-states', infinite, { maxStates: 10 }, partial],
    [
      'max-states',
      `${infinite} PROPERTY Starts POSTCONDITION FourStates`,
      { maxStates: 10 },
      [...partial, 'Starts undecided', 'FourStates undecided'],
    ],
    ['aborted', infinite, { signal: AbortSignal.abort() }, partial],
    ['timeout', infinite, { timeoutMs: 0.001 }, ['TypeOK undecided', 'deadlock undecided']],
    [
      'simulated',
      infinite,
      { until: 'Negative', simulate: { walks: 3, depth: 5 } },
      ['TypeOK skipped', 'deadlock skipped'],
    ],
    ['undecided', 'SPECIFICATION Spec POSTCONDITION Doubled', {}, ['Doubled undecided']],
    [
      'undecided',
      'SPECIFICATION FairSpec PROPERTY Returns',
      { simulate: { depth: 2 } },
      ['deadlock partial', 'Returns undecided'],
    ],
    ['no-initial-state', 'INIT Never NEXT Next INVARIANT TypeOK', {}, partial],
    ['no-initial-state', 'INIT Never NEXT Next INVARIANT TypeOK', { simulate: {} }, partial],
    [
      'no-initial-state',
      'SPECIFICATION Spec CONSTRAINT Negative PROPERTY Settles',
      {},
      ['Settles partial', 'deadlock partial'],
    ],
    ['no-initial-state', 'SPECIFICATION Spec CONSTRAINT Negative', { until: 'AtTop' }, ['deadlock skipped']],
    ['no-initial-state', 'INIT Never NEXT Next', { until: 'AtTop' }, ['deadlock skipped']],
    ['exit', 'INIT Init NEXT Exits', { until: 'Negative' }, ['deadlock skipped']],
  ])('%s: %s', async (reason, cfg, options, uncheckedNames) => {
    const result = await check(cfg, options);
    expect(result).toMatchObject({ verdict: 'inconclusive', reason });
    expect(unchecked(result)).toEqual(uncheckedNames);
  });

  it.each<[string, CheckModelOptions, string[], string]>([
    [infinite, { simulate: { walks: 3, depth: 5 } }, partial, 'not exhaustive'],
    ['INIT Init NEXT Exits INVARIANT TypeOK', {}, partial, 'left states unexplored'],
    ['SPECIFICATION Spec INVARIANT Small', { check: { invariants: false } }, ['Small skipped'], 'disabled'],
  ])('is not the verdict for a limit of the scope: %s %j', async (cfg, options, uncheckedNames, text) => {
    const result = await check(cfg, options);
    expect(result).toMatchObject({ verdict: 'holds', message: expect.stringContaining(text) });
    expect(unchecked(result)).toEqual(uncheckedNames);
  });

  it.each([
    ['inconclusive', 'INIT Never NEXT Next'],
    ['holds', 'INIT Init NEXT Exits'],
  ])('%s: does not report a postcondition as passed', async (verdict, cfg) => {
    const result = await checkModel(
      writeCounterModel(`${cfg} POSTCONDITION Few`, 'Few == TLCGet("distinct") < 4'),
    );
    expect(result).toMatchObject({ verdict, passed: [], warnings: [expect.any(String)] });
    expect(unchecked(result)).toEqual(['Few partial', 'deadlock partial']);
  });

  it('can check only assumptions in a module without variables', async () => {
    const text = '---- MODULE M ----\nASSUME TRUE\nYes == TRUE\nNo == FALSE\n====';
    const spec = (cfg: string): string => writeModel('M', { M: text }, cfg);
    const noStates = { reason: 'no-initial-state', passed: [] };
    expect(await checkModel(spec(''))).toMatchObject({ verdict: 'holds', warnings: [] });
    expect(await checkModel(spec(''), { until: 'Yes' })).toMatchObject(noStates);
    expect(await checkModel(spec('INIT No NEXT Yes INVARIANT No'))).toMatchObject(noStates);
  });

  it('times out on an infinite model', async () => {
    const result = await check(infinite, { timeoutMs: 200, workers: 1 });
    expect(result).toMatchObject({ verdict: 'inconclusive', reason: 'timeout', passed: [] });
  });

  it('returns an evaluation error with its location and the path to it', async () => {
    const result = await check('INIT Init NEXT Breaks');
    if (result.verdict !== 'inconclusive') throw new Error(result.message);
    expect(result).toMatchObject({ reason: 'error', error: { place: { line: 13 } } });
    expect(values(result.errorTrace)).toEqual([0, 1, 2]);
  });

  it('names the memory limit', async () => {
    const result = await check(infinite, { memoryPercent: 1e-5 });
    expect(result).toMatchObject({ reason: 'memory', memoryLimit: { kind: 'states' } });
    expect(result.message).toContain('1 MiB');
  });

  it('names no memory limit if another limit ends the search', async () => {
    const result = await check(infinite, { maxStates: 10 });
    expect(result.verdict).toBe('inconclusive');
    expect(result).not.toHaveProperty('memoryLimit');
  });

  it('applies maxStates to the dead-end search that follows a violation', async () => {
    const result = await check(`${infinite} Small`, { alwaysPossible: { name: 'AtTop' }, maxStates: 100 });
    expect(result).toMatchObject({ verdict: 'violated', alwaysPossible: { verdict: 'inconclusive' } });
  });
});

it.each([
  ['Asserts', 'violated'],
  ['Breaks', 'inconclusive'],
])('if memory runs out after the search of %s, the verdict is %s', async (next, verdict) => {
  const host = { optionName: (name: string) => name, aroundSearch: <T>(search: () => T) => search() };
  const verdicts: string[] = [];
  await runCheck(writeCounterModel(`INIT Init NEXT ${next}`), {}, host, runPhases, async (snapshot) => {
    verdicts.push((await snapshot('memory')).result.verdict);
  });
  expect(verdicts.at(-1)).toBe(verdict);
});

describe('side effects', () => {
  it('sends PrintT to onPrint only', async () => {
    const writes = [vi.spyOn(console, 'log'), vi.spyOn(console, 'error'), vi.spyOn(process.stdout, 'write')];
    const printed: string[] = [];
    await check('INIT Init NEXT Prints');
    await check('INIT Init NEXT Prints', { onPrint: (text) => printed.push(text) });
    expect(printed).toEqual(['0', '1', '2']);
    for (const write of writes) expect(write).not.toHaveBeenCalled();
  });

  it.each(['aborts', 'throws'])(
    'stops its workers and adds no signal handler if onProgress %s',
    async (mode) => {
      const workers: { readonly threadId: number }[] = [];
      const onWorker = (worker: { readonly threadId: number }): void => void workers.push(worker);
      const handlers = process.listenerCount('SIGINT');
      const controller = new AbortController();
      const onProgress = (): void => {
        expect(process.listenerCount('SIGINT')).toBe(handlers);
        if (workers.length === 0) return;
        if (mode === 'throws') throw new Error('stop');
        controller.abort();
      };
      process.on('worker', onWorker);
      const outcome = await check(infinite, { workers: 2, signal: controller.signal, onProgress })
        .then(
          ({ reason }) => reason,
          (error: Error) => error.message,
        )
        .finally(() => process.off('worker', onWorker));
      expect(outcome).toBe(mode === 'throws' ? 'stop' : 'aborted');
      // The id of a thread that has exited is -1.
      expect(workers.map(({ threadId }) => threadId)).toEqual([-1]);
    },
  );
});

describe('invalid input', () => {
  const rejection = async (promise: Promise<unknown>): Promise<unknown> => {
    const error = await promise.catch((cause: unknown) => cause);
    expect(error).toBeInstanceOf(InputError);
    return error;
  };

  it.each<[unknown, string, string]>([
    [{ timeout: 5 }, 'unknown-option', '"timeout"'],
    [{ check: { invariant: false } }, 'unknown-option', '"invariant"'],
    [{ simulate: { steps: 1 } }, 'unknown-option', '"steps"'],
    [{ timeoutMs: Number.NaN }, 'options', 'timeoutMs'],
    [{ maxStates: '10' }, 'options', 'maxStates'],
    [{ memoryPercent: 0 }, 'options', 'memoryPercent'],
    [{ memoryPercent: 101 }, 'options', 'memoryPercent'],
    [{ simulate: {}, memoryPercent: 80 }, 'options', 'memoryPercent'],
    [{ workers: 0 }, 'options', 'workers'],
    [{ simulate: true }, 'options', 'simulate'],
    [{ simulate: {}, maxStates: 5 }, 'options', 'maxStates'],
    [{ alwaysPossible: {} }, 'options', 'alwaysPossible.name'],
    [{ signal: new AbortController() }, 'options', 'AbortSignal'],
    [{ until: 'Missing' }, 'until', 'Missing'],
    ['M.cfg', 'options', 'object'],
  ])('rejects the options %j', async (options, code, text) => {
    const error = await rejection(check('SPECIFICATION Spec', options as CheckModelOptions));
    expect(error).toMatchObject({ code, message: expect.stringContaining(text) });
  });

  it.each(['Missing.tla', 'M.cfg', new URL('data:,M.tla'), undefined])(
    'rejects the path %s',
    async (spec) => {
      expect(await rejection(checkModel(spec as string))).toMatchObject({ code: 'no-file' });
    },
  );

  it('rejects symmetry without symmetric constants, without mentioning a command-line flag', async () => {
    const error = await rejection(check('SPECIFICATION Spec', { symmetry: true }));
    expect(error).toMatchObject({ code: 'symmetry', message: expect.not.stringContaining('--') });
  });

  it('locates an error in the module', async () => {
    const file = writeCounterModel('SPECIFICATION Spec', 'Bad == Undefined');
    expect(await rejection(checkModel(file))).toMatchObject({ place: { file, line: 28, column: 8 } });
  });
});
