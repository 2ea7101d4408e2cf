import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { coordinator } from './coordinator.ts';
import { participant } from './participant.ts';
import type { Broadcast, Options, Vote } from './protocol.ts';
import { processTracer } from './trace.ts';
import { listen, send } from './wire.ts';

/** A child process that runs for longer than this exits with an error. */
const maxLifetimeMs = 20_000;

/** Runs each actor in its own process, connected over TCP. Each process writes its own trace file. */
export async function runInProcesses({ participants }: Options): Promise<void> {
  const coordinatorChild = start('coordinator');
  const [port] = (await once(coordinatorChild, 'message')) as [number];
  const all = [coordinatorChild, ...participants.map((name) => start(name, port))];
  const codes = await Promise.all(all.map(async (child) => (await once(child, 'exit'))[0] as number | null));
  if (codes.some((code) => code !== 0)) throw new Error(`a process failed: exit codes ${codes.join(', ')}`);
}

function start(role: string, port = 0): ChildProcess {
  return fork(process.argv[1] as string, [...process.argv.slice(2), '--role', role, '--port', `${port}`]);
}

/** The entry point of each child process. */
export function runRole(role: string, port: number, options: Options): void {
  setTimeout(() => process.exit(3), maxLifetimeMs).unref();
  if (role === 'coordinator') coordinatorProcess(options);
  else participantProcess(role, port, options);
}

/** Starts the protocol once all participants have connected, and closes the connections after sending the decision. */
function coordinatorProcess({ participants, rules, out }: Options): void {
  const tracer = processTracer(join(out, 'coordinator.ndjson'), 'coordinator');
  const sockets: Socket[] = [];
  const coordinatorActor = coordinator(participants, rules, tracer, (outgoing) => {
    for (const socket of sockets) {
      send(socket, outgoing, tracer);
      if (outgoing.type === 'decision') socket.end();
    }
  });
  const server = createServer((socket) => {
    sockets.push(socket);
    listen(socket, tracer, (message) => {
      coordinatorActor.receive(message as Vote);
      coordinatorActor.maybeDecide();
    });
    if (sockets.length < participants.length) return;
    server.close();
    coordinatorActor.begin();
  });
  server.listen(0, '127.0.0.1', () => {
    process.send?.((server.address() as AddressInfo).port);
    process.disconnect?.();
  });
}

function participantProcess(name: string, port: number, { unable, rules, out }: Options): void {
  process.disconnect?.();
  const tracer = processTracer(join(out, `${name}.ndjson`), name);
  const socket = connect(port, '127.0.0.1');
  const canCommit = (): boolean => !unable.includes(name);
  const actor = participant(name, canCommit, rules, tracer, (vote) => send(socket, vote, tracer));
  listen(socket, tracer, (message) => {
    actor.receive(message as Broadcast);
    actor.onTimeout();
  });
}
