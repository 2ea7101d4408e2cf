// Compares the check of a reload with OpenSSL's verdict in a real handshake.
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect, createServer } from 'node:tls';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { authority } from '../../../test/certificates.js';
import type { LogLine } from '../logging.js';
import { credentials, tlsConnectOptions } from './credentials.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-chain-'));
afterAll(() => rmSync(dir, { recursive: true }));

/** Makes OpenSSL 3 issue what 1.1.1 does, which adds no key identifier that the extension file does not ask for. */
const likeOpenSsl1 = `openssl() {
  local file="\${*: -1}"
  if [[ $file == *.ext ]]; then
    for name in authorityKeyIdentifier subjectKeyIdentifier; do grep -q $name "$file" || echo $name=none >> "$file"; done
  fi
  command openssl "$@"
}`;

// Every root is named "synod", and every intermediate CA "issuing". A `bare` certificate does not identify its CA's key.
for (const generation of ['old', 'new'])
  authority(join(dir, generation), likeOpenSsl1).run(`
    sign() { # name, key, subject, issuer, its key, days, extensions
      printf "$7" > $1.ext
      openssl req -new -key $2.key -subj /CN=$3 |
        openssl x509 -req -CA $4.pem -CAkey $5.key -CAcreateserial -days $6 -out $1.pem -extfile $1.ext
    }
    bare='extendedKeyUsage=serverAuth,clientAuth\\nsubjectAltName=DNS:a1\\n'
    named='authorityKeyIdentifier=keyid\\n'
    isCa='basicConstraints=CA:TRUE\\nsubjectKeyIdentifier=hash\\n'
    sign bare a1 a1 ca ca 9 $bare
    sign server-only a1 a1 ca ca 9 \${bare/,clientAuth/}
    sign issuing a2 issuing ca ca 9 $isCa$named
    sign issuing-bare a2 issuing ca ca 9 $isCa
    sign issuing-expired a2 issuing ca ca -1 $isCa$named
    sign issuing-no-ca a2 issuing ca ca 9 basicConstraints=CA:FALSE\\\\n$named
    sign below a1 a1 issuing a2 9 $bare$named
    sign below-bare a1 a1 issuing a2 9 $bare
    openssl x509 -in ca.pem -signkey ca.key -days -1 -out ca-expired.pem
    openssl req -new -key ca.key -subj /CN=synod | openssl x509 -req -signkey ca.key -days 9 -out ca-plain.pem
    openssl req -x509 -key a1.key -subj /CN=a1 -addext extendedKeyUsage=serverAuth,clientAuth -out self.pem`);

const read = (names: string): string =>
  names.replaceAll(/\S+ ?/g, (name) => readFileSync(join(dir, `${name.trim()}.pem`), 'utf8'));

