import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import {
  connectService,
  type ServiceClient,
  type StoreAnswer,
  type StoreCommand,
  type StoreQuestion,
  type StoreReply,
} from '@synod/services';
import { type Ask, acknowledgements, load } from './load-clients.js';
import { tellStops, tlsOptions } from './stops-and-certificates.js';

// Puts load on members of the key-value store, as etcd/load.go does on etcd, with the same options and output.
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
    /** So many keys are put, and nothing is measured. */
    fill: { type: 'string', default: '0' },
    /** A key is put and one is read every so many seconds, for as long as this program runs. */
    probe: { type: 'string', default: '0' },
  },
});
const endpoints = values.endpoints.split(',');
const value = Buffer.alloc(Number(values.size), 'x');

type Client = ServiceClient<StoreCommand, StoreAnswer, StoreQuestion, StoreReply>;

const clientOf = (address: string): Promise<Client> =>
  connectService([address], tlsOptions(values.certificates));

const asks = (client: Client): { readonly put: Ask; readonly get: Ask } => ({
  put: (key) => client.execute({ type: 'put', key: Buffer.from(key), value }),
  get: (key) => client.read({ type: 'range', key: Buffer.from(key) }),
});

const connect = async (address: string): Promise<Ask> =>
  asks(await clientOf(address))[values.operation === 'get' ? 'get' : 'put'];

if (Number(values.fill) > 0) await fill(Number(values.fill));
else if (Number(values.probe) > 0) await probe(Number(values.probe) * 1000);
else if (Number(values.interval) > 0) await acknowledgements(endpoints, connect, values);
else await load(endpoints, connect, values);
process.exit();

/** Puts many keys, some in each transaction. */
async function fill(keys: number): Promise<void> {
  const client = await clientOf(endpoints[0] ?? '');
  const together = 128;
  let next = 0;
  const run = async (): Promise<void> => {
    while (next < keys) {
      const from = next;
      next += together;
      const success = Array.from({ length: Math.min(together, keys - from) }, (_, at) => ({
        type: 'put' as const,
        key: Buffer.from(`key ${from + at}`),
        value: value.subarray(0, 100),
      }));
      await client.execute({ type: 'txn', compare: [], success });
    }
  };
  await Promise.all(Array.from({ length: 16 }, run));
}

/** Says of each request what it was, when it began, and how many milliseconds it took. */
async function probe(pause: number): Promise<never> {
  const { put, get } = asks(await clientOf(endpoints[0] ?? ''));
  tellStops();
  for (let count = 0; ; count += 1) {
    for (const [name, ask] of Object.entries({ put, get })) {
      const [begun, before] = [Date.now(), performance.now()];
      void ask(`key ${(count * 7919) % 1000}`).then(() =>
        console.log(`${name} ${begun} ${performance.now() - before}`),
      );
    }
    await sleep(pause);
  }
}
