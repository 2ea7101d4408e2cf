import { setTimeout as sleep } from 'node:timers/promises';

/** Puts or reads a key. It rejects if there is no answer. */
export type Ask = (key: string) => Promise<unknown>;

/** The options of a program that puts load on servers, as texts. */
export interface LoadArguments {
  readonly clients: string;
  readonly connections: string;
  readonly seconds: string;
  readonly 'warm-up': string;
  readonly interval: string;
}

const keyOf = (client: number, count: number): string =>
  String((client + 31 * count) % 1000).padStart(8, '0');

/** Each client waits for an answer before it goes on. Prints the figures, after `begin` and `end`. */
export async function load(
  endpoints: readonly string[],
  connect: (address: string) => Promise<Ask>,
  { clients, connections, seconds, 'warm-up': warmUp }: LoadArguments,
): Promise<void> {
  const shared = await Promise.all(
    Array.from({ length: Number(connections) }, (_, at) => connect(endpoints[at % endpoints.length] ?? '')),
  );
  const counts = performance.now() + Number(warmUp) * 1000;
  const ends = counts + Number(seconds) * 1000;
  const took: number[] = [];
  let failed = 0;
  const run = async (ask: Ask, id: number): Promise<void> => {
    let before = performance.now();
    for (let count = 0; before < ends; count += 1) {
      const isDone = await ask(keyOf(id, count)).then(
        () => true,
        () => false,
      );
      const after = performance.now();
      if (!isDone) failed += 1;
      else if (before >= counts && after < ends) took.push(after - before);
      before = after;
    }
  };
  const all = Array.from({ length: Number(clients) }, (_, id) => run(shared[id % shared.length] as Ask, id));
  await sleep(counts - performance.now());
  console.log('begin');
  await sleep(ends - performance.now());
  console.log('end');
  await Promise.all(all);
  if (took.length === 0) throw new Error('nothing was answered in time');
  const sorted = Float64Array.from(took).toSorted();
  const [median, late] = [0.5, 0.99].map((share) => sorted[Math.floor(share * (sorted.length - 1))]);
  console.log(JSON.stringify({ commands: sorted.length, failed, median, late }));
}

/** Puts a key on each address every so often, and tells when it was begun and when it was answered. */
export async function acknowledgements(
  endpoints: readonly string[],
  connect: (address: string) => Promise<Ask>,
  { seconds, interval }: LoadArguments,
): Promise<void> {
  const clients = await Promise.all(endpoints.map(connect));
  for (let count = 0; count * Number(interval) < Number(seconds); count += 1) {
    for (const ask of clients) {
      const begun = Date.now();
      ask(keyOf(0, count)).then(
        () => console.log(`answered ${begun} ${Date.now()}`),
        () => {},
      );
    }
    await sleep(Number(interval) * 1000);
  }
}
