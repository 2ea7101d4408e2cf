import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { connectLog } from '@synod/log';
import { tlsOptions } from '../sides/stops-and-certificates.js';
import { type Contestant, freePorts, type Server, startServer } from './contestant.js';

const program = (name: string): string => fileURLToPath(new URL(`../sides/${name}.js`, import.meta.url));

/** `synod serve` gives it to itself, and docs/services.md advises it for programs that have members of their own. */
const heapGrowth = '--heap-growing-percent=300';

/** Members of a log with a map of keys and values, as `sides/log-member.ts` has it. */
export const synod: Contestant = synodWith('log');

/** Members of the store that answer etcd's protocol. They get the load of etcd, and are asked who leads as it is. */
export function synodAs(etcd: Contestant, certificates: string | undefined): Contestant {
  return {
    ...etcd,
    name: 'synod-etcd',
    async start(folder): Promise<readonly Server[]> {
      const free = (await freePorts(9)).map((port) => `127.0.0.1:${port}`);
      const members = { a1: free[0], a2: free[1], a3: free[2] };
      return Object.keys(members).map((id, at) => {
        const own = { id, data: join(folder, id), http: free[3 + at], etcd: free[6 + at] };
        const configuration = JSON.stringify({
          cluster: 'bench',
          members,
          ...own,
          ...tlsOptions(certificates),
        });
        const log = join(folder, `${id}.log`);
        return {
          address: `${certificates === undefined ? 'http' : 'https'}://${own.etcd}`,
          log,
          process: startServer(log, process.execPath, heapGrowth, program('served-member'), configuration),
        };
      });
    },
  };
}

/**
 * Members of a log, and load on them.
 *
 * @param sides `log` for the log alone, `service` for the key-value store
 * @param certificates the folder with `ca.pem`, `cert.pem` and `key.pem`: then everything goes over mutual TLS
 * @param watched whether the members write into their logs when they stand still: see `sides/stops.ts`
 */
export function synodWith(
  sides: 'log' | 'service',
  certificates?: string,
  watched: boolean = false,
): Contestant {
  const more = certificates === undefined ? [] : [certificates];
  return {
    name: 'synod',
    load: [process.execPath, program(`${sides}-load`), ...more.map((folder) => `--certificates=${folder}`)],
    async start(folder): Promise<readonly Server[]> {
      const ports = await freePorts(3);
      const members = Object.fromEntries(ports.map((port, at) => [`a${at + 1}`, `127.0.0.1:${port}`]));
      return Object.entries(members).map(([id, address]) => {
        const log = join(folder, `${id}.log`);
        const args = sides === 'service' ? [heapGrowth] : [];
        args.push(program(`${sides}-member`), id, JSON.stringify(members), join(folder, id));
        args.push(certificates ?? '', ...(watched ? ['stops'] : []));
        return { address, log, process: startServer(log, process.execPath, ...args) };
      });
    },
    async leads({ address }) {
      const client = await connectLog(address, tlsOptions(certificates));
      try {
        return (await client.status()).role === 'leading';
      } finally {
        await client.close();
      }
    },
  };
}
