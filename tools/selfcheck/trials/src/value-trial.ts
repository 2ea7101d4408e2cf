import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { type TraceHeader, traceHeader } from '@synod/roles';
import { type Client, connect, RuntimeError, readConfiguration } from '@synod/runtime';
import { randomNumbers } from '@synod/spec';
import { thousands } from '@synod/tla';
import { type History, judgeHistories, newHistory } from './call-history.js';
import { type Chance, oneOf } from './cluster-faults.js';
import { type CrashingNodes, crashingNodes } from './crashing-nodes.js';
import { services } from './service-calls.js';
import type { ValueNodes } from './trial-host.js';
import { type Findings, noFindings, resultOf, type TrialOptions, type TrialResult } from './trial-report.js';
import { emptyFolder } from './watched-processes.js';

export interface ValueTrialOptions extends TrialOptions {
  readonly nodes: number;
  readonly rounds: number;
  /** The longest that a round may take once nodes stay up, in milliseconds. */
  readonly bound: number;
}

/** Nodes on one machine need not wait long for each other. */
const timing = { retry: 100, tries: 3, backoff: { least: 20, most: 500 } };

/** A trial that is under way. */
interface Trial extends ValueTrialOptions {
  readonly cluster: ValueNodes;
  readonly chance: Chance;
  readonly history: History;
  readonly findings: Findings;
  /** The names of the values that were chosen. */
  readonly instances: string[];
}

/**
 * `synod cluster --rounds`: chooses values while nodes are killed, and checks all that can be known of it: what clients were told,
 * what the ledgers have, and every trace against Paxos.tla.
 */
export async function tryValues(options: ValueTrialOptions): Promise<TrialResult> {
  const { host, folder, nodes, rounds, seed, bound } = options;
  const started = performance.now();
  emptyFolder(folder);
  const findings = noFindings();
  const trial: Trial = {
    ...options,
    cluster: await host.valueNodes(folder, nodes, timing),
    chance: randomNumbers(seed),
    history: newHistory('values', services.names.model),
    findings,
    instances: [],
  };
  const { kills, restarts, longest } = await playRounds(trial);
  await askAgain(trial);
  judgeHistories([trial.history], folder, findings);
  const { conforming, ballot } = await judgeInstances(trial);
  const made = thousands(trial.instances.length);
  const all = Object.values(kills).reduce((sum, times) => sum + times, 0);
  const answers = findings.services.get('values')?.operations ?? 0;
  return resultOf({
    title: `${made} rounds, seed ${seed}`,
    lines: [
      [
        'kill -9',
        `${thousands(all)}: ${kills.ledger} between ledger and trace, ${kills.trace} between trace and send, ${kills.send} between messages, ${kills.any} at any moment; ${thousands(restarts)} restarts`,
      ],
      [
        'traces',
        `${thousands(conforming)} of ${made} instances conform to Paxos.tla: ${thousands(findings.events)} events, ballots up to ${ballot}`,
      ],
      [
        'answers',
        `${thousands(answers)} to clients, ${findings.failures.length === 0 ? 'none contradicts another' : 'see below'}`,
      ],
      [
        'longest',
        `${(longest / 1000).toFixed(1)} s until all knew, once nodes stayed up (bound: ${bound / 1000} s)`,
      ],
      ['time', `${((performance.now() - started) / 1000).toFixed(0)} s`],
    ],
    stopped: trial.instances.length < rounds ? `${made} of ${thousands(rounds)} rounds were made` : undefined,
    folder,
    ...findings,
  });
}

