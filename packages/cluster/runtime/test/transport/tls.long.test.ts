import { once } from 'node:events';
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect as connectSecurely } from 'node:tls';
import { clusterOf, type NodeId } from '@synod/roles';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { connect } from '../../src/client/connect.js';
import { callOptions, credentials, type TlsFiles } from '../../src/transport/tls/credentials.js';
import type { Address, LogLine } from '../../src/transport/transport.js';
import { decodeFrame, encodeFrame } from '../../src/transport/wire/codec.js';
import { frameReader } from '../../src/transport/wire/frame-reader.js';
import type { Decoded } from '../../src/transport/wire/wire-frame.js';
import { authority } from '../certificates.js';
import { helloOf, nowhere, numbered, startNode, type TestNode } from './nodes.js';

const cluster = clusterOf(['a1', 'a2', 'a3'], { name: 'test' });

const folder = mkdtempSync(join(tmpdir(), 'synod-certificates-'));
afterAll(() => rmSync(folder, { recursive: true }));
const made = authority(folder);

function start(id: NodeId, addresses: Record<NodeId, Address>, tls?: TlsFiles): Promise<TestNode> {
  return startNode(id, addresses, { cluster, ...(tls && { tls }) });
}

/** Resolves when a node has logged an event whose detail is such. */
async function logged({ log }: TestNode, event: string, detail: RegExp): Promise<LogLine> {
  return log.until((line) => line.event === event && detail.test(String(line.fields['detail'])));
}

/** Says hello as a member, with any certificate. @returns the first frame that comes back */
async function answerTo(as: NodeId, { transport }: TestNode, tls: TlsFiles): Promise<Decoded> {
  const socket = connectSecurely({
    ...transport.address,
    ...callOptions(credentials(tls), transport.address),
  });
  onTestFinished(() => void socket.destroy());
  socket.write(encodeFrame(helloOf(as, cluster)));
  const [bytes] = (await once(socket, 'data')) as [Buffer];
  const [frame = 'too-large'] = frameReader().read(bytes, () => bytes.length);
  return decodeFrame(Buffer.from(frame));
}

