import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { untilInterrupted } from '@synod/signals/internal';
import { InputError } from '@synod/tla';
import { defaultInstance } from '../propose/commands.js';
import { sendToAnyNode } from '../propose/request.js';
import { withUserErrors } from '../user-errors.js';
import { createLocalCluster, type LocalCluster, withRunningNodes } from './nodes.js';
import type { LogLine } from './processes.js';

/**
 * Runs `synod cluster`, which starts a cluster on this machine.
 *
 * @returns the exit code: 1 if a check fails, for example with `--rounds` or `--propose`; 2 on an error, such as
 * a node that exits unexpectedly
 */
export async function clusterCommand(options: ClusterCommandOptions): Promise<0 | 1 | 2> {
  validateOptions(options);
  validateSoakOptions(options);
  validateDeploymentOptions(options);
  return withUserErrors(() => untilInterrupted((signal) => runInDataDir(options, signal)));
}

/** Runs in `--data` or a temporary directory. The latter is removed even after a signal, but kept if the run returns a nonzero code. */
async function runInDataDir(options: ClusterCommandOptions, signal: AbortSignal): Promise<0 | 1 | 2> {
  const { data } = options;
  const dir = data ?? mkdtempSync(join(tmpdir(), 'synod-cluster-'));
  let keepsData = data !== undefined;
  try {
    const exitCode = await run(dir, options, signal);
    keepsData ||= exitCode !== 0;
    return exitCode;
  } finally {
    if (!keepsData) rmSync(dir, { recursive: true, force: true });
  }
}

async function run(dir: string, options: ClusterCommandOptions, signal: AbortSignal): Promise<0 | 1 | 2> {
  const { nodes, propose } = options;
  if (isFaultInjection(options)) {
    const { runFaultInjection } = await import('./fault-injection.js');
    return runFaultInjection(dir, options, signal);
  }
  const cluster = await createLocalCluster(dir, { nodes });
  if (propose === undefined) return runUntilInterrupted(cluster, signal);
  return (await runOnce(cluster, parseProposals(propose))) ? 0 : 1;
}

/** Whether the options select a fault-injection test rather than a plain cluster. */
function isFaultInjection({
  rounds,
  log,
  services,
  lifecycle,
  soak,
  deployments,
}: ClusterCommandOptions): boolean {
  return (
    (rounds ?? lifecycle ?? soak) !== undefined || log === true || services === true || deployments === true
  );
}

function parseProposals(text: string): readonly string[] {
  const values = text.split(',');
  if (values.includes(''))
    throw new InputError('options', '--propose contains an empty value; expected a list such as A,B');
  return values;
}

function validateDeploymentOptions(options: ClusterCommandOptions): void {
  const { deployments, services, log, propose, lifecycle, soak, nodes } = options;
  if (
    deployments === true &&
    ((services ?? log ?? propose ?? lifecycle ?? soak) !== undefined || nodes !== 3)
  )
    throw new InputError(
      'options',
      '--deployments is a separate test with 3 nodes, and takes only --rounds, --seed and --data',
    );
}

function validateOptions(options: ClusterCommandOptions): void {
  const { nodes, propose, rounds, seed, log, commands, services, lifecycle, upgradeFrom } = options;
  if (lifecycle !== undefined && (services ?? log ?? propose ?? rounds) !== undefined)
    throw new InputError(
      'options',
      '--lifecycle is a separate test and cannot be used with --services, --log, --propose or --rounds',
    );
  if (lifecycle === undefined && upgradeFrom !== undefined)
    throw new InputError('options', '--upgrade-from requires --lifecycle');
  if (services === true && (log === true || propose !== undefined))
    throw new InputError(
      'options',
      '--services is a separate test and cannot be used with --log or --propose',
    );
  if (services === true && nodes !== 3)
    throw new InputError('options', '--services always uses 3 nodes: omit --nodes');
  if (propose !== undefined && rounds !== undefined)
    throw new InputError('options', 'specify either --propose or --rounds, not both');
  if (log === true && (propose ?? rounds) !== undefined)
    throw new InputError(
      'options',
      '--log cannot be used with --propose or --rounds, which run single-decree Paxos',
    );
  if (log !== true && commands !== undefined) throw new InputError('options', '--commands requires --log');
  if (commands === 0) throw new InputError('options', '--commands must be at least 1');
  if (seed !== undefined && !isFaultInjection(options))
    throw new InputError(
      'options',
      '--seed requires --rounds, --log, --services, --lifecycle, --deployments or --soak: the other modes are not randomized',
    );
  if (rounds === 0) throw new InputError('options', '--rounds must be at least 1');
}

