import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Model } from '@synod/linearizable';
import { traceHeader } from '@synod/roles/internal';
import { type Client, connect, RuntimeError, readConfiguration } from '@synod/runtime';
import { randomNumbers } from '@synod/spec/internal';
import { counted, thousands } from '@synod/tla/internal';
import { createLocalCluster, type LocalCluster } from '../nodes.js';
import { stopChildren } from '../processes.js';
import { type CrashingNodes, startCrashingNodes } from './crashing-nodes.js';
import { checkHistories, createHistory, type History, writeOnceRegister } from './history.js';
import { mergeTraces } from './merge-traces.js';
import { pickRandom, type Random } from './random.js';
import {
  createFindings,
  type FaultTestOptions,
  type FaultTestResult,
  type Findings,
  formatReport,
} from './report.js';
import { ensureEmptyDirectory } from './supervisor.js';
import { createInstanceValidator } from './validate.js';

export interface SingleDecreeTestOptions extends FaultTestOptions {
  readonly nodes: number;
  readonly rounds: number;
  /** The round timeout, in milliseconds: all nodes must learn the chosen value within this time of the last restart. */
  readonly bound: number;
}

/** Short timeouts suffice, because all nodes are on one machine. */
const timing = { retry: 100, tries: 3, backoff: { least: 20, most: 500 } };

/** The state of a running test. */
interface TestRun extends SingleDecreeTestOptions {
  readonly cluster: LocalCluster;
  readonly random: Random;
  readonly history: History;
  readonly findings: Findings;
  /** The Paxos instances of the completed rounds. */
  readonly instances: string[];
}

/**
 * Runs `synod cluster --rounds`: runs one Paxos instance per round while nodes are killed. Checks that the clients' history
 * is linearizable, that no WAL regresses after a kill, that chosen values survive a restart of all nodes, and that every
 * trace conforms to Paxos.tla.
 */
export async function runSingleDecreeTest(options: SingleDecreeTestOptions): Promise<FaultTestResult> {
  const { folder, nodes, rounds, seed, bound: roundTimeoutMs } = options;
  const startedAt = performance.now();
  ensureEmptyDirectory(folder);
  const findings = createFindings();
  const run: TestRun = {
    ...options,
    cluster: await createLocalCluster(folder, { nodes, timing }),
    random: randomNumbers(seed),
    history: createHistory('values', writeOnceRegister as Model<never>),
    findings,
    instances: [],
  };
  const { kills, restarts, maxRoundMs } = await runRounds(run);
  await queryAfterRestart(run);
  checkHistories([run.history], folder, findings);
  const { conforming, maxBallot } = await validateInstances(run);
  const roundCount = thousands(run.instances.length);
  const killCount = Object.values(kills).reduce((sum, count) => sum + count, 0);
  const responseCount = findings.services.get('values')?.operations ?? 0;
  return formatReport({
    title: `${counted(run.instances.length, 'round')}, seed ${seed}`,
    lines: [
      [
        'kill -9',
        `${thousands(killCount)}: ${kills.ledger} between WAL and trace, ${kills.trace} between trace and send, ${kills.send} between messages, ${kills.any} at random times; ${counted(restarts, 'restart')}`,
      ],
      [
        'traces',
        `${thousands(conforming)} of ${counted(run.instances.length, 'instance')} ${conforming === 1 ? 'conforms' : 'conform'} to Paxos.tla and ObservedPaxos.tla: ${thousands(findings.events)} events, ballots up to ${maxBallot}`,
      ],
      [
        'responses',
        `${thousands(responseCount)} to clients, ${findings.failures.length === 0 ? 'all consistent' : 'see below'}`,
      ],
      [
        'slowest round',
        `${(maxRoundMs / 1000).toFixed(1)} s from the last restart until all nodes learned the value (limit: ${roundTimeoutMs / 1000} s)`,
      ],
      ['time', `${((performance.now() - startedAt) / 1000).toFixed(0)} s`],
    ],
    interrupted:
      run.instances.length < rounds ? `${roundCount} of ${counted(rounds, 'round')} completed` : undefined,
    folder,
    ...findings,
  });
}

