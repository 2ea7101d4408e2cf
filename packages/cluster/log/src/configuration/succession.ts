import { setTimeout as after } from 'node:timers/promises';
import type { Outcome } from '@synod/replica';
import type { LogStanding, LogStatus } from '../log-status.js';
import { timingOf } from '../log-timing.js';
import { latestAt } from './ask-others.js';
import { changeMembers } from './change-members.js';
import type { Configuration, MemberChange } from './configuration.js';
import {
  configurationOf,
  type Era,
  type Eras,
  leftOut,
  type SuccessionOptions,
  sayWaiting,
  statusOf,
} from './era.js';
import { begin, runFirst, turnTo } from './turn.js';

/** The logs of this node, one after the other: where its members change, the next ones go on with it. */
export interface Succession {
  /** Proposes a command, or asks for a barrier if there is none, in whichever configuration is the last. */
  ask(command: Uint8Array | undefined, settle: (outcome: Outcome) => void): void;
  /** @throws RuntimeError `members` if the change is refused, LogError if it may not have taken place */
  changeMembers(change: MemberChange): Promise<Configuration>;
  readonly status: LogStatus;
  readonly standing: LogStanding | undefined;
  /** Has another member lead, if this one does. Resolves when that one leads, or none could soon. */
  handOver(to?: string): Promise<void>;
  /** Resolves when everybody who waits has an answer of the next leader, or none comes soon; and what was done is durable. */
  idle(): Promise<void>;
  stop(failure?: { readonly error: unknown }): Promise<void>;
}

/** When a member stops, another one has so long to begin a ballot, and to lead then; and clients wait so long for their answers. */
const patience = { ballot: 200, leader: 1000, answers: 200 };

/** Keeps a leadership transfer well within the time that service managers allow for a shutdown. */
const maxTransferStepMs = 4000;

/** Begins with the latest log on the disk. */
export async function succession(given: SuccessionOptions): Promise<Succession> {
  const { beginning } = given;
  const eras = {
    ...given,
    older: [],
    ended: [],
    turning: Promise.resolve(),
    looks: 0,
    alone: 0,
    isTidy: false,
    tidying: Promise.resolve(),
    isOver: false,
    isLeftOut: false,
    isWaiting: false,
  } as unknown as Eras;
  eras.present = await (beginning === undefined ? runFirst(eras) : begin(eras, beginning, false));
  let isLooking = false;
  const timer = setInterval(() => {
    if (isLooking) return;
    isLooking = true;
    void lookAround(eras)
      .catch(given.fail)
      .finally(() => {
        isLooking = false;
      });
  }, look).unref();
  return {
    ask: (command, settle) => ask(eras, eras.present, command, settle),
    changeMembers: (change) => changeMembers(eras, change),
    get status() {
      return statusOf(eras);
    },
    get standing() {
      return eras.present.member.standing;
    },
    async handOver(to) {
      const { member } = eras.present;
      const leads = (): boolean => member.replica.role === 'leading';
      if (!leads() || !member.handOver(to)) return;
      // Members that need a long election timeout are also slow to take over.
      const slowMs = Math.min(timingOf(given.options).electionTimeoutMs / 2, maxTransferStepMs);
      await until(() => !leads(), Math.max(patience.ballot, slowMs));
      if (!leads()) await until(() => hasOther(member.replica), Math.max(patience.leader, slowMs));
    },
    async idle() {
      const { member } = eras.present;
      await until(() => !member.isBusy || !hasOther(member.replica), patience.answers);
      await member.idle();
    },
    async stop(failure) {
      clearInterval(timer);
      eras.isOver = true;
      // One that has just begun must be closed, too.
      await eras.turning;
      // The folder may be somebody else's after this.
      await eras.tidying.catch(() => {});
      const all = [...eras.older, eras.present];
      for (const each of all) each.settle(undefined);
      // A disk that has failed must not keep the others open.
      const stopped = await Promise.allSettled(all.map((each) => each.stop(failure)));
      for (const ended of eras.ended) await ended.close();
      for (const one of stopped) if (one.status === 'rejected') throw one.reason;
    },
  };
}

async function until(holds: () => boolean, time: number): Promise<void> {
  const end = performance.now() + time;
  while (!holds() && performance.now() < end) await after(5);
}

