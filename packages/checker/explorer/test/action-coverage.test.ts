import { describe, expect, it } from 'vitest';
import { type CheckModelOptions, type CheckResult, checkModel } from '../src/index.js';
import { writeModel } from './write-model.js';

function check(definitions: string, cfg = '', options: CheckModelOptions = {}): Promise<CheckResult> {
  const M = `---- MODULE M ----\nEXTENDS Integers, TLC\nVARIABLES x, y\nInit == x = 0 /\\ y = 0\n${definitions}\n====`;
  return checkModel(writeModel('M', { M }, `INIT Init NEXT Next CHECK_DEADLOCK FALSE ${cfg}`), options);
}

/** 1,600 states, so the memoizing engine takes over. `Again` has the same steps as `Up`, and `Late` has the last one. */
const grid = String.raw`
Up == x < 39 /\ x' = x + 1 /\ y' = y
Again == x < 39 /\ x' = x + 1 /\ y' = y
Side(n) == y < 39 /\ y' = y + 1 /\ x' = x
Late == x = 39 /\ y = 39 /\ UNCHANGED <<x, y>>
Typo == x = -1 /\ x' = 0 /\ y' = y
Next == Up \/ Again \/ (\E n \in 1..3 : Side(n)) \/ Late \/ Typo
Small == x < 5`;

describe('the steps of each action', () => {
  it.each([{}, { memoize: false }, { depthFirst: true }])('are counted with %o', async (options) => {
    const { verdict, coverage, warnings } = await check(grid, '', { ...options, coverage: true });
    expect({ verdict, warnings }).toEqual({
      verdict: 'holds',
      warnings: [expect.stringContaining('action Typo: it is never enabled')],
    });
    expect(coverage).toEqual([
      { name: 'Up', steps: 1560 },
      { name: 'Again', steps: 1560 },
      { name: 'Side', steps: 4680 },
      { name: 'Late', steps: 1 },
      { name: 'Typo', steps: 0 },
    ]);
  });

  it('are counted on random walks', async () => {
    const { coverage } = await check(grid, '', { coverage: true, simulate: { walks: 2, depth: 6 } });
    expect(coverage?.map(({ steps }) => steps)).toEqual([10, 10, 30, 0, 0]);
  });
});

describe('the warning about an action that is never enabled', () => {
  it.each([
    ['a limit', '', { maxStates: 500 }],
    ['a violation', 'INVARIANT Small', {}],
    ['a simulation', '', { simulate: { walks: 1 } }],
  ])('is not given after %s', async (_, cfg, options) => {
    expect((await check(grid, cfg, options)).warnings).toEqual([]);
  });

  it('names a constraint, and counts a step that the constraint excludes', async () => {
    const definitions = String.raw`Jump == x' = 9 /\ y' = y  Back == x = 9 /\ x' = 0 /\ y' = y
      Next == Jump \/ Back  Small == x < 5`;
    const { warnings } = await check(definitions, 'CONSTRAINT Small');
    expect(warnings.at(-1)).toContain('action Back: it is never enabled under CONSTRAINT');
  });

  it.each([
    [String.raw`A == x = 0 /\ Set(1)  B == x = 7 /\ Set(2)  Next == A \/ B`, 'action B'],
    [String.raw`B == x = 7 /\ Set(2)  A == Set(1) \/ B  Next == A`, 'action B (in A)'],
    [String.raw`A == x = 7 /\ Set(1)  B == \E n \in 1..x : Set(n)  Next == A \/ B`, 'action A, action B'],
    [String.raw`Next == x = 7 /\ x' = 0 /\ y' = 0  Other == Set(1)`, 'action Next'],
  ])('names the outermost unused action of %s', async (definitions, subject) => {
    const { warnings } = await check(`Set(n) == x' = n /\\ y' = y\n${definitions}`);
    expect(warnings.filter((text) => !text.startsWith('doubt no-steps'))).toEqual([
      expect.stringContaining(`warning never-enabled: ${subject}: it is never enabled`),
    ]);
  });
});
