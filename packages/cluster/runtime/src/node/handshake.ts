import {
  type Cluster,
  type HandshakeEffect,
  type HandshakeInput,
  type HandshakeRecord,
  type HandshakeState,
  type IdentityGreeting,
  type Input,
  identityHandshake,
  type NodeId,
  requiresVoter,
  type StateLoss,
} from '@synod/roles';
import { customLedgerIdentity } from '@synod/roles/internal';
import { RuntimeError } from '../error.js';
import type { Ledger, LedgerOrigin } from '../storage/ledger.js';
import { carryGreetings, type GreetingCarrier } from '../transport/greetings.js';
import type { GreetingFrames } from '../transport/transport.js';
import type { Instance } from './instances.js';
import type { NodeLog } from './logger.js';
import type { Timers } from './options.js';
import { createPeerPositions, type PeerPositions, recordsOf } from './peer-positions.js';

/**
 * A node's running identity handshake. Nodes exchange greetings that carry the identity and position of their
 * write-ahead logs (WALs), so that a node with a lost or stale WAL does not participate in Paxos.
 */
export interface Handshake {
  readonly carrier: Pick<GreetingCarrier, 'receive' | 'beforeSend'>;
  /** Whether the node may promise, vote and start ballots. */
  readonly isParticipating: boolean;
  /** `waitsFor` lists the nodes with which the handshake is incomplete, if any. */
  readonly status: { readonly waitsFor?: string };
  /**
   * Whether an input must be withheld from the Paxos roles, because the node does not participate yet. A client's proposal is
   * kept and delivered later.
   */
  withholds(instance: Instance, input: Input): boolean;
  /** The identity of a peer's WAL, if it is known. */
  identityOf(node: NodeId): string | undefined;
  /** Whether the node accepts a message from a peer. If not, or if the peer has not greeted, the node greets it. */
  acceptsFrom(from: NodeId): boolean;
  /** Call it for each message that carries its sender's WAL position. */
  recordPosition(from: NodeId, position: number): void;
  /** Starts the handshake. Call it once the transport has started. */
  start(): void;
  /** Periodically records the peers' WAL positions. Call it before each sync of the WAL. */
  persistPositionsIfDue(): void;
  /** Appends the peers' latest positions to the WAL, and stops the handshake. */
  stop(): void;
}

export interface HandshakeOptions {
  readonly id: NodeId;
  readonly cluster: Cluster;
  readonly ledger: Pick<Ledger, 'origin' | 'sync'>;
  readonly transport: GreetingFrames;
  readonly sendGreeting: (to: NodeId, frame: Buffer) => void;
  /** Whether the WAL has a promise, a vote or a ballot. */
  readonly hasPromised: boolean;
  readonly timers: Timers;
  /**
   * Whether every message carries its sender's WAL position. Otherwise greetings carry it, and a new greeting
   * precedes nearly every message.
   */
  readonly messagesCarryPosition?: boolean;
  /** What to do if this node's data directory is lost. The default is for single-decree nodes. */
  readonly remedy?: string;
  /** Whether the WAL was just created. It then cannot be a stale copy, so the node need not wait for its peers. */
  readonly isNew?: boolean;
  readonly log: NodeLog;
  readonly fail: (error: unknown) => void;
  /** Delivers a withheld input to its Paxos instance. */
  readonly step: (instance: Instance, input: Input) => void;
}

/**
 * After this many attempts, the node logs which peers it is waiting for. The handshake usually completes immediately.
 */
const warnAfterAttempts = 5;

/**
 * How long a restarted node waits for its peers' greetings, in case its WAL is a stale copy. Every reachable peer
 * replies immediately.
 */
const greetingTimeoutMs = 1000;

/** Runs `identityHandshake` from `@synod/roles` on a node's WAL and transport. */
export function createHandshake(options: HandshakeOptions): Handshake {
  const { id, cluster, ledger } = options;
  const hasDurableState = cluster.acceptors.includes(id) || cluster.proposers.includes(id);
  return ledger.origin && hasDurableState ? runHandshake(options, ledger.origin) : confirmEveryPeer(options);
}

/**
 * For a node that participates immediately, because its WAL has no identity or it has no durable state. Its peers would
 * wait for it forever if it did not answer their greetings.
 */
