import { connectLog, type LogStatus } from '@synod/log';
import type { ChannelOptions } from '@synod/runtime';
import { checkOptions, type Kinds } from '@synod/runtime/internal';
import { decodeData, encodeData } from '../data.js';
import type { ServiceStatus } from '../server/answer-clients.js';
import { problemIn } from '../server/member-condition.js';
import type { Result } from '../state/application.js';
import type { StoreSize } from '../store/commands.js';
import { type Dial, dialWith, type Link, linkOver, statusOver } from './member-link.js';
import { within } from './service-client-options.js';

/** The answer of one member to the question how it is, or the reason why there is none. */
export interface MemberReport {
  readonly address: string;
  /** Undefined if no member that answers knows who is at this address. */
  readonly id?: string;
  readonly status?: ServiceStatus;
  /** The size of the store, if that is what the members keep. It is current: so the member reaches the leader and a majority. */
  readonly store?: StoreSize;
  /** The reason for which it does not answer, or can answer nobody. Without one, it came to a current state just now. */
  readonly problem?: string;
}

export interface AskOptions extends Omit<ChannelOptions, 'limits' | 'connectTimeout' | 'admin'> {
  /** The time that each member has, in milliseconds. */
  readonly timeout: number;
}

const known: Kinds<AskOptions> = { timeout: 'time', cluster: 'text', tls: 'object' };

/**
 * Asks all members how they are, at once: those at the given addresses, and all that these know of.
 *
 * @returns their answers, in the order of their ids
 */
export async function askMembers(
  addresses: readonly string[],
  wanted: AskOptions,
): Promise<readonly MemberReport[]> {
  checkOptions(wanted, known, 'askMembers');
  const { timeout, ...channel } = wanted;
  const options = { ...channel, connectTimeout: timeout, admin: true };
  const askLog = async (address: string): Promise<LogStatus> => {
    const client = await connectLog(address, { ...options, requestTimeout: timeout });
    try {
      return await client.status();
    } finally {
      await client.close();
    }
  };
  return askOver(addresses, { dial: dialWith(options), askLog, timeout });
}

/** The ways to a member. */
export interface Ways {
  readonly dial: Dial;
  /** Asks the log of a member alone: a node that waits to be added has nothing else yet. */
  readonly askLog: (address: string) => Promise<LogStatus>;
  readonly timeout: number;
}

export async function askOver(addresses: readonly string[], ways: Ways): Promise<readonly MemberReport[]> {
  const asked = new Map<string, Promise<MemberReport>>();
  const ask = (all: readonly string[]): void => {
    for (const address of all) if (!asked.has(address)) asked.set(address, reportOf(address, ways, hear));
  };
  const hear = (status: ServiceStatus): void => ask(Object.values(status.addresses));
  ask(addresses);
  const reports: MemberReport[] = [];
  // Each answer may add others to those that are asked.
  for (const report of asked.values()) reports.push(await report);
  const latest = latestOf(reports);
  if (latest === undefined) return reports;
  const ids = new Map(Object.entries(latest.addresses).map(([id, address]) => [address, id]));
  return (
    reports
      .map((report) => {
        const id = ids.get(report.address) ?? report.status?.member;
        return id === undefined ? report : { ...report, id };
      })
      // An address of which its members know nothing is an old one, if nobody answers there.
      .filter(({ address, status }) => ids.size === 0 || ids.has(address) || status !== undefined)
      .toSorted((one, other) => (one.id ?? '').localeCompare(other.id ?? '', 'en', { numeric: true }))
  );
}

/** The status of a member that knows the present members. */
function latestOf(reports: readonly MemberReport[]): ServiceStatus | undefined {
  return reports
    .flatMap(({ status }) => (status === undefined ? [] : [status]))
    .toSorted((one, other) => other.configuration - one.configuration || other.ballot - one.ballot)[0];
}

async function reportOf(
  address: string,
  { dial, askLog, timeout }: Ways,
  hear: (status: ServiceStatus) => void,
): Promise<MemberReport> {
  let link: Link | undefined;
  let status: ServiceStatus | undefined;
  let isOver = false;
  const work = async (): Promise<MemberReport> => {
    link = linkOver(await dial(address));
    if (isOver) void link.close();
    const current = link.ask('read', encodeData({ type: 'status' }));
    const answered = statusOver(link);
    const isSlow = await Promise.race([answered.then(() => false), after(timeout / 4)]);
    const waiting = isSlow ? await askLog(address).catch(() => undefined) : undefined;
    // No configuration of members has this one.
    if (waiting?.configuration === 0)
      return { address, status: { ...waiting, addresses: {}, sessions: 0 }, problem: 'it waits to be added' };
    status = await answered;
    if (status === undefined) throw new Error('it answers no clients of services');
    if (!isOver) hear(status);
    const answer = await current;
    if (answer?.type !== 'result') throw new Error('no majority of the members answers');
    const problem = problemIn(status);
    const store = sizeIn(answer.body);
    return { address, status, ...(store && { store }), ...(problem !== undefined && { problem }) };
  };
  const late = (): Error => {
    const lacks = status === undefined ? 'it has not answered' : 'its state was not current';
    return new Error(`${lacks} within ${timeout / 1000} s`);
  };
  try {
    return await within(timeout, work(), late);
  } catch (error) {
    if (status === undefined) return { address, problem: reasonOf(error) };
    return { address, status, problem: problemIn(status) ?? reasonOf(error) };
  } finally {
    isOver = true;
    void link?.close();
  }
}

function after(time: number): Promise<true> {
  return new Promise((resolve) => {
    setTimeout(() => resolve(true), time).unref();
  });
}

/** The first sentence of an error, as it stands in another one. */
function reasonOf(error: unknown): string {
  const text = error instanceof Error ? error.message : String(error);
  const [first = ''] = text.split(/\.(?= [A-Z]|$)/);
  return `${first[0]?.toLowerCase() ?? ''}${first.slice(1)}`;
}

/** The size of a store. Other applications answer in their own way, or refuse the question. */
function sizeIn(body: Uint8Array): StoreSize | undefined {
  const { answer } = decodeData(body) as Result & { readonly answer?: Partial<StoreSize> | null };
  return typeof answer === 'object' && answer !== null && 'quota' in answer
    ? (answer as StoreSize)
    : undefined;
}
