import { replaceSteps } from '@synod/roles/internal';
import { describe, expect, it } from 'vitest';
import { type LogProtocol, productionLogProtocol } from '../../src/index.js';
import { createScenario, expectLog, nodes, type Scenario } from './scenario.js';

// Disk failures that have broken real systems. Where a safeguard in the host prevents the failure, the scenario also
// runs without the safeguard, to show that it is needed.

/** A cluster led by n1, which has the shortest election timeout. */
function withLeader(protocol: Partial<LogProtocol> = {}, limits = {}): Scenario {
  const scenario = createScenario({ protocol: { ...productionLogProtocol, ...protocol }, limits });
  scenario.run(20);
  expect(scenario.leader()).toBe('n1');
  return scenario;
}

const crash = (scenario: Scenario, node: string, kept = 0): void => {
  expect(scenario.world.apply({ move: 'crash', node, ...(kept === 0 ? {} : { kept }) })).toBe(true);
};
const restart = (scenario: Scenario, node: string): void => {
  expect(scenario.world.apply({ move: 'restart', node })).toBe(true);
};

describe("the leader's disk hangs", () => {
  it("the followers' votes are sufficient", () => {
    const scenario = withLeader();
    scenario.hanging.add('n1');
    scenario.propose('n1', 'a');
    scenario.run(2);
    expect(scenario.outcome('a')).toBe('executed');
    crash(scenario, 'n1');
    restart(scenario, 'n1');
    scenario.hanging.clear();
    scenario.run(30);
    expectLog(scenario, nodes, ['a']);
  });

  it('its own vote does not count, and it steps down when its backlog is too large', () => {
    const scenario = withLeader({}, { behindBytes: 100 });
    scenario.hanging.add('n1');
    crash(scenario, 'n3');
    scenario.propose('n1', 'a');
    scenario.run(2);
    expect(scenario.outcome('a')).toBeUndefined();
    restart(scenario, 'n3');
    for (let i = 0; i < 20; i += 1) {
      scenario.propose('n2', `b${i}`);
      scenario.run(10);
    }
    expect(['n2', 'n3']).toContain(scenario.leader());
    scenario.propose('n2', 'c');
    scenario.run(3);
    expect(scenario.outcome('c')).toBe('executed');
    expectLog(scenario, ['n2', 'n3'], scenario.world.journal.log);
  });
});

it('a node whose disk is full or failing does not disrupt elections', () => {
  const scenario = createScenario();
  scenario.failing.add('n1');
  scenario.run(120);
  expect(['n2', 'n3']).toContain(scenario.leader());
  // n1 could not persist its ballot, so it never sent it. The other nodes have each promised exactly once.
  const promises = scenario.world.journal.events.filter(({ action }) => action === 'Phase1b');
  const otherNodes = promises.filter(({ process }) => process !== 'n1').map(({ process }) => process);
  expect(otherNodes.toSorted()).toEqual(['n2', 'n3']);
  scenario.propose('n2', 'a');
  scenario.run(3);
  expectLog(scenario, ['n2', 'n3'], ['a']);
});

describe('retrying a failed sync', () => {
  const play = (steps: LogProtocol['replaceSteps']): Scenario => {
    const scenario = withLeader({ replaceSteps: steps });
    scenario.blocked.add('n1>n3').add('n2>n3');
    scenario.failing.add('n2');
    scenario.propose('n1', 'a');
    scenario.run(1);
    scenario.failing.clear();
    restart(scenario, 'n2');
    // n2 can still read its vote, and the next sync succeeds. Then the machine crashes.
    scenario.run(8);
    expect(scenario.outcome('a')).toBe('executed');
    crash(scenario, 'n2');
    restart(scenario, 'n2');
    scenario.blocked.clear();
    scenario.run(10);
    return scenario;
  };

  it('is safe if the node rewrites its WAL on restart', () => expectLog(play(replaceSteps), nodes, ['a']));

  it('loses a vote that others rely on if the node does not rewrite its WAL', () => {
    expect(play([]).world.journal.violations).toMatchObject([{ type: 'durability' }]);
  });
});

