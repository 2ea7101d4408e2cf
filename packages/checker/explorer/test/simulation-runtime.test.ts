import { type CheckModelOptions, type CheckResult, checkModel } from '@synod/explorer';
import { describe, expect, it } from 'vitest';
import { writeModel } from './write-model.js';

function simulator(durationMs: number | undefined) {
  return (text: string, cfg: string, options: CheckModelOptions = {}): Promise<CheckResult> => {
    const M = `---- MODULE M ----\nEXTENDS Integers, TLC\nVARIABLE x\nInit == x = 0\n${text}\n====`;
    return checkModel(writeModel('M', { M }, cfg.startsWith('SPEC') ? cfg : `INIT Init NEXT Next ${cfg}`), {
      ...options,
      workers: durationMs && 1,
      simulate: { durationMs, walks: 3, depth: 30, ...options.simulate },
    });
  };
}

describe.each([undefined, 1e9])('a simulation with the duration %s', (durationMs) => {
  const simulate = simulator(durationMs);

  it('continues after a randomly chosen stuttering step', async () => {
    const lossy = "Next == x' = IF RandomElement(1..2) = 1 /\\ x < 25 THEN x + 1 ELSE x\n";
    const found = await simulate(`${lossy}P == x < 25`, 'INVARIANT P');
    expect(found.counterexample?.steps).toHaveLength(26);
    const twin = await simulate(`${lossy}P == x < 26`, 'INVARIANT P');
    expect([twin.violation, twin.stats.states]).toEqual([undefined, 3 * 26]);
  });

  it('continues after a stuttering step that depends on a register', async () => {
    const text = String.raw`ASSUME TLCSet(1, 0)
Next == TLCSet(1, TLCGet(1) + 1) /\ x' = IF TLCGet(1) % 3 = 0 /\ x < 6 THEN x + 1 ELSE x
`;
    expect((await simulate(`${text}P == x < 6`, 'INVARIANT P')).verdict).toBe('violated');
    expect((await simulate(`${text}P == x < 7`, 'INVARIANT P')).violation).toBeUndefined();
  });

  it('ends a walk at a step that can only stutter', async () => {
    expect((await simulate("Next == x' = x", '')).stats.generated).toBeLessThan(10);
  });

  const count = "Next == x' = x + 1\n";
  const isClean = ({ verdict, reason }: CheckResult): boolean =>
    verdict === 'holds' || reason === 'simulated';

  it('gives TLCGet the values of a walk', async () => {
    const text = String.raw`ASSUME TLCGet("level") = 0 /\ TLCGet("stats").traces = 0
ASSUME LET c == TLCGet("config") IN c.mode = "simulate" /\ c.depth = 30 /\ c.traces = 3
Next == x' = x + 1 /\ TLCGet("level") = x'
P == TLCGet("level") = x + 1 /\ TLCGet("duration") >= 0 /\ TLCGet("diameter") = TLCGet("stats").traces
Q == TLCGet("stats").traces < 3`;
    expect(isClean(await simulate(text, 'INVARIANT P CONSTRAINT P'))).toBe(true);
    expect(await simulate(text, 'INVARIANT Q')).toMatchObject({ verdict: 'violated', stats: { walks: 3 } });
  });

  it('takes stuttering steps if the level can end them', async () => {
    const waiting = 'Next == x\' = IF TLCGet("level") < 9 THEN x ELSE 1\nP == x = 0';
    expect((await simulate(waiting, 'INVARIANT P')).counterexample?.steps).toHaveLength(10);
    expect(isClean(await simulate(waiting, 'INVARIANT P', { simulate: { depth: 9 } }))).toBe(true);
  });

  it.each([
    String.raw`(TLCGet("level") < 4 /\ x < 5 /\ x' = x + 1) \/ (x = 0 /\ x' = 5)`,
    `x' = IF TLCGet("level") > 3 THEN 5 ELSE x`,
  ])('leaves liveness undecided if the fairness reads the level: %s', async (next) => {
    const text = `Next == ${next}\nSpec == Init /\\ [][Next]_x /\\ WF_x(Next)\nP == <>(x = 5)`;
    const result = await simulate(text, 'SPECIFICATION Spec PROPERTY P CHECK_DEADLOCK FALSE');
    expect([result.verdict, result.unchecked.find(({ name }) => name === 'P')]).toMatchObject([
      'inconclusive',
      { status: 'undecided', reason: expect.stringContaining('TLCGet("level")') },
    ]);
  });

  it('names the steps of an action that reads the level', async () => {
    const text = 'Go == x\' = TLCGet("level")\nNext == Go\nP == x < 2';
    const { counterexample } = await simulate(text, 'INVARIANT P');
    expect(counterexample?.steps.map(({ action }) => action)).toEqual([undefined, 'Go', 'Go']);
  });

  it('ends at an exit, even if the next successor takes it back', async () => {
    const text = 'Next == x\' \\in {1, 2}\nC == TLCSet("exit", x = 1)';
    expect(await simulate(text, 'CONSTRAINT C', { simulate: { walks: 1e9 } })).toMatchObject({
      stats: { walks: 1 },
      warnings: [expect.stringContaining('"exit"')],
    });
  });

  it('evaluates a postcondition with the registers and the counts of the walks', async () => {
    const run = (condition: string): Promise<CheckResult> =>
      simulate(`${count}C == TLCSet(1, x)\nDone == ${condition}`, 'CONSTRAINT C POSTCONDITION Done');
    expect(isClean(await run('TLCGet(1) = 29 /\\ TLCGet("stats").traces = 3'))).toBe(true);
    expect((await run('TLCGet(1) = 30')).violation).toEqual({ kind: 'postcondition', name: 'Done' });
    for (const name of ['distinct', 'diameter'])
      expect((await run(`TLCGet("${name}") > 0`)).reason).toBe('undecided');
  });

  it('gives an ALIAS the position of each state in the counterexample', async () => {
    const text = `${count}P == x < 2\nShown == [level |-> TLCGet("level")]`;
    const { counterexample } = await simulate(text, 'INVARIANT P ALIAS Shown');
    expect(counterexample?.steps.map(({ alias }) => alias)).toEqual(
      [1, 2, 3].map((level) => ({ state: { level } })),
    );
  });
});

it.each([
  ["Next == x' = RandomElement({1, 2})", '', 'RandomElement'],
  ["Next == x' = 1 - x /\\ PrintT(x) /\\ TLCSet(1, x)", '', 'TLCSet'],
  ['ASSUME TLCGet("config").mode = "simulate"\nNext == x\' = 1 - x', '', 'TLCGet'],
  ['Done == TLCGet("stats").traces = 3\nNext == x\' = 1 - x', 'POSTCONDITION Done', 'TLCGet'],
  ["Next == x' = 1 - x /\\ PrintT(x)", '', undefined],
  ['ASSUME TLCGet("-Dtlc2.tool.impl.Tool.cdot") = "true"\nNext == x\' = 1 - x', '', undefined],
])('names the operator that turns guidance off: %s', async (text, cfg, operator) => {
  const { verdict, stats } = await simulator(1e9)(text, cfg);
  expect(verdict).toBe('holds');
  const unguided = stats.simulation?.unguided;
  expect([unguided?.operator, unguided?.place.line]).toEqual([operator, operator && 5]);
});
