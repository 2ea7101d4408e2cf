import { describe, expect, it } from 'vitest';
import { explored } from './in-process.js';

const units = `Init == x = 0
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
  it('shows the shortest way to a state, and looks at nothing else', async () => {
    const { status, stdout } = await explored(units, cfg, { until: 'High' });
    expect(status).toBe(0);
    expect(stdout).toMatch(
      /High is TRUE in the last[^]* 5\. Up\n {4}\/\\ x' = 4\n\nM: found a state where High is TRUE/,
    );
    expect((await explored(units, cfg, { until: 'Parts' })).stdout).toContain(' 7. Up');
  });

  it('says where there is none, in JSON too', async () => {
    const { status, stdout } = await explored(units, cfg, { until: 'Never', json: true });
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

  it('is refused for what is not there, has parameters, or is asked beside another question', async () => {
    await expect(explored(units, cfg, { until: 'Nothing' })).rejects.toThrow(
      'has none that is called Nothing',
    );
    await expect(explored(units, cfg, { until: 'Of' })).rejects.toThrow('without parameters');
    const two = { until: 'High', alwaysPossible: 'High' };
    await expect(explored(units, cfg, two)).rejects.toThrow('one at a time');
  });
});

describe('synod explore --simulate', () => {
  it('shows the walk to what is wrong, the same one for the same seed', async () => {
    const options = { simulate: true, seed: 5, depth: 50 };
    const { status, stdout } = await explored(units, cfg, options);
    expect(status).toBe(1);
    expect(stdout).toMatch(/the invariant Low does not hold[^]*x' = 7\n[^]*walks {4}1, [^]*--seed 5/);
    const again = await explored(units, cfg, { ...options, json: true });
    expect(JSON.parse(again.stdout)).toMatchObject({
      outcome: 'invariant',
      distinct: null,
      walks: { seed: 5 },
    });
  });

  it('never says that the model was checked', async () => {
    const live = 'SPECIFICATION Spec INVARIANT Low PROPERTY Live CHECK_DEADLOCK FALSE';
    const holding = units.replace('Live == <>(x = 9)', 'Live == <>(x = 0)');
    const { status, stdout } = await explored(holding, live, { simulate: true, depth: 4, json: true });
    expect(status).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({
      verdict: 'done',
      outcome: 'walked',
      says: 'M: met nothing wrong on random walks; the model was not checked',
      checked: { invariants: [], properties: [] },
      unchecked: [],
      walks: { walks: 1000, states: 4000, seed: 0 },
    });
  });

  it('could not tell where no walk came to a state that was looked for', async () => {
    const { status, stdout } = await explored(units, cfg, { simulate: true, until: 'Never', walks: 3 });
    expect(status).toBe(2);
    expect(stdout).toContain('could not tell: Never is TRUE in no state of these random walks');
  });

  it.each([
    [{ seed: 1 }, '--seed is for random walks'],
    [{ simulate: true, limit: 5 }, '--limit is for a search'],
    [{ simulate: true, workers: 2 }, 'one thread'],
    [{ simulate: true, alwaysPossible: 'Low' }, 'needs all states'],
    [{ simulate: true, walks: 0 }, 'at least 1'],
  ])('is refused with what does not go with it: %j', async (options, message) => {
    await expect(explored(units, cfg, options)).rejects.toThrow(message);
  });
});

it('where there are too many states, the commands that may tell more of the same files are shown', async () => {
  const { status, stdout } = await explored(units, cfg, { limit: 4 });
  expect(status).toBe(2);
  for (const part of [
    'M.tla --simulate',
    'M.tla --until',
    'TLCServer -config',
    'apalache-mc check --config=',
  ]) {
    expect(stdout).toContain(part);
  }
  const { stdout: json } = await explored(units, cfg, { limit: 4, json: true });
  expect(JSON.parse(json).instead).toHaveLength(5);
  expect((await explored(units, cfg)).stdout).not.toContain('--simulate');
});
