import { setTimeout as sleep } from 'node:timers/promises';
import { LogError, type LogStatus, type ReplicatedLog } from '@synod/log';
import type { NodeLog } from '@synod/runtime';
import { decodeData, encodeData } from '../data.js';
import type { Service } from '../server/answer-clients.js';
import type { Condition } from '../server/member-condition.js';
import { watchLimit } from '../server/watch-limit.js';
import type { Outcome, Result } from './application.js';
import type { Difference } from './comparison.js';
import { encodeEntry } from './entry.js';
import type { Machine } from './machine.js';

export interface ServiceOptions {
  readonly members: Readonly<Record<string, string>> | readonly string[];
  readonly maxCommandBytes?: number;
  readonly different: () => Difference | undefined;
  readonly condition: () => Condition;
  readonly maxWatches?: number | undefined;
  readonly log?: NodeLog | undefined;
}

/** Makes the service of a member, which all clients use: those in this process, and those over TCP. */
export function serviceOf(
  state: Machine,
  log: Pick<ReplicatedLog, 'propose' | 'applied' | 'barrier' | 'status' | 'standing'>,
  { members, different, condition, maxCommandBytes, ...options }: ServiceOptions,
): Service {
  const first = Array.isArray(members) ? {} : (members as Readonly<Record<string, string>>);
  const send: Service['send'] = async (entry) => {
    try {
      const index = await log.propose(entry);
      await log.applied(index);
      return state.outcomeOf(index, entry);
    } catch (error) {
      const wasKept = error instanceof LogError && error.code === 'not-executed';
      return { type: wasKept ? 'not-executed' : 'unknown' };
    }
  };
  return {
    machine: state,
    watches: watchLimit(options.maxWatches, options.log),
    send: upgrading(state, send, () => (log.status().ledger ?? 1) >= 3),
    current: readers(log),
    standing: () => log.standing(),
    glance() {
      const standing = log.standing();
      return standing?.isCurrent === true ? standing : undefined;
    },
    status() {
      const found = different();
      const sessions = state.sessions.size;
      const how = log.status();
      const addresses = addressesIn(how) ?? first;
      return {
        ...how,
        ...condition(),
        addresses,
        sessions,
        glances: true,
        ...(maxCommandBytes !== undefined && { maxCommandBytes }),
        ...(found && { different: found }),
      };
    },
  };
}

/** Members say each second which versions they know. A command that needs a later one waits so long for that, in milliseconds. */
const versionsHeard = 2000;

const tooOld = encodeData({
  refused: {
    code: 'too-old',
    message:
      'a member has an earlier version, which does not know this command, or has not said which it has: upgrade or start all members first.',
  },
} satisfies Result);

/**
 * Has the members upgrade before the first command that needs it.
 *
 * @param isKnown whether all of them have a program that can
 */
function upgrading(state: Machine, send: Service['send'], isKnown: () => boolean): Service['send'] {
  const upgradeFor = async (entry: Uint8Array): Promise<Outcome> => {
    const until = performance.now() + versionsHeard;
    while (!state.isUpgraded && !isKnown() && performance.now() < until) await sleep(20);
    if (state.isUpgraded) return send(entry);
    if (isKnown()) {
      await send(encodeEntry({ type: 'upgrade' }));
      return state.needsUpgrade(entry) ? { type: 'not-executed' } : send(entry);
    }
    // Later commands of the session wait for this one. All members refuse it, in words that don't name the cause.
    const outcome = await send(entry);
    const isRefused = outcome.type === 'answered' && 'refused' in (decodeData(outcome.answer) as Result);
    return isRefused && state.needsUpgrade(entry) ? { type: 'answered', answer: tooOld } : outcome;
  };
  return (entry) => (state.needsUpgrade(entry) ? upgradeFor(entry) : send(entry));
}

/** Where the present members are. Members in one process have no addresses. */
function addressesIn({ members }: LogStatus): Readonly<Record<string, string>> | undefined {
  if (members === undefined) return undefined;
  const all = Object.entries(members).map(([id, { address }]) => [id, address] as const);
  return Object.fromEntries(all.filter(([, address]) => address !== ''));
}

interface Reader {
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

/**
 * Lets readers wait until the state has everything that was acknowledged before they came. Those that come together share
 * one question, which is asked after they came.
 */
function readers(log: Pick<ReplicatedLog, 'barrier' | 'applied'>): () => Promise<void> {
  let waiting: Reader[] = [];
  const ask = async (): Promise<void> => {
    const all = waiting;
    waiting = [];
    try {
      await log.applied(await log.barrier());
      for (const { resolve } of all) resolve();
    } catch (error) {
      for (const { reject } of all) reject(error);
    }
  };
  return () =>
    new Promise((resolve, reject) => {
      if (waiting.length === 0) queueMicrotask(() => void ask());
      waiting.push({ resolve, reject });
    });
}
