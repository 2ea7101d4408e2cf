import { describe, expect, it } from 'vitest';
import { explore } from './in-process.js';

const definitions = `Init == x = 0
Up == x < 9 /\\ x' = x + 1
Down == x = 3 /\\ x' = 0
Next == Up \\/ Down
Spec == Init /\\ [][Next]_x
Low == x < 7
High == x = 4
Never == x = 20
Parts == {y \\in {5} : y < x}
Of(n) == x = n
Live == <>(x = 9)`;
const cfg = 'SPECIFICATION Spec INVARIANT Low CHECK_DEADLOCK FALSE';

describe('synod explore --until', () => {
  it('shows the shortest path to a target state, and checks nothing else', async () => {
    const { status, stdout } = await explore(definitions, cfg, { until: 'High' });
    expect(status).toBe(0);
    expect(stdout).toMatch(
      /High is TRUE in the last[^]* 5\. Up\n {4}\/\\ x' = 4\n\nM: found a state where High is TRUE/,
    );
    expect((await explore(definitions, cfg, { until: 'Parts' })).stdout).toContain(' 7. Up');
  });

  it('reports an unreachable state, in text and JSON', async () => {
    const { status, stdout } = await explore(definitions, cfg, { until: 'Never', json: true });
    expect(status).toBe(1);
    expect(JSON.parse(stdout)).toMatchObject({
      exitCode: 1,
      verdict: 'done',
      outcome: 'unreachable',
      until: 'Never',
      distinct: 10,
      checked: { invariants: [], deadlock: false },
    });
  });

  it('exits with 1 and warns under a CONSTRAINT', async () => {
    const { stdout } = await explore(definitions, `${cfg} CONSTRAINT Low`, {
      until: 'Never',
      json: true,
    });
    expect(JSON.parse(stdout)).toMatchObject({
      exitCode: 1,
      verdict: 'done',
      outcome: 'unreachable',
      says: 'M: Never is FALSE in every reachable state',
      warnings: ['Never may be reachable without CONSTRAINT'],
    });
  });

  it('rejects an unknown definition, one with parameters, and --always-possible', async () => {
    await expect(explore(definitions, cfg, { until: 'Nothing' })).rejects.toThrow('`Nothing` is not defined');
    await expect(explore(definitions, cfg, { until: 'Of' })).rejects.toThrow('expects 1 argument');
    const conflicting = { until: 'High', alwaysPossible: 'High' };
    await expect(explore(definitions, cfg, conflicting)).rejects.toThrow('cannot be combined with --until');
  });
});

describe('synod explore --simulate', () => {
  it('shows the walk to a violation, and repeats it for the same seed', async () => {
    const options = { simulate: true, seed: 5, depth: 50 };
    const { status, stdout } = await explore(definitions, cfg, options);
    expect(status).toBe(1);
    expect(stdout).toMatch(/invariant Low is violated[^]*x' = 7\n[^]*walks {4}1, [^]*--seed 5/);
    const repeated = await explore(definitions, cfg, { ...options, json: true });
    expect(JSON.parse(repeated.stdout)).toMatchObject({
      outcome: 'invariant',
      distinct: null,
      walks: { seed: 5 },
    });
  });

  it('never reports an invariant or property as checked, because random walks are not exhaustive', async () => {
    const live = 'SPECIFICATION Spec INVARIANT Low PROPERTY Live CHECK_DEADLOCK FALSE';
    const satisfied = definitions.replace('Live == <>(x = 9)', 'Live == <>(x = 0)');
    const { status, stdout } = await explore(satisfied, live, { simulate: true, depth: 4, json: true });
    expect(status).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({
      verdict: 'done',
      outcome: 'walked',
      says: 'M: no violation found on random walks; the search was not exhaustive',
      checked: { invariants: [], properties: [] },
      unchecked: ['Low', 'Live', 'the state space'].map((name) => ({ name, status: 'waived' })),
      walks: { walks: 1000, states: 4000, seed: 0 },
    });
  });

  it('is inconclusive if no walk reaches the --until state', async () => {
    const { status, stdout } = await explore(definitions, cfg, { simulate: true, until: 'Never', walks: 3 });
    expect(status).toBe(2);
    expect(stdout).toContain('inconclusive: no random walk reached a state where Never is TRUE');
  });

  it.each([
    [{ seed: 1 }, '--seed requires --simulate'],
    [{ simulate: true, limit: 5 }, '--limit applies only to an exhaustive search'],
    [{ simulate: true, workers: 2 }, 'is single-threaded'],
    [{ simulate: true, alwaysPossible: 'Low' }, 'requires an exhaustive search'],
    [{ simulate: true, walks: 0 }, 'at least 1'],
  ])('rejects incompatible flags: %j', async (options, message) => {
    await expect(explore(definitions, cfg, options)).rejects.toThrow(message);
  });
});

it.each([{}, { until: 'Never' }, { simulate: true }, { simulate: true, duration: 600 }])(
  'exits with 2 if CONSTRAINT excludes every initial state: %j',
  async (flags) => {
    const { status, stdout } = await explore(definitions, `${cfg} CONSTRAINT High`, flags);
    expect(status).toBe(2);
    expect(stdout).toContain('CONSTRAINT excludes every initial state');
  },
);

it('suggests other commands if there are too many states', async () => {
  const { status, stdout } = await explore(definitions, cfg, { limit: 4 });
  expect(status).toBe(2);
  for (const part of [
    'M.tla --simulate',
    'M.tla --until',
    'M.tla --engine tlc',
    'apalache-mc check --config=',
  ]) {
    expect(stdout).toContain(part);
  }
  const { stdout: json } = await explore(definitions, cfg, { limit: 4, json: true });
  const suggestion = { command: expect.any(String), does: expect.any(String) };
  expect(JSON.parse(json).instead).toEqual(Array.from({ length: 5 }, () => suggestion));
  expect((await explore(definitions, cfg)).stdout).not.toContain('--simulate');
});
