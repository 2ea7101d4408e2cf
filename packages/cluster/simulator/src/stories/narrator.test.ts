import { clusterOf } from '@synod/roles';
import { describe, expect, it } from 'vitest';
import type { Move } from '../paxos/run.js';
import { productionProtocol } from '../simulation/protocols.js';
import { narrateSchedule } from './narrator.js';

const cluster = clusterOf(['a1', 'a2', 'a3']);
const sync = (node: string): Move => ({ move: 'sync', node });
const deliver = (from: string, to: string, type: string, bal?: number): Move => ({
  move: 'deliver',
  from,
  to,
  type,
  ...(bal === undefined ? {} : { bal }),
});
const started: readonly Move[] = [{ move: 'propose', node: 'a1', value: 'A' }, sync('a1')];

/** Narrates the moves, and returns the sentences without the introduction and the conclusion. */
function narrate(moves: readonly Move[], options = {}): readonly string[] {
  const lines = narrateSchedule({ cluster, moves }, { width: 500, ...options }).split('\n');
  return lines.filter((line) => line.startsWith('  - ')).map((line) => line.slice(4));
}

describe('narrateSchedule', () => {
  it('starts with the cluster and ends with what was learned', () => {
    const text = narrateSchedule({ cluster, moves: started, seed: 7 });
    expect(text).toBe(
      [
        'Cluster "synod": acceptors a1, a2 and a3 (quorums: majority); proposers a1, a2 and a3 (the first',
        'owns ballots 0, 3, 6 and so on); learners a1, a2 and a3. Generated from seed 7.',
        '',
        '  - a1 receives a client request for A and starts ballot 0.',
        '',
        'No node learned a chosen value.',
        '',
      ].join('\n'),
    );
  });

  it('reports an unsynced write, and its effect after the sync', () => {
    expect(
      narrate([...started, deliver('a1', 'a2', '1a', 0), { move: 'propose', node: 'a3', value: 'B' }]),
    ).toEqual([
      'a1 receives a client request for A and starts ballot 0.',
      'a2 appends to its WAL (a promise for ballot 0), and holds its messages until the sync completes.',
      'a3 appends to its WAL (the start of ballot 2), and holds its messages until the sync completes.',
    ]);
    const twice: readonly Move[] = [{ move: 'duplicate', from: 'a1', to: 'a2', type: '1a', bal: 0 }];
    const moves = [...started, ...twice, deliver('a1', 'a2', '1a', 0), deliver('a1', 'a2', '1a', 0)];
    expect(narrate([...moves, deliver('a1', 'a3', '1a', 0), sync('a3'), sync('a2')]).slice(1)).toEqual([
      'a2 will receive the 1a for ballot 0 from a1 twice.',
      'a2 appends to its WAL (a promise for ballot 0), and holds its messages until the sync completes.',
      'a3 promises ballot 0 (no previous vote).',
      'After the sync, a2 promises ballot 0 (no previous vote).',
      'After the sync, a2 promises ballot 0 again (no previous vote).',
    ]);
  });

  it('reports what a crash loses and what a restart recovers', () => {
    const promised = [...started, deliver('a1', 'a2', '1a', 0)];
    const restart: Move = { move: 'restart', node: 'a2' };
    expect(narrate([...promised, { move: 'crash', node: 'a2' }, restart]).slice(2)).toEqual([
      'a2 crashes before a sync, losing a promise for ballot 0.',
      'a2 restarts and recovers no records from its WAL.',
    ]);
    expect(narrate([...promised, { move: 'crash', node: 'a2', between: 'trace' }, restart]).slice(2)).toEqual(
      [
        'a2 crashes after writing the trace, but before sending any message.',
        'a2 restarts and recovers a promise for ballot 0 from its WAL.',
      ],
    );
    expect(narrate([...promised, { move: 'crash', node: 'a2', kept: 3 }, restart]).slice(2)).toEqual([
      'a2 crashes during a write: 3 of the unsynced bytes reached the disk.',
      'a2 restarts and recovers no records from its WAL.',
    ]);
  });

  it('merges consecutive sentences only if they are alike', () => {
    const lose = (to: string): Move => ({ move: 'lose', from: 'a1', to, type: '1a', bal: 0 });
    expect(narrate([...started, lose('a2'), lose('a3')]).at(-1)).toBe(
      'a2 and a3 never receive the 1a for ballot 0 from a1: the messages are lost.',
    );
    const moves = [
      ...started,
      deliver('a1', 'a1', '1a', 0),
      sync('a1'),
      lose('a2'),
      deliver('a1', 'a1', '1b', 0),
    ];
    expect(narrate(moves).slice(1)).toEqual([
      'a1 promises ballot 0 (no previous vote).',
      'a2 never receives the 1a for ballot 0 from a1: the message is lost.',
      'a1 receives its own promise: no quorum yet.',
    ]);
  });

  it('skips disabled moves', () => {
    expect(narrate([deliver('a1', 'a2', '1a', 0), sync('a1'), { move: 'restart', node: 'a1' }])).toEqual([]);
  });

  it('shows WAL records as ledger entries in the terminology of "The Part-Time Parliament"', () => {
    const moves = [...started, deliver('a1', 'a2', '1a', 0), sync('a2')];
    expect(narrate(moves, { words: 'parliament' })).toEqual([
      'a1 wants to pass "A", and calls an election: NextBallot(0). Ledger entry: I called ballot 0.',
      'a2 answers NextBallot(0) with LastVote: none. Ledger entry: I will not vote below ballot 0.',
    ]);
  });

  it('reports a violation where it occurs', () => {
    const skipsSync = {
      ...productionProtocol,
      effectQueue: ((append) => {
        const queue = productionProtocol.effectQueue(append);
        // The seeded bug: effects do not wait for the sync.
        return {
          push: (of, effects) => queue.push(of, effects),
          release: () => queue.release(Infinity),
          size: 0,
        };
      }) as typeof productionProtocol.effectQueue,
    };
    const moves: readonly Move[] = [
      ...started,
      deliver('a1', 'a2', '1a', 0),
      { move: 'crash', node: 'a2' },
      { move: 'restart', node: 'a2' },
    ];
    const text = narrateSchedule({ cluster, moves }, { protocol: skipsSync, width: 500 });
    expect(text).toMatch(/recovers no records from its WAL\.\n {2}- Violation \(durability\): a2/u);
    expect(text).toMatch(/Violations: \d+\.\n$/u);
  });
});
