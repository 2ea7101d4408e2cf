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

/** The configuration after a membership change, or the reason why the change was rejected. */
export type ChangeResult = { readonly configuration: Configuration } | { readonly rejection: string };

const retryDelayMs = 100;

/** The timeout of a membership change request to the leader. */
const changeTimeoutMs = 10_000;

/**
 * Asks the current leader to change the membership. If a response is lost, the members' statuses show whether the
 * change took effect.
 *
 * @throws InputError if there is no leader, or the outcome is unknown
 */
export async function changeMembers(
  target: Target,
  change: MemberChange,
  timeoutMs: number,
): Promise<ChangeResult> {
  const deadline = performance.now() + timeoutMs;
  let before: Membership | undefined;
  let isOutcomeUnknown = false;
  for (;;) {
    const membership = await fetchMembership(target).catch((error: unknown) => {
      if (performance.now() > deadline || before === undefined) throw error;
      return undefined;
    });
    before ??= membership;
    if (membership !== undefined && before !== undefined) {
      if (isOutcomeUnknown && isApplied(change, before, membership)) return { configuration: membership };
      const result = await requestChange(target, membership, change);
      if (typeof result === 'object') {
        const mayHaveSucceeded = 'rejection' in result && isOutcomeUnknown;
        // The rejection may mean that an earlier attempt has just succeeded.
        const latest = mayHaveSucceeded ? await fetchMembership(target) : membership;
        return mayHaveSucceeded && isApplied(change, before, latest) ? { configuration: latest } : result;
      }
      isOutcomeUnknown ||= result === 'unknown';
    }
    if (performance.now() > deadline) throw timeoutError(membership, isOutcomeUnknown);
    await sleep(retryDelayMs);
  }
}

/** @returns `retry` if the request had no effect, `unknown` if its outcome is unknown */
async function requestChange(
  target: Target,
  { leaderAddress: address }: Membership,
  change: MemberChange,
): Promise<ChangeResult | 'retry' | 'unknown'> {
  if (address === undefined) return 'retry';
  try {
    const request = (client: LogClient): Promise<Configuration> => client.changeMembers(change);
    return { configuration: await withMember(address, target, request, changeTimeoutMs) };
  } catch (error) {
    if (isUserError(error) && error.code === 'members') return { rejection: error.message };
    if (isLogError(error)) return error.code === 'outcome-unknown' ? 'unknown' : 'retry';
    // The connection failed, so no request was sent.
    if (isUserError(error)) return 'retry';
    throw error;
  }
}

/** Like `isUserError`, this checks `error.name` instead of using `instanceof`. */
function isLogError(error: unknown): error is LogError {
  return error instanceof Error && error.name === 'LogError';
}

/** Whether the change took effect between the two configurations. */
function isApplied(change: MemberChange, before: Membership, latest: Configuration): boolean {
  const { id } = change;
  const [old, current] = [before.members[id], latest.members[id]];
  if (latest.number === before.number) return false;
  if (change.type === 'remove') return current === undefined;
  return current !== undefined && (current.disk !== old?.disk || current.address !== old.address);
}

function timeoutError(membership: Membership | undefined, isOutcomeUnknown: boolean): InputError {
  const all = Object.keys(membership?.members ?? {});
  const responding = membership?.statuses.size ?? 0;
  if (isOutcomeUnknown)
    return new InputError(
      'outcome-unknown',
      'the outcome of the membership change is unknown. Check it with "synod member list".',
    );
  return new InputError(
    'no-leader',
    `no leader: ${responding} of ${all.length} members ${responding === 1 ? 'is' : 'are'} reachable. Start the other members. If a majority is permanently lost, run "synod member force --config FILE" on a surviving member.`,
  );
}

/**
 * Waits until a new member has completed its state transfer.
 *
 * @param onProgress called with the member's status
 * @throws InputError if the transfer makes no progress for `timeoutMs`
 */
