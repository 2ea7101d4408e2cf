import type { LogInput, openReplica } from '@synod/replica';
import type { NodeId } from '@synod/roles';
import {
  applyInputs,
  cloneMember,
  type Leader,
  type LogModel,
  type Member,
  observe,
  performAction,
  received,
  sentMessages,
  startWorld,
  type World,
} from '../src/adapters/log.js';
import type { MultiPaxosState } from '../src/adapters/log-state.js';

/** The variables of Reads.tla. */
export type ReadState = MultiPaxosState & {
  readonly run: { readonly '#map': readonly (readonly [ballot: number, slots: number])[] };
  readonly read: {
    readonly call: 'new' | 'begun' | 'answered';
    readonly bal: number;
    readonly yes: { readonly '#set': readonly NodeId[] };
    readonly ran: number | 'None';
    readonly seen: number;
  };
};

/** An `Adapter` of `@synod/conformance` for model-based testing of linearizable reads. */
export interface ReadAdapter {
  reset(): void;
  step(action: string, params: unknown): boolean;
  observe(): ReadState;
}

/**
 * The model's single read: the client's state, and the acceptors that have confirmed the ballot. If there is a leader
 * when the read starts, it also sends a heartbeat, and the acceptors' responses are held for later delivery.
 */
interface Read {
  readonly call: ReadState['read']['call'];
  readonly bal: number;
  /** The most slots that any leader had executed when the read started; after it completes, its result. */
  readonly seen: number;
  /** The number of commands that the leader had executed when it read its state. */
  readonly ran?: number;
  readonly heartbeat?: LogInput;
  readonly responses: ReadonlyMap<NodeId, LogInput | undefined>;
}

interface ReadWorld extends World {
  read: Read;
}

/** The number of slots that each ballot's leader has executed. */
const executedSlots = ({ leaders }: World): readonly number[] =>
  leaders.map(({ member }) => member.replica.status.slot);

const readId = 1000;

/**
 * Drives `@synod/replica` through the steps of a bounded model of Reads.tla. The adapter delivers the read and the
 * acceptors' responses at the model's steps, and the leader decides whether to respond.
 */
export function readAdapter(model: LogModel, open: typeof openReplica): ReadAdapter {
  let world = start();
  function start(): ReadWorld {
    const read = { call: 'new', bal: 0, seen: 0, responses: new Map() } as const;
    return { ...startWorld(model, open), read };
  }
  return {
    reset() {
      world = start();
    },
    step(action, params) {
      const [parameter] = Object.values(params as object) as (string | number)[];
      if (action === 'Execute') return execute(world, Number(parameter));
      if (action === 'Ask') return startRead(world, Number(parameter));
      if (action === 'Confirm') return confirm(world, String(parameter));
      if (action === 'Look') return readState(world);
      if (action === 'Answer') return completeRead(world);
      return performAction(world, action, params);
    },
    observe() {
      const { call, bal, seen, ran = 'None', responses } = world.read;
      return {
        ...observe(world),
        run: { '#map': executedSlots(world).map((slots, ballot) => [ballot, slots] as const) },
        read: { call, bal, seen, ran, yes: { '#set': [...responses.keys()] } },
      };
    },
  };
}

/** Delivers a ballot's promises to its leader, and queues any re-proposals. Returns the leader if phase 1 completes. */
function completePhase1({ leaders, network }: World, bal: number): Leader | undefined {
  const leader = leaders[bal];
  if (leader === undefined) return undefined;
  const promises = [...network.values()].filter(
    ({ message }) => message.type === '1b' && message.bal === bal,
  );
  const effects = applyInputs(
    leader.member,
    promises.map(({ from, message }) => received(from, message)),
  );
  leader.outbox = [
    ...leader.outbox,
    ...sentMessages(leader.member, effects).filter(({ message }) => message.type === '2a'),
  ];
  return leader.member.replica.status.role === 'leading' ? leader : undefined;
}

