// The host of exercise 8.6: a network and disks for the learner's proposers, acceptors and learners.
import { Rejection } from '../exercise.js';
import { type AcceptorState, callStep, type Effect, isEffectList } from './acceptor.js';
import type { Message } from './plain.js';
import { frozen, type Program, show } from './program.js';
import { acceptorNames, RunLog } from './run-log.js';
import type { Pick, World } from './simulation.js';

const acceptors = acceptorNames(3);
/** Each is a learner too. */
const proposers: readonly string[] = ['p0', 'p1'];

/** As the moves of the production simulator. `crashAfter` is the number of effects that finish before a crash. */
export type ClusterMove = { readonly crashAfter?: number | undefined } & (
  | { readonly move: 'propose' | 'timeout' | 'crash' | 'restart'; readonly node: string }
  | ({ readonly move: 'deliver' | 'lose' | 'duplicate' } & Route & {
        readonly type: string;
        readonly bal?: number;
      })
);

type Route = { readonly from: string; readonly to: string };
export type Packet = Route & { readonly message: Message };

/** What a node loses in a crash. */
export interface Memory {
  acceptor?: AcceptorState;
  proposer?: { readonly value: string; readonly ballot: number; readonly state: unknown };
  learner?: { readonly chosen?: unknown };
}

/** The cluster after a move. */
export interface ClusterFrame {
  readonly move: ClusterMove;
  readonly network: readonly Packet[];
  /** Every message so far. */
  readonly sent: readonly Packet[];
  /** The nodes that are up. */
  readonly memories: ReadonlyMap<string, Memory>;
}

const names: { readonly [type: string]: string } = {
  '1a': 'prepare',
  '1b': 'promise',
  '2a': 'propose',
  '2b': 'vote',
};

function messageText({ type, bal, val, mbal, mval }: Message): string {
  if (val !== undefined) return `"${names[type]} ${val} in ${bal}"`;
  return `"${names[type]} ${bal}${typeof mval === 'string' ? ` (${mval} in ${mbal})` : ''}"`;
}

const nameOf = ({ from, to, message: { type, bal } }: Packet): Route & { type: string; bal: number } => ({
  from,
  to,
  type,
  bal,
});

export class Cluster implements World<ClusterMove> {
  readonly log: RunLog = new RunLog(acceptors);
  /** One for each step of the log. */
  readonly frames: ClusterFrame[] = [];
  readonly #program: Program;
  readonly #disks = new Map([...acceptors, ...proposers].map((node) => [node, [] as unknown[]]));
  readonly #memories = new Map<string, Memory>();
  readonly #network: Packet[] = [];
  readonly #sent: Packet[] = [];

