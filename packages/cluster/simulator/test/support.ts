import { headerConstants, modelSpace, readTrace, validateTrace } from '@synod/conformance/internal';
import { Paxos } from '@synod/paxos';
import { type Cluster, clusterOf } from '@synod/roles';
import { instantiate } from '@synod/spec';
import { interval, modelValue } from '@synod/tla';
import type { Run, SimulatedEvent } from '../src/index.js';
import { allFaults, type SimulateOptions, simulate, traceOf } from '../src/index.js';

const three = ['a1', 'a2', 'a3'];
const five = [...three, 'a4', 'a5'];

/** Clusters that cover each quorum system, each learning mode, and both co-located and separate roles. */
export const shapes: Readonly<Record<string, Cluster>> = {
  'three nodes, co-located roles': clusterOf(three),
  'three acceptors, separate roles': clusterOf(three, {
    proposers: ['p0', 'p1'],
    learners: ['p0', 'p1', 'l1'],
  }),
  'five acceptors, one distinguished learner': clusterOf(five, {
    proposers: ['p0', 'p1'],
    learners: ['p0', 'p1', 'l1'],
    learning: { type: 'distinguished', learner: 'l1' },
  }),
  'weighted quorums, a set of learners': clusterOf(three, {
    quorums: { type: 'weighted', weights: { a1: 2, a2: 1, a3: 1 } },
    learning: { type: 'set', learners: ['a1', 'a3'] },
  }),
  'grid quorums': clusterOf(['a1', 'a2', 'a3', 'a4'], {
    proposers: ['a1', 'a2'],
    learners: ['a1', 'a2'],
    quorums: {
      type: 'grid',
      rows: [
        ['a1', 'a2'],
        ['a3', 'a4'],
      ],
    },
  }),
  'explicit quorums': clusterOf(three, {
    quorums: {
      type: 'explicit',
      quorums: [
        ['a1', 'a2'],
        ['a1', 'a3'],
        ['a2', 'a3', 'a1'],
      ],
    },
  }),
  'two ballots': clusterOf(three, { proposers: ['p0', 'p1'], learners: ['p0', 'p1'], lastBallot: 1 }),
};

export function run(seed: number, options: Partial<SimulateOptions> = {}): Run {
  return simulate(seed, {
    cluster: clusterOf(three),
    values: ['v1', 'v2', 'v3'],
    faults: allFaults,
    ...options,
  });
}

/** Whether Paxos.tla allows the trace of a run. */
export async function conforms(run: Run, order: 'total' | 'clock' = 'total'): Promise<boolean> {
  const lines = traceOf({ header: run.header, events: events(run, order) }, { order });
  const trace = await readTrace({ chunks: [`${lines.join('\n')}\n`], file: 'run' });
  const ballots = run.events.map(({ params }) => Number(params?.['b'] ?? 0));
  const system = instantiate(Paxos, {
    ...headerConstants(trace, ['Acceptor', 'Value', 'Quorum']),
    None: modelValue('None'),
    Ballot: interval(0, Math.max(0, ...ballots)),
  });
  return validateTrace(trace, modelSpace(system)).outcome.conforms;
}

/**
 * A learner's report is an event without an action. It may be placed at any point of a trace, which makes validation
 * slow. This merges each report into the preceding step in a total order, and drops the reports in vector clock order.
 */
function events({ events }: Run, order: 'total' | 'clock'): Run['events'] {
  if (order === 'clock') return events.filter(({ action }) => action !== undefined);
  const merged: SimulatedEvent[] = [];
  for (const { process: _, seq: __, ...event } of events as readonly MergedEvent[]) {
    const previous = merged.at(-1);
    if (event.action !== undefined || previous === undefined) merged.push(event as SimulatedEvent);
    else
      merged[merged.length - 1] = {
        ...previous,
        ...(event.derived === undefined ? {} : { derived: event.derived }),
      };
  }
  return merged;
}

type MergedEvent = Omit<SimulatedEvent, 'process' | 'seq'> & {
  readonly process?: string;
  readonly seq?: number;
};
