// Runs @coaty/consensus.raft on a virtual clock, with faults that the seed determines, and writes a trace of ObservedRaft.
import { openSync, writeFileSync, writeSync } from 'node:fs';
import {
  DisconnectBeforeOperationCompleteError,
  OperationNotSupportedInCurrentConnectionStateError,
} from '@coaty/consensus.raft';
import { install } from '@sinonjs/fake-timers';
import { Network } from './network.js';
import { Server } from './server.js';
import { header } from './traced-controller.js';

const steps = 300;
const clock = install({
  toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'setImmediate', 'Date'],
});
const network = new Network();
const counters: Record<string, number> = {};

const below = (bound: number): number => Math.floor(Math.random() * bound);

/** The library draws its election timeouts from `Math.random`. */
function seedRandom(seed: number): void {
  let state = seed;
  Math.random = () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state / 2 ** 32;
  };
}

/** Counts an operation if it succeeds. It may fail only because its server restarts. */
async function attempt(feature: string, operation: Promise<unknown>): Promise<void> {
  try {
    if ((await operation) !== false) counters[feature] = (counters[feature] ?? 0) + 1;
  } catch (error) {
    const expected = [
      DisconnectBeforeOperationCompleteError,
      OperationNotSupportedInCurrentConnectionStateError,
    ];
    if (!expected.some((type) => error instanceof type)) throw error;
  }
}

async function faults(servers: readonly Server[]): Promise<void> {
  for (let step = 0; step < steps; step++) {
    const server = servers[below(servers.length)];
    const chance = below(100);
    if (chance < 2) void attempt('restart', server.restart());
    else if (chance < 6) network.isolated = below(2) === 0 ? server.id : undefined;
    else if (chance < 9) network.stall(server.id, below(2500));
    else if (chance < 40) void attempt('write', server.propose(step));
    else if (chance < 50) void attempt('read', server.getState());
    await clock.tickAsync(below(200));
  }
}

/** A follower proposes a write and a read again, because its link stalls for longer than a second. */
async function duplicate([leader, follower]: readonly Server[]): Promise<void> {
  network.stall(follower.id, 1500);
  void follower.propose(7);
  void follower.getState();
  await clock.tickAsync(3000);
  console.log('proposed 7 once; the state is', leader.stateMachine.getState());
}

async function main(args: readonly string[]): Promise<void> {
  const [scenario, seed, out] = args;
  if (args.length !== 3 || !['faults', 'snapshots', 'duplicate'].includes(scenario))
    throw new Error('usage: main.js faults|snapshots|duplicate SEED OUT');
  seedRandom(Number(seed));
  const trace = openSync(out, 'w');
  const writeLine = (line: string): void => void writeSync(trace, `${line}\n`);
  writeLine(header('s1'));
  const configuration =
    scenario === 'snapshots'
      ? { defaultSnapCount: 15, snapshotCatchUpEntriesN: 2, snapshotReceiveTimeout: 1000 }
      : {};
  const servers = ['s1', 's2', 's3'].map((id) => new Server(id, { network, configuration, writeLine }));
  for (const server of servers) {
    void server.start();
    await clock.tickAsync(3000);
  }
  await (scenario === 'duplicate' ? duplicate : faults)(servers);
  const states = servers.map(({ id, appliedIndex, stateMachine }) =>
    JSON.stringify({ server: id, index: appliedIndex, commands: stateMachine.getState() }),
  );
  writeFileSync(`${out}.states`, `${states.join('\n')}\n`);
  console.log(JSON.stringify({ ...counters, 'snapshot sent': network.snapshotsSent }));
}

void main(process.argv.slice(2));
