import { clusterOf } from '@synod/roles';
import { connect, memoryDisk, memoryNetwork, openLedger, startNode, tcpTransport } from '@synod/runtime';
import { expect, test } from 'vitest';
import { connectChannel } from '../src/client/connect.js';
import { fakeDisk, fakeTransport, ledgerOn, threeNodes } from './node/doubles.js';

const localAddress = { host: '127.0.0.1', port: 1 };
const node = { id: 'a1', cluster: threeNodes, ledger: ledgerOn(fakeDisk()), transport: fakeTransport() };
const tcp = { id: 'a1', cluster: clusterOf(['a1']), addresses: { a1: localAddress } };
const ledger = { cluster: 'synod', node: 'a1', disk: memoryDisk() };
const tls = { ca: 'ca.pem', cert: 'a1.pem', key: 'a1.key', crt: 'a1.pem' };

/** Options as a JavaScript caller passes them, without type checking. */
const untyped = (options: object) => options as never;

test.each([
  ['startNode', 'traces_', () => startNode(untyped({ ...node, traces_: 1 }))],
  ['limits', 'client', () => startNode(untyped({ ...node, limits: { client: 5 } }))],
  [
    'cluster',
    'quorum',
    () => startNode({ ...node, cluster: clusterOf(['a1'], untyped({ quorum: 'majority' })) }),
  ],
  [
    'timing',
    'retries',
    () => startNode({ ...node, cluster: clusterOf(['a1'], untyped({ timing: { retries: 5 } })) }),
  ],
  ['openLedger', 'compactsAt', () => openLedger('a1', untyped({ ...ledger, compactsAt: 5 }))],
  ['tcpTransport', 'adresses', () => tcpTransport(untyped({ ...tcp, adresses: {} }))],
  ['limits', 'heartBeat', () => tcpTransport(untyped({ ...tcp, limits: { heartBeat: 5 } }))],
  ['tls', 'crt', () => tcpTransport(untyped({ ...tcp, tls }))],
  ['connect', 'timeout', () => connect(localAddress, untyped({ timeout: 5 }))],
  ['connectChannel', 'requestTimeout', () => connectChannel(localAddress, untyped({ requestTimeout: 5 }))],
  ['memoryNetwork', 'delays', () => memoryNetwork(['a1'], untyped({ delays: 5 }))],
  ['memoryDisk', 'file', () => memoryDisk(untyped({ file: [] }))],
  ['crashed', 'keep', () => memoryDisk().crashed(untyped({ keep: 5 }))],
])('%s rejects the unknown option "%s"', async (functionName, name, call) => {
  const message = expect.stringMatching(
    new RegExp(`${functionName}.* has no option "${name}"; valid options: `),
  );
  await expect(async () => call()).rejects.toMatchObject({ code: 'unknown-option', message });
});
