import type { NodeLog } from '@synod/runtime';
import { namesOf, rejectUnknownOptions } from '@synod/runtime/internal';
import type { MemberConfiguration } from './configuration.js';
import { openMember, type ServiceMember } from './replicate.js';
import { limitConnections } from './server/client-limits.js';
import { withHelp } from './server/custom-gauges.js';
import { electionOptions } from './server/election-timing.js';
import type { Gauges } from './server/metrics.js';
import type { ReplicateOptions } from './server/options.js';
import type { Service } from './server/service.js';
import { createTraceRecords, type DigestState } from './server/trace-records.js';
import type { StoreCommand, StoreQuery, StoreReply, StoreResult } from './store/commands.js';
import { storeFormat } from './store/format.js';
import { digestStore } from './store/live-digest.js';
import { reportAlarms } from './store/server/alarms.js';
import { splitSettings } from './store/server/configured-settings.js';
import { maintainStore } from './store/server/maintenance.js';
import { maxStoreCommandBytes } from './store/settings.js';
import type { State } from './store/state.js';
import { stateQuery, store } from './store/state-machine.js';
import { sampleWatches } from './store/watch/trace/sampler.js';

export type StoreMember = ServiceMember<StoreCommand, StoreResult, StoreQuery, StoreReply>;

/** A member that `serveStore` runs. */
export interface ServedStore extends StoreMember {
  /** The URL of its etcd v3 API, if that is enabled. */
  readonly etcd?: string;
}

type ServeOptions = MemberConfiguration & Pick<ReplicateOptions, 'program' | 'insecure'>;

const optionNames = namesOf<ServeOptions>()(
  'id cluster members data http tls insecure listen program etcd etcdProgress heartbeatIntervalMs electionTimeoutMs maxConnections maxWatches maxRangeMemoryBytes trace traceMaxBytes quotaBytes historyBytes historyRetentionSeconds autoCompaction maxRequestBytes maxTxnOps',
);

/**
 * Runs one member of a key-value store and serves clients over TCP, as `synod serve` does.
 *
 * @throws RuntimeError if the options, the data directory or an address cannot be used
 */
export async function serveStore(configuration: ServeOptions, log: NodeLog): Promise<ServedStore> {
  rejectUnknownOptions(configuration, optionNames, 'serveStore');
  const { maxConnections, trace, traceMaxBytes, ...rest } = configuration;
  const tracing = trace === undefined ? {} : { rotatingTrace: { directory: trace, maxBytes: traceMaxBytes } };
  const restoreLimit = limitConnections(maxConnections, log);
  try {
    const served = await startStore({ ...rest, ...tracing }, log);
    served.stopped.then(restoreLimit, restoreLimit);
    return served;
  } catch (error) {
    restoreLimit();
    throw error;
  }
}

const digestState: DigestState = (machine) => digestStore(machine.query(stateQuery) as State);

async function startStore(
  configuration: Omit<ServeOptions, 'maxConnections' | 'trace' | 'traceMaxBytes'> &
    Pick<ReplicateOptions, 'rotatingTrace'>,
  log: NodeLog,
): Promise<ServedStore> {
  let member: StoreMember | undefined;
  let service: Service | undefined;
  const [
    settings,
    { etcd, etcdProgress, maxRangeMemoryBytes, heartbeatIntervalMs, electionTimeoutMs, ...rest },
  ] = splitSettings(configuration);
  const election = electionOptions({ heartbeatIntervalMs, electionTimeoutMs });
  const server =
    etcd === undefined
      ? undefined
      : await (await import('./etcd/server.js')).serveEtcd({
          ...rest,
          etcd,
          etcdProgress,
          maxRangeMemoryBytes,
          maxRequestBytes: settings.maxRequestBytes,
          log,
        });
  const logAndDetectJoining: NodeLog = (line) => {
    if (line.event === 'joining') server?.serveAsLearner();
    log(line);
  };
  // Disable the determinism check: the store's own tests cover determinism, and the store may be large. The cast is
  // safe because an undefined option is treated as absent.
  const options = {
    ...rest,
    ...election,
    log: server === undefined ? log : logAndDetectJoining,
    gauges: withHelp(() => gaugesOf(service), gaugeHelp),
    check: false,
    stopOnError: true,
    // Every release replays the store's commands alike.
    snapshotOnStop: false,
    checkReplay: false,
    maxCommandBytes: maxStoreCommandBytes,
  } as ReplicateOptions;
  const trace = createTraceRecords(options, ['watches'], digestState);
  const takeSnapshot = (): void => member?.takeSnapshot();
  const opened = await openMember(
    store,
    options,
    (base, stopped) =>
      reportAlarms(maintainStore(sampleWatches(base), settings, log, stopped, takeSnapshot), log, stopped),
    server?.metrics,
    trace,
    storeFormat,
  ).catch(async (error: unknown) => {
    await server?.close();
    throw error;
  });
  member = opened.member;
  service = opened.service;
  if (server === undefined) return member;
  server.serve({
    service: opened.service,
    transferLeadership: (to) => opened.log.transferLeadership(to),
    reclaimSpace: opened.reclaimSpace,
  });
  const stopped = member.stopped.finally(() => server.close());
  stopped.catch(() => {});
  const stop = (): Promise<void> => server.close().then(() => opened.member.stop());
  return { ...member, etcd: server.url, stopped, stop };
}

const gaugeHelp = {
  synod_state_bytes: 'Size of the store that counts against its quota, in bytes.',
  synod_state_quota: 'Quota of the store, in bytes.',
  synod_state_keys: 'Number of keys in the store.',
  synod_state_revision: 'Current revision of the store.',
};

function gaugesOf(service: Service | undefined): Gauges {
  const status = service?.machine.query({ type: 'status' }) as StoreReply | undefined;
  return status !== undefined && 'quota' in status
    ? {
        bytes: status.bytes + (status.sessionBytes ?? 0),
        quota: status.quota,
        keys: status.keys,
        revision: status.revision,
      }
    : {};
}
