import { EvaluationError, formatError, key, parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';
import { compileModel } from '../compile.js';
import { type Behaviour, type Engine, searching } from '../engine.js';
import { loadModules } from '../resolve/load-modules.js';

const abstract = `---- MODULE Abstract ----
VARIABLE a
Flip == a' \\in {0, 1}
Fair == WF_a(Flip)
====`;

/** A specification that reaches every combination of the values of f, x and y. */
const specification = (fairness: string): string => `---- MODULE T ----
EXTENDS Integers, TLC
VARIABLES f, x, y
vars == <<f, x, y>>
I == INSTANCE Abstract WITH a <- x
Init == f = [i \\in 1..2 |-> 0] /\\ x = 0 /\\ y = 0
Set(i, v) == f' = [f EXCEPT ![i] = v] /\\ UNCHANGED <<x, y>>
SetX(v) == x' = v /\\ UNCHANGED <<f, y>>
SetY(v) == y' = v /\\ UNCHANGED <<f, x>>
Next == \\E v \\in 0..2 : Set(1, v) \\/ Set(2, v) \\/ SetX(v) \\/ SetY(v)
Spec == Init /\\ [][Next]_vars /\\ ${fairness}
Live == <>(x = 1)
====`;

/** For each state: ENABLED of the fairness condition, and its action on a stuttering step. */
function outcomes(engine: Engine): readonly string[] {
  const { atoms } = (engine.behaviour as () => Behaviour)();
  const states = new Map<string, Int32Array>();
  const add = (): void => void states.set(key(engine.decode(engine.successor, 0)), engine.successor.slice());
  engine.init(add);
  for (const state of states.values()) engine.next(state, 0, add);
  // Atom 0 is that of the property.
  return [...states].flatMap(([text, state]) =>
    [() => atoms.enabled(1, state, 0), () => atoms.step(1, state, 0, state, 0)].map((evaluate) => {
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
  ['an assignment that may change nothing', 'WF_vars(SetX(0))'],
  ['an update that may change nothing', 'WF_vars(Set(2, 0))'],
  ['a conditional assignment', "WF_vars(x' = (IF y = 0 THEN x ELSE 1) /\\ UNCHANGED <<f, y>>)"],
  ['a subscript that omits a variable', 'WF_<<f, x>>(SetY(1) \\/ SetX(0))'],
  ['a subscript that may fail', 'WF_<<1 \\div (x - 1)>>(SetX(0))'],
  ['an unassigned variable', "WF_vars(x = 1 /\\ x' = y)"],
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
  const config = parseConfig('SPECIFICATION Spec PROPERTY Live');
  const compiled = (memo: boolean): Engine => compileModel({ modules, root: 'T', config, memo }).engine;
  const expected = outcomes(compiled(false));
  expect(expected.some((line) => line.endsWith('true'))).toBe(true);
  expect(outcomes(compiled(true))).toEqual(expected);
  expect(searching(compiled(true), outcomes)).toEqual(expected);
});
