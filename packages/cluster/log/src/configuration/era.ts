import { openReplica } from '@synod/replica';
import type { Cluster, NodeId } from '@synod/roles';
import { type AnswerBytes, type NodeLog, RuntimeError, systemTimers, type Transport } from '@synod/runtime';
import { type Acquaintances, acquaint } from '@synod/runtime/internal';
import type { LogOptions, Members } from '../log-options.js';
import { type LogStatus, measured } from '../log-status.js';
import type { LogStore } from '../log-store.js';
import { channelOf } from '../log-transport.js';
import { type Member, startMember } from '../member/member.js';
import type { MemberOptions } from '../member/member-options.js';
import type { Program } from '../program/entries.js';
import type { Source } from '../program/pieces.js';
import type { MemberDisk } from '../storage/member-disk.js';
import { identityOf } from './ask-others.js';
import { type Beginning, type Configuration, skippedBefore } from './configuration.js';

export interface SuccessionOptions {
  readonly options: LogOptions;
  readonly members: Members;
  /** The way to the first members. It is never opened where later ones go on. */
  readonly transport: Transport;
  readonly disk: MemberDisk;
  readonly beginning: Beginning | undefined;
  readonly program: Program;
  readonly log: NodeLog;
  readonly answer: AnswerBytes;
  readonly fail: (error: unknown) => void;
}

/** A configuration in which this node runs, and what comes after it. */
export interface Era extends Running {
  /** Resolves with the next one in which this node runs; undefined if there is none. */
  readonly next: Promise<Era | undefined>;
  readonly settle: (next: Era | undefined) => void;
}

export interface Eras extends SuccessionOptions {
  present: Era;
  /** Those before, as long as others need them. */
  older: Era[];
  /** Logs on the disk that this node has read again, and needs until there is a snapshot of the present one. */
  ended: EndedLog[];
  /** Settled when the last turn to another configuration is over: there is one at a time. */
  turning: Promise<void>;
  /** The looks since the present one began, and those without a leader. */
  looks: number;
  alone: number;
  /** Whether the logs before the present one are gone from the disk. */
  isTidy: boolean;
  /** Settled when the removal of such logs is over. */
  tidying: Promise<void>;
  isOver: boolean;
  /** Whether the next configuration has begun without this node. */
  isLeftOut: boolean;
  /** Whether the others have a log without this disk, which has nothing yet: it waits to be added. */
  isWaiting: boolean;
}

/** The configuration that runs. Of the first one, nobody has written down more than its members. */
export function configurationOf({ present: { store, others }, options, members }: Eras): Configuration {
  if (store.beginning !== undefined) return store.beginning.configuration;
  const given = options.members;
  const all = Object.fromEntries(
    members.cluster.acceptors.map((id) => {
      const disk = id === options.id ? store.origin.identity : (others.identityOf(id) ?? '');
      const address = Array.isArray(given) ? '' : (given as Readonly<Record<string, string>>)[id];
      return [id, { address: address ?? '', disk }];
    }),
  );
  return { number: 1, identity: identityOf(all), members: all };
}

export function statusOf(eras: Eras): LogStatus {
  const { member, store } = eras.present;
  const disk = store.origin.identity;
  if (eras.isWaiting) return waitingStatus(eras.options.id, eras.members.cluster.name, disk);
  const { identity, members } = configurationOf(eras);
  return { ...member.status, disk, ...(identity !== '' && { identity }), members };
}

export function waitingStatus(member: string, cluster: string, disk: string): LogStatus {
  const nothing = { ballot: -1, index: 0, applied: 0, slot: 0, snapshot: 0 };
  const is = { role: 'follower', leader: undefined, joining: {} } as const;
  return { member, cluster, configuration: 0, disk, ...nothing, ...is };
}

/** Says how a node that waits is added. */
export function sayWaiting(log: NodeLog, id: NodeId, address: string, { members }: Configuration): void {
  const known = members[id]?.address;
  const change =
    known === undefined ? `add ${id} ${address}` : `replace ${id}${known === address ? '' : ` ${address}`}`;
  const message = `${id} waits to be added to the cluster: synod member ${change}`;
  log({ level: 'warn', event: 'joining', fields: { node: id }, message });
}

