import { readFileSync } from 'node:fs';
import { request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { buildGoProgram } from './go-program.js';
import { type BenchmarkTarget, freePorts, type Server, startServer } from './target.js';

/**
 * Builds etcd from its Go module, unless it is cached.
 *
 * @param certificates a directory with `ca.pem`, `cert.pem` and `key.pem`, to use mutual TLS on all connections
 * @returns an empty list if etcd cannot be built; the reason goes to `onProgress`
 */
export function findEtcd(
  onProgress: (text: string) => void,
  certificates?: string,
): readonly BenchmarkTarget[] {
  try {
    return [etcdTarget(buildGoProgram('etcd', onProgress), certificates)];
  } catch (error) {
    onProgress(`${(error as Error).message}; measuring only Synod.`);
    return [];
  }
}

function etcdTarget(program: string, certificates: string | undefined): BenchmarkTarget {
  const scheme = certificates === undefined ? 'http' : 'https';
  return {
    name: 'etcd',
    loadCommand: [program, 'load', ...(certificates === undefined ? [] : [`--certificates=${certificates}`])],
    async start(dir): Promise<readonly Server[]> {
      const ports = await freePorts(6);
      const members = ['a1', 'a2', 'a3'].map((name, i) => ({
        name,
        client: `${scheme}://127.0.0.1:${ports[i]}`,
        peer: `${scheme}://127.0.0.1:${ports[i + 3]}`,
      }));
      const initialCluster = members.map(({ name, peer }) => `${name}=${peer}`).join(',');
      return members.map(({ name, client, peer }) => ({
        address: client,
        logFile: join(dir, `${name}.log`),
        process: startServer(
          join(dir, `${name}.log`),
          program,
          `--name=${name}`,
          `--data-dir=${join(dir, name)}`,
          `--listen-client-urls=${client}`,
          `--advertise-client-urls=${client}`,
          `--listen-peer-urls=${peer}`,
          `--initial-advertise-peer-urls=${peer}`,
          `--initial-cluster=${initialCluster}`,
          '--log-level=fatal',
          ...(certificates === undefined ? [] : tlsFlags(certificates)),
        ),
      }));
    },
    async isLeader({ address }) {
      const reply = await post(`${address}/v3/maintenance/status`, certificates);
      const { header, leader } = JSON.parse(reply) as {
        readonly header?: { readonly member_id?: string };
        readonly leader?: string;
      };
      return leader !== undefined && leader === header?.member_id;
    },
  };
}

function tlsFlags(dir: string): readonly string[] {
  return ['', 'peer-'].flatMap((side) => [
    `--${side}cert-file=${join(dir, 'cert.pem')}`,
    `--${side}key-file=${join(dir, 'key.pem')}`,
    `--${side}trusted-ca-file=${join(dir, 'ca.pem')}`,
    `--${side}client-cert-auth`,
  ]);
}

/** Posts an empty JSON object. It does not use `fetch`, which has no support for client certificates. */
function post(url: string, certificates: string | undefined): Promise<string> {
  const read = (name: string): Buffer => readFileSync(join(certificates ?? '', name));
  const request =
    certificates === undefined
      ? httpRequest(url, { method: 'POST' })
      : httpsRequest(url, {
          method: 'POST',
          ca: read('ca.pem'),
          cert: read('cert.pem'),
          key: read('key.pem'),
        });
  return new Promise((resolve, reject) => {
    request.on('error', reject);
    request.on('response', (response) => text(response).then(resolve, reject));
    request.end('{}');
  });
}
