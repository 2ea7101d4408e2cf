import { connectLog, type LogStatus } from '@synod/log';
import type { ChannelOptions } from '@synod/runtime/internal';
import { checkOptions, type OptionKinds } from '@synod/runtime/internal';
import {
  createDialer,
  createMemberConnection,
  type Dial,
  type MemberConnection,
  requestStatus,
} from '../../client/member-connection.js';
import { decodeData, encodeData } from '../../protocol/data.js';
import type { Result } from '../../protocol/results.js';
import { type ServiceStatus, unavailableReason } from '../../protocol/status.js';
import { withTimeout } from '../../util/async.js';
import type { StoreSize } from '../commands.js';

/** The status of one member, or the reason why it is unavailable. */
export interface MemberReport {
  readonly address: string;
  /** The member's id. Undefined if no status response maps this address to an id. */
  readonly id?: string;
  readonly status?: ServiceStatus;
  /**
   * The size of the store, if the member runs the key-value store. It comes from a linearizable read, so its presence
   * shows that the member can reach a quorum.
   */
  readonly store?: StoreSize;
  /** Why the member is unreachable or cannot serve requests. If absent, the member has just completed a linearizable read. */
  readonly problem?: string;
}

export interface MemberStatusOptions extends Omit<ChannelOptions, 'limits' | 'connectTimeout' | 'admin'> {
  /** The timeout for each member, in milliseconds. */
  readonly timeout: number;
}

const optionKinds: OptionKinds<MemberStatusOptions> = {
  timeout: 'durationMs',
  cluster: 'string',
  tls: 'object',
};

/**
 * Requests the status of all members concurrently: those at the given addresses, and every member that they list.
 *
 * @returns one report per member, sorted by id
 */
export async function getMemberStatuses(
  addresses: readonly string[],
  statusOptions: MemberStatusOptions,
): Promise<readonly MemberReport[]> {
  checkOptions(statusOptions, optionKinds, 'getMemberStatuses');
  const { timeout, ...channel } = statusOptions;
  const options = { ...channel, connectTimeout: timeout, admin: true };
  const getLogStatus = async (address: string): Promise<LogStatus> => {
    const client = await connectLog(address, { ...options, requestTimeout: timeout });
    try {
      return await client.status();
    } finally {
      await client.close();
    }
  };
  return collectReports(addresses, { dial: createDialer(options), getLogStatus, timeout });
}

/** How to contact a member. */
export interface MemberDialers {
  readonly dial: Dial;
  /** Requests only the log's status. A node that is waiting to be added does not run the service yet. */
  readonly getLogStatus: (address: string) => Promise<LogStatus>;
  readonly timeout: number;
}

export async function collectReports(
  addresses: readonly string[],
  dialers: MemberDialers,
): Promise<readonly MemberReport[]> {
  const pending = new Map<string, Promise<MemberReport>>();
  const request = (all: readonly string[]): void => {
    for (const address of all)
      if (!pending.has(address)) pending.set(address, fetchReport(address, dialers, onStatus));
  };
  const onStatus = (status: ServiceStatus): void => request(Object.values(status.addresses));
  request(addresses);
  const reports: MemberReport[] = [];
  // Each response may add more members to the map.
  for (const report of pending.values()) reports.push(await report);
  const latest = latestStatus(reports);
  if (latest === undefined) return reports;
  const ids = new Map(Object.entries(latest.addresses).map(([id, address]) => [address, id]));
  return (
    reports
      .map((report) => {
        const id = ids.get(report.address) ?? report.status?.member;
        return id === undefined ? report : { ...report, id };
      })
      // Drop an unreachable address that is not in the current configuration: it is stale.
      .filter(({ address, status }) => ids.size === 0 || ids.has(address) || status !== undefined)
      .toSorted((a, b) => (a.id ?? '').localeCompare(b.id ?? '', 'en', { numeric: true }))
  );
}

/** The status with the newest configuration. */
function latestStatus(reports: readonly MemberReport[]): ServiceStatus | undefined {
  return reports
    .flatMap(({ status }) => (status === undefined ? [] : [status]))
    .toSorted((a, b) => b.configuration - a.configuration || b.ballot - a.ballot)[0];
}

async function fetchReport(
  address: string,
  { dial, getLogStatus, timeout }: MemberDialers,
  onStatus: (status: ServiceStatus) => void,
): Promise<MemberReport> {
  let connection: MemberConnection | undefined;
  let status: ServiceStatus | undefined;
  let isFinished = false;
  const collect = async (): Promise<MemberReport> => {
    connection = createMemberConnection(await dial(address));
    if (isFinished) void connection.close();
    const linearizableRead = connection.request('read', encodeData({ type: 'status' }));
    const statusRequest = requestStatus(connection);
    const isSlow = await Promise.race([statusRequest.then(() => false), resolveAfter(timeout / 4)]);
    const logStatus = isSlow ? await getLogStatus(address).catch(() => undefined) : undefined;
    // The node is not part of any configuration yet.
    if (logStatus?.configuration === 0)
      return {
        address,
        status: { ...logStatus, addresses: {}, sessions: 0 },
        problem: 'it is waiting to be added',
      };
    status = await statusRequest;
    if (status === undefined) throw new Error('it does not serve a store or a replicated state machine');
    if (!isFinished) onStatus(status);
    const response = await linearizableRead;
    if (response?.type !== 'result') throw new Error('a majority of the members is unreachable');
    const problem = unavailableReason(status);
    const store = decodeStoreSize(response.body);
    return { address, status, ...(store && { store }), ...(problem !== undefined && { problem }) };
  };
  const timeoutError = (): Error => {
    const reason = status === undefined ? 'it did not respond' : 'it did not complete a linearizable read';
    return new Error(`${reason} within ${timeout / 1000} s`);
  };
  try {
    return await withTimeout(timeout, collect(), timeoutError);
  } catch (error) {
    if (status === undefined) return { address, problem: reasonOf(error) };
    return { address, status, problem: unavailableReason(status) ?? reasonOf(error) };
  } finally {
    isFinished = true;
    void connection?.close();
  }
}

function resolveAfter(delayMs: number): Promise<true> {
  return new Promise((resolve) => {
    setTimeout(() => resolve(true), delayMs).unref();
  });
}

/** The first sentence of an error, formatted for embedding in another sentence. */
function reasonOf(error: unknown): string {
  const text = error instanceof Error ? error.message : String(error);
  const [first = ''] = text.split(/\.(?= [A-Z]|$)/);
  return `${first[0]?.toLowerCase() ?? ''}${first.slice(1)}`;
}

/** Undefined for applications other than the store, which reply differently or reject the query. */
function decodeStoreSize(body: Uint8Array): StoreSize | undefined {
  const { answer } = decodeData(body) as Result & { readonly answer?: Partial<StoreSize> | null };
  return typeof answer === 'object' && answer !== null && 'quota' in answer
    ? (answer as StoreSize)
    : undefined;
}