function confirmEveryPeer({ transport, sendGreeting }: HandshakeOptions): Handshake {
  const identities = new Map<NodeId, string>();
  const greetingFor = (to: NodeId): IdentityGreeting => {
    const confirms = identities.get(to);
    return { identity: customLedgerIdentity, met: true, position: 0, ...(confirms && { confirms }) };
  };
  const carrier: GreetingCarrier = carryGreetings(transport, sendGreeting, greetingFor, (from, greeting) => {
    if (greeting === undefined) return;
    const isNew = identities.get(from) !== greeting.identity;
    identities.set(from, greeting.identity);
    if (isNew || greeting.asks === true) carrier.greet(from);
  });
  return {
    carrier: { ...carrier, beforeSend: () => {} },
    isParticipating: true,
    status: {},
    withholds: () => false,
    identityOf: () => undefined,
    acceptsFrom: () => true,
    recordPosition: () => {},
    start: () => {},
    persistPositionsIfDue: () => {},
    stop: () => {},
  };
}

/**
 * Releases up to 1.6.0 ran no handshake over a custom transport. A WAL with a promise but no handshake is therefore its
 * node's original, and must keep voting while peers of such a release cannot confirm it.
 */
function recordsFrom({ hasPromised, transport }: HandshakeOptions, wal: LedgerOrigin): HandshakeRecord[] {
  const hasMet = wal.acquaintances.some(({ type }) => type === 'met');
  if (hasMet || !hasPromised || transport.greet !== undefined) return [...wal.acquaintances];
  wal.remember({ type: 'met', assumed: true });
  return [...wal.acquaintances, { type: 'met', assumed: true }];
}

function runHandshake(options: HandshakeOptions, origin: LedgerOrigin): Handshake {
  const { id, cluster, ledger, transport, sendGreeting, fail, messagesCarryPosition } = options;
  const initialPosition = origin.position;
  const machine = identityHandshake(id, cluster);
  let state = machine.restored(origin.identity, recordsFrom(options, origin));
  const proposals = createPendingProposals(options.step);
  let isStopped = false;
  const positions = createPeerPositions(machine, origin);
  const peers = [...cluster.acceptors, ...cluster.proposers].filter((other) => other !== id);
  const greetings = awaitGreetings(options, peers, () => isParticipating() && proposals.release());
  const isParticipating = (): boolean => greetings.isDone(state) && machine.takesPart(state);
  const step = (input: HandshakeInput): void => {
    if (isStopped) return;
    const { state: next, effects } = machine.step(positions.applyTo(state), input);
    state = next;
    isStopped = effects.some(({ type }) => type === 'outcast');
    for (const effect of effects) runEffect(options, carrier, effect);
    if (isParticipating()) proposals.release();
    const records = recordsOf(effects);
    if (records.length > 0) write(records).catch((error: unknown) => isStopped || fail(error));
  };
  const write = async (records: readonly HandshakeRecord[]): Promise<void> => {
    for (const record of records) origin.remember(record);
    await ledger.sync();
    for (const record of records) step({ type: 'written', record });
  };
  const pendingPeers = (): readonly NodeId[] => (isStopped ? [] : machine.waitsFor(state));
  const advertisedPosition = (): number => (messagesCarryPosition ? initialPosition : origin.position);
  const greetingFor = (to: NodeId): IdentityGreeting =>
    machine.greeting(state, to, advertisedPosition(), positions.buffered.get(to));
  const carrier = carryGreetings(transport, sendGreeting, greetingFor, (from, greeting) =>
    step({ type: 'greeting', from, greeting, position: origin.position }),
  );
  const isSilent = (peer: NodeId): boolean => !isStopped && peers.includes(peer) && !state.present.has(peer);
  return {
    carrier,
    get isParticipating() {
      return isParticipating();
    },
    get status() {
      return pendingPeers().length === 0 ? {} : { waitsFor: pendingPeers().join(', ') };
    },
    withholds: (instance, input) => !isParticipating() && proposals.withholds(instance, input),
    identityOf: (node) => state.known.get(node),
    acceptsFrom(from) {
      const isAccepted = from === id || machine.listensTo(state, from);
      // The greeting that would settle either case may have been lost.
      if (isSilent(from) || !(isAccepted || isStopped)) carrier.greet(from, true);
      return isAccepted;
    },
    recordPosition: (from, position) => positions.update(from, position),
    start() {
      step({ type: 'start' });
      greetings.start();
      retryGreetings(options, carrier, pendingPeers, isSilent, () => step({ type: 'timeout' }));
    },
    persistPositionsIfDue() {
      // Positions are written with the next sync, so that a read-only query causes no disk write.
      if (positions.isDue(state)) state = positions.persist(state);
    },
    stop() {
      greetings.stop();
      if (!isStopped) persistAtStop(positions, state);
      isStopped = true;
    },
  };
}