/** Runs the rounds, and stops at the first failure. */
async function runRounds(
  run: TestRun,
): Promise<Pick<CrashingNodes, 'kills' | 'restarts'> & { readonly maxRoundMs: number }> {
  const { rounds, progress, instances, findings } = run;
  const isAborted = (): boolean => run.signal.aborted;
  const nodes = await startCrashingNodes(run);
  let maxRoundMs = 0;
  try {
    while (instances.length < rounds && findings.failures.length === 0 && !isAborted()) {
      const instance = `round-${instances.length + 1}`;
      progress(`${instance} of ${rounds}`);
      const { failures, durationMs } = await runRound(instance, nodes, run);
      // Ctrl-C also stops the nodes, so timeouts and failed restarts after it are meaningless.
      if (isAborted()) break;
      maxRoundMs = Math.max(maxRoundMs, durationMs);
      instances.push(instance);
      // If a node failed to restart, the other failures are only consequences.
      findings.failures.push(...(nodes.failures.length > 0 ? nodes.failures : failures));
    }
  } finally {
    await nodes.stop();
  }
  return { kills: nodes.kills, restarts: nodes.restarts, maxRoundMs };
}

/**
 * Runs one round. Proposes different values at different nodes while nodes are killed and restarted, queries every node
 * until it returns the chosen value, and then queries a random earlier instance.
 */
async function runRound(
  instance: string,
  nodes: CrashingNodes,
  run: TestRun,
): Promise<{ readonly failures: readonly string[]; readonly durationMs: number }> {
  const { cluster, random, instances, bound: roundTimeoutMs, signal } = run;
  const count = cluster.ids.length;
  const failures: string[] = [];
  const isExpired = (): boolean =>
    signal.aborted || nodes.failures.length > 0 || nodes.stableForMs() > roundTimeoutMs;
  const query = async (queried: string, node: number): Promise<void> => {
    if (!(await request(queried, undefined, node, run, isExpired))) failures.push(noResponseMessage(queried));
  };
  const values = random() < 0.3 ? ['A', 'B', 'C'] : ['A', 'B'];
  const firstNode = Math.floor(random() * count);
  nodes.startRound();
  const responses = Promise.all(
    values.map((value, i) => request(instance, `${value}${instance}`, firstNode + i, run, isExpired)),
  );
  await nodes.killOne(responses);
  await responses;
  await nodes.allUp();
  await Promise.all(cluster.ids.map((_, node) => query(instance, node)));
  const durationMs = nodes.stableForMs();
  if (durationMs > roundTimeoutMs)
    failures.push(
      `${instance}: not all nodes learned the chosen value within ${roundTimeoutMs / 1000} s of the last restart`,
    );
  const [first, ...rest] = instances;
  if (first !== undefined) await query(pickRandom(random, [first, ...rest]), Math.floor(random() * count));
  return { failures, durationMs };
}

const noResponseMessage = (instance: string): string =>
  `${instance}: no node reported the chosen value in time`;

/** Restarts all nodes and queries every instance again. */
async function queryAfterRestart(run: TestRun): Promise<void> {
  const { signal, progress, cluster, random, instances, findings } = run;
  if (findings.failures.length > 0 || signal.aborted) return;
  progress('querying again after restarting all nodes');
  const nodes = cluster.ids.map((id) => cluster.start(id, { logLevel: 'silent' }));
  try {
    await Promise.all(nodes.map(({ ready }) => ready));
    for (const instance of instances) {
      const deadline = performance.now() + 20_000;
      const isExpired = (): boolean => signal.aborted || performance.now() > deadline;
      const hasResponded = await request(
        instance,
        undefined,
        Math.floor(random() * nodes.length),
        run,
        isExpired,
      );
      if (!hasResponded && performance.now() > deadline) findings.failures.push(noResponseMessage(instance));
    }
  } finally {
    await stopChildren(nodes);
  }
}

