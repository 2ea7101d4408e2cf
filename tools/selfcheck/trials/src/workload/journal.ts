import { text } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { CommandRejectedError, connectService, ServiceError, type StateMachine } from '@synod/services';

/** One release of the application that the deployment test runs. */
export interface Release {
  /** Each version has its own rule and snapshot format. */
  readonly machineVersion: number;
  readonly wording: string;
  /** A change of the rule that no version declares. */
  readonly bonus: number;
  readonly fault?: 'renamed field' | 'forgotten field' | 'failing migration' | 'swapped columns';
  /** The option of `replicate`. */
  readonly startFrom?: 'log';
}

/** The accepted payments, each with the balance after it. */
export type Journal = readonly (readonly [payment: number, balance: number])[];

/** A command is the number of a payment. Every fifth one is rejected. */
export function journalMachine({
  machineVersion,
  wording,
  bonus,
  fault,
}: Release): StateMachine<number, number, void, Journal> {
  let entries: Journal[number][] = [];
  let balance = 0;
  const prefix = fault === 'renamed field' ? 'journal' : 'v';
  const isForgetful = fault === 'forgotten field';
  return {
    ...(machineVersion > 1 && { machineVersion }),
    migrate() {
      if (fault === 'failing migration' && entries.length > 0) throw new Error('a payment has no currency');
    },
    apply(payment, { version = 1 }) {
      if (payment % 5 === 0) throw new CommandRejectedError('declined', wording);
      balance += version + bonus;
      entries.push([payment, balance]);
      return balance;
    },
    query: () => entries,
    snapshot: (version = 1) => [
      JSON.stringify({ [prefix + version]: isForgetful ? { balance } : { balance, entries } }),
    ],
    async restore(chunks, version = 1) {
      const stored = JSON.parse(await text(chunks))[prefix + version];
      balance = stored?.balance ?? 0;
      entries = isForgetful ? [] : (stored?.entries ?? []);
      if (fault === 'swapped columns') entries = entries.map(([first, second]) => [second, first]);
    },
  };
}

export interface Payments {
  /** The balance with which each payment was acknowledged, or undefined if it was declined. */
  readonly acknowledged: ReadonlyMap<number, number | undefined>;
  /** Runs `work` while no payment is on its way. */
  whileIdle(work: () => Promise<void>): Promise<void>;
  stop(): Promise<void>;
}

const concurrency = 4;

/** Sends payments until it is stopped. */
export async function startPayments(
  addresses: readonly string[],
  timeout: number,
  intervalMs: number,
): Promise<Payments> {
  const client = await connectService<number, number, void, Journal>(addresses, { timeout });
  const acknowledged = new Map<number, number | undefined>();
  let stopping = new AbortController();
  let count = 0;
  const pay = async (): Promise<void> => {
    while (!stopping.signal.aborted) {
      count += 1;
      const payment = count;
      try {
        acknowledged.set(payment, await client.execute(payment));
      } catch (error) {
        if (error instanceof ServiceError && error.code === 'declined') acknowledged.set(payment, undefined);
      }
      await delay(intervalMs);
    }
  };
  let paying = Array.from({ length: concurrency }, pay);
  return {
    acknowledged,
    async whileIdle(work) {
      stopping.abort();
      await Promise.all(paying);
      await work();
      stopping = new AbortController();
      paying = Array.from({ length: concurrency }, pay);
    },
    async stop() {
      stopping.abort();
      await client.close();
      await Promise.all(paying);
    },
  };
}

/** @returns how a journal contradicts what clients were told, if it does */
export function journalProblem(journal: Journal, acknowledged: Payments['acknowledged']): string | undefined {
  const balances = new Map(journal);
  if (balances.size < journal.length) return 'a payment was applied twice';
  for (const [payment, balance] of acknowledged)
    if (balances.get(payment) !== balance)
      return `payment ${payment} was acknowledged as ${balance ?? 'declined'}, but is now ${balances.get(payment) ?? 'missing'}`;
  return undefined;
}
