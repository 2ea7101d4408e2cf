import { parseArgs } from 'node:util';
import { connectLog } from '@synod/log';
import { type Ask, acknowledgements, load } from './load-clients.js';

// Puts load on members of a replicated log, as etcd/load.go does on etcd, with the same options and output.
const { values } = parseArgs({
  options: {
    endpoints: { type: 'string', default: '' },
    clients: { type: 'string', default: '1' },
    connections: { type: 'string', default: '1' },
    seconds: { type: 'string', default: '3' },
    'warm-up': { type: 'string', default: '1' },
    size: { type: 'string', default: '256' },
    interval: { type: 'string', default: '0' },
  },
});
const endpoints = values.endpoints.split(',');
const value = 'x'.repeat(Number(values.size));

const connect = async (address: string): Promise<Ask> => {
  const client = await connectLog(address);
  return (key) => client.propose(key + value);
};

await (Number(values.interval) > 0
  ? acknowledgements(endpoints, connect, values)
  : load(endpoints, connect, values));
process.exit();