/** Validates the merged trace of each instance against Paxos.tla. */
async function validateInstances(
  run: TestRun,
): Promise<{ readonly conforming: number; readonly maxBallot: number }> {
  const { folder, rounds, progress, cluster, instances, findings } = run;
  const validate = await createInstanceValidator();
  let [conforming, maxBallot] = [0, -1];
  for (const instance of instances) {
    progress(`${instance} of ${rounds}: validating against Paxos.tla`);
    const file = writeMergedTrace(instance, cluster, folder);
    const result = file === undefined ? undefined : await validate(file);
    findings.events += result?.events ?? 0;
    maxBallot = Math.max(maxBallot, result?.ballots ?? -1);
    if (result !== undefined && result.failure === undefined) conforming += 1;
    else findings.failures.push(`${instance}: ${result?.failure ?? 'no node recorded a trace'}`);
  }
  return { conforming, maxBallot };
}

/** How long a client waits for one node before it tries the next. */
const requestTimeoutMs = 2000;

let callerCount = 0;

/**
 * Sends a proposal or a query to the nodes in turn until one responds.
 *
 * @param value the value to propose, or undefined to query the chosen value
 * @param isExpired returns true when it is time to give up
 * @returns whether a node responded
 */
async function request(
  instance: string,
  value: string | undefined,
  firstNode: number,
  { cluster: { name, ids, addresses }, history }: TestRun,
  isExpired: () => boolean,
): Promise<boolean> {
  const attempt = async (address: LocalCluster['addresses'][string]): Promise<string | null | undefined> => {
    let client: Client | undefined;
    try {
      client = await connect(address, {
        cluster: name,
        connectTimeout: requestTimeoutMs,
        requestTimeout: requestTimeoutMs,
      });
      const response = await (value === undefined ? client.query(instance) : client.propose(instance, value));
      return response.type === 'chosen' ? response.val : null;
    } catch (error) {
      // The request failed, for example because the node is down.
      if (error instanceof RuntimeError) return undefined;
      throw error;
    } finally {
      await client?.close();
    }
  };
  const retryUntilResponse = async (): Promise<string | null> => {
    for (let node = firstNode; !isExpired(); node += 1) {
      const address = addresses[ids[node % ids.length] ?? ''];
      const response = address && (await attempt(address));
      // Ignore a late response, because a node that is shutting down may have discarded state.
      if (response !== undefined && !isExpired()) return response;
      await delay(50);
    }
    // The proposed value may still be chosen.
    throw Object.assign(new Error('no node responded'), { code: 'outcome-unknown' });
  };
  callerCount += 1;
  const caller = { name: `client-${callerCount}`, incarnation: 0 };
  const response = await history.call(caller, {
    ...(value === undefined ? { f: 'read' } : { f: 'propose', value }),
    key: instance,
    invoke: retryUntilResponse,
  });
  return response !== undefined;
}

/**
 * Merges the nodes' traces of one Paxos instance into a file.
 *
 * @returns the file's path, or undefined if no node recorded an event
 */
function writeMergedTrace(instance: string, { ids, config }: LocalCluster, dir: string): string | undefined {
  const texts = ids
    .map((id) => join(dir, 'traces', instance, `${id}.ndjson`))
    .filter((file) => existsSync(file))
    .map((file) => readFileSync(file, 'utf8'));
  const text = mergeTraces(traceHeader(readConfiguration(config).cluster), texts);
  if (text === undefined) return undefined;
  const merged = join(dir, 'merged');
  mkdirSync(merged, { recursive: true });
  const file = join(merged, `${instance}.ndjson`);
  writeFileSync(file, text);
  return file;
}
