import { type ByteRequestHandler, RuntimeError, type Transport } from '@synod/runtime';
import { createHandshake, type Handshake, systemTimers } from '@synod/runtime/internal';
import { type Member, startMember } from '../member/member.js';
import type { MemberOptions } from '../member/options.js';
import { greetingHeader } from '../member/wire.js';
import { withMetrics } from '../status.js';
import type { LogStore } from '../store.js';
import { channelOf } from '../transport.js';

export interface RunOptions extends Omit<MemberOptions, 'channel' | 'handshake'> {
  readonly transport: Omit<Transport, 'send' | 'onReceive' | 'next'>;
  /** Whether the store was just created. */
  readonly isNew: boolean;
  readonly onRequest: ByteRequestHandler;
}

/** This node as a member of one configuration. */
export interface RunningMember {
  readonly configuration: number;
  readonly store: LogStore;
  readonly handshake: Handshake;
  readonly member: Member;
  /** @param failure the error, if the node has failed */
  stop(failure?: { readonly error: unknown }): Promise<void>;
}

/** Starts this node as a member of a configuration. On failure, it closes everything that it opened. */
export async function runConfiguration(context: RunOptions): Promise<RunningMember> {
  const { options, cluster, configuration, transport, isNew, log, fail } = context;
  const { id } = options;
  const channel = channelOf(transport);
  const store = withMetrics(context.store, options.metrics);
  let member: Member | undefined;
  let isStopped = false;
  const handshake = createHandshake({
    id,
    cluster,
    ledger: { origin: store.origin, sync: () => store.sync() },
    transport,
    sendGreeting: (to, frame) => channel.send(to, Buffer.concat([greetingHeader, frame])),
    hasPromised: store.recovered.records.some(({ type }) => type !== 'learned'),
    messagesCarryPosition: true,
    remedy:
      options.transport === undefined
        ? `start it with an empty data directory and run "synod member replace ${id}"`
        : 'it cannot rejoin over a custom transport. The others continue without it, and can remove it with changeMembers if the transport has "next"',
    isNew,
    timers: systemTimers,
    log,
    fail,
    step: () => {},
  });
  transport.onFailure = fail;
  transport.onRequest = () =>
    Promise.reject(
      new RuntimeError(
        'bad-request',
        `${id} serves a replicated log and does not support single-decree requests.`,
      ),
    );
  channel.onReceive = (from, bytes) => {
    if (isStopped) return;
    if (bytes[0] !== greetingHeader[0]) member?.receive(from, bytes);
    else handshake.carrier.receive(from, bytes.subarray(greetingHeader.length));
  };
  channel.onRequest = context.onRequest;
  const stop = async (failure?: { readonly error: unknown }): Promise<void> => {
    isStopped = true;
    try {
      await transport.stop();
      await member?.stop(failure);
    } finally {
      handshake.stop();
      await store.close();
    }
  };
  try {
    // Bind the address first: if another process is running as this member, binding fails before the trace file is touched.
    await transport.start();
    // The member queues its snapshot only in the next turn of the event loop, after `openLog` has returned.
    if (store.recovered.snapshot !== undefined) context.applyStream.expectSnapshot(store.recovered.snapshot);
    member = startMember({ ...context, store, channel, handshake });
    handshake.start();
  } catch (error) {
    await stop({ error }).catch(() => {});
    throw error;
  }
  return { configuration, store, handshake, member, stop };
}