function validateSoakOptions({
  soak,
  nodes,
  lifecycle,
  services,
  log,
  propose,
  rounds,
}: ClusterCommandOptions): void {
  if (soak === undefined) return;
  if ((lifecycle ?? services ?? log ?? propose ?? rounds) !== undefined || nodes !== 3)
    throw new InputError('options', '--soak can only be combined with --data and --seed');
  if (soak < 16) throw new InputError('options', '--soak must be at least 16 (MiB)');
}

export interface ClusterCommandOptions {
  readonly nodes: number;
  readonly data?: string;
  readonly propose?: string;
  readonly rounds?: number;
  readonly log?: boolean;
  readonly commands?: number;
  readonly services?: boolean;
  readonly deployments?: boolean;
  readonly lifecycle?: number;
  readonly upgradeFrom?: string;
  readonly soak?: number;
  readonly seed?: number;
  readonly decisionTimeout: number;
}

/**
 * Runs a cluster until it is interrupted, and prints the nodes' steps.
 *
 * @returns the exit code: 2 if a node exits unexpectedly
 */
function runUntilInterrupted(cluster: LocalCluster, signal: AbortSignal): Promise<0 | 2> {
  return withRunningNodes(
    cluster,
    (line) => printStep(line),
    async (children) => {
      const { ids, config } = cluster;
      print(`Started ${ids.join(', ')}. From another terminal:`);
      print(`  synod propose VALUE --instance ${defaultInstance} --config ${config}`);
      print(`  synod query --instance ${defaultInstance} --config ${config}`);
      print('Press Ctrl-C to stop the cluster.');
      const interrupted = new Promise<0>((resolve) => {
        if (signal.aborted) resolve(0);
        signal.addEventListener('abort', () => resolve(0), { once: true });
      });
      const firstExit = Promise.race(
        children.map(async (child) => {
          await child.exited;
          if (signal.aborted) return 0;
          const lastStderrLine = child.lastWords();
          console.error(`synod: ${child.id} exited: ${lastStderrLine.replace(/^synod: /, '')}`);
          return 2;
        }),
      );
      return Promise.race([interrupted, firstExit]);
    },
  );
}

/** The time allowed for choosing a value. */
const requestTimeoutMs = 20_000;

/**
 * Runs one Paxos instance: proposes the values concurrently, each at a different node, then queries every node for the
 * chosen value.
 *
 * @returns whether all nodes report the same value
 */
async function runOnce(cluster: LocalCluster, values: readonly string[]): Promise<boolean> {
  const { name, ids, addresses } = cluster;
  const nodes = ids.flatMap((id) => {
    const address = addresses[id];
    return address === undefined ? [] : [{ id, address }];
  });
  const rotatedFrom = (first: number) => [...nodes.slice(first), ...nodes.slice(0, first)];
  return withRunningNodes(
    cluster,
    (line) => printStep(line, defaultInstance),
    async () => {
      await Promise.all(
        values.map((value, i) => {
          const order = rotatedFrom(i % nodes.length);
          print(`a client proposes ${JSON.stringify(value)} to ${order[0]?.id}`);
          return sendToAnyNode({ cluster: name, nodes: order, timeout: requestTimeoutMs }, (client) =>
            client.propose(defaultInstance, value),
          );
        }),
      );
      const results = await Promise.all(
        nodes.map((node) =>
          sendToAnyNode({ cluster: name, nodes: [node], timeout: requestTimeoutMs }, (client) =>
            client.query(defaultInstance),
          ),
        ),
      );
      const chosenValues = results.map((result) =>
        result.type === 'response' && result.response.type === 'chosen' ? result.response.val : undefined,
      );
      const [val] = chosenValues;
      const allAgree = val !== undefined && chosenValues.every((other) => other === val);
      print(
        allAgree
          ? `all ${nodes.length} nodes report that ${JSON.stringify(val)} is chosen`
          : `the nodes disagree: ${JSON.stringify(chosenValues)}`,
      );
      return allAgree;
    },
  );
}

/** Prints a Paxos step that a node logged. @param soleInstance an instance whose name is not printed */
function printStep({ instance, msg }: LogLine, soleInstance?: string): void {
  // Only log lines that describe a Paxos step have an `instance` field.
  if (typeof instance !== 'string' || typeof msg !== 'string') return;
  print(instance === soleInstance ? msg : `${instance}: ${msg}`);
}

function print(line: string): void {
  console.log(line);
}
