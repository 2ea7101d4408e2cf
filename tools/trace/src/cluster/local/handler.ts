import { InputError } from '@synod/tla';
import { defaultInstance } from '../propose/commands.js';
import { sendToAnyNode } from '../propose/request.js';
import { runInDataDir } from './data-dir.js';
import { createLocalCluster, type LocalCluster, withRunningNodes } from './nodes.js';
import type { LogLine } from './processes.js';

/**
 * Runs `synod cluster`, which starts a cluster on this machine.
 *
 * @returns the exit code: 1 if a check fails, for example with `--rounds` or `--propose`; 2 on an error, such as
 * a node that exits unexpectedly
 */
export async function clusterCommand(options: ClusterCommandOptions): Promise<number> {
  validateOptions(options);
  const { data, nodes, propose, rounds, log, commands = 10_000, decisionTimeout } = options;
  if (log === true || rounds !== undefined) {
    const { runFaultTest } = await import('./faults/run.js');
    return runFaultTest(options, async (common) => {
      if (rounds === undefined)
        return (await import('./faults/replicated-log.js')).runLogTest({ ...common, nodes, commands });
      const { runSingleDecreeTest } = await import('./faults/single-decree.js');
      return runSingleDecreeTest({ ...common, nodes, rounds, bound: decisionTimeout * 1000 });
    });
  }
  return runInDataDir(data, async (dir, signal) => {
    const cluster = await createLocalCluster(dir, { nodes });
    if (propose === undefined) return runUntilInterrupted(cluster, signal);
    return (await runOnce(cluster, parseProposals(propose))) ? 0 : 1;
  });
}

function parseProposals(text: string): readonly string[] {
  const values = text.split(',');
  if (values.includes(''))
    throw new InputError('options', '--propose contains an empty value; expected a list such as A,B');
  return values;
}

function validateOptions({ propose, rounds, seed, log, commands }: ClusterCommandOptions): void {
  if (propose !== undefined && rounds !== undefined)
    throw new InputError('options', 'specify either --propose or --rounds, not both');
  if (log === true && (propose ?? rounds) !== undefined)
    throw new InputError(
      'options',
      '--log cannot be used with --propose or --rounds, which run single-decree Paxos',
    );
  if (log !== true && commands !== undefined) throw new InputError('options', '--commands requires --log');
  if (commands === 0) throw new InputError('options', '--commands must be at least 1');
  if (seed !== undefined && rounds === undefined && log !== true)
    throw new InputError('options', '--seed requires --rounds or --log: the other modes are not randomized');
  if (rounds === 0) throw new InputError('options', '--rounds must be at least 1');
}

export interface ClusterCommandOptions {
  readonly nodes: number;
  readonly data?: string;
  readonly propose?: string;
  readonly rounds?: number;
  readonly log?: boolean;
  readonly commands?: number;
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
