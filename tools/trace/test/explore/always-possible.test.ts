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
    expect(stdout).toContain('always possible: Open is reachable from every state');
  });

  it('shows the shortest path to a dead end, and respects --without', async () => {
    const options = { alwaysPossible: 'Open', without: ['Break'] };
    const { status, stdout } = await explore(door, cfg, options);
    expect(status).toBe(1);
    expect(stdout).toMatch(/no path without Break leads to it[^]* 2\. Go[^]* 3\. Lock[^]*x' = 2/);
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
    await expect(explore(door, cfg, { alwaysPossible: 'Count' })).rejects.toThrow(/a Boolean or a set/);
    await expect(explore(door, cfg, { alwaysPossible: 'Opn' })).rejects.toThrow(/named Opn/);
    await expect(explore(door, cfg, { alwaysPossible: 'Open', without: ['Brake'] })).rejects.toThrow(
      /unknown action Brake; the actions are Go, Back, Lock, Break/,
    );
  });

  it('does not mistake the boundary of a constraint for a dead end', async () => {
    const up = "Init == x = 0\nNext == x' = x + 1\nSpec == Init /\\ [][Next]_x\nFar == x = 9\nNear == x < 4";
    const { status, stdout } = await explore(up, `${cfg} CONSTRAINT Near`, { alwaysPossible: 'Far' });
    expect(status).toBe(2);
    expect(stdout).toContain('inconclusive for Far: the constraints in the cfg file exclude transitions');
  });

  it('searches for dead ends even if another check fails', async () => {
    const { status, stdout } = await explore(door, `${cfg} INVARIANT Open`, { alwaysPossible: 'Open' });
    expect(status).toBe(1);
    expect(stdout).toContain('always possible: Open is reachable from every state');
  });

  it('is inconclusive after an incomplete search', async () => {
    const { status, stdout } = await explore(door, cfg, { alwaysPossible: 'Open', limit: 1 });
    expect(status).toBe(2);
    expect(stdout).toContain('always possible: inconclusive for Open: not all states were explored');
  });
});
