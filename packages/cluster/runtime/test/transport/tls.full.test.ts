import { once } from 'node:events';
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect as connectSecurely } from 'node:tls';
import { clusterOf, type NodeId } from '@synod/roles';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { connect } from '../../src/client/connect.js';
import type { Address } from '../../src/transport/address.js';
import type { LogLine } from '../../src/transport/logging.js';
import { credentials, type TlsFiles, tlsConnectOptions } from '../../src/transport/tls/credentials.js';
import { decodeFrame, encodeFrame } from '../../src/transport/wire/codec.js';
import type { DecodedFrame } from '../../src/transport/wire/frame.js';
import { frameReader } from '../../src/transport/wire/frame-reader.js';
import { authority } from '../certificates.js';
import { helloOf, numberedMessage, startNode, type TestNode, unboundAddresses } from './nodes.js';

const cluster = clusterOf(['a1', 'a2', 'a3'], { name: 'test' });

const dir = mkdtempSync(join(tmpdir(), 'synod-certificates-'));
afterAll(() => rmSync(dir, { recursive: true }));
const ca = authority(dir);

function start(id: NodeId, addresses: Record<NodeId, Address>, tls?: TlsFiles): Promise<TestNode> {
  return startNode(id, addresses, { cluster, ...(tls && { tls }) });
}

/** Resolves when a node has logged an event with a matching detail. */
async function logged({ log }: TestNode, event: string, detail: RegExp): Promise<LogLine> {
  return log.until((line) => line.event === event && detail.test(String(line.fields['detail'])));
}

/** Sends a member's hello with any certificate, and returns the first frame of the response. */
async function responseTo(as: NodeId, { transport }: TestNode, tls: TlsFiles): Promise<DecodedFrame> {
  const socket = connectSecurely({
    ...transport.address,
    ...tlsConnectOptions(credentials(tls), transport.address),
  });
  onTestFinished(() => void socket.destroy());
  socket.write(encodeFrame(helloOf(as, cluster)));
  const [bytes] = (await once(socket, 'data')) as [Buffer];
  const [frame = 'too-large'] = frameReader().read(bytes, () => bytes.length);
  return decodeFrame(Buffer.from(frame));
}