  constructor(program: Program) {
    this.#program = program;
    for (const node of this.#disks.keys()) this.#start(node);
  }

  randomMove(pick: Pick): ClusterMove {
    const packet = pick(this.#network);
    const crashAfter = pick([0, 1, ...Array<undefined>(30)]);
    const move = pick([
      ...Array<'deliver'>(14).fill('deliver'),
      'lose',
      'duplicate',
      'duplicate',
      undefined,
      undefined,
      undefined,
    ] as const);
    if (packet !== undefined && move !== undefined) return { move, ...nameOf(packet), crashAfter };
    const node =
      pick(
        [...this.#disks.keys()].flatMap((name) => (this.#memories.has(name) ? name : [name, name, name])),
      ) ?? '';
    if (!this.#memories.has(node)) return { move: 'restart', node };
    return proposers.includes(node) && pick([true, true, false]) === true
      ? { move: 'propose', node, crashAfter }
      : { move: 'crash', node };
  }

  apply(move: ClusterMove): void {
    try {
      if ('node' in move) this.#control(move.move, move.node, move.crashAfter);
      else this.#transmit(move);
    } finally {
      const memories = new Map(Array.from(this.#memories, ([node, memory]) => [node, shown(memory)]));
      if (this.frames.length < this.log.steps.length)
        this.frames.push({ move, network: [...this.#network], sent: [...this.#sent], memories });
    }
  }

  /** With one acceptor down, the other nodes up and no loss, each proposer in turn must get to learn a value. */
  settle(): void {
    for (const node of this.#disks.keys()) this.apply({ move: node === 'a1' ? 'crash' : 'restart', node });
    const deliverable = (): Packet | undefined => this.#network.find(({ to }) => this.#memories.has(to));
    for (const node of proposers) {
      // It may have to overtake the other proposer, one ballot at a time.
      const attempts =
        2 +
        Math.max(
          0,
          ...this.#sent.filter(({ message }) => message.type === '1a').map(({ message }) => message.bal),
        );
      for (let attempt = 0; typeof this.#memories.get(node)?.learner?.chosen !== 'string'; attempt++) {
        if (attempt === attempts)
          throw new Rejection(
            `${node} learns no value, although it keeps trying, a quorum is up, and no more messages are lost.`,
          );
        this.apply({ move: 'propose', node });
        for (let next = deliverable(); next !== undefined; next = deliverable())
          this.apply({ move: 'deliver', ...nameOf(next) });
      }
    }
  }

  #start(node: string): void {
    const isAcceptor = acceptors.includes(node);
    const files = isAcceptor ? ['durable-acceptor.ts'] : ['next-ballot.ts', 'proposer.ts', 'learner.ts'];
    for (const file of files) this.#program.on(node, file).restart();
    const memory: Memory = isAcceptor
      ? {
          acceptor: Object(
            this.#program
              .on(node, 'durable-acceptor.ts')
              .call('recover', node, structuredClone(this.#disks.get(node))),
          ),
        }
      : { learner: Object(this.#program.on(node, 'learner.ts').call('start', acceptors)) };
    this.#memories.set(node, memory);
    const { maxVBal: ballot = -1, maxVal: value } = memory.acceptor ?? {};
    // A vote may have reached the disk but not the network. The next promise reports it.
    if (ballot >= 0) this.log.record('Accept', { node, ballot, value });
  }

  #control(move: string, node: string, crashAfter: number | undefined): void {
    const memory = this.#memories.get(node);
    if ((move === 'restart') !== (memory === undefined)) return;
    if (memory === undefined) {
      this.log.steps.push(`${node} restarts`);
      this.#start(node);
    } else if (move === 'crash') {
      this.log.steps.push(`${node} crashes`);
      this.#memories.delete(node);
    } else this.#startBallot(node, memory, crashAfter);
  }

  #startBallot(node: string, memory: Memory, crashAfter: number | undefined): void {
    const index = proposers.indexOf(node);
    const value = index === 0 ? 'A' : 'B';
    this.log.steps.push(memory.proposer ? `${node} times out` : `${node} gets ${value} from a client`);
    this.log.record('Request', { node, value });
    const effects = this.#program
      .on(node, 'next-ballot.ts')
      .call('nextBallot', index, proposers.length, structuredClone(this.#disks.get(node)));
    const sends = isEffectList(effects) ? effects.filter(({ type }) => type === 'send') : [];
    const ballot = sends[0]?.message.bal ?? Number.NaN;
    const call = `nextBallot(${index}, ${proposers.length}, ${show(this.#disks.get(node))}) starts ballot ${show(ballot)}`;
    if (!isEffectList(effects) || sends.length === 0 || sends.some(({ message }) => message.bal !== ballot))
      throw new Rejection(
        `nextBallot must return a list of effects that send one 1a message, but it returned ${show(effects)}.`,
      );
    if (typeof ballot !== 'number' || ballot < 0 || ballot % proposers.length !== index)
      throw new Rejection(`${call}, which ${node} does not own.`);
    const used =
      this.#sent.findLast(({ from, message }) => from === node && message.type === '2a')?.message.bal ?? -1;
    if (ballot <= used)
      throw new Rejection(
        `${call}, although ${node} has already proposed in ballot ${used}. Late promises could let it propose a second value in one ballot.`,
      );
    memory.proposer = {
      value,
      ballot,
      state: this.#program.on(node, 'proposer.ts').call('start', ballot, value, acceptors),
    };
    this.#perform(node, effects, ['1a'], crashAfter);
  }

  #transmit({ move, from, to, type, bal, crashAfter }: Extract<ClusterMove, Route>): void {
    const packet = this.#network.find(
      (other) =>
        other.from === from && other.to === to && other.message.type === type && other.message.bal === bal,
    );
    if (packet === undefined) return;
    const { message } = packet;
    const memory = this.#memories.get(to);
    if (move === 'duplicate') this.#network.push({ ...packet });
    else this.#network.splice(this.#network.indexOf(packet), 1);
    if (move !== 'deliver' || memory === undefined) {
      this.log.steps.push(
        `${messageText(message)} from ${from} to ${to} is ${move === 'duplicate' ? 'duplicated' : 'lost'}`,
      );
      return;
    }
    this.log.steps.push(`${to} receives ${messageText(message)} from ${from}`);
    if (memory.acceptor !== undefined) {
      const { state, effects } = callStep(this.#program.on(to, 'durable-acceptor.ts'), memory.acceptor, {
        ...message,
      });
      memory.acceptor = state as AcceptorState;
      this.#perform(to, effects, ['1b', '2b'], crashAfter);
    } else if (type === '2b') this.#learn(to, memory, message);
    else if (memory.proposer !== undefined) {
      const { state, effects } = callStep(this.#program.on(to, 'proposer.ts'), memory.proposer.state, {
        ...message,
      });
      memory.proposer = { ...memory.proposer, state };
      // The disk holds the records of `nextBallot`. Nothing reads those of the proposer.
      this.#perform(
        to,
        effects.filter((effect) => effect.type === 'send'),
        ['2a'],
        crashAfter,
      );
    }
  }

  #learn(node: string, memory: Memory, vote: Message): void {
    const before = memory.learner;
    memory.learner = Object(
      this.#program.on(node, 'learner.ts').call('step', frozen(before), frozen({ ...vote })),
    ) as object;
    const { chosen: value = null } = memory.learner;
    if (value === null || value === before?.chosen) return;
    this.log.add(`and learns ${typeof value === 'string' ? value : show(value)}`);
    this.log.record('Decide', { node, value });
  }

  #perform(
    node: string,
    effects: readonly Effect[],
    types: readonly string[],
    crashAfter: number | undefined,
  ): void {
    for (const { type, message, record } of effects.slice(0, crashAfter)) {
      if (type !== 'send') this.#disks.get(node)?.push(storable(record));
      else if (types.includes(message.type) && Number.isInteger(message.bal))
        this.#send(node, storable(message));
      else
        throw new Rejection(
          `${node} sent ${show(message)}, but it may send only ${types.join(' and ')} messages here.`,
        );
    }
    if (crashAfter === undefined) return;
    this.log.add(
      effects.length > crashAfter
        ? `but crashes after ${crashAfter} of ${effects.length} effects`
        : 'then crashes',
    );
    this.#memories.delete(node);
  }

  #send(node: string, message: Message): void {
    const { type, bal: ballot, val: value, mbal = -1, mval } = message;
    const reported = mbal < 0 ? null : { ballot: mbal, value: mval };
    if (type === '1b') this.log.record('Promise', { node, ballot, reported });
    else if (type !== '1a') this.log.record(type === '2a' ? 'Propose' : 'Accept', { node, ballot, value });
    this.log.add(`sends ${messageText(message)}`);
    const owner = proposers.filter((_, index) => index === ballot % proposers.length);
    const packets = ({ '1b': owner, '2b': proposers }[type] ?? acceptors).map((to) => ({
      from: node,
      to,
      message,
    }));
    this.#network.push(...packets);
    this.#sent.push(...packets.slice(0, 1));
  }
}

/** The learner's own fields are left out, because a worker may not be able to send them. */
const shown = ({ acceptor, proposer, learner }: Memory): Memory => ({
  ...(acceptor && { acceptor: { maxBal: acceptor.maxBal, maxVBal: -1, maxVal: null } }),
  ...(proposer && { proposer: { ...proposer, state: undefined } }),
  ...(typeof learner?.chosen === 'string' && { learner: { chosen: learner.chosen } }),
});

function storable<T>(value: T): T {
  try {
    return structuredClone(value);
  } catch {
    throw new Rejection(`A record or a message must be plain data, but this is not: ${show(value)}`);
  }
}