describe('nodes with certificates', () => {
  it('talk to each other, and to clients that have one', async () => {
    const addresses = nowhere(cluster.acceptors);
    const a1 = await start('a1', addresses, made.files('a1'));
    const a2 = await start('a2', addresses, made.files('a2'));
    a1.transport.send('a2', numbered(7));
    expect((await a2.received.until(() => true)).envelope).toEqual(numbered(7));
    a2.transport.onRequest = () => Promise.resolve({ type: 'unknown' });
    const client = await connect(a2.transport.address, { tls: made.files('client') });
    expect(await client.query('law')).toEqual({ type: 'unknown' });
    await client.close();
  });

  it('say on both sides that one of them talks no TLS', async () => {
    const secure = await start('a1', nowhere(cluster.acceptors), made.files('a1'));
    await expect(connect(secure.transport.address)).rejects.toMatchObject({
      code: 'tls',
      message: expect.stringMatching(/refuses: a1 talks TLS only: call it with certificates\.$/),
    });
    await secure.event('refused', { reason: 'tls', detail: 'a1 talks TLS only: call it with certificates.' });
    const plain = await start('a2', nowhere(cluster.acceptors));
    await expect(connect(plain.transport.address, { tls: made.files('client') })).rejects.toMatchObject({
      code: 'tls',
      message: expect.stringMatching(/^No encrypted connection to .* can be had: it does not talk TLS\.$/),
    });
    await plain.event('refused', { reason: 'tls' });
  });

  it('refuse a client without a certificate of the authority, and tell it why', async () => {
    const a1 = await start('a1', nowhere(cluster.acceptors), made.files('a1'));
    const other = authority(join(folder, 'other'));
    const stranger = { ...other.files('client'), ca: join(other.folder, 'both.pem') };
    other.run(`cat ca.pem ${made.files('a1').ca} > both.pem`);
    await expect(connect(a1.transport.address, { tls: stranger })).rejects.toMatchObject({
      code: 'certificate',
      message: expect.stringMatching(/refuses: a1 does not accept the certificate .*: no authority/),
    });
    await expect(connect(a1.transport.address, { tls: other.files('client') })).rejects.toMatchObject({
      code: 'certificate',
      message: expect.stringMatching(/^The certificate of the node at .* is not accepted: no authority/),
    });
  });

  it.each([undefined, 'self.pem'])('refuse one again that goes on with its session, with %s', async (own) => {
    const { transport } = await start('a1', nowhere(cluster.acceptors), made.files('a1'));
    made.run('openssl x509 -new -subj /CN=a1 -key a1.key -days 9 -out self.pem');
    const read = (file: string): Buffer => readFileSync(join(folder, file));
    const papers = own === undefined ? {} : { cert: read(own), key: read('a1.key') };
    const options = { ...transport.address, ...papers, rejectUnauthorized: false };
    const hello = encodeFrame({ type: 'hello', as: 'client', version: 1 });
    const first = connectSecurely(options);
    first.write(hello);
    const answer = once(first, 'data');
    const [session] = (await once(first, 'session')) as [Buffer];
    expect(String(await answer)).toContain('a1 does not accept the certificate');
    const second = connectSecurely({ ...options, session });
    second.write(hello);
    expect(String(await once(second, 'data'))).toContain('a1 does not accept the certificate');
    expect(second.isSessionReused()).toBe(true);
  });

  it('believe nobody who is not the member that it says', async () => {
    const addresses = nowhere(cluster.acceptors);
    const a1 = await start('a1', addresses, made.files('a1'));
    made.run('issue impostor clientAuth DNS:a2,DNS:impostor');
    expect(await answerTo('a2', a1, made.files('impostor'))).toMatchObject({
      reason: 'certificate',
      message: expect.stringMatching(/^a1 does not accept .*: it is a client's: a member's has the extended/),
    });
    expect(await answerTo('a3', a1, made.files('a2'))).toMatchObject({
      reason: 'certificate',
      message: expect.stringMatching(/: it does not name "a3", but CN=a2, DNS:a2, /),
    });
    expect(await answerTo('a2', a1, made.files('a2'))).toMatchObject({ type: 'hello', node: 'a1' });
    // The same for the one who is called.
    const a2 = await start('a2', { ...addresses }, made.files('a2'));
    addresses['a3'] = a2.transport.address;
    const line = await logged(a1, 'unreachable', /^it does not name "a3", but CN=a2, /);
    expect(line.fields).toMatchObject({ node: 'a3', reason: 'certificate' });
    await expect(start('a3', addresses, made.files('a2'))).rejects.toThrow(
      /^The certificate .*a2\.pem cannot be used: it does not name "a3"/,
    );
  });

  it.each([
    [{ key: 'a2.key' }, /a1\.pem cannot be used: .*a2\.key is the key of another one\.$/],
    [{ ca: 'a2.pem' }, /a1\.pem cannot be used: no authority in .*a2\.pem has issued it\.$/],
    [{ key: 'a1.pem' }, /a1\.pem is damaged, or something else: /],
    [{ ca: 'none.pem' }, /none\.pem cannot be read: there is no such file\.$/],
    [{ key: 'locked.key' }, /locked\.key has a password: write it without one/],
    [{ cert: 'old.pem', key: 'a1.key' }, /old\.pem cannot be used: it ended on /],
  ])('say in one sentence why %j cannot be', (change, sentence) => {
    if (!existsSync(join(folder, 'old.pem')))
      made.run(`openssl ec -in a1.key -aes128 -passout pass:x -out locked.key
        openssl x509 -new -subj /CN=a1 -key a1.key -days -1 -out old.pem`);
    const files = Object.entries({ ca: 'ca.pem', cert: 'a1.pem', key: 'a1.key', ...change });
    const tls = Object.fromEntries(files.map(([use, file]) => [use, join(folder, file)]));
    expect(() => credentials(tls as unknown as TlsFiles)).toThrow(sentence);
  });

  it('use new certificates from the next connection on, and keep the old ones if the new are broken', async () => {
    const live = join(folder, 'live');
    const tls = { ca: join(folder, 'ca.pem'), cert: `${live}.pem`, key: `${live}.key` };
    const put = (name: string): void => {
      for (const end of ['pem', 'key']) copyFileSync(join(folder, `${name}.${end}`), `${live}.${end}`);
    };
    put('a1');
    const a1 = await start('a1', nowhere(cluster.acceptors), tls);
    a1.transport.onRequest = () => Promise.resolve({ type: 'unknown' });
    const call = () => connect(a1.transport.address, { tls: made.files('client') });
    const before = await call();
    writeFileSync(tls.cert, 'nothing');
    await (await call()).close();
    await logged(
      a1,
      'certificates-kept',
      /live\.pem has no certificate in the format PEM\. The old certificates/,
    );
    made.run('issue new serverAuth,clientAuth DNS:a1,IP:10.0.0.1');
    put('new');
    await expect(call()).rejects.toThrow(
      /does not name the host "127\.0\.0\.1", but CN=new, DNS:a1, IP Address:10\.0\.0\.1\.$/,
    );
    expect(await before.query('law')).toEqual({ type: 'unknown' });
    await before.close();
  });
});

it('a client that names only a CA is told that it needs a certificate', async () => {
  const connecting = connect({ host: '127.0.0.1', port: 1 }, { tls: { ca: 'ca.pem' } as never });
  await expect(connecting).rejects.toMatchObject({
    code: 'certificate',
    message: expect.stringContaining('lacks "cert"'),
  });
});
