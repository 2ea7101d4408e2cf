import { Command } from 'commander';
import { benchServers, type ServerOptions, serverCommand } from '../cluster/command.js';
import { synodLog } from '../cluster/synod.js';
import { type Goals, loadHeadings } from '../cluster/table.js';
import { logMarkers } from '../output/performance-page.js';

/** Each pair is a client count and the minimum throughput relative to etcd with at least that many clients. */
export const logGoals: Goals = {
  loads: {
    put: [
      [64, 3],
      [16, 2],
      [1, 0.9],
    ],
    get: [],
  },
  maxOutageSeconds: 1,
};

/**
 * Creates the `bench log` command.
 *
 * @param root the repository root
 */
export function logCommand(root: string): Command {
  const headings = ['Clients', ...loadHeadings];
  return serverCommand('log', 'Benchmark a three-member replicated log', 2).action(
    async (options: ServerOptions) => {
      const workloads = options.clients.map((clients) => ({ name: String(clients), clients }));
      const table = { headings, goals: logGoals, markers: logMarkers, workloads };
      process.exitCode = await benchServers(root, options, table, () => ({ synod: synodLog }));
    },
  );
}