describe('nodes with certificates', () => {
  it('connect to each other and to clients with a certificate', async () => {
    const addresses = unboundAddresses(cluster.acceptors);
    const a1 = await start('a1', addresses, ca.files('a1'));
    const a2 = await start('a2', addresses, ca.files('a2'));
    a1.transport.send('a2', numberedMessage(7));
    expect((await a2.received.until(() => true)).envelope).toEqual(numberedMessage(7));
    a2.transport.onRequest = () => Promise.resolve({ type: 'unknown' });
    const client = await connect(a2.transport.address, { tls: ca.files('client') });
    expect(await client.query('law')).toEqual({ type: 'unknown' });
    await client.close();
  });

  it('report on both sides that one of them does not use TLS', async () => {
    const secure = await start('a1', unboundAddresses(cluster.acceptors), ca.files('a1'));
    await expect(connect(secure.transport.address)).rejects.toMatchObject({
      code: 'tls',
      message: expect.stringMatching(/rejected the connection: a1 requires TLS\./),
    });
    await secure.event('refused', {
      reason: 'tls',
      detail: 'a1 requires TLS. Connect with a client certificate.',
    });
    const plain = await start('a2', unboundAddresses(cluster.acceptors));
    await expect(connect(plain.transport.address, { tls: ca.files('client') })).rejects.toMatchObject({
      code: 'tls',
      message: expect.stringMatching(
        /^Cannot establish a TLS connection to .*: the server does not use TLS\.$/,
      ),
    });
    await plain.event('refused', { reason: 'tls' });
  });

  it('reject a client whose certificate is from another CA, with the reason', async () => {
    const a1 = await start('a1', unboundAddresses(cluster.acceptors), ca.files('a1'));
    const other = authority(join(dir, 'other'));
    const foreign = { ...other.files('client'), ca: join(other.dir, 'both.pem') };
    other.run(`cat ca.pem ${ca.files('a1').ca} > both.pem`);
    await expect(connect(a1.transport.address, { tls: foreign })).rejects.toMatchObject({
      code: 'certificate',
      message: expect.stringMatching(/a1 rejected the caller's certificate: it is not signed by a trusted/),
    });
    await expect(connect(a1.transport.address, { tls: other.files('client') })).rejects.toMatchObject({
      code: 'certificate',
      message: expect.stringMatching(
        /^The certificate of the node at .* was rejected: it is not signed by a trusted/,
      ),
    });
  });

  it.each([undefined, 'self.pem'])(
    'reject an untrusted client on a resumed TLS session too (certificate: %s)',
    async (certificate) => {
      const { transport } = await start('a1', unboundAddresses(cluster.acceptors), ca.files('a1'));
      ca.run('openssl x509 -new -subj /CN=a1 -key a1.key -days 9 -out self.pem');
      const read = (file: string): Buffer => readFileSync(join(dir, file));
      const identity = certificate === undefined ? {} : { cert: read(certificate), key: read('a1.key') };
      const options = { ...transport.address, ...identity, rejectUnauthorized: false };
      const hello = encodeFrame({ type: 'hello', as: 'client', version: 1 });
      const first = connectSecurely(options);
      first.write(hello);
      const answer = once(first, 'data');
      const [session] = (await once(first, 'session')) as [Buffer];
      expect(String(await answer)).toContain("a1 rejected the caller's certificate");
      const second = connectSecurely({ ...options, session });
      second.write(hello);
      expect(String(await once(second, 'data'))).toContain("a1 rejected the caller's certificate");
      expect(second.isSessionReused()).toBe(true);
    },
  );

  it('reject a peer whose certificate does not match its ID', async () => {
    const addresses = unboundAddresses(cluster.acceptors);
    const a1 = await start('a1', addresses, ca.files('a1'));
    ca.run('issue impostor clientAuth DNS:a2,DNS:impostor');
    expect(await responseTo('a2', a1, ca.files('impostor'))).toMatchObject({
      reason: 'certificate',
      message: expect.stringMatching(/^a1 rejected .*: it is a client certificate; .* serverAuth/),
    });
    expect(await responseTo('a3', a1, ca.files('a2'))).toMatchObject({
      reason: 'certificate',
      message: expect.stringMatching(/: it is valid for CN=a2, DNS:a2, .*, not for "a3"/),
    });
    expect(await responseTo('a2', a1, ca.files('a2'))).toMatchObject({ type: 'hello', node: 'a1' });
    // The same applies to the node that is dialled.
    const a2 = await start('a2', { ...addresses }, ca.files('a2'));
    addresses['a3'] = a2.transport.address;
    const line = await logged(a1, 'unreachable', /^it is valid for CN=a2, .*, not for "a3"/);
    expect(line.fields).toMatchObject({ node: 'a3', reason: 'certificate' });
    await expect(start('a3', addresses, ca.files('a2'))).rejects.toThrow(
      /^Invalid certificate .*a2\.pem: .*, not for "a3"/,
    );
  });

  it.each([
    [{ key: 'a2.key' }, /a1\.pem: it does not match the private key .*a2\.key\.$/],
    [{ ca: 'a2.pem' }, /a1\.pem: it is not signed by any certificate authority in .*a2\.pem\.$/],
    [{ key: 'a1.pem' }, /a1\.pem is corrupt or in the wrong format: /],
    [{ ca: 'none.pem' }, /Cannot read .*none\.pem: no such file\.$/],
    [{ key: 'locked.key' }, /locked\.key is encrypted\. Remove its passphrase/],
    [{ cert: 'old.pem', key: 'a1.key' }, /old\.pem: it expired on /],
  ])('report why %j is invalid', (change, message) => {
    if (!existsSync(join(dir, 'old.pem')))
      ca.run(`openssl ec -in a1.key -aes128 -passout pass:x -out locked.key
        openssl x509 -new -subj /CN=a1 -key a1.key -days -1 -out old.pem`);
    const files = Object.entries({ ca: 'ca.pem', cert: 'a1.pem', key: 'a1.key', ...change });
    const tls = Object.fromEntries(files.map(([use, file]) => [use, join(dir, file)]));
    expect(() => credentials(tls as unknown as TlsFiles)).toThrow(message);
  });

  it('use new certificates for new connections, and keep the old ones if the new ones are invalid', async () => {
    const live = join(dir, 'live');
    const tls = { ca: join(dir, 'ca.pem'), cert: `${live}.pem`, key: `${live}.key` };
    const install = (name: string): void => {
      for (const extension of ['pem', 'key'])
        copyFileSync(join(dir, `${name}.${extension}`), `${live}.${extension}`);
    };
    install('a1');
    const a1 = await start('a1', unboundAddresses(cluster.acceptors), tls);
    a1.transport.onRequest = () => Promise.resolve({ type: 'unknown' });
    const dial = () => connect(a1.transport.address, { tls: ca.files('client') });
    const before = await dial();
    writeFileSync(tls.cert, 'nothing');
    await (await dial()).close();
    await logged(
      a1,
      'certificates-kept',
      /live\.pem does not contain a PEM certificate\. The previous certificates/,
    );
    ca.run('issue new serverAuth,clientAuth DNS:a1,IP:10.0.0.1');
    install('new');
    await expect(dial()).rejects.toThrow(
      /valid for CN=new, DNS:a1, IP Address:10\.0\.0\.1, not for host "127\.0\.0\.1"\.$/,
    );
    expect(await before.query('law')).toEqual({ type: 'unknown' });
    await before.close();
  });
});

it('a client that is configured with only a CA gets an error about the missing certificate', async () => {
  const connecting = connect({ host: '127.0.0.1', port: 1 }, { tls: { ca: 'ca.pem' } as never });
  await expect(connecting).rejects.toMatchObject({
    code: 'certificate',
    message: expect.stringContaining('is missing "cert"'),
  });
});