export async function waitUntilJoined(
  target: Omit<Target, 'addresses'>,
  id: string,
  { number, members }: Configuration,
  timeoutMs: number,
  onProgress: (status: LogStatus) => void,
): Promise<void> {
  const address = members[id]?.address ?? '';
  let lastProgressAt = performance.now();
  let last = '';
  for (;;) {
    const status = await withMember(address, target, (client) => client.status()).catch(() => undefined);
    const isExpectedMember = status?.member === id && status.configuration >= number;
    if (isExpectedMember && status.joining === undefined) return;
    const latest = JSON.stringify([status?.configuration, status?.joining]);
    if (latest !== last) lastProgressAt = performance.now();
    last = latest;
    if (status !== undefined) onProgress(status);
    if (performance.now() - lastProgressAt > timeoutMs)
      throw new InputError(
        'no-progress',
        `${id} is now a member, but its state transfer is making no progress. Check its log output, then run "synod member list".`,
      );
    await sleep(retryDelayMs);
  }
}

/** How to connect to a cluster: the arguments of `connectStore`. */
export interface Target {
  readonly addresses: readonly string[];
  readonly cluster?: string;
  readonly tls?: TlsFiles;
}

/** The current membership of a cluster. */
export interface Membership extends Configuration {
  readonly leader: string | undefined;
  /** Where the leader responded, which is not its stored address if it has moved. */
  readonly leaderAddress: string | undefined;
  /** The status of each member that responded. */
  readonly statuses: ReadonlyMap<string, LogStatus>;
}

/** The default timeout for connecting to a member and for its response. */
const statusTimeoutMs = 1000;

/** Connects to a member of any replicated log, runs a callback, and closes the connection. */
async function withMember<T>(
  address: string,
  { cluster, tls }: Omit<Target, 'addresses'>,
  action: (client: LogClient) => Promise<T>,
  requestTimeout: number = statusTimeoutMs,
): Promise<T> {
  const clientOptions = { admin: true, ...(cluster && { cluster }), ...(tls && { tls }) };
  const client = await connectLog(address, {
    connectTimeout: statusTimeoutMs,
    requestTimeout,
    ...clientOptions,
  });
  try {
    return await action(client);
  } finally {
    await client.close();
  }
}

/**
 * Fetches the status of all members. Each status lists the membership, so one address is enough.
 *
 * @throws the connection error, if no member responds
 */
export async function fetchMembership({ addresses, ...target }: Target): Promise<Membership> {
  const responses = new Map<string, LogStatus | undefined>();
  let firstError: unknown;
  const request = async (address: string): Promise<void> => {
    if (responses.has(address)) return;
    responses.set(address, undefined);
    try {
      responses.set(address, await withMember(address, target, (client) => client.status()));
    } catch (error) {
      firstError ??= error;
    }
  };
  await Promise.all(addresses.map(request));
  const latest = newestStatus([...responses.values()]);
  if (latest?.members === undefined) throw noMemberError([...responses.values()]) ?? firstError;
  const { configuration: number, identity = '', members } = latest;
  await Promise.all(Object.values(members).map(({ address }) => request(address)));
  const found = Object.entries(members).flatMap(([id, { address: stored, disk }]) => {
    const moved = addresses.filter((address) => responses.get(address)?.disk === disk);
    return [stored, ...moved]
      .flatMap((address) => {
        const status = responses.get(address);
        const isExpectedMember = status?.member === id && (status.identity ?? identity) === identity;
        return isExpectedMember ? [{ id, address, status }] : [];
      })
      .slice(0, 1);
  });
  const statuses = new Map(found.map(({ id, status }) => [id, status]));
  const leader = found.find(({ status }) => status.role === 'leading');
  return { number, identity, members, leader: leader?.id, leaderAddress: leader?.address, statuses };
}

/** Picks the status with the newest configuration. A node that is waiting to be added has none. */
function newestStatus(all: readonly (LogStatus | undefined)[]): LogStatus | undefined {
  const configured = all.filter((status) => status?.members !== undefined && status.configuration > 0);
  return configured.toSorted((a, b) => (b?.configuration ?? 0) - (a?.configuration ?? 0))[0];
}

/** Explains why no response listed any members. Returns undefined if there was no response. */
function noMemberError(all: readonly (LogStatus | undefined)[]): InputError | undefined {
  const response = all.find((status) => status !== undefined);
  if (response === undefined) return undefined;
  const message =
    response.joining === undefined
      ? `${response.member} runs a version that does not support membership changes. Upgrade it first.`
      : `${response.member} is waiting to be added. Specify a current member with --endpoints.`;
  return new InputError('no-member', message);
}
