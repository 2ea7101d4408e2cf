import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { randomNumbers } from '@synod/spec/internal';
import {
  acceptors,
  bank,
  buffer,
  decisions,
  type Event,
  files,
  forum,
  gossip,
  ids,
  leases,
  lossy,
  multiPaxos,
  oplog,
  paxos,
  queue,
  type Random,
  store,
  versions,
} from './event-streams.js';
import { openBufferedFile } from './large-inputs.js';

/** A kind of trace that can have any length. */
export interface Workload {
  readonly description: string;
  /** A module in ../../specs. Without one, the header selects a kit. */
  readonly module?: string;
  readonly constants?: (events: number) => string;
  readonly property?: string;
  readonly header?: object;
  readonly events: (below: Random) => Iterable<Event>;
  /** If given, these replace the parameters of the last event. */
  readonly lastParams?: object;
  /** If given, this replaces the last event. */
  readonly lastEvent?: Event;
}

const storeOf = (keys: number): Workload => ({
  description: 'puts and gets in a map',
  module: 'Store',
  constants: () => `Size = ${keys}`,
  events: (below) => store(below, keys),
});

const longPaxos: Workload = {
  description: 'Paxos.tla, ten messages per ballot',
  module: 'LongPaxos',
  constants: (events) => `Value = {v1, v2} Acceptor = {a1, a2, a3, a4, a5} None = None
      Quorum <- Majorities Ballot <- Ballots MaxBallot = ${Math.ceil(events / 10)}`,
  header: { spec: 'Paxos' },
  events: paxos,
};

type Name =
  | 'bank'
  | 'store100'
  | 'store10000'
  | 'leases'
  | 'queue'
  | 'oplog'
  | 'files'
  | 'paxos'
  | 'decisions'
  | 'hidden'
  | 'reliable'
  | 'lost'
  | 'clocks'
  | 'forum'
  | 'versions'
  | 'ids'
  | 'slots';

export const workloads: Readonly<Record<Name, Workload>> = {
  bank: {
    description: 'four integers',
    module: 'Bank',
    constants: () => 'Account = {a, b, c}',
    events: bank,
  },
  store100: storeOf(100),
  store10000: storeOf(10_000),
  leases: { description: 'a map of 1,000 changing keys', module: 'Leases', events: leases },
  queue: { description: 'a backlog of 1,000 jobs', module: 'Queue', events: queue },
  oplog: { description: 'three growing sequences', module: 'Oplog', events: oplog },
  files: { description: 'a growing set', module: 'Files', events: files },
  paxos: longPaxos,
  decisions: { ...longPaxos, description: 'the same, with `chosen` logged at each vote', events: decisions },
  hidden: {
    description: 'a buffer with hidden flushes',
    module: 'Buffer',
    header: { hidden: ['Flush'] },
    events: buffer,
  },
  reliable: { description: 'messages that all arrive', module: 'Lossy', events: (below) => lossy(below, 0) },
  lost: {
    description: '1% of messages lost, by a hidden step',
    module: 'Lossy',
    header: { hidden: ['Drop'] },
    events: (below) => lossy(below, 1),
  },
  clocks: {
    description: 'four processes with vector clocks',
    module: 'Gossip',
    header: { order: 'clock' },
    events: gossip,
  },
  forum: { description: 'a unique column and a foreign key', module: 'Forum', events: forum },
  versions: {
    description: 'a property for each of 1,000 keys',
    module: 'Versions',
    property: 'StaysWritten',
    events: versions,
  },
  ids: { description: 'the largest element of a growing set', module: 'Ids', events: ids },
  slots: {
    description: 'ObservedPaxos, five events per slot, an election per 100 slots',
    header: { spec: 'ObservedPaxos', constants: { Acceptor: acceptors } },
    events: multiPaxos,
  },
};

/** The last transfer exceeds the money in the bank. */
export const overdrawnBank: Workload = {
  ...workloads.bank,
  description: 'a bad last line',
  lastParams: { amount: 4e6 },
};

export const lostAndWrong: Workload = {
  ...workloads.lost,
  description: 'the same, with a bad last line',
  lastParams: { n: 0 },
};

/** The options of `synod validate` that select a module in ../../specs. */
export function moduleOptions(module: string): readonly string[] {
  const bench = resolve(import.meta.dirname, '../..');
  return ['--spec', join(bench, 'specs', `${module}.tla`), '--library', resolve(bench, '../../../specs')];
}

/** Writes the cfg file for a trace of this length, and returns the options that select the model. */
export function writeModel(
  cfg: string,
  { module, constants, property }: Workload,
  events: number,
): readonly string[] {
  if (module === undefined) return [];
  const assignments = constants === undefined ? '' : `CONSTANTS ${constants(events)}\n`;
  writeFileSync(
    cfg,
    `${assignments}INIT Init NEXT Next INVARIANT TypeOK\n${property === undefined ? '' : `PROPERTY ${property}\n`}`,
  );
  return [...moduleOptions(module), '--cfg', cfg];
}

function asLast(event: Event, { lastEvent, lastParams }: Workload): Event {
  if (lastParams === undefined) return lastEvent ?? event;
  return { ...event, params: { ...event.params, ...lastParams } };
}

/** Writes the same trace on every call. */
export function writeTrace(file: string, workload: Workload, events: number): void {
  const random = randomNumbers(1);
  const out = openBufferedFile(file);
  out.write(`${JSON.stringify({ trace: 1, spec: workload.module, ...workload.header })}\n`);
  let left = events;
  for (const event of workload.events((limit) => Math.floor(random() * limit))) {
    if (left-- === 0) break;
    out.write(`${JSON.stringify(left > 0 ? event : asLast(event, workload))}\n`);
  }
  out.close();
}
