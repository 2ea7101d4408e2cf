import { describe, expect, it } from 'vitest';
import { type CheckModelOptions, type CheckResult, checkModel } from '../src/index.js';
import { writeModel } from './write-model.js';

// `Hang` takes years. It depends on its argument, so that it is not evaluated at compile time.
const text = String.raw`---- MODULE M ----
EXTENDS Integers, TLC
VARIABLE x
Hang(n) == \E a, b, c \in 1..99999 : a + b + c + n < 0
Init == x = 0
Next == x' = (x + 1) % 3
Spec == Init /\ [][Next]_x /\ WF_x(Next)
Small == x < 2
SlowGoal == Hang(x)
SlowLive == <>Hang(x)
SlowPost == Hang(TLCGet("distinct"))
SlowAlias == [slow |-> Hang(x)]
RECURSIVE Deep(_)
Deep(n) == Deep(n + 1) + 1
DeepAlias == [deep |-> Deep(x)]
BadGoal == <<FALSE, FALSE>>[x + 1]
Unsupported == \EE y : y = x
====`;

const check = (cfg: string, options: CheckModelOptions = {}): Promise<CheckResult> =>
  checkModel(writeModel('M', { M: text }, `SPECIFICATION Spec ${cfg}`), options);

describe('timeoutMs', () => {
  it.each<[string, string, CheckModelOptions]>([
    ['liveness', 'PROPERTY SlowLive', {}],
    ['liveness on random walks', 'PROPERTY SlowLive', { simulate: { walks: 1 } }],
    ['a postcondition', 'POSTCONDITION SlowPost', {}],
    ['alwaysPossible', '', { alwaysPossible: { name: 'SlowGoal' } }],
    ['until', '', { until: 'SlowGoal' }],
  ])('ends %s', async (_, cfg, options) => {
    const { verdict, passed } = await check(cfg, { ...options, timeoutMs: 300 });
    expect(verdict).toBe('inconclusive');
    expect(passed.filter(({ name }) => name.startsWith('Slow'))).toEqual([]);
  });
});

describe('a violation is still reported', () => {
  const violated = {
    violation: { name: 'Small' },
    counterexample: {
      steps: [{}, { action: 'Next' }, { action: 'Next' }],
      falseConditions: [{ text: 'x < 2' }],
    },
  };

  it.each<[string, string, CheckModelOptions]>([
    ['ALIAS times out', 'ALIAS SlowAlias', { timeoutMs: 3000 }],
    ['ALIAS overflows the stack', 'ALIAS DeepAlias', {}],
    ['the goal of alwaysPossible cannot be evaluated', '', { alwaysPossible: { name: 'BadGoal' } }],
    ['a skipped property is unsupported', 'PROPERTY Unsupported', { check: { properties: false } }],
  ])('if %s', async (_, cfg, options) => {
    expect(await check(`INVARIANT Small ${cfg}`, options)).toMatchObject(violated);
  });
});
