import { addressText, type NodeLog, parseAddress, RuntimeError, type TlsFiles } from '@synod/runtime';
import { logSparingly } from '@synod/runtime/internal';
import { oneAtATime } from '../server/member-condition.js';
import { defaultSettings } from '../store/store-settings.js';
import { Calls } from './etcd-calls.js';
import { Learner } from './etcd-learner.js';
import { pageOf } from './etcd-maintenance.js';
import { EtcdMember, type MemberParts } from './etcd-member.js';
import { announce, tend } from './member-changes.js';
import { RangeBudget } from './ranges/range-budget.js';
import { openPort } from './wire/etcd-port.js';
import { portLimits } from './wire/port-limits.js';

export interface EtcdOptions {
  readonly id: string;
  readonly cluster: string;
  readonly members: Readonly<Record<string, string>>;
  /** `HOST:PORT` */
  readonly etcd: string;
  /** The seconds after which a quiet watch hears how far the store is, if it wants to. */
  readonly etcdProgress?: number | undefined;
  readonly maxRangeMemoryBytes?: number | undefined;
  /** The member's own setting, which the store may not have applied yet. */
  readonly maxRequestBytes?: number | undefined;
  readonly tls?: TlsFiles | undefined;
  readonly log: NodeLog;
}

/** etcd's protocol on a port of its own. It listens before the member is there, which may wait long to be added. */
export interface EtcdServer {
  readonly url: string;
  /** Says that the member waits to be added: it may be a learner. */
  wait(): void;
  /** Answers for this member from now on. */
  serve(parts: Pick<MemberParts, 'service' | 'handOver' | 'takeSnapshot'>): void;
  /** Sends clients away, and gives their requests a moment to end. */
  close(): Promise<void>;
}

/** The time between two looks at the member, in milliseconds, and the looks after which the notes are tended. */
const tick = 50;
const tending = 4;

/** @throws RuntimeError if the address or the certificates cannot be used */
export async function serveEtcd(options: EtcdOptions): Promise<EtcdServer> {
  const { id, cluster, members, etcd, etcdProgress = 3, tls, log } = options;
  // Nobody can call port 0, but one can listen there.
  const address = parseAddress(etcd.replace(/:0$/, ':1'));
  if (address === undefined) {
    const message = `The address "${etcd}" of etcd's protocol is not HOST:PORT, such as 127.0.0.1:2379.`;
    throw new RuntimeError('bad-address', message);
  }
  if (!(etcdProgress >= 0.01 && etcdProgress <= 86_400)) {
    const message = `etcdProgress must be from 0.01 to 86400 seconds, and is ${etcdProgress}.`;
    throw new RuntimeError('bad-option', message);
  }
  const calls = new Calls();
  const budget = new RangeBudget(() => calls.member?.state(), options.maxRangeMemoryBytes);
  const port = await openPort({
    id,
    address: etcd.endsWith(':0') ? { ...address, port: 0 } : address,
    tls,
    log,
    limits: portLimits(
      () => requestLimit(calls.member, options),
      () => calls.member?.state().settings.maxTxnOps ?? defaultSettings.maxTxnOps,
    ),
    begin: (method, call) => calls.begin(method, call),
    pages: (path, query) => pageOf(calls.member, path, query),
  });
  const isAnywhere = address.host === '0.0.0.0' || address.host === '::';
  const host = (isAnywhere ? parseAddress(members[id] ?? '')?.host : undefined) ?? address.host;
  const url = `${tls === undefined ? 'http' : 'https'}://${addressText({ host, port: port.port })}`;
  const others = { cluster, ...(tls && { tls }) };
  let timer: NodeJS.Timeout | undefined;
  let closing: Promise<void> | undefined;
  const close = async (): Promise<void> => {
    clearInterval(timer);
    port.sendAway();
    await calls.stop();
    port.close();
    await Promise.all([calls.member?.close(), calls.learner?.close()]);
  };
  return {
    url,
    wait() {
      if (calls.member !== undefined || calls.learner !== undefined) return;
      const learner = new Learner({ id, members, url, others, maxRangeBytes: budget.maxBytes });
      calls.learner = learner;
      timer = setInterval(
        oneAtATime(() => learner.look().catch(() => {})),
        tending * tick,
      );
    },
    serve(parts) {
      const member = new EtcdMember({ ...parts, log, url, others, budget });
      calls.serve(member, 1000 * etcdProgress);
      void calls.learner?.close();
      clearInterval(timer);
      timer = setInterval(watchOver(member, calls), tick);
    },
    close: () => (closing ??= close()),
  };
}

/** The port admits whatever the store may accept. The store itself enforces the exact limit. */
function requestLimit(member: EtcdMember | undefined, { maxRequestBytes = 0 }: EtcdOptions): number {
  return Math.max(
    maxRequestBytes,
    member?.size().settings?.maxRequestBytes ?? defaultSettings.maxRequestBytes,
  );
}

/** Makes the work of each tick. */
function watchOver(member: EtcdMember, calls: Calls): () => void {
  const { service, log } = member.parts;
  const sparingly = logSparingly(log);
  let [ticks, alone] = [0, 0];
  const failed = (error: unknown): void => {
    // All else passes, and is tried again.
    if (!(error instanceof RuntimeError) || error.code !== 'members') return;
    const message = `a member that etcd's protocol has added or moved cannot come in. ${error.message}`;
    sparingly('etcd', {
      level: 'warn',
      event: 'etcd-member-refused',
      fields: { detail: error.message },
      message,
    });
  };
  const tendNotes = oneAtATime(() => tend(member).catch(failed));
  const getState = oneAtATime(async () => {
    try {
      await service.current();
      // Its id may stand in the notes.
      member.look();
      await announce(member);
      member.hasState = true;
    } catch {
      // The next tick tries again.
    }
  });
  let lastPosition = '';
  return () => {
    ticks += 1;
    // A full status is most of an idle member's CPU time, so it is read less often while nothing happens.
    const position = `${service.machine.index} ${service.standing()?.ballot}`;
    if (member.hasState && alone === 0 && position === lastPosition && ticks % tending !== 0) return;
    lastPosition = position;
    const { leader, joining, applied, index } = member.look();
    alone = leader === undefined ? alone + 1 : 0;
    if (!member.hasState && leader !== undefined) getState();
    if (alone * tick >= member.timeouts.startupMs)
      member.hasState ||= joining === undefined && applied >= index;
    if (alone * tick >= member.timeouts.leaderlessMs) calls.endLeaderless();
    if (member.hasState && ticks % tending === 0) tendNotes();
  };
}
