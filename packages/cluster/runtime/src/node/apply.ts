import {
  type Action,
  actionEvent,
  type Cluster,
  type Effect,
  type EffectQueue,
  effectQueue,
  type Input,
  learnedEvent,
  type NodeId,
  type Released,
} from '@synod/roles';
import { RuntimeError } from '../runtime-error.js';
import type { Acquaintances } from './acquaint.js';
import type { OpenTraces } from './instance-traces.js';
import type { Instance, Instances } from './node-instances.js';
import type { NodeLog } from './node-log.js';
import type { NodeLimits, NodeOptions } from './start-options.js';

/** The parts of a running node: its options, with all that is missing there. */
export interface Surroundings extends Required<Omit<NodeOptions, 'traces' | 'limits'>> {
  readonly limits: NodeLimits;
  /** Undefined if the node writes no trace. */
  readonly traces: OpenTraces | undefined;
  readonly known: Instances;
  readonly others: Acquaintances;
  /** Gives an input to the roles of an instance, if the node may take it now. */
  readonly step: (instance: Instance, input: Input) => void;
}

/**
 * Lets effects take place whose records are durable. First all of them go to the traces, and the traces to
 * the operating system; then messages are sent, timers set and clients answered.
 */
function apply(around: Surroundings, released: readonly Released<Instance>[]): void {
  if (record(around, released)) around.reached('trace');
  for (const { of, effect } of released) take(around, of, effect);
}

/** The time in milliseconds after which the log says that everything waits for the traces. */
const slowTraces = 100;

function record({ traces, log }: Surroundings, released: readonly Released<Instance>[]): boolean {
  const written = new Set<string>();
  for (const { of, effect } of released) {
    if (effect.type !== 'action' && effect.type !== 'learned') continue;
    traces?.of(of.name).record(effect.type === 'action' ? actionEvent(effect) : learnedEvent(effect.val));
    written.add(of.name);
  }
  const began = performance.now();
  for (const name of written) traces?.of(name).flush();
  const milliseconds = Math.round(performance.now() - began);
  if (milliseconds > slowTraces) log({ level: 'warn', event: 'slow-traces', fields: { milliseconds } });
  return written.size > 0;
}

function take(around: Surroundings, instance: Instance, effect: Released<Instance>['effect']): void {
  const { id, cluster, metrics, log } = around;
  switch (effect.type) {
    case 'action':
      metrics.action(effect.action);
      return log(line(instance, effect.action, actionWords(id, cluster, effect)));
    case 'send':
      return send(around, instance, effect);
    case 'timer': {
      const { timer, delay } = effect;
      instance.timers.get(timer.of)?.();
      instance.timers.set(
        timer.of,
        around.timers.after(delay, () =>
          around.step(instance, { type: 'timeout', timer, chance: around.random() }),
        ),
      );
      return;
    }
    case 'learned':
      metrics.decided();
      log(line(instance, 'learned', learnedWords(id, effect.val)));
      return finish(instance, effect.val);
    case 'undecided':
      log(line(instance, 'undecided', `${id} knows that nothing was chosen below ballot ${effect.bal}`));
      return instance.clients?.none();
    case 'exhausted': {
      const message = `${id} has no ballot left in the instance ${instance.name} that a quorum would accept: acceptors have promised the last one by mistake. Ask another node, or take another instance.`;
      log({ level: 'error', event: 'exhausted', fields: { instance: instance.name }, message });
      return instance.clients?.fail('exhausted', message);
    }
  }
}

function send(
  { traces, transport, metrics, reached }: Surroundings,
  { name: instance }: Instance,
  { to, message }: Effect & { readonly type: 'send' },
): void {
  const clock = traces?.clock(instance);
  transport.send(to, { instance, message, ...(clock === undefined ? {} : { clock }) });
  metrics.message('sent', message.type);
  // The acceptor takes part in a lower ballot, so it took this one for a mistake.
  if (message.type === 'rejected' && message.maxBal < message.bal) metrics.ignored();
  else if (message.type === 'rejected') metrics.rejection();
  reached('send');
}

