import { replaceSteps } from '@synod/roles';
import { describe, expect, it } from 'vitest';
import { deployedLog, type LogProtocol } from '../../src/index.js';
import { expectLog, nodes, type Stage, stage } from './stage.js';

// Things that have broken real systems: those that are about disks. Where a rule of the host protects, the
// scenario is played without it, too, and goes wrong.

/** A cluster that n1 leads, because it is the least patient. */
function led(protocol: Partial<LogProtocol> = {}, limits = {}): Stage {
  const on = stage({ protocol: { ...deployedLog, ...protocol }, limits });
  on.run(20);
  expect(on.leader()).toBe('n1');
  return on;
}

const crash = (on: Stage, node: string, kept = 0): void => {
  expect(on.world.apply({ move: 'crash', node, ...(kept === 0 ? {} : { kept }) })).toBe(true);
};
const restart = (on: Stage, node: string): void => {
  expect(on.world.apply({ move: 'restart', node })).toBe(true);
};

describe("the leader's disk hangs", () => {
  it('the votes of the others are enough', () => {
    const on = led();
    on.hanging.add('n1');
    on.propose('n1', 'a');
    on.run(2);
    expect(on.answer('a')).toBe('executed');
    crash(on, 'n1');
    restart(on, 'n1');
    on.hanging.clear();
    on.run(30);
    expectLog(on, nodes, ['a']);
  });

  it('its own vote does not count, and it gives up when much waits for it', () => {
    const on = led({}, { behindBytes: 100 });
    on.hanging.add('n1');
    crash(on, 'n3');
    on.propose('n1', 'a');
    on.run(2);
    expect(on.answer('a')).toBeUndefined();
    restart(on, 'n3');
    for (let at = 0; at < 20; at += 1) {
      on.propose('n2', `b${at}`);
      on.run(10);
    }
    expect(['n2', 'n3']).toContain(on.leader());
    on.propose('n2', 'c');
    on.run(3);
    expect(on.answer('c')).toBe('executed');
    expectLog(on, ['n2', 'n3'], on.world.journal.log);
  });
});

it('a disk that is full or fails, and its node elected again', () => {
  const on = stage();
  on.failing.add('n1');
  on.run(120);
  expect(['n2', 'n3']).toContain(on.leader());
  // Nobody has heard of a ballot that n1 could not write down: the others have promised one, and only once.
  const promises = on.world.journal.events.filter(({ action }) => action === 'Phase1b');
  const others = promises.filter(({ process }) => process !== 'n1').map(({ process }) => process);
  expect(others.toSorted()).toEqual(['n2', 'n3']);
  on.propose('n2', 'a');
  on.run(3);
  expectLog(on, ['n2', 'n3'], ['a']);
});

describe('a failed sync tried again', () => {
  const play = (steps: LogProtocol['replaceSteps']): Stage => {
    const on = led({ replaceSteps: steps });
    on.cut.add('n1>n3').add('n2>n3');
    on.failing.add('n2');
    on.propose('n1', 'a');
    on.run(1);
    on.failing.clear();
    restart(on, 'n2');
    // It still reads its vote, and the next sync succeeds. Then the machine crashes.
    on.run(8);
    expect(on.answer('a')).toBe('executed');
    crash(on, 'n2');
    restart(on, 'n2');
    on.cut.clear();
    on.run(10);
    return on;
  };

  it('a node that starts again writes everything anew', () => expectLog(play(replaceSteps), nodes, ['a']));

  it('or else a vote is gone that others count on', () => {
    expect(play([]).world.journal.violations).toMatchObject([{ type: 'durability' }]);
  });
});

