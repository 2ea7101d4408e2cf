import { expect, it } from 'vitest';
import { checkModel } from '../src/index.js';
import { writeModel } from './write-model.js';

// Each expected value is the one that TLC's main branch prints for this module.
const module = (graph: string, trace: string): string => String.raw`---- MODULE T ----
EXTENDS Integers, TLC, TLCExt
VARIABLE n
Init == n = 0
Add(k) == n < 1 /\ n' = n + k
Back == n = 1 /\ n' = 0
Next == Back \/ \E k \in {1} : Add(k)
Spec == Init /\ [][Next]_n
Fair == Spec /\ WF_n(Next)
Zero == n = 0
One == n = 1
Settles == <>[]Zero
Grows == [][n' > n]_n
Often == []<>Zero
S(i, v) == <<i, [n |-> v]>>
At(line, from, to) == [beginLine |-> line, beginColumn |-> from, endLine |-> line, endColumn |-> to, module |-> "T"]
Up == <<S(1, 0), [name |-> "Add", location |-> At(5, 11, 29), context |-> [k |-> 1], parameters |-> <<"k">>], S(2, 1)>>
Down(i) == <<S(2, 1), [name |-> "Back", location |-> At(6, 9, 23)], S(i, 0)>>
Values == LET trace == ToTrace(CounterExample) IN [i \in DOMAIN trace |-> trace[i].n]
Show == PrintT(<<CounterExample = ${graph}, Values = ${trace}>>)
Empty == CounterExample.state = {}
Step == [n |-> 10 * n + n']
====`;

it.each([
  ['Spec', undefined, '{}', '{}', '<<>>'],
  ['Spec INVARIANT One', 'One', '{S(1, 0)}', '{}', '<<0>>'],
  ['Spec INVARIANT Zero', 'Zero', '{S(1, 0), S(2, 1)}', '{Up}', '<<0, 1>>'],
  ['Spec PROPERTY Grows', 'Grows', '{S(1, 0), S(2, 1), S(3, 0)}', '{Up, Down(3)}', '<<0, 1, 0>>'],
  ['Spec PROPERTY Often', 'Often', '{S(1, 0), S(2, 1)}', '{Up, [Up EXCEPT ![1] = S(2, 1)]}', '<<0, 1>>'],
  ['Fair PROPERTY Settles', 'Settles', '{S(1, 0), S(2, 1)}', '{Up, Down(1)}', '<<0, 1>>'],
])('evaluates the postcondition once for %s', async (cfg, violated, states, actions, trace) => {
  const T = module(`[state |-> ${states}, action |-> ${actions}]`, trace);
  const printed: string[] = [];
  const file = writeModel('T', { T }, `SPECIFICATION ${cfg} POSTCONDITION Show`);
  const result = await checkModel(file, { onPrint: (line) => void printed.push(line) });
  expect(printed).toEqual(['<<TRUE, TRUE>>']);
  expect(result).toMatchObject(
    violated === undefined ? { verdict: 'holds' } : { violation: { name: violated } },
  );
});

it.each([
  ['Spec INVARIANT Zero', '<<1, 11>>', [1, 11]],
  ['Fair PROPERTY Settles', '<<0, 1>>', [1, 10]],
])('applies ALIAS as TLC does for %s', async (cfg, values, shown) => {
  const T = module('CounterExample', values);
  const printed: string[] = [];
  const file = writeModel('T', { T }, `SPECIFICATION ${cfg} ALIAS Step POSTCONDITION Show`);
  const { counterexample } = await checkModel(file, { onPrint: (line) => void printed.push(line) });
  expect(counterexample?.steps.map(({ alias }) => alias?.state['n'])).toEqual(shown);
  expect(printed).toEqual(['<<TRUE, TRUE>>']);
});

it('keeps the violation and its explanation if the postcondition is then false', async () => {
  const cfg = 'SPECIFICATION Spec INVARIANT Zero POSTCONDITION Empty';
  expect(await checkModel(writeModel('T', { T: module('{}', '{}') }, cfg))).toMatchObject({
    violation: { name: 'Zero' },
    counterexample: { falseConditions: [{ text: 'n = 0' }] },
    unchecked: expect.arrayContaining([
      expect.objectContaining({ name: 'Empty', reason: expect.stringContaining('FALSE') }),
    ]),
  });
});

it('does not pass an invariant that reads CounterExample', async () => {
  const result = await checkModel(
    writeModel('T', { T: module('{}', '{}') }, 'SPECIFICATION Spec INVARIANT Empty'),
  );
  expect(result).toMatchObject({
    reason: 'error',
    message: expect.stringContaining('only in a POSTCONDITION'),
  });
});
