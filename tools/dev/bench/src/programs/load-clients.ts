import { setTimeout as sleep } from 'node:timers/promises';

/** Puts or reads a key. Rejects if the request fails. */
export type SendRequest = (key: string) => Promise<unknown>;

/** The command-line options of a load generator. */
export interface LoadArguments {
  readonly clients: string;
  readonly connections: string;
  readonly seconds: string;
  readonly 'warm-up': string;
  readonly interval: string;
}

const keyOf = (client: number, count: number): string =>
  String((client + 31 * count) % 1000).padStart(8, '0');

/** Runs closed-loop clients. Prints `begin` and `end` around the measured interval, and then the statistics as JSON. */
export async function runClosedLoop(
  endpoints: readonly string[],
  connect: (address: string) => Promise<SendRequest>,
  { clients, connections, seconds, 'warm-up': warmUp }: LoadArguments,
): Promise<void> {
  const shared = await Promise.all(
    Array.from({ length: Number(connections) }, (_, i) => connect(endpoints[i % endpoints.length] ?? '')),
  );
  const measureFrom = performance.now() + Number(warmUp) * 1000;
  const measureUntil = measureFrom + Number(seconds) * 1000;
  const latencies: number[] = [];
  let failed = 0;
  const run = async (send: SendRequest, id: number): Promise<void> => {
    let before = performance.now();
    for (let count = 0; before < measureUntil; count += 1) {
      const succeeded = await send(keyOf(id, count)).then(
        () => true,
        () => false,
      );
      const after = performance.now();
      if (!succeeded) failed += 1;
      else if (before >= measureFrom && after < measureUntil) latencies.push(after - before);
      before = after;
    }
  };
  const all = Array.from({ length: Number(clients) }, (_, id) =>
    run(shared[id % shared.length] as SendRequest, id),
  );
  await sleep(measureFrom - performance.now());
  console.log('begin');
  await sleep(measureUntil - performance.now());
  console.log('end');
  await Promise.all(all);
  if (latencies.length === 0) throw new Error('no request completed within the measurement period');
  const sorted = Float64Array.from(latencies).toSorted();
  const [p50Ms, p99Ms] = [0.5, 0.99].map((quantile) => sorted[Math.floor(quantile * (sorted.length - 1))]);
  console.log(JSON.stringify({ commands: sorted.length, failed, p50Ms, p99Ms }));
}

/** Puts a key on each endpoint at a fixed interval, and prints when each write started and was acknowledged. */
export async function printAcknowledgements(
  endpoints: readonly string[],
  connect: (address: string) => Promise<SendRequest>,
  { seconds, interval }: LoadArguments,
): Promise<void> {
  const clients = await Promise.all(endpoints.map(connect));
  for (let count = 0; count * Number(interval) < Number(seconds); count += 1) {
    for (const send of clients) {
      const startedAt = Date.now();
      send(keyOf(0, count)).then(
        () => console.log(`acknowledged ${startedAt} ${Date.now()}`),
        () => {},
      );
    }
    await sleep(Number(interval) * 1000);
  }
}