describe('a torn tail taken for damage, and damage for a torn tail', () => {
  /** n2 has voted for a, which is chosen; its vote for b is on its way to the disk. */
  const writing = (protocol: Partial<LogProtocol> = {}): Stage => {
    const on = led(protocol);
    on.propose('n1', 'a');
    on.run(2);
    on.hanging.add('n2');
    on.propose('n1', 'b');
    on.run(1);
    return on;
  };

  it('a node starts, however much of the last write is on its disk', () => {
    const { durable, length } = writing().world.node('n2').disk;
    expect(length - durable).toBeGreaterThan(20);
    for (let kept = 0; kept <= length - durable; kept += 3) {
      const on = writing();
      crash(on, 'n2', kept);
      restart(on, 'n2');
      on.hanging.clear();
      on.run(10);
      expectLog(on, nodes, ['a', 'b']);
    }
  });

  /** One byte of what n2 has synced is wrong. */
  const damaged = (at: number, protocol: Partial<LogProtocol> = {}): Stage => {
    const on = writing(protocol);
    crash(on, 'n2');
    const { disk } = on.world.node('n2');
    const bytes = disk.read();
    bytes[at] = (bytes[at] ?? 0) ^ 1;
    disk.replace(bytes, replaceSteps);
    restart(on, 'n2');
    return on;
  };

  it('a node does not start on a damaged ledger, whichever byte it is', () => {
    const { durable } = writing().world.node('n2').disk;
    for (let at = 0; at < durable; at += 3) {
      const { violations } = damaged(at).world.journal;
      expect([at, violations]).toEqual([
        at,
        [expect.objectContaining({ message: 'n2 failed: its ledger is damaged.' })],
      ]);
    }
  });

  it('or else it forgets what it has promised', () => {
    const readRecords: LogProtocol['readRecords'] = (bytes) => ({
      ...deployedLog.readRecords(bytes),
      rest: 'torn',
    });
    expect(damaged(0, { readRecords }).world.journal.violations).toMatchObject([{ type: 'durability' }]);
  });
});

describe('state and its index not saved together', () => {
  const play = (save: (on: Stage) => void): Stage => {
    const on = led();
    for (const command of ['a', 'b', 'c', 'd']) {
      on.propose('n1', command);
      on.run(2);
    }
    save(on);
    // The snapshot is durable, and the machine crashes before anything else happens.
    expect(on.world.apply({ move: 'crash', node: 'n2', between: 'ledger' })).toBe(true);
    restart(on, 'n2');
    on.run(10);
    return on;
  };

  it('a slow program goes on where its state ends', () => {
    const on = play(({ world }) => void world.apply({ move: 'snapshot', node: 'n2', behind: 2 }));
    expectLog(on, nodes, ['a', 'b', 'c', 'd']);
  });

  it('or else it misses commands', () => {
    const on = play(({ world }) =>
      world.node('n2').save({ slot: 4, index: 4, state: { slot: 2, index: 2 } }, true),
    );
    expect(on.world.journal.violations).toMatchObject([{ type: 'execution' }]);
  });
});

describe('a node that returns with an empty disk', () => {
  /** a is chosen by n1 and n3. Then n3 loses its disk, and n2 has heard of nothing. */
  const play = (protocol: Partial<LogProtocol> = {}): Stage => {
    const on = led(protocol);
    on.cut.add('n1>n2').add('n3>n2');
    on.propose('n1', 'a');
    on.run(2);
    expect(on.answer('a')).toBe('executed');
    crash(on, 'n3');
    on.world.apply({ move: 'empty', node: 'n3' });
    restart(on, 'n3');
    crash(on, 'n1');
    on.cut.clear();
    on.run(60);
    on.world.apply({ move: 'propose', node: 'n2', commands: ['b'] });
    on.run(10);
    return on;
  };

  it('does not help to choose', () => {
    const on = play();
    expectLog(on, ['n1'], ['a']);
    restart(on, 'n1');
    on.run(60);
    on.propose('n2', 'c');
    on.run(10);
    expectLog(on, ['n1', 'n2'], ['a', 'b', 'c']);
  });

  it('or else two commands are chosen in one slot', () => {
    const { violations } = play({ asksToTakePartInLog: () => false }).world.journal;
    expect(violations.map(({ type }) => type)).toContain('agreement');
  });
});
