import type { Action, Cluster, Effect, NodeId, ReadyEffect } from '@synod/roles';
import { actionEvent, learnedEvent } from '@synod/roles/internal';
import type { NodeContext } from './context.js';
import type { Instance } from './instances.js';
import type { NodeLog } from './logger.js';

/**
 * Runs effects whose WAL records are durable. It first writes their trace events and flushes the traces to the operating
 * system. Then it sends messages, sets timers and responds to clients.
 */
export function runEffects(context: NodeContext, readyEffects: readonly ReadyEffect<Instance>[]): void {
  const { reached: onCrashPoint } = context;
  if (recordInTraces(context, readyEffects)) onCrashPoint('trace');
  for (const { of: instance, effect } of readyEffects) runEffect(context, instance, effect);
}

/** A trace flush that takes longer than this is logged, because it blocks all other effects. */
const slowTraceMs = 100;

function recordInTraces(
  { traces, log }: NodeContext,
  readyEffects: readonly ReadyEffect<Instance>[],
): boolean {
  const written = new Set<string>();
  for (const { of: instance, effect } of readyEffects) {
    if (effect.type !== 'action' && effect.type !== 'learned') continue;
    traces
      ?.recorderFor(instance.name)
      .record(effect.type === 'action' ? actionEvent(effect) : learnedEvent(effect.val));
    written.add(instance.name);
  }
  const start = performance.now();
  for (const name of written) {
    traces?.recorderFor(name).flush();
    // The last event's clock includes those of the steps that still wait for a sync.
    traces?.pendingClocks?.clear(name);
  }
  const milliseconds = Math.round(performance.now() - start);
  if (milliseconds > slowTraceMs) log({ level: 'warn', event: 'slow-traces', fields: { milliseconds } });
  return written.size > 0;
}

function runEffect(context: NodeContext, instance: Instance, effect: ReadyEffect<Instance>['effect']): void {
  const { id, cluster, metrics, log } = context;
  switch (effect.type) {
    case 'action':
      metrics.action(effect.action);
      return log(debugLine(instance, effect.action, describeAction(id, cluster, effect)));
    case 'send':
      return send(context, instance, effect);
    case 'timer': {
      const { timer, delay } = effect;
      instance.timers.get(timer.of)?.();
      instance.timers.set(
        timer.of,
        context.timers.after(delay, () =>
          context.step(instance, { type: 'timeout', timer, chance: context.random() }),
        ),
      );
      return;
    }
    case 'learned':
      metrics.decided();
      log(debugLine(instance, 'learned', describeLearned(id, effect.val)));
      return finish(instance, effect.val);
    case 'undecided':
      log(
        debugLine(instance, 'undecided', `${id} learned that no value was chosen below ballot ${effect.bal}`),
      );
      return instance.clients?.noneChosen();
    case 'exhausted': {
      const message =
        `${id} has run out of ballots in instance ${instance.name}: ` +
        'acceptors have erroneously promised the highest ballot, so no quorum would accept another. ' +
        'Try another node, or use another instance.';
      log({ level: 'error', event: 'exhausted', fields: { instance: instance.name }, message });
      return instance.clients?.fail('exhausted', message);
    }
  }
}

function send(
  { traces, transport, handshake, metrics, reached: onCrashPoint }: NodeContext,
  { name: instance }: Instance,
  { to, message }: Effect & { readonly type: 'send' },
): void {
  const clock = traces?.clock(instance);
  handshake.carrier.beforeSend(to);
  transport.send(to, { instance, message, ...(clock === undefined ? {} : { clock }) });
  metrics.message('sent', message.type);
  // If `maxBal` is below the rejected ballot, the acceptor rejected that ballot as implausibly high, not as stale.
  if (message.type === 'rejected' && message.maxBal < message.bal) metrics.ignored();
  else if (message.type === 'rejected') metrics.rejection();
  onCrashPoint('send');
}

/** Completes an instance whose value is known: cancels its timers and responds to its clients. */
function finish(instance: Instance, val: string): void {
  instance.chosenValue = val;
  for (const cancel of instance.timers.values()) cancel();
  instance.timers.clear();
  instance.clients?.chosen(val);
  instance.clients = undefined;
}

function debugLine(instance: Instance, event: string, message: string): Parameters<NodeLog>[0] {
  return { level: 'debug', event, fields: { instance: instance.name }, message };
}

/** Describes an action for the debug log. */
function describeAction(id: NodeId, cluster: Cluster, { sent }: Action): string {
  switch (sent.type) {
    case '1a':
      return `${id} started ballot ${sent.bal}`;
    case '1b': {
      const promise = `${id} promised ballot ${sent.bal} to ${proposerOf(cluster, sent.bal)}`;
      if (sent.mval === undefined) return promise;
      return `${promise} and reported its vote for ${JSON.stringify(sent.mval)} in ballot ${sent.mbal}`;
    }
    case '2a':
      return `${id} proposed ${JSON.stringify(sent.val)} in ballot ${sent.bal}`;
    case '2b':
      return `${id} voted for ${JSON.stringify(sent.val)} in ballot ${sent.bal}`;
  }
}

function describeLearned(id: NodeId, val: string): string {
  return `${id} learned that ${JSON.stringify(val)} was chosen`;
}

/** The proposer that owns a ballot. */
function proposerOf({ proposers }: Cluster, bal: number): NodeId {
  return proposers[bal % proposers.length] ?? '?';
}