/** Ends an instance whose value is known: nothing in it waits any more. */
function finish(instance: Instance, val: string): void {
  instance.known = val;
  for (const cancel of instance.timers.values()) cancel();
  instance.timers.clear();
  instance.clients?.chosen(val);
  instance.clients = undefined;
}

function line(instance: Instance, event: string, message: string): Parameters<NodeLog>[0] {
  return { level: 'debug', event, fields: { instance: instance.name }, message };
}

/** Describes a step of a node in plain words. */
function actionWords(id: NodeId, cluster: Cluster, { sent }: Action): string {
  switch (sent.type) {
    case '1a':
      return `${id} begins ballot ${sent.bal}`;
    case '1b': {
      const promise = `${id} promises ballot ${sent.bal} to ${proposerOf(cluster, sent.bal)}`;
      if (sent.mval === undefined) return promise;
      return `${promise}, and reports its vote for ${JSON.stringify(sent.mval)} in ballot ${sent.mbal}`;
    }
    case '2a':
      return `${id} asks for votes for ${JSON.stringify(sent.val)} in ballot ${sent.bal}`;
    case '2b':
      return `${id} votes for ${JSON.stringify(sent.val)} in ballot ${sent.bal}`;
  }
}

function learnedWords(id: NodeId, val: string): string {
  return `${id} knows that ${JSON.stringify(val)} is chosen`;
}

/** The proposer of a ballot. No two proposers share one. */
function proposerOf({ proposers }: Cluster, bal: number): NodeId {
  return proposers[bal % proposers.length] ?? '?';
}

/** Lets the effects of steps take place once the records before them are durable. */
export interface Commits {
  /**
   * Adds the effects of a step. Effects that need not wait for a record take place before this returns.
   *
   * @throws RuntimeError `too-large` if the ledger cannot hold a record: neither this record nor any later
   * effect takes place
   */
  push(of: Instance, effects: readonly Effect[]): void;
  /** Resolves when no effect waits any more, or after a failure. */
  idle(): Promise<void>;
}

/**
 * Syncs the ledger for all instances of a node together. Steps go on during a sync, and the next sync writes
 * their records.
 *
 * @param fail called when the disk or an effect has failed. Nothing takes place any more
 */
export function commits(around: Surroundings, fail: (error: unknown) => void): Commits {
  const { ledger, metrics, others, reached } = around;
  const counts = { appended: 0, durable: 0 };
  let failed = false;
  let busy = false;
  let done: Promise<void> = Promise.resolve();
  const queue: EffectQueue<Instance> = effectQueue((of, entry) => {
    ledger.append({ instance: of.name, record: entry });
    counts.appended += 1;
  });
  const sync = async (): Promise<void> => {
    const { appended } = counts;
    const started = performance.now();
    others.note();
    await ledger.sync();
    metrics.synced((performance.now() - started) / 1000, appended - counts.durable);
    counts.durable = appended;
    reached('ledger');
  };
  const run = async (): Promise<void> => {
    busy = true;
    try {
      // Effects that take place may lead to new ones.
      while (queue.size > 0 || counts.appended > counts.durable) {
        if (counts.appended > counts.durable) await sync();
        apply(around, queue.release(counts.durable));
      }
    } catch (error) {
      failed = true;
      fail(error);
    } finally {
      busy = false;
    }
  };
  return {
    push(of, effects) {
      if (failed) return;
      try {
        queue.push(of, effects);
      } catch (error) {
        // A single record that the ledger cannot hold is not a failure of the ledger.
        if (error instanceof RuntimeError && error.code === 'too-large') throw error;
        failed = true;
        fail(error);
      }
      if (!busy) done = run();
    },
    idle: () => done,
  };
}
