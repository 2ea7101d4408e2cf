import { readFileSync } from 'node:fs';
import { request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { type Contestant, freePorts, type Server, startServer } from './contestant.js';
import { goProgram } from './go-program.js';

/**
 * Builds etcd from its Go module, unless that was done before.
 *
 * @param tell hears what there is to say
 * @param certificates the folder with `ca.pem`, `cert.pem` and `key.pem`: then everything goes over mutual TLS
 * @returns none where it cannot be built, and then says why
 */
export function findEtcd(tell: (text: string) => void, certificates?: string): readonly Contestant[] {
  try {
    return [contestant(goProgram('etcd', tell), certificates)];
  } catch (error) {
    tell(`${(error as Error).message}: Synod is measured alone.`);
    return [];
  }
}

function contestant(program: string, certificates: string | undefined): Contestant {
  const scheme = certificates === undefined ? 'http' : 'https';
  return {
    name: 'etcd',
    load: [program, 'load', ...(certificates === undefined ? [] : [`--certificates=${certificates}`])],
    async start(folder): Promise<readonly Server[]> {
      const ports = await freePorts(6);
      const members = ['a1', 'a2', 'a3'].map((name, at) => ({
        name,
        client: `${scheme}://127.0.0.1:${ports[at]}`,
        peer: `${scheme}://127.0.0.1:${ports[at + 3]}`,
      }));
      const all = members.map(({ name, peer }) => `${name}=${peer}`).join(',');
      return members.map(({ name, client, peer }) => ({
        address: client,
        log: join(folder, `${name}.log`),
        process: startServer(
          join(folder, `${name}.log`),
          program,
          `--name=${name}`,
          `--data-dir=${join(folder, name)}`,
          `--listen-client-urls=${client}`,
          `--advertise-client-urls=${client}`,
          `--listen-peer-urls=${peer}`,
          `--initial-advertise-peer-urls=${peer}`,
          `--initial-cluster=${all}`,
          '--log-level=fatal',
          ...(certificates === undefined ? [] : tlsFlags(certificates)),
        ),
      }));
    },
    async leads({ address }) {
      const reply = await post(`${address}/v3/maintenance/status`, certificates);
      const { header, leader } = JSON.parse(reply) as {
        readonly header?: { readonly member_id?: string };
        readonly leader?: string;
      };
      return leader !== undefined && leader === header?.member_id;
    },
  };
}

function tlsFlags(folder: string): readonly string[] {
  return ['', 'peer-'].flatMap((side) => [
    `--${side}cert-file=${join(folder, 'cert.pem')}`,
    `--${side}key-file=${join(folder, 'key.pem')}`,
    `--${side}trusted-ca-file=${join(folder, 'ca.pem')}`,
    `--${side}client-cert-auth`,
  ]);
}

/** Asks an empty question over HTTP. `fetch` knows no certificates of clients. */
function post(url: string, certificates: string | undefined): Promise<string> {
  const read = (name: string): Buffer => readFileSync(join(certificates ?? '', name));
  const asking =
    certificates === undefined
      ? httpRequest(url, { method: 'POST' })
      : httpsRequest(url, {
          method: 'POST',
          ca: read('ca.pem'),
          cert: read('cert.pem'),
          key: read('key.pem'),
        });
  return new Promise((resolve, reject) => {
    asking.on('error', reject);
    asking.on('response', (response) => text(response).then(resolve, reject));
    asking.end('{}');
  });
}
