import { setTimeout as after } from 'node:timers/promises';
import type { AcquaintanceRecord, Cluster, NodeId } from '@synod/roles';
import { type Address, RuntimeError, type Transport } from '@synod/runtime';
import { promised } from '@synod/runtime/internal';
import { addressOf } from '../log-options.js';
import type { MemberDisk } from '../storage/member-disk.js';
import { latestAt } from './ask-others.js';
import { type Beginning, type Configuration, clusterIn, parseConfiguration } from './configuration.js';
import { type Era, type Eras, leftOut, readEarlier, runConfiguration, statusOf } from './era.js';

/** The time that others have to say who the members are, in milliseconds. */
const patience = 10_000;

interface Next {
  readonly cluster: Cluster;
  readonly number: number;
  readonly transport: Transport;
  readonly store: Awaited<ReturnType<MemberDisk['open']>>;
  readonly isNew: boolean;
}

/** Runs the first configuration of a cluster; or the present one, if the options name other members by now. */
export async function runFirst(eras: Eras): Promise<Era> {
  const { disk, members, transport } = eras;
  let store: Next['store'];
  try {
    store = await disk.open(1, members.cluster);
  } catch (error) {
    const missed = await missedBy(eras, error);
    if (missed === undefined) throw error;
    return begin(eras, { configuration: missed, index: 0 }, false);
  }
  return run(eras, { cluster: members.cluster, number: 1, transport, store, isNew: false });
}

/**
 * The members that have gone on with this node, if it was away then. Its disk has the log of the first ones, and the options name
 * others: so nothing else can be done with it.
 */
async function missedBy({ options, disk }: Eras, error: unknown): Promise<Configuration | undefined> {
  const isOther = error instanceof RuntimeError && error.code === 'other-configuration';
  if (!isOther || options.transport !== undefined || Array.isArray(options.members)) return undefined;
  const { [options.id]: _, ...others } = options.members as Readonly<Record<string, string>>;
  // All may be starting at this moment.
  const until = performance.now() + patience;
  let latest = await latestAt(Object.values(others), options);
  while (latest === undefined && performance.now() < until) {
    await after(250);
    latest = await latestAt(Object.values(others), options);
  }
  const store = await disk.openEnded(1);
  await store.close();
  if (latest === undefined || latest.number === 1) return undefined;
  const { by: __, ...configuration } = latest;
  return latest.members[options.id]?.disk === store.origin.identity ? configuration : undefined;
}

async function run(eras: Eras, { number, ...next }: Next): Promise<Era> {
  const later = promised<Era | undefined>();
  const running = await runConfiguration({
    ...eras,
    ...next,
    configuration: number,
    free: () => eras.disk.free(),
    fail: (error) => {
      if (!isNewcomer(eras, next.store, error)) eras.fail(error);
    },
    // It may end while it begins, if the disk says so.
    ended: (index, bytes) => void setImmediate(() => void goOn(eras, era, index, bytes).catch(eras.fail)),
    goneOn: () => {
      if (eras.isLeftOut) eras.fail(leftOut(eras, statusOf(eras).configuration + 1));
    },
  });
  const era: Era = { ...running, next: later.promise, settle: later.resolve };
  return era;
}

/**
 * Whether others have refused this node because they know it with another disk, and the present one is empty. Such a node takes
 * no part, and can be added: `lookAround` finds out how.
 */
function isNewcomer({ options }: Eras, { beginning, recovered }: Next['store'], error: unknown): boolean {
  const isRefused = error instanceof RuntimeError && error.code === 'lost-ledger';
  const isEmpty =
    beginning === undefined && recovered.snapshot === undefined && recovered.records.length === 0;
  return isRefused && isEmpty && options.transport === undefined;
}

