import { setTimeout as sleep } from 'node:timers/promises';
import {
  type Configuration,
  connectLog,
  type LogClient,
  type LogError,
  type LogStatus,
  type MemberChange,
} from '@synod/log';
import type { TlsFiles } from '@synod/runtime';
import { InputError } from '@synod/tla';
import { isUserError } from '../user-errors.js';

/** The members after a change; or the reason for which they stay as they are. */
export type Changed = { readonly configuration: Configuration } | { readonly refused: string };

/** The time between two tries, in milliseconds. */
const pause = 100;

/** The time that a leader has for a change, in milliseconds. */
const changing = 10_000;

/**
 * Has the leader change the members, whoever that is. Where an answer is lost, the members themselves tell whether they have
 * changed.
 *
 * @param timeout in milliseconds
 * @throws InputError if nobody leads, or nobody can tell
 */
export async function changeMembers(where: Where, change: MemberChange, timeout: number): Promise<Changed> {
  const until = performance.now() + timeout;
  let before: Present | undefined;
  let isUnknown = false;
  for (;;) {
    const present = await presentMembers(where).catch((error: unknown) => {
      if (performance.now() > until || before === undefined) throw error;
      return undefined;
    });
    before ??= present;
    if (present !== undefined && before !== undefined) {
      if (isUnknown && hasHappened(change, before, present)) return { configuration: present };
      const answer = await askLeader(where, present, change);
      if (typeof answer === 'object') {
        const isDone = 'refused' in answer && isUnknown;
        // The first try may have done it in the moment before.
        const now = isDone ? await presentMembers(where) : present;
        return isDone && hasHappened(change, before, now) ? { configuration: now } : answer;
      }
      isUnknown ||= answer === 'unknown';
    }
    if (performance.now() > until) throw nobodyLeads(present, isUnknown);
    await sleep(pause);
  }
}

/** @returns `again` if nothing has happened, `unknown` if nobody can tell */
async function askLeader(
  where: Where,
  { leader = '', members }: Present,
  change: MemberChange,
): Promise<Changed | 'again' | 'unknown'> {
  const address = members[leader]?.address;
  if (address === undefined) return 'again';
  try {
    const ask = (client: LogClient): Promise<Configuration> => client.changeMembers(change);
    return { configuration: await withMember(address, where, ask, changing) };
  } catch (error) {
    if (isUserError(error) && error.code === 'members') return { refused: error.message };
    if (isLogError(error)) return error.code === 'outcome-unknown' ? 'unknown' : 'again';
    // It could not be reached any more, and was asked for nothing.
    if (isUserError(error)) return 'again';
    throw error;
  }
}

/** Told by name, as in `isUserError`. */
function isLogError(error: unknown): error is LogError {
  return error instanceof Error && error.name === 'LogError';
}

/** Whether a change has taken place since then. */
function hasHappened(change: MemberChange, before: Present, now: Configuration): boolean {
  const { id } = change;
  const [old, present] = [before.members[id], now.members[id]];
  if (now.number === before.number) return false;
  if (change.type === 'remove') return present === undefined;
  return present !== undefined && (present.disk !== old?.disk || present.address !== old.address);
}

function nobodyLeads(present: Present | undefined, isUnknown: boolean): InputError {
  const all = Object.keys(present?.members ?? {});
  const there = present?.statuses.size ?? 0;
  if (isUnknown)
    return new InputError(
      'outcome-unknown',
      'nobody can tell yet whether the members have changed: look with "synod member list".',
    );
  return new InputError(
    'no-leader',
    `nobody leads, and ${there} of ${all.length} members answer: start the others. If a majority is lost for good, "synod member force --config FILE" goes on with one that is left, on its machine.`,
  );
}

/**
 * Waits until a new member has the state.
 *
 * @param show called with how far it is
 * @throws InputError if it gives no sign of life for so many milliseconds
 */
