import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, HandshakeRecord, NodeId } from '@synod/roles';
import { type Address, type LogTransport, RuntimeError, type Transport } from '@synod/runtime';
import { parseMemberAddress } from '../options.js';
import type { MemberDisk } from '../storage/member-disk.js';
import {
  type Configuration,
  type ConfigurationStart,
  parseConfiguration,
  toCluster,
} from './configuration.js';
import { reachableAddress } from './moved-members.js';
import { probeLatestConfiguration } from './probe-peers.js';
import { replaySealedLog } from './replay.js';
import { runConfiguration } from './run.js';
import { type MemberInstance, type ReconfigurationState, removedError, statusOf } from './state.js';

/** How long a starting node waits for its peers to report the membership. */
const discoveryTimeoutMs = 10_000;

interface InstanceSetup {
  readonly cluster: Cluster;
  readonly number: number;
  readonly transport: LogTransport | Transport;
  readonly store: Awaited<ReturnType<MemberDisk['open']>>;
  readonly isNew: boolean;
}

/** Starts the first configuration, or the latest one if the options already list different members. */
export async function startFirstConfiguration(state: ReconfigurationState): Promise<MemberInstance> {
  const { disk, members, transport } = state;
  let store: InstanceSetup['store'];
  try {
    store = await disk.open(1, members.cluster);
  } catch (error) {
    const missed = await findMissedConfiguration(state, error);
    if (missed === undefined) throw error;
    return startLaterConfiguration(state, { configuration: missed, index: 0 }, false);
  }
  return startInstance(state, { cluster: members.cluster, number: 1, transport, store, isNew: false });
}

/**
 * Finds a later configuration that includes this node and took effect while the node was offline. Without it, the node
 * cannot start: its disk has the log of the first configuration, but its options list different members.
 */
async function findMissedConfiguration(
  { options, disk }: ReconfigurationState,
  error: unknown,
): Promise<Configuration | undefined> {
  const isMismatch = error instanceof RuntimeError && error.code === 'other-configuration';
  if (!isMismatch || options.transport !== undefined || Array.isArray(options.members)) return undefined;
  const { [options.id]: _, ...peers } = options.members as Readonly<Record<string, string>>;
  // All members may be starting at the same time.
  const deadline = performance.now() + discoveryTimeoutMs;
  let latest = await probeLatestConfiguration(Object.values(peers), options);
  while (latest === undefined && performance.now() < deadline) {
    await sleep(250);
    latest = await probeLatestConfiguration(Object.values(peers), options);
  }
  const store = await disk.openSealed(1);
  await store.close();
  if (latest === undefined || latest.number === 1) return undefined;
  const { reportedBy: __, ...configuration } = latest;
  return latest.members[options.id]?.disk === store.origin.identity ? configuration : undefined;
}

async function startInstance(
  state: ReconfigurationState,
  { number, ...setup }: InstanceSetup,
): Promise<MemberInstance> {
  const nextInstance = Promise.withResolvers<MemberInstance | undefined>();
  const running = await runConfiguration({
    ...state,
    ...setup,
    configuration: number,
    freeBytes: () => state.disk.freeBytes(),
    fail: (error) => {
      if (!isRejectedEmptyNode(state, setup.store, error)) state.fail(error);
    },
    // The stop command may execute during recovery, before `instance` is assigned.
    onStopExecuted: (index, bytes) =>
      void setImmediate(() => void handleStopCommand(state, instance, index, bytes).catch(state.fail)),
    onSuccessorActive: () => {
      if (state.isRemoved) state.fail(removedError(state, statusOf(state).configuration + 1));
    },
  });
  const instance: MemberInstance = {
    ...running,
    next: nextInstance.promise,
    resolveNext: nextInstance.resolve,
  };
  return instance;
}

/**
 * Whether peers rejected this node because they recorded a different disk identity for it, and its current disk is
 * empty. Such a node does not participate, but can be added to the cluster: `reconfigurationTick` logs the command
 * that adds it.
 */
function isRejectedEmptyNode(
  { options }: ReconfigurationState,
  { beginning: logStart, recovered }: InstanceSetup['store'],
  error: unknown,
): boolean {
  const isRejected = error instanceof RuntimeError && error.code === 'lost-ledger';
  const isEmpty =
    logStart === undefined && recovered.snapshot === undefined && recovered.records.length === 0;
  return isRejected && isEmpty && options.transport === undefined;
}

/**
 * Starts any configuration other than the first.
 *
 * @param isNew whether this configuration's on-disk log is being created, and so cannot be a stale copy
 */
