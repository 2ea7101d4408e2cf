import { EvaluationError, formatError, key, parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';
import { compileModel } from '../compile.js';
import { type Behaviour, type Engine, withSearchEngine } from '../engine.js';
import { loadModules } from '../resolve/load-modules.js';

const abstract = `---- MODULE Abstract ----
VARIABLE a
Flip == a' \\in {0, 1}
Fair == WF_a(Flip)
====`;

/**
 * A specification that reaches every combination of its variables' values. Memoization masks out the variables that are
 * not in a read set. Comparing a masked model value or set raises no error, so an incomplete read set shows up only as
 * a wrong result.
 */
const specification = (fairness: string): string => `---- MODULE T ----
EXTENDS Integers
CONSTANTS a, b
VARIABLES f, x, y, m, s
vars == <<f, x, y, m, s>>
I == INSTANCE Abstract WITH a <- x
Init == f = [i \\in 1..2 |-> 0] /\\ x = 0 /\\ y = 0 /\\ m = a /\\ s = {}
Set(i, v) == f' = [f EXCEPT ![i] = v] /\\ UNCHANGED <<x, y, m, s>>
SetX(v) == x' = v /\\ UNCHANGED <<f, y, m, s>>
SetY(v) == y' = v /\\ UNCHANGED <<f, x, m, s>>
SetM(v) == m' = v /\\ UNCHANGED <<f, x, y, s>>
Add == s' = s \\cup {1} /\\ UNCHANGED <<f, x, y, m>>
Next == Set(1, 1) \\/ Set(2, 1) \\/ SetX(1) \\/ SetX(2) \\/ SetY(1) \\/ SetM(b) \\/ Add
Spec == Init /\\ [][Next]_vars /\\ ${fairness}
Live == <>(x = 1)
====`;

/** For each state: whether the fairness condition's action is enabled, and whether it holds on a stuttering step. */
function outcomes(engine: Engine): readonly string[] {
  const { atoms, fairness } = (engine.behaviour as () => Behaviour)();
  const atom = Number(/"atom":(\d+)/.exec(JSON.stringify(fairness))?.[1]);
  const states = new Map<string, Int32Array>();
  const add = (): void => void states.set(key(engine.decode(engine.successor, 0)), engine.successor.slice());
  engine.init(add);
  for (const state of states.values()) engine.next(state, 0, add);
  return [...states].flatMap(([text, state]) =>
    [() => atoms.enabled(atom, state, 0), () => atoms.step(atom, state, 0, state, 0)].map((evaluate) => {
      try {
        return `${text}: ${evaluate()}`;
      } catch (error) {
        if (!(error instanceof EvaluationError)) throw error;
        return `${text}: ${formatError(error)}`;
      }
    }),
  );
}

it.each([
  ['an assignment that may change nothing', 'WF_vars(SetM(b))'],
  ['an addition to a set that may change nothing', 'WF_vars(Add)'],
  ['an update that may change nothing', 'WF_vars(Set(2, 0))'],
  ['a conditional assignment', "WF_vars(m' = (IF y = 0 THEN m ELSE b) /\\ UNCHANGED <<f, x, y, s>>)"],
  ['a subscript that omits a variable', 'WF_<<f, x>>(SetY(1) \\/ SetX(0))'],
  ['a subscript that may fail', 'WF_<<1 \\div (x - 1)>>(SetX(0))'],
  ['variables that only an earlier disjunct assigns', "WF_vars(y = 0 /\\ (SetX(0) \\/ x' = 0))"],
  ['a variable of an instance', 'I!Fair'],
  ['a quantified condition', '\\A i \\in {2} : LET v == i - 1 IN WF_vars(Set(i, v))'],
  [
    'an error between two disjuncts with the same read set',
    'WF_vars((x = 0 /\\ SetX(1)) \\/ (1 \\div y = 5 /\\ SetY(0)) \\/ (x = 1 /\\ SetX(2)))',
  ],
  ['a constant guard that fails', 'WF_vars((x = 0 /\\ SetX(1)) \\/ (1 \\div 0 = 1 /\\ SetY(0)))'],
])('memoized fairness agrees with the plain evaluator for %s', async (_, fairness) => {
  const texts: Readonly<Record<string, string>> = { T: specification(fairness), Abstract: abstract };
  const modules = await loadModules('T', (name) => Promise.resolve(texts[name]));
  const config = parseConfig('CONSTANTS a = a b = b SPECIFICATION Spec PROPERTY Live');
  const compiled = (memo: boolean): Engine => compileModel({ modules, root: 'T', config, memo }).engine;
  const expected = outcomes(compiled(false));
  expect(expected.some((line) => line.endsWith('true'))).toBe(true);
  expect(outcomes(compiled(true))).toEqual(expected);
  expect(withSearchEngine(compiled(true), outcomes)).toEqual(expected);
});
