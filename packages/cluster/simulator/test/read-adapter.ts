import type { LogInput, openReplica } from '@synod/replica';
import type { NodeId } from '@synod/roles';
import type { MultiPaxosState } from '../src/driven/driven-log-state.js';
import {
  copyOf,
  give,
  type Leader,
  type LogModel,
  type Member,
  observe,
  received,
  sentIn,
  startWorld,
  stepIn,
  type World,
} from '../src/driven/log-adapter.js';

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

/** Makes the members of a log answer a read. It is an `Adapter` of `@synod/conformance`. */
export interface ReadAdapter {
  reset(): void;
  step(action: string, params: unknown): boolean;
  observe(): ReadState;
}

/**
 * The read of the model: what its client knows, and who has confirmed the ballot. If there is a leader when the client asks, it has
 * a question for the others, and they answer that, too.
 */
interface Read {
  readonly call: ReadState['read']['call'];
  readonly bal: number;
  readonly seen: number;
  /** The commands that the leader had executed when it looked at its state. */
  readonly ran?: number;
  readonly question?: LogInput;
  readonly answers: ReadonlyMap<NodeId, LogInput | undefined>;
}

interface ReadWorld extends World {
  read: Read;
}

/** The slots that the leader of each ballot has executed. */
const runOf = ({ leaders }: World): readonly number[] =>
  leaders.map(({ member }) => member.replica.status.slot);

const readId = 1000;

/**
 * Drives members of `@synod/replica` through steps of a bounded model of Reads.tla. The leader decides whether it answers:
 * this code gives it the read, and the answers of acceptors when the model says so.
 */
export function readAdapter(model: LogModel, open: typeof openReplica): ReadAdapter {
  let world = start();
  function start(): ReadWorld {
    const read = { call: 'new', bal: 0, seen: 0, answers: new Map() } as const;
    return { ...startWorld(model, open), read };
  }
  return {
    reset() {
      world = start();
    },
    step(action, params) {
      const [parameter] = Object.values(params as object) as (string | number)[];
      if (action === 'Execute') return execute(world, Number(parameter));
      if (action === 'Ask') return ask(world, Number(parameter));
      if (action === 'Confirm') return confirm(world, String(parameter));
      if (action === 'Look') return look(world);
      if (action === 'Answer') return answer(world);
      return stepIn(world, action, params);
    },
    observe() {
      const { call, bal, seen, ran = 'None', answers } = world.read;
      return {
        ...observe(world),
        run: { '#map': runOf(world).map((slots, ballot) => [ballot, slots] as const) },
        read: { call, bal, seen, ran, yes: { '#set': [...answers.keys()] } },
      };
    },
  };
}

/** The member that leads in a ballot, after it got the promises that there are. What it names at once leaves later. */
function lead({ leaders, network }: World, bal: number): Leader | undefined {
  const leader = leaders[bal];
  if (leader === undefined) return undefined;
  const promises = [...network.values()].filter(
    ({ message }) => message.type === '1b' && message.bal === bal,
  );
  const effects = give(
    leader.member,
    promises.map(({ from, message }) => received(from, message)),
  );
  leader.outbox = [
    ...leader.outbox,
    ...sentIn(leader.member, effects).filter(({ message }) => message.type === '2a'),
  ];
  return leader.member.replica.status.role === 'leading' ? leader : undefined;
}

/** The leader gets the votes, or hears what an earlier one has executed. */
function execute(world: ReadWorld, bal: number): boolean {
  const leader = lead(world, bal);
  if (leader === undefined) return false;
  const votes = [...world.network.values()].filter(
    ({ message }) => message.type === '2b' && message.bal === bal,
  );
  const earlier = world.leaders
    .slice(0, bal)
    .flatMap(({ member }) => chosenBy(member, leader.member.replica.status.slot));
  for (const inputs of [votes.map(({ from, message }) => received(from, message)), earlier]) {
    const member = copyOf(leader.member);
    if (!give(member, inputs).some(({ type }) => type === 'execute')) continue;
    leader.member = member;
    return true;
  }
  return false;
}

/** The answer of a member to one that has executed so many slots and asks for more. */
function chosenBy(member: Member, slots: number): readonly LogInput[] {
  const effects = give(copyOf(member), [received('asking', { type: 'fetch', from: slots + 1 })]);
  return effects.flatMap((effect) =>
    effect.type === 'send' && effect.message.type === 'chosen' && effect.message.batches.length > 0
      ? [received(member.id, effect.message)]
      : [],
  );
}

function ask(world: ReadWorld, bal: number): boolean {
  if (world.read.call !== 'new') return false;
  const begun = { call: 'begun', bal, seen: Math.max(...runOf(world)), answers: new Map() } as const;
  const leader = lead(world, bal);
  if (leader === undefined) {
    world.read = begun;
    return true;
  }
  const member = copyOf(leader.member);
  const asked = give(member, [{ type: 'barrier', id: readId }]).find(
    (effect) => effect.type === 'send' && effect.message.type === 'heartbeat',
  );
  if (asked?.type !== 'send') return false;
  leader.member = member;
  const question = received(member.id, asked.message);
  world.read = { ...begun, question };
  return true;
}

/**
 * The client asks an acceptor in which ballot it takes part; and so does the leader, in its own way. The answer to that is on the
 * way until the model's last step.
 */
function confirm(world: ReadWorld, id: NodeId): boolean {
  const { read, acceptors } = world;
  const acceptor = acceptors.get(id);
  if (read.call !== 'begun' || acceptor === undefined) return false;
  const isConfirmed = acceptor.replica.status.ballot <= read.bal;
  if (read.question === undefined) {
    if (isConfirmed) world.read = { ...read, answers: new Map(read.answers).set(id, undefined) };
    return isConfirmed;
  }
  const said = give(copyOf(acceptor), [read.question]).find(
    (effect) => effect.type === 'send' && effect.message.type === 'alive',
  );
  if ((said !== undefined) !== isConfirmed)
    throw new Error(`${id} tells the client and the leader different things`);
  if (said?.type !== 'send') return false;
  world.read = { ...read, answers: new Map(read.answers).set(id, received(id, said.message)) };
  return true;
}

/** The leader tells what it has executed, if it knows all that earlier ones may have acknowledged. */
function look(world: ReadWorld): boolean {
  const { read, leaders } = world;
  const leader = read.question === undefined ? lead(world, read.bal) : leaders[read.bal];
  if (read.call !== 'begun' || read.ran !== undefined || leader === undefined) return false;
  const { isCurrent, index } = leader.member.replica.status;
  if (isCurrent) world.read = { ...read, ran: index };
  return isCurrent;
}

/** The client has heard enough. Where the leader has asked, too, it must have come to the same, in the state that it has now. */
function answer(world: ReadWorld): boolean {
  const { read, leaders, acceptors } = world;
  const leader = leaders[read.bal];
  if (read.call !== 'begun' || read.ran === undefined || leader === undefined) return false;
  const isEnough = read.answers.size === acceptors.size;
  const answers = [...read.answers.values()].filter((input) => input !== undefined);
  const effects = give(copyOf(leader.member), answers);
  const isAnswered = effects.some(
    (effect) =>
      effect.type === 'answer' &&
      effect.id === readId &&
      effect.outcome.type === 'executed' &&
      effect.outcome.index === leader.member.replica.status.index,
  );
  if (read.question !== undefined && isAnswered !== isEnough)
    throw new Error('the leader and the client come to different things');
  if (isEnough) world.read = { call: 'answered', bal: 0, seen: read.ran, answers: new Map() };
  return isEnough;
}
