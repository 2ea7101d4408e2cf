import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { untilInterrupted } from '@synod/signals/internal';
import { InputError } from '@synod/tla';
import { askNodes } from '../propose/ask-nodes.js';
import { defaultInstance } from '../propose/commands.js';
import { withUserErrors } from '../user-errors.js';
import { type LocalCluster, localCluster, withChildren } from './nodes.js';
import type { LogLine } from './processes.js';

/**
 * `synod cluster`: nodes on this machine, with one command.
 *
 * @returns the exit code: with `--rounds` and `--propose`, 1 if something is not as it must be
 */
export async function clusterCommand(options: ClusterCommandOptions): Promise<0 | 1 | 2> {
  refuseCombinations(options);
  checkSoak(options);
  return withUserErrors(() => untilInterrupted((signal) => withFolder(options, signal)));
}

/** The folder goes before a signal ends the process. After a round that failed it stays. */
async function withFolder(options: ClusterCommandOptions, signal: AbortSignal): Promise<0 | 1 | 2> {
  const { data } = options;
  const folder = data ?? mkdtempSync(join(tmpdir(), 'synod-cluster-'));
  let keep = data !== undefined;
  try {
    const outcome = await run(folder, options, signal);
    keep ||= outcome !== 0;
    return outcome;
  } finally {
    if (!keep) rmSync(folder, { recursive: true, force: true });
  }
}

async function run(folder: string, options: ClusterCommandOptions, signal: AbortSignal): Promise<0 | 1 | 2> {
  const { nodes, propose } = options;
  if (isTrial(options)) {
    const { runTrial } = await import('./trial.js');
    return runTrial(folder, options, signal);
  }
  const cluster = await localCluster(folder, { nodes });
  if (propose === undefined) return runLive(cluster, signal);
  return (await runOnce(cluster, valuesOf(propose))) ? 0 : 1;
}

/** Whether the options ask for a test of what runs, and not for a cluster. */
function isTrial({ rounds, log, services, life, soak }: ClusterCommandOptions): boolean {
  return (rounds ?? life ?? soak) !== undefined || log === true || services === true;
}

function valuesOf(text: string): readonly string[] {
  const values = text.split(',');
  if (values.includes(''))
    throw new InputError('options', 'a value of --propose is empty: give --propose A,B');
  return values;
}

function refuseCombinations(options: ClusterCommandOptions): void {
  const { nodes, propose, rounds, seed, log, commands, services, life, earlier } = options;
  if (life !== undefined && (services ?? log ?? propose ?? rounds) !== undefined)
    throw new InputError('options', 'give --life alone, or with --earlier: it is a trial of its own');
  if (life === undefined && earlier !== undefined)
    throw new InputError('options', '--earlier is for --life: give both');
  if (services === true && (log === true || propose !== undefined))
    throw new InputError(
      'options',
      'give --services without --log and --propose: each is a trial of its own',
    );
  if (services === true && nodes !== 3)
    throw new InputError('options', 'the trial of the services has 3 nodes: leave out --nodes');
  if (propose !== undefined && rounds !== undefined)
    throw new InputError('options', 'give either --propose or --rounds, not both');
  if (log === true && (propose ?? rounds) !== undefined)
    throw new InputError('options', 'give --log alone: --propose and --rounds choose single values');
  if (log !== true && commands !== undefined)
    throw new InputError('options', '--commands is for --log: give both');
  if (commands === 0) throw new InputError('options', '--commands must be at least 1');
  if (seed !== undefined && !isTrial(options))
    throw new InputError(
      'options',
      '--seed is for --rounds, --log, --services, --life and --soak: nothing else is drawn by chance',
    );
  if (rounds === 0) throw new InputError('options', '--rounds must be at least 1');
}

function checkSoak({ soak, nodes, life, services, log, propose, rounds }: ClusterCommandOptions): void {
  if (soak === undefined) return;
  if ((life ?? services ?? log ?? propose ?? rounds) !== undefined || nodes !== 3)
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
  readonly life?: number;
  readonly earlier?: string;
  readonly soak?: number;
  readonly seed?: number;
  readonly bound: number;
}

/**
 * Runs a cluster until somebody interrupts it, and shows what its nodes do.
 *
 * @returns the exit code: 2 if a node ended by itself
 */
function runLive(cluster: LocalCluster, signal: AbortSignal): Promise<0 | 2> {
  return withChildren(
    cluster,
    (line) => narrate(line),
    async (children) => {
      const { ids, config } = cluster;
      say(`${ids.join(', ')}: up. From another terminal:`);
      say(`  synod propose VALUE --instance ${defaultInstance} --config ${config}`);
      say(`  synod query --instance ${defaultInstance} --config ${config}`);
      say('Ctrl-C stops them.');
      const interrupted = new Promise<0>((resolve) => {
        if (signal.aborted) resolve(0);
        signal.addEventListener('abort', () => resolve(0), { once: true });
      });
      const ended = Promise.race(
        children.map(async (child) => {
          await child.exited;
          if (signal.aborted) return 0;
          console.error(`synod: ${child.id} ended: ${child.lastWords().replace(/^synod: /, '')}`);
          return 2;
        }),
      );
      return Promise.race([interrupted, ended]);
    },
  );
}

/** How long a value may take to be chosen, in milliseconds. */
const timeout = 20_000;

/**
 * Runs one instance: each value is proposed at a node of its own, all at once, and every node is asked what was chosen.
 *
 * @returns whether all of them say the same
 */
async function runOnce(cluster: LocalCluster, values: readonly string[]): Promise<boolean> {
  const { name, ids, addresses } = cluster;
  const nodes = ids.flatMap((id) => {
    const address = addresses[id];
    return address === undefined ? [] : [{ id, address }];
  });
  const from = (first: number) => [...nodes.slice(first), ...nodes.slice(0, first)];
  return withChildren(
    cluster,
    (line) => narrate(line, defaultInstance),
    async () => {
      await Promise.all(
        values.map((value, i) => {
          const asked = from(i % nodes.length);
          say(`a client proposes ${JSON.stringify(value)} at ${asked[0]?.id}`);
          return askNodes({ cluster: name, nodes: asked, timeout }, (client) =>
            client.propose(defaultInstance, value),
          );
        }),
      );
      const answers = await Promise.all(
        nodes.map((node) =>
          askNodes({ cluster: name, nodes: [node], timeout }, (client) => client.query(defaultInstance)),
        ),
      );
      const said = answers.map((asked) =>
        asked.type === 'answer' && asked.answer.type === 'chosen' ? asked.answer.val : undefined,
      );
      const [val] = said;
      const agree = val !== undefined && said.every((other) => other === val);
      say(
        agree
          ? `all ${nodes.length} nodes say that ${JSON.stringify(val)} is chosen`
          : `the nodes do not agree: ${JSON.stringify(said)}`,
      );
      return agree;
    },
  );
}

/** Says a step in the plain words that a line of a node's log has for it. @param only names the one instance that there is */
function narrate({ instance, msg }: LogLine, only?: string): void {
  // Only steps have an instance.
  if (typeof instance !== 'string' || typeof msg !== 'string') return;
  say(instance === only ? msg : `${instance}: ${msg}`);
}

function say(line: string): void {
  console.log(line);
}