/** The leader receives votes, or fetches what an earlier leader has executed. */
function execute(world: ReadWorld, bal: number): boolean {
  const leader = completePhase1(world, bal);
  if (leader === undefined) return false;
  const votes = [...world.network.values()].filter(
    ({ message }) => message.type === '2b' && message.bal === bal,
  );
  const earlier = world.leaders
    .slice(0, bal)
    .flatMap(({ member }) => fetchChosen(member, leader.member.replica.status.slot));
  for (const inputs of [votes.map(({ from, message }) => received(from, message)), earlier]) {
    const member = cloneMember(leader.member);
    if (!applyInputs(member, inputs).some(({ type }) => type === 'execute')) continue;
    leader.member = member;
    return true;
  }
  return false;
}

/** A member's response to a fetch of the slots after the first `slots`. */
function fetchChosen(member: Member, slots: number): readonly LogInput[] {
  const effects = applyInputs(cloneMember(member), [received('fetcher', { type: 'fetch', from: slots + 1 })]);
  return effects.flatMap((effect) =>
    effect.type === 'send' && effect.message.type === 'chosen' && effect.message.batches.length > 0
      ? [received(member.id, effect.message)]
      : [],
  );
}

function startRead(world: ReadWorld, bal: number): boolean {
  if (world.read.call !== 'new') return false;
  const started = {
    call: 'begun',
    bal,
    seen: Math.max(...executedSlots(world)),
    responses: new Map(),
  } as const;
  const leader = completePhase1(world, bal);
  if (leader === undefined) {
    world.read = started;
    return true;
  }
  const member = cloneMember(leader.member);
  const sent = applyInputs(member, [{ type: 'barrier', id: readId }]).find(
    (effect) => effect.type === 'send' && effect.message.type === 'heartbeat',
  );
  if (sent?.type !== 'send') return false;
  leader.member = member;
  const heartbeat = received(member.id, sent.message);
  world.read = { ...started, heartbeat };
  return true;
}

/**
 * The client queries an acceptor's ballot, and the leader sends it a heartbeat. The heartbeat response stays in flight
 * until the model's Answer step.
 */
function confirm(world: ReadWorld, id: NodeId): boolean {
  const { read, acceptors } = world;
  const acceptor = acceptors.get(id);
  if (read.call !== 'begun' || acceptor === undefined) return false;
  const isConfirmed = acceptor.replica.status.ballot <= read.bal;
  if (read.heartbeat === undefined) {
    if (isConfirmed) world.read = { ...read, responses: new Map(read.responses).set(id, undefined) };
    return isConfirmed;
  }
  const response = applyInputs(cloneMember(acceptor), [read.heartbeat]).find(
    (effect) => effect.type === 'send' && effect.message.type === 'alive',
  );
  if ((response !== undefined) !== isConfirmed)
    throw new Error(`${id} sent different responses to the client and the leader`);
  if (response?.type !== 'send') return false;
  world.read = { ...read, responses: new Map(read.responses).set(id, received(id, response.message)) };
  return true;
}

/**
 * The leader reports its executed index, provided that it has caught up with everything that earlier leaders may have
 * acknowledged.
 */
function readState(world: ReadWorld): boolean {
  const { read, leaders } = world;
  const leader = read.heartbeat === undefined ? completePhase1(world, read.bal) : leaders[read.bal];
  if (read.call !== 'begun' || read.ran !== undefined || leader === undefined) return false;
  const { isCurrent, index } = leader.member.replica.status;
  if (isCurrent) world.read = { ...read, ran: index };
  return isCurrent;
}

/**
 * Completes the read if the client has a quorum of confirmations. If the leader also ran a ReadIndex round, it must
 * reach the same decision in its current state.
 */
function completeRead(world: ReadWorld): boolean {
  const { read, leaders, acceptors } = world;
  const leader = leaders[read.bal];
  if (read.call !== 'begun' || read.ran === undefined || leader === undefined) return false;
  const hasQuorum = read.responses.size === acceptors.size;
  const responses = [...read.responses.values()].filter((input) => input !== undefined);
  const effects = applyInputs(cloneMember(leader.member), responses);
  const isAnswered = effects.some(
    (effect) =>
      effect.type === 'answer' &&
      effect.id === readId &&
      effect.outcome.type === 'executed' &&
      effect.outcome.index === leader.member.replica.status.index,
  );
  if (read.heartbeat !== undefined && isAnswered !== hasQuorum)
    throw new Error('the leader and the client reached different results');
  if (hasQuorum) world.read = { call: 'answered', bal: 0, seen: read.ran, responses: new Map() };
  return hasQuorum;
}
