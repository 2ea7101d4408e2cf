import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import {
  connectService,
  type ServiceClient,
  type StoreCommand,
  type StoreQuery,
  type StoreReply,
  type StoreResult,
} from '@synod/services';
import { printAcknowledgements, runClosedLoop, type SendRequest } from './load-clients.js';
import { reportStalls } from './stalls.js';
import { tlsOptions } from './tls-options.js';

// The load generator for the key-value store. Apart from `fill` and `probe`, it has the same options and output as
// etcd/load.go.
const { values } = parseArgs({
  options: {
    endpoints: { type: 'string', default: '' },
    clients: { type: 'string', default: '1' },
    connections: { type: 'string', default: '1' },
    seconds: { type: 'string', default: '3' },
    'warm-up': { type: 'string', default: '1' },
    size: { type: 'string', default: '256' },
    operation: { type: 'string', default: 'put' },
    interval: { type: 'string', default: '0' },
    certificates: { type: 'string', default: '' },
    /** If positive, preloads this many keys and exits without running a benchmark. */
    fill: { type: 'string', default: '0' },
    /** Puts and reads a key at this interval, in seconds, until the process is killed. */
    probe: { type: 'string', default: '0' },
  },
});
const endpoints = values.endpoints.split(',');
const value = Buffer.alloc(Number(values.size), 'x');

type Client = ServiceClient<StoreCommand, StoreResult, StoreQuery, StoreReply>;

const connectClient = (address: string): Promise<Client> =>
  connectService([address], tlsOptions(values.certificates));

const operations = (client: Client): { readonly put: SendRequest; readonly get: SendRequest } => ({
  put: (key) => client.execute({ type: 'put', key: Buffer.from(key), value }),
  get: (key) => client.read({ type: 'range', key: Buffer.from(key) }),
});

const connect = async (address: string): Promise<SendRequest> =>
  operations(await connectClient(address))[values.operation === 'get' ? 'get' : 'put'];

if (Number(values.fill) > 0) await fill(Number(values.fill));
else if (Number(values.probe) > 0) await probe(Number(values.probe) * 1000);
else if (Number(values.interval) > 0) await printAcknowledgements(endpoints, connect, values);
else await runClosedLoop(endpoints, connect, values);
process.exit();

/** Puts many keys, batched in transactions. */
async function fill(keys: number): Promise<void> {
  const client = await connectClient(endpoints[0] ?? '');
  const keysPerTxn = 128;
  let next = 0;
  const run = async (): Promise<void> => {
    while (next < keys) {
      const from = next;
      next += keysPerTxn;
      const success = Array.from({ length: Math.min(keysPerTxn, keys - from) }, (_, i) => ({
        type: 'put' as const,
        key: Buffer.from(`key ${from + i}`),
        value: value.subarray(0, 100),
      }));
      await client.execute({ type: 'txn', compare: [], success });
    }
  };
  await Promise.all(Array.from({ length: 16 }, run));
}

/** Prints the operation, the start time and the latency in milliseconds of each request. */
async function probe(intervalMs: number): Promise<never> {
  const { put, get } = operations(await connectClient(endpoints[0] ?? ''));
  reportStalls();
  for (let count = 0; ; count += 1) {
    for (const [name, send] of Object.entries({ put, get })) {
      const [startedAt, before] = [Date.now(), performance.now()];
      void send(`key ${(count * 7919) % 1000}`).then(() =>
        console.log(`${name} ${startedAt} ${performance.now() - before}`),
      );
    }
    await sleep(intervalMs);
  }
}