/** The rounds themselves. They end with the first that is not as it must be. */
async function playRounds(
  trial: Trial,
): Promise<Pick<CrashingNodes, 'kills' | 'restarts'> & { readonly longest: number }> {
  const { rounds, progress, instances, findings } = trial;
  const isAborted = (): boolean => trial.signal.aborted;
  const nodes = await crashingNodes(trial);
  let longest = 0;
  try {
    while (instances.length < rounds && findings.failures.length === 0 && !isAborted()) {
      const instance = `round-${instances.length + 1}`;
      progress(`${instance} of ${rounds}`);
      const { failures, took } = await playRound(instance, nodes, trial);
      // A terminal tells nodes, too, to stop: that none answered, or came up, means nothing.
      if (isAborted()) break;
      longest = Math.max(longest, took);
      instances.push(instance);
      // When a node does not come up again, nothing else means anything.
      findings.failures.push(...(nodes.failures.length > 0 ? nodes.failures : failures));
    }
  } finally {
    await nodes.stop();
  }
  return { kills: nodes.kills, restarts: nodes.restarts, longest };
}

/**
 * One round: different values are proposed at different nodes, nodes are killed and come back, and every node is asked until it
 * says what was chosen; then one is asked for what was chosen before.
 */
async function playRound(
  instance: string,
  nodes: CrashingNodes,
  trial: Trial,
): Promise<{ readonly failures: readonly string[]; readonly took: number }> {
  const { cluster, chance, instances, bound, signal } = trial;
  const count = cluster.ids.length;
  const failures: string[] = [];
  const late = (): boolean => signal.aborted || nodes.failures.length > 0 || nodes.quiet() > bound;
  const query = async (about: string, node: number): Promise<void> => {
    if (!(await ask(about, undefined, node, trial, late))) failures.push(unanswered(about));
  };
  const values = chance() < 0.3 ? ['A', 'B', 'C'] : ['A', 'B'];
  const first = Math.floor(chance() * count);
  nodes.begin();
  const answered = Promise.all(
    values.map((value, at) => ask(instance, `${value}${instance}`, first + at, trial, late)),
  );
  await nodes.killSomeone(answered);
  await answered;
  await nodes.allUp();
  await Promise.all(cluster.ids.map((_, node) => query(instance, node)));
  const took = nodes.quiet();
  if (took > bound)
    failures.push(
      `${instance}: not all nodes knew what was chosen ${bound / 1000} s after the last of them came up`,
    );
  const [one, ...others] = instances;
  if (one !== undefined) await query(oneOf(chance, [one, ...others]), Math.floor(chance() * count));
  return { failures, took };
}

const unanswered = (instance: string): string => `${instance}: nobody answered what was chosen in time`;

/** All nodes are started again, and asked for everything. */
async function askAgain(trial: Trial): Promise<void> {
  const { host, signal, progress, cluster, chance, instances, findings } = trial;
  if (findings.failures.length > 0 || signal.aborted) return;
  progress('asking again, after all nodes were started anew');
  const nodes = cluster.ids.map((id) => cluster.start(id));
  try {
    await Promise.all(nodes.map(({ ready }) => ready));
    for (const instance of instances) {
      const until = performance.now() + 20_000;
      const late = (): boolean => signal.aborted || performance.now() > until;
      const isAnswered = await ask(instance, undefined, Math.floor(chance() * nodes.length), trial, late);
      if (!isAnswered && performance.now() > until) findings.failures.push(unanswered(instance));
    }
  } finally {
    await host.stopChildren(nodes);
  }
}

/** Holds the merged traces of each value to Paxos.tla. */
async function judgeInstances(
  trial: Trial,
): Promise<{ readonly conforming: number; readonly ballot: number }> {
  const { host, folder, rounds, progress, cluster, instances, findings } = trial;
  const judge = await host.valuesJudge();
  let [conforming, ballot] = [0, -1];
  for (const instance of instances) {
    progress(`${instance} of ${rounds}: checked against Paxos.tla`);
    const file = mergedTrace(instance, cluster, folder);
    const judged = file === undefined ? undefined : await judge(file);
    findings.events += judged?.events ?? 0;
    ballot = Math.max(ballot, judged?.ballots ?? -1);
    if (judged !== undefined && judged.failure === undefined) conforming += 1;
    else findings.failures.push(`${instance}: ${judged?.failure ?? 'nobody wrote a trace of it'}`);
  }
  return { conforming, ballot };
}

/** How long a client waits for one answer before it asks elsewhere, in milliseconds. */
const patience = 2000;

let callers = 0;