interface Pems {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

/** @param chain its first certificate is for a1 */
function pemsOf(authorities: string, chain: string): Pems {
  const key = readFileSync(join(dir, chain.slice(0, 3), 'a1.key'), 'utf8');
  return { ca: read(authorities), cert: read(chain), key };
}

/** Whether a member with these files accepts a peer with the same files. */
async function handshake(pems: Pems): Promise<boolean> {
  const server = createServer({ ...pems, requestCert: true }, (socket) =>
    socket.on('error', () => {}).end('hello'),
  );
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const socket = connect({ ...pems, host: '127.0.0.1', port, servername: 'a1' });
  onTestFinished(() => void socket.destroy());
  return new Promise((resolve) => {
    socket.on('error', () => {}).once('data', () => resolve(true));
    socket.once('close', () => resolve(false));
  });
}

/** @returns why a member keeps its previous certificate, if it does */
function reload(pems: Pems, first = pemsOf('old/ca', 'old/a1'), peers = ['a2']): string | undefined {
  const base = mkdtempSync(join(dir, 'files-'));
  const files = { ca: join(base, 'ca'), cert: join(base, 'cert'), key: join(base, 'key') };
  const write = (contents: Pems, suffix = ''): void => {
    for (const name of ['ca', 'cert', 'key'] as const) writeFileSync(files[name], contents[name] + suffix);
  };
  write(first);
  const lines: LogLine[] = [];
  const current = credentials(files, { member: 'a1', log: (line) => lines.push(line) });
  for (const peer of peers) tlsConnectOptions(current, { host: '127.0.0.1', port: 1 }, peer);
  const before = current();
  // Another size shows the change even if the file system's clock is coarse.
  write(pems, '\n');
  const isKept = current() === before;
  expect(lines.at(-1)?.event).toBe(isKept ? 'certificates-kept' : 'certificates-read');
  return isKept ? String(lines.at(-1)?.fields['detail']) : undefined;
}

const sameName = /two CAs have the name "CN=(synod|issuing)".*authorityKeyIdentifier=keyid/;
const expired = /its CA "CN=(synod|issuing)" is valid only from/;

// Each refusal is followed by its twins that pass.
test.each<[authorities: string, chain: string, refusal?: RegExp]>([
  ['old/ca new/ca', 'new/bare', sameName],
  ['new/ca old/ca', 'new/bare'],
  ['old/ca new/ca', 'old/bare'],
  ['old/ca-expired new/ca', 'new/bare'],
  ['old/ca-plain new/ca', 'new/a1', sameName],
  ['old/ca new/ca-plain', 'new/a1'],
  ['old/ca new/ca', 'new/below new/issuing-bare', sameName],
  ['old/ca new/ca', 'new/below new/issuing'],
  ['old/ca old/issuing new/ca', 'new/below-bare new/issuing', sameName],
  ['old/ca old/issuing new/ca', 'new/below new/issuing'],
  ['new/ca-expired', 'new/a1', expired],
  ['new/ca-expired new/ca', 'new/a1'],
  ['new/ca', 'new/below new/issuing-expired', expired],
  ['new/ca', 'new/below new/issuing-expired new/issuing'],
  ['new/ca new/issuing-expired', 'new/below new/issuing', expired],
  ['new/ca new/issuing', 'new/below new/issuing-expired'],
  ['new/ca', 'new/below new/issuing-no-ca', /"CN=issuing" is not a CA/],
  ['new/ca-plain', 'new/below new/issuing'],
  ['new/ca', 'new/server-only', /lacks the extended key usage clientAuth/],
  ['new/ca', 'new/bare'],
  ['old/ca', 'new/bare', /not signed by any/],
  ['old/ca new/self', 'new/self'],
])('with the CA file [%s], a reload of [%s] agrees with OpenSSL', async (authorities, chain, refusal) => {
  const pems = pemsOf(authorities, chain);
  expect(await handshake(pems)).toBe(refusal === undefined);
  expect(reload(pems) ?? 'accepted').toMatch(refusal ?? /^accepted$/);
});

test.each([
  ['old/ca new/ca', 'old/a1'],
  ['old/ca new/ca', 'new/a1'],
  ['new/ca old/ca', 'old/a1'],
  ['new/ca', 'new/a1'],
])(
  "the manual's certificates from OpenSSL 1.1.1 survive its rotation: [%s] accepts %s",
  async (authorities, chain) => {
    const pems = pemsOf(authorities, chain);
    expect([reload(pems), await handshake(pems)]).toEqual([undefined, true]);
  },
);

test('a chain that only the local CA file would reject can start, and be renewed', () => {
  const pems = pemsOf('old/ca new/ca', 'new/bare');
  expect(reload(pems, pems)).toBeUndefined();
});

test('a member without peers may lose clientAuth', () => {
  expect(reload(pemsOf('new/ca', 'new/server-only'), undefined, [])).toBeUndefined();
});

const roots = ['old/ca', 'old/ca-plain', 'old/ca-expired', 'new/ca', 'new/ca-plain', 'new/ca-expired'];
const others = [...roots, 'old/issuing', 'new/issuing-expired', 'new/issuing-bare'];

test.each(['new/a1', 'new/bare', 'new/below new/issuing', 'new/below-bare new/issuing-bare new/ca'])(
  'a reload of [%s] agrees with OpenSSL for every pair of CAs',
  async (chain) => {
    for (const first of others)
      for (const second of roots) {
        // A file without the certificate's own root gets only a warning, because peers may have that root.
        if (!`${first} ${second}`.includes('new/ca')) continue;
        const pems = pemsOf(`${first} ${second}`, chain);
        expect(reload(pems) === undefined, `${first} ${second}`).toBe(await handshake(pems));
      }
  },
);
