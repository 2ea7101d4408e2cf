import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { benchServers, type ServerOptions, serverCommand } from '../log/log-command.js';
import { type Finding, type Goals, loadHeads } from '../log/log-table.js';
import { tell } from '../log/print-report.js';
import type { Work } from '../log/run-log.js';
import { synodAs, synodWith } from '../log/synod-contestant.js';
import { servicesMarks } from '../output/performance-page.js';
import { changesText, measureChanges } from './measure-changes.js';
import { measureSnapshot, snapshotText } from './measure-snapshot.js';

interface ServicesOptions extends ServerOptions {
  readonly only: readonly string[];
  readonly keys: number;
  readonly stops: number;
  readonly tls: boolean;
}

export const serviceGoals: Goals = {
  loads: {
    put: [
      [64, 2],
      [16, 1.5],
      [1, 0.8],
    ],
    get: [[1, 2]],
  },
  outage: 0.6,
};

/** The command `bench services`. @param root the folder of the repository */
export function servicesCommand(root: string): Command {
  const keys = 'the keys of the store whose snapshot is measured; 0 for no snapshot';
  return serverCommand('services', 'Measures the key-value store on three members', 5)
    .option('--only <list>', 'of put, get', (text) => text.split(','), ['put', 'get'])
    .option('--keys <n>', keys, Number, 1_000_000)
    .option('--stops <n>', 'how often the leader is told to stop, and paused; 0 for never', Number, 10)
    .option('--no-tls', 'without certificates: nothing is encrypted')
    .action(async (options: ServicesOptions) => {
      process.exitCode = await benchServices(root, options);
    });
}

/** Exit code 1 if something that is wanted is not met. */
function benchServices(
  root: string,
  { only, keys, stops, tls, ...options }: ServicesOptions,
): Promise<number> {
  const works = (['put', 'get'] as const).flatMap((operation): readonly Work[] =>
    only.includes(operation)
      ? options.clients.map((clients) => ({ name: `${clients}, ${operation}`, clients, operation }))
      : [],
  );
  const heads = loadHeads(['a second', 'each'], ['a second', 'each']);
  const table = { heads, goals: serviceGoals, marks: servicesMarks, works };
  return benchServers(root, options, table, (folder, signal) => {
    const certificates = tls ? makeCertificates(join(folder, 'certificates')) : undefined;
    const synod = synodWith('service', certificates);
    return {
      synod,
      certificates,
      forClientsOf: (etcd) => synodAs(etcd, certificates),
      async alone() {
        const changes =
          stops === 0 ? undefined : await measureChanges(synod, { times: stops, folder, signal }, tell);
        const watched = synodWith('service', certificates, true);
        const plan = { keys, warmUp: options.warmUp, folder, certificates, signal };
        const snapshot = keys === 0 ? undefined : await measureSnapshot(watched, plan, tell);
        const findings: Finding[] = [];
        if (changes !== undefined) findings.push(changesText(changes));
        if (snapshot !== undefined) findings.push(snapshotText(snapshot));
        return { findings, more: { changes, snapshot, tls } };
      },
    };
  });
}

/** The names and uses of the one certificate that all members and clients of a measurement have. */
const extensions = `subjectAltName=DNS:a1,DNS:a2,DNS:a3,DNS:localhost,IP:127.0.0.1
extendedKeyUsage=serverAuth,clientAuth
`;

/**
 * Makes `ca.pem`, and `cert.pem` with `key.pem`, in a folder.
 *
 * @throws Error if there is no openssl
 */
export function makeCertificates(folder: string): string {
  const openssl = (...args: readonly string[]): void => {
    const { status, error, stderr } = spawnSync('openssl', [...args], { cwd: folder, encoding: 'utf8' });
    if (error !== undefined)
      throw new Error('there is no openssl here to make certificates: leave out --tls');
    if (status !== 0) throw new Error(`openssl could not make a certificate: ${stderr.trim()}`);
  };
  mkdirSync(folder, { recursive: true });
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes', '-days', '2'];
  writeFileSync(join(folder, 'names'), extensions);
  openssl('req', '-x509', ...key, '-subj', '/CN=bench', '-keyout', 'ca.key', '-out', 'ca.pem');
  openssl('req', ...key.slice(0, -2), '-subj', '/CN=a1', '-keyout', 'key.pem', '-out', 'request');
  const authority = ['-CA', 'ca.pem', '-CAkey', 'ca.key', '-CAcreateserial', '-days', '2'];
  openssl('x509', '-req', '-in', 'request', ...authority, '-extfile', 'names', '-out', 'cert.pem');
  return folder;
}
