import type { AcceptorState, Action, Effect, Input, LedgerRecord, NodeState, Role, Step } from '@synod/roles';
import { describe, expect, it } from 'vitest';
import {
  type Protocol,
  productionProtocol,
  type Run,
  readSchedule,
  replay,
  scheduleText,
  shrinkSchedule,
  type Violation,
} from '../src/index.js';
import { run } from './support.js';

/** The production protocol with a seeded bug in a role. */
function withBug(change: (role: Role<NodeState>, id: string) => Partial<Role<NodeState>>): Protocol {
  return {
    ...productionProtocol,
    node(id, cluster) {
      const role = productionProtocol.node(id, cluster);
      return { ...role, ...change(role, id) };
    },
  };
}

/** The acceptor votes in a ballot below its promise. */
function voteBelowPromise(
  id: string,
  role: Role<NodeState>,
  state: NodeState,
  input: Input,
): Step<NodeState> {
  const { acceptor } = state;
  const below =
    input.type === 'message' && input.message.type === '2a' && input.message.bal < (acceptor?.maxBal ?? -1);
  if (!below || acceptor === undefined || input.message.type !== '2a') return role.step(state, input);
  const { bal, val } = input.message;
  const voted: AcceptorState = { maxBal: bal, maxVBal: bal, maxVal: val };
  const record: LedgerRecord = { type: 'vote', bal, val };
  const message = { type: '2b', acc: id, bal, val } as const;
  const action: Action = { action: 'Phase2b', params: { a: id }, sent: message };
  const effects: readonly Effect[] = [
    { type: 'persist', record },
    { type: 'action', ...action },
    { type: 'send', to: input.from, message },
  ];
  return { state: { ...state, acceptor: voted }, effects };
}

const mutants: readonly {
  name: string;
  expectedViolation: Violation['type'];
  moves: number;
  protocol: Protocol;
}[] = [
  {
    name: 'a promise that is forgotten on restart',
    expectedViolation: 'durability',
    moves: 6,
    protocol: withBug((role) => ({
      restore: (state, record) => (record.type === 'promise' ? state : role.restore(state, record)),
    })),
  },
  {
    name: 'a vote below a promise',
    expectedViolation: 'refinement',
    moves: 17,
    protocol: withBug((role, id) => ({ step: (state, input) => voteBelowPromise(id, role, state, input) })),
  },
  {
    name: 'a response that is sent before its record is durable',
    expectedViolation: 'durability',
    moves: 5,
    protocol: {
      ...productionProtocol,
      effectQueue: (append) => {
        const queue = productionProtocol.effectQueue(append);
        return { ...queue, release: () => queue.release(Infinity) };
      },
    },
  },
  {
    name: 'a learner that treats one vote as a quorum',
    expectedViolation: 'refinement',
    moves: 11,
    protocol: withBug((role) => ({
      step(state, input) {
        if (input.type !== 'message' || input.message.type !== '2b') return role.step(state, input);
        const { bal, val } = input.message;
        return role.step(state, { ...input, message: { type: 'chosen', bal, val } });
      },
    })),
  },
];

describe.each(mutants)('$name', ({ protocol, expectedViolation, moves }) => {
  const fails = ({ violations }: Run): boolean => violations.some(({ type }) => type === expectedViolation);
  const failing = (): Run => {
    for (let seed = 0; seed < 500; seed += 1) {
      const candidate = run(seed, { protocol });
      if (fails(candidate)) return candidate;
    }
    throw new Error('the bug was not detected in 500 seeds');
  };

  it(`is detected, and shrinks to a 1-minimal run of at most ${moves} moves`, () => {
    const shrunk = shrinkSchedule(failing(), fails, { protocol });
    const { cluster, moves: remaining } = shrunk.schedule;
    expect(remaining.length).toBeLessThanOrEqual(moves);
    expect(fails(shrunk.run)).toBe(true);
    for (const i of remaining.keys()) {
      expect(fails(replay({ cluster, moves: remaining.toSpliced(i, 1) }, { protocol }))).toBe(false);
    }
    expect(remaining.some((move) => 'chance' in move || 'kept' in move)).toBe(false);
    expect(shrinkSchedule(failing(), fails, { protocol })).toEqual(shrunk);
  });

  it('reproduces from a saved schedule', () => {
    const { schedule, run: first } = shrinkSchedule(failing(), fails, { protocol });
    const read = readSchedule(scheduleText(schedule));
    expect(read).toEqual(schedule);
    expect(replay(read, { protocol })).toEqual(first);
    expect(replay(read).violations).toEqual([]);
  });

  it('is not shrunk if the replay limit is 0', () => {
    const failingRun = failing();
    expect(shrinkSchedule(failingRun, fails, { protocol, replays: 0 })).toEqual({
      schedule: failingRun.schedule,
      run: failingRun,
      replays: 0,
    });
  });
});
