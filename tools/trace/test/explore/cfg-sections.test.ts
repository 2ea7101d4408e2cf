import { describe, expect, it } from 'vitest';
import { explore } from './in-process.js';

const counterSpec = `Init == x = 0
Next == x < 3 /\\ x' = x + 1
Spec == Init /\\ [][Next]_x`;
const baseCfg = 'SPECIFICATION Spec CHECK_DEADLOCK FALSE';

interface Result {
  readonly exitCode: number;
  readonly outcome: string;
  readonly name?: string;
  readonly checked: object;
  readonly unchecked: readonly { readonly kind: string; readonly name: string; readonly reason: string }[];
  readonly path: readonly { readonly alias?: object }[];
}

async function checkCounter(definitions: string, cfg: string): Promise<Result> {
  const fullCfg = `${cfg.includes('SPECIFICATION') ? 'CHECK_DEADLOCK FALSE' : baseCfg}\n${cfg}`;
  const { status, stdout } = await explore(`${counterSpec}\n${definitions}`, fullCfg, { json: true });
  const result = JSON.parse(stdout) as Result;
  expect(result.exitCode).toBe(status);
  return result;
}

describe('temporal properties', () => {
  const definitions = `Ends == <>(x = 3)
Answered == (x = 0) ~> (x = 2)
Low == [](x < 9)
Both == Low /\\ Ends
Fair == WF_x(Next)`;

  it.each(['Ends', 'Answered', 'Both', 'Fair'])('%s holds only under fairness', async (name) => {
    const result = await checkCounter(definitions, `PROPERTY Low ${name}`);
    expect(result).toMatchObject({ exitCode: 1, outcome: 'property', name, path: [{ state: { x: '0' } }] });
    const fair = await checkCounter(
      `${definitions}\nSure == Spec /\\ Fair`,
      `PROPERTY Low ${name} SPECIFICATION Sure`,
    );
    expect(fair).toMatchObject({ exitCode: 0, checked: { properties: ['Low', name] }, unchecked: [] });
  });

  // The view merges states 1 and 2 into one, on which Next appears to loop forever.
  it('are checked on the unreduced graph if a VIEW merges states', async () => {
    const extended = `${definitions}\nSure == Spec /\\ Fair\nSeen == x \\in {1, 2}`;
    const result = await checkCounter(extended, 'PROPERTY Ends VIEW Seen SPECIFICATION Sure');
    expect(result).toMatchObject({ exitCode: 0, checked: { properties: ['Ends'] } });
  });

  it('are listed in the summary and on standard error if they cannot be checked', async () => {
    const endless = `${definitions}\nMore == x' = x + 1\nOne == 1`;
    const cfg =
      'INIT Init NEXT More VIEW One CHECK_DEADLOCK FALSE PROPERTY Low Ends\n\\* synod: allow hidden-variable';
    const { status, stdout, stderr } = await explore(`${counterSpec}\n${endless}`, cfg);
    expect(status).toBe(2);
    expect(stdout).toMatch(/^not checked: property Ends: VIEW merges states/m);
    expect(stdout).toContain('  checked  properties Low\n');
    expect(stderr).toBe(
      'synod: M: inconclusive: all states explored, no violation found; not checked: property Ends',
    );
  });

  it('do not hide a safety violation', async () => {
    const result = await checkCounter(`${definitions}\nHigh == x < 2`, 'PROPERTY Ends INVARIANT High');
    expect(result).toMatchObject({ exitCode: 1, outcome: 'invariant', unchecked: [{ name: 'Ends' }] });
  });

  it('are skipped with --check invariants', async () => {
    const check = { invariants: true, refinement: false };
    const { status } = await explore(`${counterSpec}\n${definitions}`, `${baseCfg} PROPERTY Ends`, {
      check,
    });
    expect(status).toBe(0);
  });
});