/** Goes on in a later configuration. @param isNew whether the disk has nothing of it yet */
export async function begin(
  eras: Eras,
  beginning: Beginning,
  isNew: boolean,
  identity?: string,
): Promise<Era> {
  const { options, transport, disk, program } = eras;
  const { configuration, earlier } = beginning;
  const { number, members } = configuration;
  const cluster = clusterIn(configuration, eras.members.cluster.name);
  if (transport.next === undefined)
    throw new RuntimeError('transport', 'The transport of this log cannot change its members.');
  const next = transport.next({
    cluster,
    addresses: addressesOf(members),
    logConfiguration: `${number} ${configuration.identity}`,
  });
  const own = identity ?? members[options.id]?.disk ?? '';
  const acquaintances: AcquaintanceRecord[] = [
    ...Object.entries(members).flatMap(([node, { disk: known }]) =>
      node === options.id ? [] : [{ type: 'known', node, identity: known } as const],
    ),
    { type: 'met' },
  ];
  const store = await disk.open(number, cluster, { beginning, identity: own, acquaintances });
  if (!isNew && earlier !== undefined && store.recovered.snapshot === undefined)
    eras.ended = [...(await readEarlier(disk, earlier, { id: options.id, cluster, program }))];
  return run(eras, { cluster, number, transport: next, store, isNew });
}

function addressesOf(members: Configuration['members']): Readonly<Record<NodeId, Address>> {
  const all = Object.entries(members).filter(([, { address }]) => address !== '');
  return Object.fromEntries(all.map(([id, { address }]) => [id, addressOf(address, id)]));
}

/** The log of a configuration has ended. */
async function goOn(eras: Eras, ended: Era, index: number, bytes: Uint8Array): Promise<void> {
  const configuration = parseConfiguration(JSON.parse(Buffer.from(bytes).toString()));
  if (configuration === undefined)
    throw new RuntimeError('members', 'The log ends with members that this program cannot read.');
  // What comes now relies on the end being on the disk.
  await ended.member.idle();
  if (eras.isOver || eras.present !== ended) return;
  const own = configuration.members[eras.options.id];
  if (own?.disk !== ended.store.origin.identity) {
    eras.isLeftOut = true;
    ended.settle(undefined);
    return;
  }
  const { first = Object.keys(configuration.members).toSorted()[0], skipped = 0 } = configuration;
  await turnTo(eras, { configuration, index: index + skipped, earlier: ended.configuration });
  if (first === eras.options.id && eras.present.configuration === configuration.number)
    eras.present.member.lead();
}

/** Goes on in a later configuration, unless this node is there already. */
export function turnTo(eras: Eras, beginning: Beginning): Promise<void> {
  const turn = turnAfter(eras.turning, eras, beginning);
  eras.turning = turn.catch(() => {});
  return turn;
}

async function turnAfter(last: Promise<void>, eras: Eras, beginning: Beginning): Promise<void> {
  await last;
  const { present, log } = eras;
  const { number, members } = beginning.configuration;
  if (eras.isOver || number <= present.configuration) return;
  // Who has not seen the end may have an old copy of its folder, and have voted there: then the others are heard first.
  const isNew = beginning.earlier !== undefined;
  const next = await begin(eras, beginning, isNew, present.store.origin.identity);
  eras.older.push(present);
  Object.assign(eras, { present: next, looks: 0, alone: 0, isTidy: false, isWaiting: false });
  present.settle(next);
  const all = Object.keys(members).toSorted().join(', ');
  const message = `the members are ${all} now: this is configuration ${number}`;
  log({ level: 'info', event: 'members', fields: { configuration: number, members: all }, message });
  void announce(eras, next);
}

/** Tells those who leave that they may, as soon as those who go on have chosen something: their clients wait for it. */
async function announce(eras: Eras, next: Era): Promise<void> {
  while (!eras.isOver && eras.present === next) {
    if (next.member.replica.slot > 0) {
      for (const { member } of eras.older) member.tellGoneOn();
      return;
    }
    await after(10);
  }
}
