// A sample consumer that imports the packages from their tarballs and uses each once.

import { writeFile } from 'node:fs/promises';
import { checkModel } from '@synod/explorer';
import { prove } from '@synod/prover';
import { memorySink, recorder } from '@synod/recorder';
import { clusterOf } from '@synod/roles';
import { memoryDisk, memoryNetwork, openLedger, startNode } from '@synod/runtime';

import { readDump } from '@synod/tla';
import { readBytes } from '@synod/tla/node';

import {
  compiler,
  conformance,
  invalidConstantsCode,
  liveness,
  paxos,
  roles,
  simulator,
  tla,
  voting,
} from './portable.js';

console.log(`tla: ${tla()}; ${invalidConstantsCode()}`);
console.log(`tla/node: ${await dump()}`);
console.log(`paxos: ${paxos()}`);
console.log(`voting: ${voting()}`);
console.log(`liveness: ${liveness()}`);
console.log(`compiler: ${await compiler()}`);
console.log(`explorer: ${await explorer()}`);
console.log(`prover: ${await prover()}`);
console.log(`conformance: ${await conformance()}`);
console.log(`roles: ${roles()}`);
console.log(`simulator: ${simulator()}`);
console.log(`recorder: ${recorded()}`);
console.log(`runtime: ${await node()}`);

/** Counts the states in a TLC dump. */
async function dump(): Promise<string> {
  await writeFile('states.dump', 'State 1:\n/\\ x = 0\n\nState 2:\n/\\ x = 1\n\n');
  const states: string[] = [];
  await readDump(readBytes('states.dump'), { state: (text) => states.push(text) });
  return `${states.length} states`;
}

/**
 * Checks a model that is large enough to start a worker thread. It violates a liveness property, so the lazily imported
 * code is loaded too.
 */
async function explorer(): Promise<string> {
  const module = [
    '---- MODULE Ring ----',
    'EXTENDS Naturals',
    'VARIABLE x',
    "Spec == x = 0 /\\ [][x' = (x + 1) % 400]_x",
    'Passes == <>(x = 1)',
    '====',
  ];
  await writeFile('Ring.tla', module.join('\n'));
  await writeFile('Ring.cfg', 'SPECIFICATION Spec PROPERTY Passes');
  const { violation, stats } = await checkModel('Ring.tla', { workers: 2 });
  return `${violation?.kind} ${violation?.name}, ${stats.states} states, ${stats.workers} workers`;
}

/** Starts the solver's process, whose script the package locates relative to its module URL. */
async function prover(): Promise<string> {
  const theorem = 'THEOREM \\A n \\in Nat : n + n >= n';
  await writeFile('Sum.tla', `---- MODULE Sum ----\nEXTENDS Naturals\n${theorem}\n====`);
  return (await prove('Sum.tla')).verdict;
}

function recorded(): string {
  const sink = memorySink();
  const trace = recorder({ process: 'a1', header: { trace: 1, spec: 'Door' }, sink });
  trace.record({ action: 'Open' });
  trace.flush();
  return sink.text.trimEnd().split('\n').at(-1) ?? '';
}

/** Runs a single-node cluster. */
async function node(): Promise<string> {
  const cluster = clusterOf(['a1']);
  const network = memoryNetwork(['a1']);
  const ledger = await openLedger('a1', { cluster: cluster.name, node: 'a1', disk: memoryDisk() });
  const running = await startNode({ id: 'a1', cluster, ledger, transport: network.transport('a1') });
  const { val } = await network.client('a1').propose('law', 'olives');
  await running.stop();
  return val;
}
