import { parseArgs } from 'node:util';
import { connectLog } from '@synod/log';
import { printAcknowledgements, runClosedLoop, type SendRequest } from './load-clients.js';

// The load generator for the replicated log. It has the same options and output as etcd/load.go.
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

const connect = async (address: string): Promise<SendRequest> => {
  const client = await connectLog(address);
  return (key) => client.propose(key + value);
};

await (Number(values.interval) > 0
  ? printAcknowledgements(endpoints, connect, values)
  : runClosedLoop(endpoints, connect, values));
process.exit();