/** Whether another member leads. */
function hasOther({ role, leader }: Era['member']['replica']): boolean {
  return role !== 'leading' && leader !== undefined;
}

/** Asks again where a log has ended before the command was named: it is known never to be executed there. */
function ask(
  eras: Eras,
  era: Era,
  command: Uint8Array | undefined,
  settle: (outcome: Outcome) => void,
): void {
  const askNext = async (outcome: Outcome): Promise<void> => {
    const next = await era.next;
    if (next === undefined) settle(outcome);
    else ask(eras, next, command, settle);
  };
  era.member.ask(command, (outcome) => {
    if (outcome.type !== 'not-executed' || !era.member.replica.hasEnded || eras.isOver) settle(outcome);
    else void askNext(outcome);
  });
}

/** The time between two looks at what is to be done, in milliseconds. */
const look = 250;

/** For so many looks, members that have gone on stay for those who have not heard of it. */
const lingering = 20;

/** After so many looks without a leader, a member asks others whether they have gone on without it. */
const forsaken = 8;

/**
 * Does what is to be done from time to time.
 *
 * @param askLatest asks other nodes for the latest configuration
 */
export async function lookAround(eras: Eras, askLatest: typeof latestAt = latestAt): Promise<void> {
  const { present, older } = eras;
  const { hasSnapshot, replica } = present.member;
  eras.looks += 1;
  if (replica.slot > 0) for (const { member } of older) member.tellGoneOn();
  if (replica.slot > 0 && hasSnapshot && eras.looks >= lingering && !eras.isTidy) {
    eras.isTidy = true;
    eras.tidying = tidy(eras);
    await eras.tidying;
  }
  // Who was left out has heard the end from a leader, and may miss that others have gone on.
  eras.alone = replica.leader === undefined || eras.isLeftOut ? eras.alone + 1 : 0;
  if (eras.isWaiting || (eras.alone > 0 && eras.alone % forsaken === 0))
    await askWhetherGoneOn(eras, askLatest);
}

/** Ends the logs before the present one, and removes them. Whoever stops this node waits for it, and makes it quick. */
async function tidy(eras: Eras): Promise<void> {
  const { present, older, ended, disk } = eras;
  for (const old of older.splice(0)) await old.stop();
  for (const log of ended.splice(0)) await log.close();
  if (present.configuration > 1) await disk.forgetBefore(present.configuration, () => eras.isOver);
}

/** Others may have gone on while this node was away, and do not answer it any more. Or they do not know its disk yet. */
async function askWhetherGoneOn(eras: Eras, askLatest: typeof latestAt): Promise<void> {
  const { options, present, log } = eras;
  if (options.transport !== undefined) return;
  const { number, members, ...own } = configurationOf(eras);
  // One with a new disk takes that for a part of the identity.
  const identity = isEmpty(eras) ? '' : own.identity;
  const others = Object.entries(members).flatMap(([id, { address }]) => (id === options.id ? [] : [address]));
  const latest = await askLatest(others, options, identity);
  if (latest === undefined || eras.isOver || eras.present !== present) return;
  const { by, ...configuration } = latest;
  const isMember = latest.members[options.id]?.disk === present.store.origin.identity;
  if (isEmpty(eras) && !isMember && !isFirstMeeting(latest, options.id)) {
    if (!eras.isWaiting) sayWaiting(log, options.id, members[options.id]?.address ?? '', latest);
    eras.isWaiting = true;
    return;
  }
  if (latest.number <= number || (identity !== '' && latest.identity !== identity)) return;
  if (!isMember) {
    // Until those who go on have chosen something, this node may be the only one with the state.
    if (by.slot > 0) throw leftOut(eras, latest.number);
    return;
  }
  await turnTo(eras, { configuration, index: 0 });
}

/** Whether this node has never promised anything: then its disk may join others. */
function isEmpty({ present: { configuration, member } }: Eras): boolean {
  return configuration === 1 && member.replica.ballot < 0 && member.replica.slot === 0;
}

/** Whether a node is one of the first members, and none of the others has met it yet. */
export function isFirstMeeting({ number, members }: Configuration, id: string): boolean {
  return number === 1 && members[id]?.disk === '';
}
