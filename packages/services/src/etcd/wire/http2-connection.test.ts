import { once } from 'node:events';
import { type ClientHttp2Session, connect, constants, type SecureClientSessionOptions } from 'node:http2';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { setImmediate as turn } from 'node:timers/promises';
import fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import type { Answer, Exchange } from './exchange.js';
import { HeaderReader, headerBlock } from './hpack.js';
import { Http2Connection, preface } from './http2-connection.js';
import { errors, flags, types } from './http2-frames.js';

/** Answers with the headers of the request as a line of JSON, and then with its body. */
const echo: Answer = (exchange) => {
  exchange.respond({ ':status': '200' });
  exchange.write(Buffer.from(`${JSON.stringify(exchange.headers)}\n`));
  return {
    data: (bytes) => exchange.write(bytes),
    end: () => exchange.end({ last: 'x'.repeat(200) }),
    drained() {},
    closed() {},
  };
};

/** The client of Node, which is that of nghttp2, and refuses what breaks the protocol. */
async function nodeClient(options: SecureClientSessionOptions): Promise<ClientHttp2Session> {
  const server = createServer(
    (socket) =>
      void new Http2Connection(
        socket.on('error', () => {}),
        echo,
      ),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const session = connect(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, options);
  onTestFinished(() => {
    session.destroy();
    server.close();
  });
  return session;
}

async function echoed(session: ClientHttp2Session, headers: object, body: Buffer) {
  const stream = session.request({ ':method': 'POST', ':path': '/', ...headers });
  const [[trailers], pieces] = await Promise.all([once(stream, 'trailers'), stream.end(body).toArray()]);
  const all = Buffer.concat(pieces);
  const end = all.indexOf('\n');
  return {
    headers: JSON.parse(String(all.subarray(0, end))),
    isSame: body.equals(all.subarray(end + 1)),
    last: trailers.last.length,
  };
}

it('reads the headers that nghttp2 writes: with all bytes, from its table, padded, and in several frames', async () => {
  const session = await nodeClient({
    paddingStrategy: constants.PADDING_STRATEGY_CALLBACK,
    settings: { headerTableSize: 0 },
  });
  // Only a text that gets shorter by it is written in Huffman's code.
  const bytes = Array.from({ length: 224 }, (_, at) => String.fromCharCode(at === 95 ? 9 : 32 + at));
  const values = [...bytes.map((byte) => `eeeeeeeeeeee${byte}e`), '~'.repeat(40_000)];
  for (const [at, value] of [...values, ...values.toReversed()].entries()) {
    const headers = { [`name-${at % 3}`]: value, 'user-agent': 'test', 'www-authenticate': String(at % 2) };
    expect(await echoed(session, headers, Buffer.from('body'))).toMatchObject({
      headers,
      isSame: true,
      last: 200,
    });
  }
});

it('carries more than the windows of both sides, on many streams at once', async () => {
  const session = await nodeClient({ settings: { initialWindowSize: 20_000 }, maxSessionMemory: 100 });
  const bodies = Array.from({ length: 9 }, (_, at) => Buffer.alloc(2_000_000, `body ${at}`));
  const answers = await Promise.all(bodies.map((body) => echoed(session, {}, body)));
  expect(answers.map(({ isSame }) => isSame)).toEqual(bodies.map(() => true));
});

function frame(type: number, flag: number, id: number, payload: Uint8Array = Buffer.of()): Buffer {
  const head = Buffer.of(0, payload.length >> 8, payload.length, type, flag, 0, 0, 0, id);
  return Buffer.concat([head, payload]);
}

const request = (id: number) =>
  frame(types.headers, flags.endHeaders, id, headerBlock({ ':method': 'POST', ':path': '/' }));
const four = (number: number) => Buffer.from(number.toString(16).padStart(8, '0'), 'hex');

/** A connection without a network. `send` gives it bytes, and returns the frames that it answers with. */
function raw(answer: Answer = echo) {
  const written: Buffer[] = [];
  const socket = new Duplex({ read() {}, write: (bytes, _, done) => done(void written.push(bytes)) });
  const connection = new Http2Connection(socket as Socket, answer);
  onTestFinished(() => void socket.destroy());
  socket.push(preface);
  const send = async (...pieces: readonly Buffer[]) => {
    for (const piece of pieces) socket.push(piece);
    await turn();
    const frames = [];
    for (
      let rest = Buffer.concat(written.splice(0));
      rest.length > 0;
      rest = rest.subarray(9 + rest.readUIntBE(0, 3))
    )
      frames.push({
        type: rest[3],
        id: rest.readUInt32BE(5),
        payload: rest.subarray(9, 9 + rest.readUIntBE(0, 3)),
      });
    return frames;
  };
  return { connection, socket, send };
}

it('sends no more than the client allows, and tells when all is gone and when the client is', async () => {
  const heard: string[] = [];
  let own: Exchange | undefined;
  const { send, socket } = raw((exchange) => {
    own = exchange;
    exchange.write(Buffer.alloc(100_000));
    return { data() {}, end() {}, drained: () => heard.push('drained'), closed: () => heard.push('closed') };
  });
  const sent = async (...pieces: readonly Buffer[]) =>
    (await send(...pieces)).reduce(
      (sum, { type, payload }) => sum + (type === types.data ? payload.length : 0),
      0,
    );
  const window = (size: number) => frame(types.settings, 0, 0, Buffer.concat([Buffer.of(0, 4), four(size)]));
  expect(await sent(window(10), request(1))).toBe(10);
  expect(await sent(window(0), frame(types.window, 0, 1, four(15)))).toBe(5);
  expect(await sent(window(1_000_000))).toBe(65_535 - 15);
  expect([own?.waiting, heard]).toEqual([34_465, []]);
  expect(await sent(frame(types.window, 0, 0, four(1_000_000)))).toBe(34_465);
  await once(socket.destroy(), 'close');
  expect(heard).toEqual(['drained', 'closed']);
});

it('refuses new streams once it has sent the client away, and answers those that are under way', async () => {
  const { send, connection } = raw();
  await send(request(1));
  connection.sendAway();
  expect(await send(request(3), frame(types.data, flags.endStream, 1))).toMatchObject([
    { type: types.goAway, payload: Buffer.concat([four(1), four(errors.none)]) },
    { type: types.reset, id: 3, payload: four(errors.refused) },
    { type: types.headers, id: 1 },
  ]);
});

it.each<[string, Buffer[], keyof typeof errors]>([
  ['a frame that is too long', [Buffer.from('004001000000000001', 'hex')], 'frameSize'],
  ['data for no stream', [frame(types.data, 0, 1)], 'protocol'],
  ['more padding than bytes', [request(1), frame(types.data, flags.padded, 1, Buffer.of(1))], 'protocol'],
  [
    'an index beyond the table',
    [frame(types.headers, flags.endHeaders, 1, Buffer.of(0x80 + 62))],
    'compression',
  ],
  [
    'a frame within headers',
    [frame(types.headers, 0, 1), frame(types.ping, 0, 0, Buffer.alloc(8))],
    'protocol',
  ],
  [
    'headers without an end',
    [frame(types.headers, 0, 1), ...Array(5).fill(frame(types.continuation, 0, 1, Buffer.alloc(16_000)))],
    'tooMuch',
  ],
  ['a window beyond 31 bits', [frame(types.window, 0, 0, four(2 ** 31 - 1))], 'flowControl'],
])('ends a connection at %s', async (_, frames, code) => {
  const last = (await raw().send(...frames)).at(-1);
  expect([last?.type, last?.payload.readUInt32BE(4)]).toEqual([types.goAway, errors[code]]);
});

it('answers alike wherever the bytes are cut, and has words of its own for whatever comes', async () => {
  const anyFrame = fc
    .tuple(fc.nat(10), fc.nat(63), fc.nat(4), fc.uint8Array({ maxLength: 12 }))
    .map((parts) => frame(...parts));
  await fc.assert(
    fc.asyncProperty(fc.array(anyFrame, { maxLength: 3 }), async (frames) => {
      const bytes = Buffer.concat([request(1), request(3), ...frames]);
      const whole = await raw().send(bytes);
      expect(await raw().send(...Array.from(bytes, (byte) => Buffer.of(byte)))).toEqual(whole);
      expect(whole.map(({ payload }) => String(payload)).join()).not.toContain('TypeError');
    }),
  );
});

it('refuses a text in the code of Huffman that does not end as it must', () => {
  const read = (hex: string) => new HeaderReader().read(Buffer.from(hex, 'hex'))[':path'];
  expect(read('04811f')).toBe('a');
  for (const wrong of ['048118', '04821fff', '0484ffffffff']) expect(() => read(wrong)).toThrow(RangeError);
});