describe('POSTCONDITION', () => {
  it.each([
    ['TLCGet("distinct") = 4 /\\ TLCGet("generated") = 4 /\\ TLCGet("queue") = 0', 0],
    ['TLCGet("stats").diameter = 4 /\\ TLCGet("level") = 0', 0],
    ['TLCSet(1, 7) /\\ TLCGet(1) = 7', 0],
    ['TLCGet("distinct") = 42', 1],
    ['FALSE', 1],
    ['TLCGet("revision") = 1', 2],
    ['TLCGet(5) = 1', 2],
    ['x = 3', 2],
    ['17', 2],
  ])('%s: exit code %i', async (formula, exitCode) => {
    const { checked, unchecked, outcome, ...result } = await checkCounter(
      `P == ${formula}`,
      'POSTCONDITION P',
    );
    expect(result.exitCode).toBe(exitCode);
    expect(outcome).toBe(exitCode === 1 ? 'postcondition' : 'complete');
    expect(checked).toMatchObject({ postconditions: exitCode < 2 ? ['P'] : [] });
    expect(unchecked.map(({ name }) => name)).toEqual(exitCode < 2 ? [] : ['P']);
  });

  it('evaluates several postconditions in order until one is false', async () => {
    const definitions = 'A == TLCSet(1, 5)\nB == TLCGet(1) = 6\nC == FALSE';
    expect(await checkCounter(definitions, 'POSTCONDITIONS A B C')).toMatchObject({
      exitCode: 1,
      name: 'B',
      checked: { postconditions: ['A', 'B'] },
      unchecked: [{ name: 'C' }],
    });
  });

  it('is evaluated only after a complete search', async () => {
    const result = await checkCounter('P == FALSE\nLow == x < 2', 'POSTCONDITION P INVARIANT Low');
    expect(result).toMatchObject({ exitCode: 1, outcome: 'invariant', unchecked: [{ name: 'P' }] });
  });
});

describe('ALIAS', () => {
  const low = 'Low == x < 2';

  it('is evaluated on each state and its successor, and on the last state and itself', async () => {
    const { path } = await checkCounter(
      `${low}\nA == [twice |-> 2 * x, next |-> x']`,
      'INVARIANT Low ALIAS A',
    );
    expect(path.map(({ alias }) => alias)).toEqual([
      { twice: '0', next: '1' },
      { twice: '2', next: '2' },
      { twice: '4', next: '2' },
    ]);
  });

  it('falls back to the state if it is not a record or cannot be evaluated', async () => {
    const { path } = await checkCounter(`${low}\nA == x`, 'INVARIANT Low ALIAS A');
    expect(path[2]?.alias).toEqual({ x: '2' });
    const definitions = `${counterSpec}\n${low}\nA == [head |-> <<7>>[x + 1]]`;
    const { stdout } = await explore(definitions, `${baseCfg} INVARIANT Low ALIAS A`);
    expect(stdout).toContain('  1. initial state\n    /\\ head = 7\n  2. Next\n    /\\ x = 1\n    ALIAS');
  });
});

describe('PrintT prints each time that TLC evaluates it', () => {
  const definitions = `Once == PrintT("once")
Init == x = 0
Next == x < 2 /\\ Once /\\ PrintT("closed") /\\ x' = x + 1
Seen == \\A i \\in 1..2 : PrintT(<<i, x>>)
ASSUME Print("shown", TRUE)`;
  const cfg = 'INIT Init NEXT Next INVARIANT Seen CHECK_DEADLOCK FALSE';
  const lines =
    '"shown"  TRUE|<<1, 0>>|<<2, 0>>|"once"|"closed"|<<1, 1>>|<<2, 1>>|"closed"|<<1, 2>>|<<2, 2>>'.split('|');

  it('on standard output', async () => {
    const { stdout } = await explore(definitions, cfg);
    expect(stdout.split('\n').slice(0, lines.length)).toEqual(lines);
  });

  it('on standard error with --json', async () => {
    const { stdout, stderr } = await explore(definitions, cfg, { json: true });
    expect(stderr.split('\n')).toEqual(lines);
    expect(JSON.parse(stdout)).toMatchObject({ exitCode: 0, distinct: 3 });
  });
});
