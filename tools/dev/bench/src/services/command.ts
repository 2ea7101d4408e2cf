import { join } from 'node:path';
import type { Command } from 'commander';
import { makeCertificates } from '../cluster/certificates.js';
import { benchServers, type ServerOptions, serverCommand } from '../cluster/command.js';
import type { Workload } from '../cluster/measure-targets.js';
import { synodTarget, synodViaEtcdApi } from '../cluster/synod.js';
import { type GoalResult, type Goals, loadHeadings } from '../cluster/table.js';
import { servicesMarkers } from '../output/performance-page.js';
import { logProgress } from '../output/progress.js';
import { failoverRows, failoverText, measureFailover } from './failover.js';
import { measureSnapshot, snapshotTable, snapshotText } from './snapshot.js';

interface ServicesOptions extends ServerOptions {
  readonly only: readonly string[];
  readonly keys: number;
  readonly stops: number;
  readonly tls: boolean;
}

/** The performance goals. Each pair in `loads` is a client count and the minimum throughput relative to etcd. */
export const serviceGoals: Goals = {
  loads: {
    put: [
      [64, 2],
      [16, 1.5],
      [1, 0.8],
    ],
    get: [[1, 2]],
  },
  maxOutageSeconds: 0.6,
};

/**
 * Creates the `bench services` command.
 *
 * @param root the repository root
 */
export function servicesCommand(root: string): Command {
  const keysHelp = 'number of keys in the snapshot test; 0 skips the test';
  return serverCommand('services', 'Benchmark a three-member key-value store', 5)
    .option('--only <list>', 'comma-separated operations: put, get', (text) => text.split(','), [
      'put',
      'get',
    ])
    .option('--keys <n>', keysHelp, Number, 1_000_000)
    .option('--stops <n>', 'number of leader shutdowns and pauses; 0 skips the test', Number, 10)
    .option('--no-tls', 'disable TLS')
    .action(async (options: ServicesOptions) => {
      process.exitCode = await benchServices(root, options);
    });
}

/** Returns the exit code: 1 if a goal is missed. */
function benchServices(
  root: string,
  { only, keys, stops, tls, ...options }: ServicesOptions,
): Promise<number> {
  const workloads = (['put', 'get'] as const).flatMap((operation): readonly Workload[] =>
    only.includes(operation)
      ? options.clients.map((clients) => ({ name: `${clients}, ${operation}`, clients, operation }))
      : [],
  );
  const headings = ['Clients, operation', ...loadHeadings];
  const table = { headings, goals: serviceGoals, markers: servicesMarkers, workloads };
  return benchServers(root, options, table, (dir, signal) => {
    const certificates = tls ? makeCertificates(join(dir, 'certificates')) : undefined;
    const synod = synodTarget('service', certificates);
    return {
      synod,
      certificates,
      viaEtcdApi: (etcd) => synodViaEtcdApi(etcd, certificates),
      async measureExtras() {
        const failover =
          stops === 0 ? undefined : await measureFailover(synod, { rounds: stops, dir, signal }, logProgress);
        const stallReportingTarget = synodTarget('service', certificates, true);
        const plan = { keys, warmUp: options.warmUp, dir, certificates, signal };
        const snapshot =
          keys === 0 ? undefined : await measureSnapshot(stallReportingTarget, plan, logProgress);
        const goalResults: GoalResult[] = [];
        if (failover !== undefined) goalResults.push(failoverText(failover));
        if (snapshot !== undefined) goalResults.push(snapshotText(snapshot));
        const events = failover === undefined ? [] : failoverRows(failover);
        const tables = snapshot === undefined ? [] : [snapshotTable(snapshot)];
        return { goalResults, events, tables, extraJson: { failover, snapshot, tls } };
      },
    };
  });
}
