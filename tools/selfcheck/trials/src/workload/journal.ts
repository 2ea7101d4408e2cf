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
}

/** The accepted payments, each with the balance after it. */
export type Journal = readonly (readonly [payment: number, balance: number])[];

/** A command is the number of a payment. Every fifth one is rejected. */
export function journalMachine({
  machineVersion,
  wording,
  bonus,
}: Release): StateMachine<number, number, void, Journal> {
  let entries: Journal[number][] = [];
  return {
    ...(machineVersion > 1 && { machineVersion }),
    apply(payment, { version = 1 }) {
      if (payment % 5 === 0) throw new CommandRejectedError('declined', wording);
      const balance = (entries.at(-1)?.[1] ?? 0) + version + bonus;
      entries.push([payment, balance]);
      return balance;
    },
    query: () => entries,
    snapshot: (version = 1) => [JSON.stringify({ [`v${version}`]: entries })],
    async restore(chunks, version = 1) {
      entries = [...JSON.parse(await text(chunks))[`v${version}`]];
    },
  };
}

export interface Payments {
  /** The balance with which each payment was acknowledged, or undefined if it was declined. */
  readonly acknowledged: ReadonlyMap<number, number | undefined>;
  stop(): Promise<void>;
}

const concurrency = 4;

/** Sends payments until it is stopped. */
export async function startPayments(addresses: readonly string[], timeout: number): Promise<Payments> {
  const client = await connectService<number, number, void, Journal>(addresses, { timeout });
  const acknowledged = new Map<number, number | undefined>();
  const stopping = new AbortController();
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
      await delay(1);
    }
  };
  const paying = Array.from({ length: concurrency }, pay);
  return {
    acknowledged,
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