function persistAtStop(positions: PeerPositions, state: HandshakeState): void {
  try {
    positions.persist(state);
  } catch {
    // Losing these positions is harmless: peers report them again, and the node reports a disk failure itself.
  }
}

/**
 * Waits for the greetings of all peers, which reveal a stale WAL.
 *
 * @param onTimeout called if the wait times out
 */
function awaitGreetings(
  { timers, isNew = false }: HandshakeOptions,
  peers: readonly NodeId[],
  onTimeout: () => void,
): {
  readonly start: () => void;
  readonly stop: () => void;
  readonly isDone: (state: HandshakeState) => boolean;
} {
  let isDone = isNew;
  let stop: (() => void) | undefined;
  return {
    start() {
      stop = timers.after(greetingTimeoutMs, () => {
        isDone = true;
        onTimeout();
      });
    },
    stop: () => stop?.(),
    isDone({ present: presentedIdentities }) {
      isDone ||= peers.every((other) => presentedIdentities.has(other));
      return isDone;
    },
  };
}

/** Holds clients' proposals until the node participates. */
function createPendingProposals(step: HandshakeOptions['step']): {
  readonly withholds: Handshake['withholds'];
  readonly release: () => void;
} {
  const held = new Map<Instance, Input>();
  return {
    withholds(instance, input) {
      // Other nodes retransmit their messages, but a client does not.
      if (input.type === 'propose') held.set(instance, input);
      return requiresVoter(input);
    },
    release() {
      for (const [instance, input] of held) {
        held.delete(instance);
        // If no client is waiting, the node may have evicted this instance from memory.
        if (instance.clients !== undefined && instance.clients.size > 0) step(instance, input);
      }
    },
  };
}

function runEffect(
  { id, log, fail, remedy = singleDecreeRemedy }: HandshakeOptions,
  carrier: GreetingCarrier,
  effect: HandshakeEffect,
): void {
  if (effect.type === 'greet') carrier.greet(effect.to);
  // `outcast` means that this node's WAL is lost or stale, and `met` that the handshake is complete.
  if (effect.type === 'outcast') fail(stateLossError(id, effect.why, remedy));
  if (effect.type !== 'met') return;
  log({
    level: 'info',
    event: 'met',
    fields: {},
    message: `${id} completed the handshake with all acceptors and is now participating`,
  });
}

const singleDecreeRemedy: string =
  'the other nodes continue without it. Before another node fails, copy the values to a new cluster: ' +
  'run "synod query" on this cluster and "synod propose" on the new one';

/** The error for a node whose WAL is lost or stale, with advice on how to recover. */
function stateLossError(id: NodeId, loss: StateLoss, remedy: string): RuntimeError {
  const advice = `Restore ${id}'s original data directory (is its disk mounted?). If the directory is lost, ${remedy}.`;
  if (loss.type === 'old-ledger') {
    return new RuntimeError(
      'old-ledger',
      `${id}'s write-ahead log is a stale copy: ` +
        `it ends at record ${loss.position}, but ${loss.by} has seen record ${loss.heard}, ` +
        `so ${id} could break its promises. ${advice}`,
    );
  }
  return new RuntimeError(
    'lost-ledger',
    `${id} has lost its write-ahead log: ` +
      `${loss.by} has recorded a different WAL identity for it, ` +
      `so ${id} could break its promises. ${advice}`,
  );
}

/** Retransmits greetings until the handshake with every peer is complete, because greetings may be lost. */
function retryGreetings(
  { id, cluster, timers, log }: HandshakeOptions,
  carrier: GreetingCarrier,
  pendingPeers: () => readonly NodeId[],
  isSilent: (peer: NodeId) => boolean,
  resend: () => void,
): void {
  let attempts = 0;
  const retry = (): void => {
    // Later, a silent peer is asked only when it sends something, so that greetings do not pile up for one that is down.
    const silent =
      attempts * cluster.timing.retry < greetingTimeoutMs ? cluster.acceptors.filter(isSilent) : [];
    if (pendingPeers().length + silent.length === 0) return;
    attempts += 1;
    if (attempts === warnAfterAttempts) for (const node of pendingPeers()) log(waitingLogLine(id, node));
    for (const node of silent) carrier.greet(node, true);
    resend();
    timers.after(cluster.timing.retry, retry);
  };
  timers.after(cluster.timing.retry, retry);
}

function waitingLogLine(id: NodeId, node: NodeId): Parameters<NodeLog>[0] {
  const message =
    `${id} is waiting for ${node}: a new cluster cannot make progress until all acceptors have completed ` +
    `the initial handshake. Start ${node}`;
  return { level: 'warn', event: 'waiting', fields: { node }, message };
}
