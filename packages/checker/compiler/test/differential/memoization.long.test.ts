import { EvaluationError, formatError, key, modelValue, parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';
import { random, runs } from '../../../tla/fuzz/random.js';
import { withSearchEngine } from '../../src/engine.js';
import { type Behaviour, compileModel, type Engine, exploreEngine, loadModules } from '../../src/index.js';
import { type Protocol, protocol } from './generate/protocol.js';

/** A result, or the error with its location. */
function outcome(evaluate: () => unknown): string {
  try {
    return String(evaluate());
  } catch (error) {
    if (error instanceof EvaluationError) return `error: ${formatError(error)}`;
    throw error;
  }
}

function atomsIn(formulas: unknown): readonly number[] {
  return [...JSON.stringify(formulas).matchAll(/"atom":(\d+)/g)].map((match) => Number(match[1]));
}

/**
 * Records everything that an engine evaluates in the first `maxStates` states of a breadth-first search, in order.
 * Unlike model checking, it continues after a violation or an error, so that later differences are not hidden.
 */
function transcript(engine: Engine, maxStates: number): readonly string[] {
  const lines: string[] = [];
  const states = new Map<string, Int32Array>();
  const text = (state: Int32Array): string => key(engine.decode(state, 0));
  const add = (state: Int32Array): void => {
    if (states.size < maxStates) states.set(state.join(), state);
  };
  const processes = [[modelValue('s1')], [modelValue('s2')]];
  const operator = engine.operator('Asked');
  const bound = operator?.bind?.(processes);
  const valuesIn = (state: Int32Array) => {
    if (bound === undefined) return processes.map((tuple) => operator?.value(state, 0, tuple));
    const numbers = new Int32Array(processes.length);
    bound.evaluate(state, 0, numbers, 0);
    return Array.from(numbers, bound.value);
  };
  const { atoms, fairness, liveness } = (engine.behaviour as () => Behaviour)();
  const [fairnessAtoms, livenessAtoms] = [atomsIn(fairness), atomsIn(liveness)];
  engine.init(() => add(engine.successor.slice()));
  for (const state of states.values()) {
    const log = (what: string, evaluate: () => unknown) =>
      lines.push(`${text(state)} ${what}: ${outcome(evaluate)}`);
    for (const { name, holds } of engine.invariants) log(name, () => holds(state, 0));
    log('Asked', () => valuesIn(state));
    for (const atom of fairnessAtoms) log(`ENABLED ${atom}`, () => atoms.enabled(atom, state, 0));
    for (const atom of fairnessAtoms) log(`stuttering ${atom}`, () => atoms.step(atom, state, 0, state, 0));
    for (const atom of livenessAtoms) log(`predicate ${atom}`, () => atoms.state(atom, state, 0));
    const successors: { label: number; to: Int32Array }[] = [];
    log('Next', () =>
      engine.next(state, 0, (label) => {
        for (let i = 0; i < (engine.multiplicity ?? 1); i++)
          successors.push({ label, to: engine.successor.slice() });
      }),
    );
    for (const { label, to } of successors) {
      add(to);
      log('step', () => `${engine.label(label).key} ${text(to)}`);
      for (const { name, step } of engine.properties) log(name, () => step?.(state, 0, to, 0));
      for (const atom of fairnessAtoms) log(`action ${atom}`, () => atoms.step(atom, state, 0, to, 0));
    }
  }
  return lines;
}

async function compiled(
  { modules: texts, cfg }: Protocol,
  memo: boolean,
  constantsSymmetry = false,
): Promise<Engine> {
  const modules = await loadModules('T', (name) => Promise.resolve(texts[name]));
  return compileModel({
    modules,
    root: 'T',
    config: parseConfig(cfg, 'T.cfg'),
    labels: true,
    memo,
    constantsSymmetry,
  }).engine;
}

function firstDifference(plain: readonly string[], memoized: readonly string[]) {
  const at = [...plain, undefined].findIndex((line, index) => line !== memoized[index]);
  return at < 0 ? undefined : { plain: plain[at], memoized: memoized[at] };
}

it('memoization changes no successor, verdict or error in generated specifications', async () => {
  const seen = new Set<string | undefined>();
  for (let run = 0; run < runs(40, 20); run++) {
    const spec = protocol(random(38, run));
    const [plain, memoized] = [await compiled(spec, false), await compiled(spec, true)];
    expect(plain.forSearch).toBeUndefined();
    expect(memoized.forSearch).toBeDefined();
    const expected = transcript(plain, 60);
    // The first engine memoizes checks only; the one for long searches also packs states and memoizes actions.
    for (const actual of [
      transcript(memoized, 60),
      withSearchEngine(memoized, (engine) => transcript(engine, 60)),
    ])
      expect.soft(firstDifference(expected, actual), spec.modules['T']).toBeUndefined();
    for (const line of expected)
      seen.add(/ (Inv|Asked|Prop|Refines|Next)\d?: (\w+)/.exec(line)?.slice(1).join(': '));
    if (expected.some((line) => /Next: error.*Assert/.test(line))) seen.add('failed assertion');
  }
  // The comparison is meaningful only if each kind of check passes, fails and throws somewhere.
  const kinds = ['Inv', 'Asked', 'Prop'].flatMap((name) =>
    ['true', 'false', 'error'].map((result) => `${name}: ${result}`),
  );
  expect([...seen]).toEqual(
    expect.arrayContaining([...kinds, 'Refines: false', 'Next: error', 'failed assertion']),
  );
});

it('memoization changes no count or counterexample of an exploration', async () => {
  // Without checks, most searches get far enough to switch to the packed engine.
  const explored = async (engine: Engine, isChecked: boolean) => {
    const check = { invariants: isChecked, properties: isChecked, deadlock: isChecked };
    const { ending, distinct, generated, depth } = await exploreEngine(engine, { check, limit: 600 });
    return { ending, distinct, generated, depth };
  };
  let longSearches = 0;
  for (let run = 0; run < runs(12); run++) {
    const spec = protocol(random(39, run));
    const isSymmetric = run % 2 === 1;
    const [plain, memoized] = [
      await compiled(spec, false, isSymmetric),
      await compiled(spec, true, isSymmetric),
    ];
    for (const isChecked of [true, false]) {
      const expected = await explored(plain, isChecked);
      expect(await explored(memoized, isChecked), spec.modules['T']).toEqual(expected);
      if (expected.distinct > 300) longSearches += 1;
    }
  }
  expect(longSearches).toBeGreaterThan(0);
});
