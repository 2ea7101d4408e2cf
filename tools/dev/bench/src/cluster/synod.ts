import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { connectLog } from '@synod/log';
import { tlsOptions } from '../programs/tls-options.js';
import { type BenchmarkTarget, freePorts, type Server, startServer } from './target.js';

const program = (name: string): string => fileURLToPath(new URL(`../programs/${name}.js`, import.meta.url));

/** `synod serve` sets this flag itself, and docs/reference/state-machine-api.md recommends it for applications that embed a member. */
const heapGrowthFlag = '--heap-growing-percent=300';

/** A replicated log whose application is a key-value map: see `programs/log-member.ts`. */
export const synodLog: BenchmarkTarget = synodTarget('log');

/** The store accessed through the etcd v3 API. It shares the etcd target's load generator and leader probe. */
export function synodViaEtcdApi(etcd: BenchmarkTarget, certificates: string | undefined): BenchmarkTarget {
  return {
    ...etcd,
    name: 'synod-etcd',
    async start(dir): Promise<readonly Server[]> {
      const addresses = (await freePorts(9)).map((port) => `127.0.0.1:${port}`);
      const members = { a1: addresses[0], a2: addresses[1], a3: addresses[2] };
      return Object.keys(members).map((id, i) => {
        const memberConfig = { id, data: join(dir, id), http: addresses[3 + i], etcd: addresses[6 + i] };
        const configuration = JSON.stringify({
          cluster: 'bench',
          members,
          ...memberConfig,
          ...tlsOptions(certificates),
        });
        const logFile = join(dir, `${id}.log`);
        return {
          address: `${certificates === undefined ? 'http' : 'https'}://${memberConfig.etcd}`,
          logFile,
          process: startServer(
            logFile,
            process.execPath,
            heapGrowthFlag,
            program('store-server'),
            configuration,
          ),
        };
      });
    },
  };
}

/**
 * Synod's servers with their native load generator.
 *
 * @param kind `log` for the bare log, `service` for the key-value store
 * @param certificates a directory with `ca.pem`, `cert.pem` and `key.pem`, to use mutual TLS on all connections
 * @param reportsStalls whether members print their event loop stalls: see `programs/stalls.ts`
 * @param trace a directory in which the store's members record their traces
 */
export function synodTarget(
  kind: 'log' | 'service',
  certificates?: string,
  reportsStalls: boolean = false,
  trace: string = '',
): BenchmarkTarget {
  const certificateDirs = certificates === undefined ? [] : [certificates];
  return {
    name: 'synod',
    loadCommand: [
      process.execPath,
      program(`${kind}-load`),
      ...certificateDirs.map((dir) => `--certificates=${dir}`),
    ],
    async start(dir): Promise<readonly Server[]> {
      const ports = await freePorts(3);
      const members = Object.fromEntries(ports.map((port, i) => [`a${i + 1}`, `127.0.0.1:${port}`]));
      return Object.entries(members).map(([id, address]) => {
        const logFile = join(dir, `${id}.log`);
        const args = kind === 'service' ? [heapGrowthFlag] : [];
        args.push(program(`${kind}-member`), id, JSON.stringify(members), join(dir, id));
        args.push(certificates ?? '', reportsStalls ? 'stalls' : '', trace);
        return { address, logFile, process: startServer(logFile, process.execPath, ...args) };
      });
    },
    async isLeader({ address }) {
      const client = await connectLog(address, tlsOptions(certificates));
      try {
        return (await client.status()).role === 'leading';
      } finally {
        await client.close();
      }
    },
  };
}