export function leftOut({ options: { id }, members }: Eras, number: number): RuntimeError {
  return new RuntimeError(
    'removed',
    `${id} is no member of ${members.cluster.name} any more, since configuration ${number}. Its data is not needed: to have ${id} join again, start it with an empty folder, and add it.`,
  );
}

export interface RunOptions extends Omit<MemberOptions, 'channel' | 'others'> {
  readonly transport: Transport;
  /** Whether the store was made just now. */
  readonly isNew: boolean;
  readonly answer: AnswerBytes;
}

/** This node as a member of one configuration. */
export interface Running {
  readonly cluster: Cluster;
  readonly configuration: number;
  readonly transport: Transport;
  readonly store: LogStore;
  readonly others: Acquaintances;
  readonly member: Member;
  /** @param failure the reason, if the node has failed */
  stop(failure?: { readonly error: unknown }): Promise<void>;
}

/** Joins the other members of a configuration. After a failure everything of it is closed. */
export async function runConfiguration(given: RunOptions): Promise<Running> {
  const { options, cluster, configuration, transport, isNew, log, fail } = given;
  const { id } = options;
  const channel = channelOf(transport);
  const store = measured(given.store, options.metrics);
  let member: Member | undefined;
  let isOver = false;
  const others = acquaint({
    id,
    cluster,
    ledger: { origin: store.origin, sync: () => store.sync() },
    transport,
    hasProgress: true,
    isNew,
    timers: systemTimers,
    log,
    fail,
    step: () => {},
  });
  transport.onFailure = fail;
  transport.onRequest = () =>
    Promise.reject(
      new RuntimeError('bad-request', `${id} keeps a replicated log, and chooses no single values.`),
    );
  channel.onReceive = (from, bytes) => {
    if (!isOver) member?.hear(from, bytes);
  };
  channel.onRequest = given.answer;
  const stop = async (failure?: { readonly error: unknown }): Promise<void> => {
    isOver = true;
    try {
      await transport.stop();
      await member?.end(failure);
    } finally {
      others.leave();
      await store.close();
    }
  };
  try {
    // The address comes first: if another process has the same id, this one must not touch the trace.
    await transport.start();
    member = startMember({ ...given, store, channel, others });
    others.greet();
  } catch (error) {
    await stop({ error }).catch(() => {});
    throw error;
  }
  return { cluster, configuration, transport, store, others, member, stop };
}

export interface EarlierOptions {
  readonly id: NodeId;
  readonly cluster: Cluster;
  readonly program: Program;
}

/** The log of an earlier configuration, on the disk of this node. */
export interface EndedLog {
  readonly number: number;
  close(): Promise<void>;
}

/**
 * Gives the program the log that has ended before the present one. It is needed after a crash, as long as there is no
 * snapshot of the present one.
 *
 * @returns the logs that were read. They stay open for the program
 */
export async function readEarlier(
  disk: MemberDisk,
  number: number,
  { id, cluster, program }: EarlierOptions,
): Promise<readonly EndedLog[]> {
  const store = await disk.openEnded(number);
  const { recovered, beginning } = store;
  const before = recovered.snapshot === undefined ? beginning?.earlier : undefined;
  const read = before === undefined ? [] : await readEarlier(disk, before, { id, cluster, program });
  const source: Source = { open: () => store.readSnapshot(), atRest: async () => false };
  // Otherwise the snapshot is the first that the program gets.
  if (recovered.snapshot === undefined)
    program.begin(source, beginning?.index ?? 0, skippedBefore(beginning));
  const { start } = openReplica(
    { id, cluster, life: 0, isLater: beginning !== undefined },
    { ...recovered, before: beginning?.index },
  );
  for (const effect of start.atOnce) {
    if (effect.type === 'execute') program.execute(effect, source);
    else if (effect.type === 'restore') program.restore(effect, source);
  }
  return [...read, { number, close: () => store.close() }];
}