export async function startLaterConfiguration(
  state: ReconfigurationState,
  logStart: ConfigurationStart,
  isNew: boolean,
  identity?: string,
): Promise<MemberInstance> {
  const { options, transport, disk, applyStream } = state;
  const { configuration, earlier: previousNumber } = logStart;
  const { number, members } = configuration;
  const cluster = toCluster(configuration, state.members.cluster.name);
  if (transport.next === undefined)
    throw new RuntimeError('transport', "This log's transport does not support membership changes.");
  const nextTransport = transport.next({
    cluster,
    addresses: addressesOf(state, members),
    logConfiguration: `${number} ${configuration.identity}`,
  });
  const ownIdentity = identity ?? members[options.id]?.disk ?? '';
  const handshakeRecords: HandshakeRecord[] = [
    ...Object.entries(members).flatMap(([node, { disk: peerIdentity }]) =>
      node === options.id ? [] : [{ type: 'known', node, identity: peerIdentity } as const],
    ),
    // Marks the identity handshake as complete.
    { type: 'met' },
  ];
  const store = await disk.open(number, cluster, {
    beginning: logStart,
    identity: ownIdentity,
    acquaintances: handshakeRecords,
  });
  if (!isNew && previousNumber !== undefined && store.recovered.snapshot === undefined)
    state.replayed = [
      ...(await replaySealedLog(disk, previousNumber, { id: options.id, cluster, applyStream })),
    ];
  return startInstance(state, { cluster, number, transport: nextTransport, store, isNew });
}

/** The transport reads an address for every connection attempt, so getters let it follow a peer that has moved. */
function addressesOf(
  state: ReconfigurationState,
  members: Configuration['members'],
): Readonly<Record<NodeId, Address>> {
  const addresses = {};
  for (const [id, { address }] of Object.entries(members)) {
    const get = (): Address => parseMemberAddress(reachableAddress(state, id, address), id);
    if (address !== '') Object.defineProperty(addresses, id, { get, enumerable: true });
  }
  return addresses;
}

/** Handles the execution of a stop command, which seals a configuration's log and contains the next configuration. */
async function handleStopCommand(
  state: ReconfigurationState,
  sealedInstance: MemberInstance,
  index: number,
  bytes: Uint8Array,
): Promise<void> {
  const configuration = parseConfiguration(JSON.parse(Buffer.from(bytes).toString()));
  if (configuration === undefined)
    throw new RuntimeError(
      'members',
      'The log ends with a membership configuration that this version cannot read.',
    );
  // The stop command must be durable before the switch.
  await sealedInstance.member.idle();
  if (state.isStopped || state.current !== sealedInstance) return;
  const ownEntry = configuration.members[state.options.id];
  if (ownEntry?.disk !== sealedInstance.store.origin.identity) {
    state.isRemoved = true;
    sealedInstance.resolveNext(undefined);
    return;
  }
  const { first: firstLeader = Object.keys(configuration.members).toSorted()[0], skipped = 0 } =
    configuration;
  await switchConfiguration(state, {
    configuration,
    index: index + skipped,
    earlier: sealedInstance.configuration,
  });
  if (firstLeader === state.options.id && state.current.configuration === configuration.number)
    state.current.member.campaign();
}

/** Switches to a later configuration, unless this node has already reached it. */
export function switchConfiguration(
  state: ReconfigurationState,
  logStart: ConfigurationStart,
): Promise<void> {
  const switched = switchAfter(state.pendingSwitch, state, logStart);
  state.pendingSwitch = switched.catch(() => {});
  return switched;
}

async function switchAfter(
  previousSwitch: Promise<void>,
  state: ReconfigurationState,
  logStart: ConfigurationStart,
): Promise<void> {
  await previousSwitch;
  const { current, log } = state;
  const { number, members } = logStart.configuration;
  if (state.isStopped || number <= current.configuration) return;
  // `earlier`, the previous configuration's number, is set only if this node executed the stop command. Otherwise the
  // node may be running on a stale copy of its data and may already have voted in the next configuration, so it first
  // waits for the identity handshake with its peers.
  const isNew = logStart.earlier !== undefined;
  const next = await startLaterConfiguration(state, logStart, isNew, current.store.origin.identity);
  state.retiring.push(current);
  state.current = next;
  state.checks = 0;
  state.leaderlessChecks = 0;
  state.hasPurged = false;
  state.isWaitingToJoin = false;
  current.resolveNext(next);
  const memberList = Object.keys(members).toSorted().join(', ');
  const message = `switched to configuration ${number} with members ${memberList}`;
  log({ level: 'info', event: 'members', fields: { configuration: number, members: memberList }, message });
  void announceWhenActive(state, next);
}

/**
 * Notifies the removed members as soon as the new configuration has committed its first slot, because their clients
 * are waiting.
 */
async function announceWhenActive(state: ReconfigurationState, next: MemberInstance): Promise<void> {
  while (!state.isStopped && state.current === next) {
    if (next.member.replica.slot > 0) {
      for (const { member } of state.retiring) member.announceSuccessorActive();
      return;
    }
    await sleep(10);
  }
}
