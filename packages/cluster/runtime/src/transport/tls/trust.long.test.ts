import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect, type TLSSocket } from 'node:tls';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { authority } from '../../../test/certificates.js';
import { clientCertificateProblem, credentials, reloadCertificates } from './credentials.js';
import { tlsServer } from './server.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-trust-'));
afterAll(() => rmSync(dir, { recursive: true }));

// Both roots have the same name. The member's own certificate is from `own`, which is always trusted.
authority(join(dir, 'own'));
authority(join(dir, 'other')).run(`
  openssl req -x509 -key ca.key -days 99 -subj /CN=synod -out reissued.pem
  mkdir issuing
  echo 'basicConstraints=critical,CA:TRUE' > issuing.ext
  openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=issuing -keyout issuing/ca.key |
    openssl x509 -req -CA ca.pem -CAkey ca.key -days 30 -out issuing/ca.pem -extfile issuing.ext
  cd issuing
  issue client clientAuth DNS:client
  issue a1 serverAuth,clientAuth DNS:a1
  cat client.pem ca.pem > chain.pem
  cp client.key chain.key`);

const read = (...names: readonly string[]): string =>
  names.map((name) => readFileSync(join(dir, `${name}.pem`), 'utf8')).join('');

function filesOf(name: string, ...authorities: readonly string[]) {
  const ca = join(mkdtempSync(join(dir, 'files-')), 'ca.pem');
  writeFileSync(ca, read(...authorities));
  return { ca, cert: join(dir, `${name}.pem`), key: join(dir, `${name}.key`) };
}

async function serve(...authorities: readonly string[]) {
  const files = filesOf('own/a1', 'own/ca', ...authorities);
  const events: string[] = [];
  const current = credentials(files, { member: 'a1', log: ({ event }) => events.push(event) });
  const accepted: Socket[] = [];
  const accept = (socket: Socket): void => {
    accepted.push(socket);
    socket.write(clientCertificateProblem(socket as TLSSocket) ?? 'admitted');
  };
  const server = createServer(tlsServer(current, { patience: 60_000 }, { accept, onFailure() {} }));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  return {
    events,
    port,
    isOpen: () => accepted.map(({ destroyed }) => !destroyed),
    trust(...next: readonly string[]): void {
      writeFileSync(files.ca, read('own/ca', ...next));
      reloadCertificates(() => {});
    },
    async connect(name: string, options: object = {}) {
      const identity = { cert: read(name), key: readFileSync(join(dir, `${name}.key`)) };
      const socket = connect({ host: '127.0.0.1', port, ca: read('own/ca'), ...identity, ...options });
      onTestFinished(() => void socket.destroy());
      let session: Buffer | undefined;
      socket.on('error', () => {}).on('session', (ticket: Buffer) => (session = ticket));
      const answer = await new Promise((resolve) => {
        socket.once('data', (bytes) => resolve(String(bytes))).once('close', () => resolve('closed'));
      });
      return { answer, isResumed: socket.isSessionReused(), session: () => session };
    },
  };
}

const [root, issuing, reissued] = ['other/ca', 'other/issuing/ca', 'other/reissued'];

test.each([
  ['its root is removed', 'other/client', [root], [], false],
  ['its root stays', 'other/client', [root, issuing], [root], true],
  ['its root is reissued with the same key', 'other/client', [root], [reissued], true],
  ['the root of its chain is removed', 'other/issuing/chain', [root], [], false],
  ['the root of its chain is reissued', 'other/issuing/chain', [root], [reissued], true],
  ['only its intermediate CA stays', 'other/issuing/client', [root, issuing], [issuing], false],
  ['its intermediate CA is removed', 'other/issuing/client', [root, issuing], [root], false],
  ['its intermediate CA and its root stay', 'other/issuing/client', [root, issuing], [issuing, root], true],
])('a reload treats an open connection like a new one if %s', async (_, client, before, after, isTrusted) => {
  const server = await serve(...before);
  await server.connect('own/client');
  expect(await server.connect(client)).toMatchObject({ answer: 'admitted' });
  server.trust(...after);
  expect(server.isOpen()).toEqual([true, isTrusted]);
  expect(server.events.includes('connections-closed')).toBe(!isTrusted);
  expect((await server.connect(client)).answer === 'admitted').toBe(isTrusted);
});

test('a resumed session lasts as long as its CA', async () => {
  const server = await serve(root);
  const first = await server.connect('other/issuing/chain');
  const resume = { session: await vi.waitUntil(first.session, 60_000) };
  expect(await server.connect('other/issuing/chain', resume)).toMatchObject({ isResumed: true });
  server.trust(root, issuing);
  expect(server.isOpen()).toEqual([true, true]);
  server.trust();
  expect(server.isOpen()).toEqual([false, false]);
  expect((await server.connect('other/issuing/chain', resume)).answer).toContain('not signed');
});

test.each([
  ['closed', []],
  ['admitted', [root]],
])('a connection whose handshake spans a reload is %s if the CA file then adds %j', async (answer, after) => {
  const server = await serve(root);
  // The client calls this before it sends its certificate, at the latest before the server reads it.
  const checkServerIdentity = (): void => server.trust(...after);
  expect(await server.connect('other/client', { checkServerIdentity })).toMatchObject({ answer });
});

test('a reload closes a connection whose certificate has expired', async () => {
  const server = await serve(root);
  authority(join(dir, 'brief')).run(`openssl req -new -key client.key -subj /CN=brief |
    openssl x509 -req -CA ../other/ca.pem -CAkey ../other/ca.key -days 1 -out client.pem -extfile client.ext`);
  await server.connect('other/client');
  await server.connect('brief/client');
  vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 2 * 86_400_000);
  server.trust(root);
  expect(server.isOpen()).toEqual([true, false]);
});

test.each([
  ['other/issuing/a1', { member: 'a1' }],
  ['other/issuing/client', {}],
])('a CA file without a root is refused for %s, and accepted once the root is appended', (name, owner) => {
  const message = expect.stringMatching(/ca\.pem lacks the self-signed root .* Append the root/);
  expect(() => credentials(filesOf(name, issuing), owner)).toThrow(
    expect.objectContaining({ code: 'certificate', message }),
  );
  const log = vi.fn<(line: unknown) => void>();
  credentials(filesOf(name, issuing, root), { ...owner, log });
  expect(log).not.toHaveBeenCalled();
});

test("a CA file with only the root of the other end's certificate works, with a warning", async () => {
  const server = await serve(root, issuing);
  const log = vi.fn<(line: unknown) => void>();
  const { context } = credentials(filesOf('other/issuing/client', issuing, 'own/ca'), { log })();
  expect(log.mock.calls).toMatchObject([[{ event: 'root-ca-missing' }]]);
  expect(await server.connect('own/client', { secureContext: context })).toMatchObject({
    answer: 'admitted',
  });
});

test('a reload keeps the previous CA file if the new one has no root', () => {
  const files = filesOf('other/issuing/a1', issuing, root);
  const log = vi.fn<(line: unknown) => void>();
  const current = credentials(files, { member: 'a1', log });
  const before = current();
  writeFileSync(files.ca, read(issuing));
  expect(current()).toBe(before);
  expect(log.mock.calls).toMatchObject([[{ event: 'certificates-kept' }]]);
});