describe('distinguishing a torn tail from corruption', () => {
  /** n2 has voted for a, which is chosen. Its vote for b is not synced yet. */
  const withUnsyncedVote = (protocol: Partial<LogProtocol> = {}): Scenario => {
    const scenario = withLeader(protocol);
    scenario.propose('n1', 'a');
    scenario.run(2);
    scenario.hanging.add('n2');
    scenario.propose('n1', 'b');
    scenario.run(1);
    return scenario;
  };

  it('a node restarts wherever its last write was torn', () => {
    const { durable, length } = withUnsyncedVote().world.node('n2').disk;
    expect(length - durable).toBeGreaterThan(20);
    for (let kept = 0; kept <= length - durable; kept += 3) {
      const scenario = withUnsyncedVote();
      crash(scenario, 'n2', kept);
      restart(scenario, 'n2');
      scenario.hanging.clear();
      scenario.run(10);
      expectLog(scenario, nodes, ['a', 'b']);
    }
  });

  /** Flips a bit in n2's synced data. */
  const corrupted = (i: number, protocol: Partial<LogProtocol> = {}): Scenario => {
    const scenario = withUnsyncedVote(protocol);
    crash(scenario, 'n2');
    const { disk } = scenario.world.node('n2');
    const bytes = disk.read();
    bytes[i] = (bytes[i] ?? 0) ^ 1;
    disk.replace(bytes, replaceSteps);
    restart(scenario, 'n2');
    return scenario;
  };

  it('a node refuses to start on a corrupt WAL, wherever the corruption is', () => {
    const { durable } = withUnsyncedVote().world.node('n2').disk;
    for (let i = 0; i < durable; i += 3) {
      const { violations } = corrupted(i).world.journal;
      expect([i, violations]).toEqual([
        i,
        [expect.objectContaining({ message: 'n2 failed: its write-ahead log is corrupt.' })],
      ]);
    }
  });

  it('treating corruption as a torn tail loses promises', () => {
    const readRecords: LogProtocol['readRecords'] = (bytes) => ({
      ...productionLogProtocol.readRecords(bytes),
      rest: 'torn',
    });
    expect(corrupted(0, { readRecords }).world.journal.violations).toMatchObject([{ type: 'durability' }]);
  });
});

describe('saving a snapshot together with its log position', () => {
  const play = (save: (scenario: Scenario) => void): Scenario => {
    const scenario = withLeader();
    for (const command of ['a', 'b', 'c', 'd']) {
      scenario.propose('n1', command);
      scenario.run(2);
    }
    save(scenario);
    // The machine crashes immediately after the snapshot becomes durable.
    expect(scenario.world.apply({ move: 'crash', node: 'n2', between: 'ledger' })).toBe(true);
    restart(scenario, 'n2');
    scenario.run(10);
    return scenario;
  };

  it('a lagging state machine resumes at the position of its snapshot', () => {
    const scenario = play(({ world }) => void world.apply({ move: 'snapshot', node: 'n2', behind: 2 }));
    expectLog(scenario, nodes, ['a', 'b', 'c', 'd']);
  });

  it('a snapshot with the wrong position skips commands', () => {
    const scenario = play(({ world }) =>
      world.node('n2').save({ slot: 4, index: 4, state: { slot: 2, index: 2 } }, true),
    );
    expect(scenario.world.journal.violations).toMatchObject([{ type: 'execution' }]);
  });
});

describe('a node that returns with an empty disk', () => {
  /** n1 and n3 choose a, and n2 receives nothing. Then n3 loses its disk. */
  const play = (protocol: Partial<LogProtocol> = {}): Scenario => {
    const scenario = withLeader(protocol);
    scenario.blocked.add('n1>n2').add('n3>n2');
    scenario.propose('n1', 'a');
    scenario.run(2);
    expect(scenario.outcome('a')).toBe('executed');
    crash(scenario, 'n3');
    scenario.world.apply({ move: 'empty', node: 'n3' });
    restart(scenario, 'n3');
    crash(scenario, 'n1');
    scenario.blocked.clear();
    scenario.run(60);
    scenario.world.apply({ move: 'propose', node: 'n2', commands: ['b'] });
    scenario.run(10);
    return scenario;
  };

  it('does not vote', () => {
    const scenario = play();
    expectLog(scenario, ['n1'], ['a']);
    restart(scenario, 'n1');
    scenario.run(60);
    scenario.propose('n2', 'c');
    scenario.run(10);
    expectLog(scenario, ['n1', 'n2'], ['a', 'b', 'c']);
  });

  it('violates agreement if it does vote', () => {
    const { violations } = play({ requiresLogVoter: () => false }).world.journal;
    expect(violations.map(({ type }) => type)).toContain('agreement');
  });
});