export async function joined(
  where: Omit<Where, 'addresses'>,
  id: string,
  { number, members }: Configuration,
  timeout: number,
  show: (status: LogStatus) => void,
): Promise<void> {
  const address = members[id]?.address ?? '';
  let seen = performance.now();
  let last = '';
  for (;;) {
    const status = await withMember(address, where, (client) => client.status()).catch(() => undefined);
    const isIt = status?.member === id && status.configuration >= number;
    if (isIt && status.joining === undefined) return;
    const now = JSON.stringify([status?.configuration, status?.joining]);
    if (now !== last) seen = performance.now();
    last = now;
    if (status !== undefined) show(status);
    if (performance.now() - seen > timeout)
      throw new InputError(
        'no-progress',
        `${id} is a member, but it gets no state: see its log, and then "synod member list".`,
      );
    await sleep(pause);
  }
}

/** The way to a cluster, as `connectStore` takes it. */
export interface Where {
  readonly addresses: readonly string[];
  readonly cluster?: string;
  readonly tls?: TlsFiles;
}

/** The members of a log at one moment. */
export interface Present extends Configuration {
  readonly leader: string | undefined;
  /** How each member is that answers. */
  readonly statuses: ReadonlyMap<string, LogStatus>;
}

/** The time that a member has to answer, in milliseconds. */
const patience = 1000;

/** Connects to a member of any log, does something with it, and closes the connection. */
async function withMember<T>(
  address: string,
  { cluster, tls }: Omit<Where, 'addresses'>,
  work: (client: LogClient) => Promise<T>,
  requestTimeout: number = patience,
): Promise<T> {
  const own = { admin: true, ...(cluster && { cluster }), ...(tls && { tls }) };
  const client = await connectLog(address, { connectTimeout: patience, requestTimeout, ...own });
  try {
    return await work(client);
  } finally {
    await client.close();
  }
}

/**
 * Asks all members how they are. Who they are stands in their answers, so one address is enough.
 *
 * @throws the reason for which nobody answers
 */
export async function presentMembers({ addresses, ...where }: Where): Promise<Present> {
  const asked = new Map<string, LogStatus | undefined>();
  let problem: unknown;
  const ask = async (address: string): Promise<void> => {
    if (asked.has(address)) return;
    asked.set(address, undefined);
    try {
      asked.set(address, await withMember(address, where, (client) => client.status()));
    } catch (error) {
      problem ??= error;
    }
  };
  await Promise.all(addresses.map(ask));
  const latest = latestOf([...asked.values()]);
  if (latest?.members === undefined) throw noMember([...asked.values()]) ?? problem;
  const { configuration: number, identity = '', members } = latest;
  await Promise.all(Object.values(members).map(({ address }) => ask(address)));
  const statuses = new Map(
    Object.entries(members).flatMap(([id, { address }]) => {
      const status = asked.get(address);
      const isIt = status?.member === id && (status.identity ?? identity) === identity;
      return isIt ? [[id, status] as const] : [];
    }),
  );
  const leader = [...statuses].find(([, { role }]) => role === 'leading')?.[0];
  return { number, identity, members, leader, statuses };
}

/** The answer that knows the latest members. A node that waits to be added knows none. */
function latestOf(all: readonly (LogStatus | undefined)[]): LogStatus | undefined {
  const known = all.filter((status) => status?.members !== undefined && status.configuration > 0);
  return known.toSorted((one, other) => (other?.configuration ?? 0) - (one?.configuration ?? 0))[0];
}

/** Why those who answer know no members; undefined if nobody answers. */
function noMember(all: readonly (LogStatus | undefined)[]): InputError | undefined {
  const found = all.find((status) => status !== undefined);
  if (found === undefined) return undefined;
  const message =
    found.joining === undefined
      ? `the program of ${found.member} is too old to know of changes: upgrade it first.`
      : `${found.member} waits to be added: name a member of the cluster with --endpoints.`;
  return new InputError('no-member', message);
}