/**
 * Asks a node, and then the others in turn, until one answers.
 *
 * @param value is proposed; undefined to ask what was chosen
 * @param late whether there is no more time
 * @returns whether one has answered
 */
async function ask(
  instance: string,
  value: string | undefined,
  first: number,
  { cluster: { name, ids, addresses }, history }: Trial,
  late: () => boolean,
): Promise<boolean> {
  const once = async (address: ValueNodes['addresses'][string]): Promise<string | null | undefined> => {
    let client: Client | undefined;
    try {
      client = await connect(address, { cluster: name, connectTimeout: patience, requestTimeout: patience });
      const answer = await (value === undefined ? client.query(instance) : client.propose(instance, value));
      return answer.type === 'chosen' ? answer.val : null;
    } catch (error) {
      // It is down, say.
      if (error instanceof RuntimeError) return undefined;
      throw error;
    } finally {
      await client?.close();
    }
  };
  const untilAnswered = async (): Promise<string | null> => {
    for (let turn = first; !late(); turn += 1) {
      const address = addresses[ids[turn % ids.length] ?? ''];
      const answer = address && (await once(address));
      // Nodes that are stopping do not know all that they knew.
      if (answer !== undefined && !late()) return answer;
      await delay(50);
    }
    // A value that was proposed may be chosen nevertheless.
    throw Object.assign(new Error('nobody answered'), { code: 'outcome-unknown' });
  };
  callers += 1;
  const caller = { name: `client-${callers}`, life: 0 };
  const answer = await history.call(caller, {
    ...(value === undefined ? { f: 'read' } : { f: 'propose', value }),
    key: instance,
    work: untilAnswered,
  });
  return answer !== undefined;
}

/** Merges the traces that nodes wrote of an instance. @returns the file; undefined if nobody wrote any */
function mergedTrace(instance: string, { ids, config }: ValueNodes, folder: string): string | undefined {
  const texts = ids
    .map((id) => join(folder, 'traces', instance, `${id}.ndjson`))
    .filter((file) => existsSync(file))
    .map((file) => readFileSync(file, 'utf8'));
  const text = mergeTraces(traceHeader(readConfiguration(config).cluster), texts);
  if (text === undefined) return undefined;
  const merged = join(folder, 'merged');
  mkdirSync(merged, { recursive: true });
  const file = join(merged, `${instance}.ndjson`);
  writeFileSync(file, text);
  return file;
}

/**
 * The traces that nodes wrote of one instance as one trace. Its values are all that somebody asked votes for or voted for: a node
 * does not know what others were asked to propose, and what nobody asked votes for makes no difference.
 *
 * @param texts one of each node. A last line that a crash cut off is left out
 * @returns undefined if nobody wrote any event
 */
export function mergeTraces(header: TraceHeader, texts: readonly string[]): string | undefined {
  const events = texts.flatMap((text) =>
    text
      .slice(0, text.lastIndexOf('\n') + 1)
      .split('\n')
      .slice(1, -1),
  );
  if (events.length === 0) return undefined;
  const lines = events.map((line) => ({ line, event: JSON.parse(line) as Observed }));
  // Earlier events have smaller clocks. A search through the trace tries the order of the lines first.
  lines.sort((one, other) => sumOf(one.event) - sumOf(other.event));
  const values = new Set<string>();
  for (const { event } of lines) {
    const { params, state } = event;
    for (const value of [params?.v, ...Object.values(state?.maxVal ?? {})]) {
      if (value !== undefined && value !== 'None') values.add(value);
    }
  }
  const constants = { ...header.constants, Value: [...values].toSorted(), None: 'None' };
  return `${[JSON.stringify({ ...header, constants, order: 'clock' }), ...lines.map(({ line }) => line)].join('\n')}\n`;
}

function sumOf({ clock }: Observed): number {
  return Object.values(clock).reduce((sum, count) => sum + count, 0);
}

/** The part of an event that is read here. */
interface Observed {
  readonly clock: Readonly<Record<string, number>>;
  readonly params?: { readonly v?: string };
  readonly state?: { readonly maxVal?: Readonly<Record<string, string>> };
}
