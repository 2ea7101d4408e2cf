import { describe, expect, it } from 'vitest';
import { explore } from './in-process.js';

// A door that can be locked or broken.
const door = `Init == x = 0
Go == x = 0 /\\ x' = 1
Back == x = 1 /\\ x' = 0
Lock == x = 1 /\\ x' = 2
Break == x = 2 /\\ x' = 0
Next == Go \\/ Back \\/ Lock \\/ Break
Spec == Init /\\ [][Next]_x
Open == x = 0
Count == x + 1
Keys == IF x = 2 THEN {} ELSE {x}`;
const cfg = 'SPECIFICATION Spec CHECK_DEADLOCK FALSE';

describe('synod explore --always-possible', () => {
  it('reports that the goal is reachable from every state', async () => {
    const { status, stdout } = await explore(door, cfg, { alwaysPossible: 'Open' });
    expect(status).toBe(0);
    expect(stdout).toContain('always possible: from each state, steps lead to Open');
  });

  it('shows the shortest path to a dead end, and respects --without', async () => {
    const options = { alwaysPossible: 'Open', without: ['Break'] };
    const { status, stdout } = await explore(door, cfg, options);
    expect(status).toBe(1);
    expect(stdout).toMatch(/no steps without Break lead to it[^]* 2\. Go[^]* 3\. Lock[^]*x' = 2/);
    const { stdout: json } = await explore(door, cfg, { ...options, json: true });
    expect(JSON.parse(json)).toMatchObject({
      exitCode: 1,
      alwaysPossible: {
        name: 'Open',
        verdict: 'false',
        deadEnds: 1,
        path: [{}, { step: 'Go' }, { step: 'Lock' }],
      },
    });
  });

  it('treats a non-empty set as TRUE, and rejects values of other types', async () => {
    expect((await explore(door, cfg, { alwaysPossible: 'Keys', without: ['Break'] })).status).toBe(1);
    await expect(explore(door, cfg, { alwaysPossible: 'Count' })).rejects.toThrow(/TRUE or FALSE, or a set/);
    await expect(explore(door, cfg, { alwaysPossible: 'Opn' })).rejects.toThrow(/that is called Opn/);
    await expect(explore(door, cfg, { alwaysPossible: 'Open', without: ['Brake'] })).rejects.toThrow(
      /no action Brake: there are Go, Back, Lock, Break/,
    );
  });

  it('does not mistake the boundary of a constraint for a dead end', async () => {
    const up = "Init == x = 0\nNext == x' = x + 1\nSpec == Init /\\ [][Next]_x\nFar == x = 9\nNear == x < 4";
    const { status, stdout } = await explore(up, `${cfg} CONSTRAINT Near`, { alwaysPossible: 'Far' });
    expect(status).toBe(2);
    expect(stdout).toContain('could not tell whether Far is: the constraints of the cfg file cut off steps');
  });

  it('searches for dead ends even if another check fails', async () => {
    const { status, stdout } = await explore(door, `${cfg} INVARIANT Open`, { alwaysPossible: 'Open' });
    expect(status).toBe(1);
    expect(stdout).toContain('always possible: from each state');
  });

  it('is inconclusive after an incomplete search', async () => {
    const { status, stdout } = await explore(door, cfg, { alwaysPossible: 'Open', limit: 1 });
    expect(status).toBe(2);
    expect(stdout).toContain('always possible: could not tell whether Open is: not all states were explored');
  });
});
