import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { type AddressInfo, connect, createServer } from 'node:net';
import { promisify } from 'node:util';
import { writeFiles } from '@synod/testing';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { assertSchedules } from '../src/index.js';
import { remarksOf, silenceWarnings } from './steps.js';

silenceWarnings();

let printed = '';
beforeEach(() => {
  printed = '';
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => Boolean((printed += String(text))));
});

const driver = `
  const get = (done) => setImmediate(() => done.call({ changes: 1 }, null, { n: 1 }));
  const query = () => new Promise((resolve) => get((_, row) => resolve({ rows: [row] })));
  const send = (socket, done) => socket.once('data', () => done()).write('x');
  module.exports = { send, get, query, builder: () => ({ then: (...args) => query().then(...args) }) };`;

const search = (work: () => unknown) =>
  assertSchedules(
    ({ spawn, perform, pause }) => {
      const task = () => perform('work', work).finally(() => pause('reply'));
      return Promise.all([spawn('a', task), spawn('b', task)]);
    },
    { maxOverlaps: 0 },
  );

function handler(source: string) {
  const dir = writeFiles({
    'node_modules/db/index.js': driver,
    'app.cjs': `const db = require('db'), cache = new Map(); let n = 0;\r\nmodule.exports = ${source};`,
  });
  return createRequire(import.meta.url)(`${dir}/app.cjs`);
}

it.each([
  'async () => { const { rows } = await db.query(); await db.query(rows); }',
  'async () => { const { rows } = await db.builder(); return db.builder(rows); }',
  '() => db.query().then(() => db.query())',
  '() => new Promise((done) => db.get(() => db.get(done)))',
])('lists the wait between the calls of %s', async (source) => {
  expect((await search(handler(source))).unchecked).toMatchObject([
    { waiver: 'not-interleaved', name: expect.stringMatching(/at \S*app\.cjs:2$/) },
  ]);
});

it.each([
  '() => db.query(n)',
  '() => db.builder(n)',
  'async () => db.builder(n)',
  'async () => { n++; cache.set(1, n); }',
  '() => { cache.delete(1); return db.builder(); }',
  '() => { profiles.delete(1); return db.builder(); }; const profiles = { delete() {} }',
  'async () => remember(await db.query()); const remember = (row) => row',
  'async () => toMemory(await db.query()); const toMemory = (row) => row',
  '() => query; const query = db.builder()',
  'async () => (await find(1)).rows; function find(id) { return db.builder(id); }',
  '() => db.query(n).then(({ rows }) => rows[0]).catch(() => undefined)',
  '() => db.builder(n).then((result) => result.rows)',
  '() => new Promise((ok, no) => db.get((error, row) => { if (error) no(error); else ok(row); }))',
  "require('util').promisify((reply) => db.get((error, row) => reply(error, row.n)))",
])('only names the step of %s', async (source) => {
  expect(await search(handler(source))).toMatchObject({ unchecked: [], atomicSteps: ['work'] });
  expect(printed).toBe('synod: assertSchedules: each perform() ran as one step: "work"\n');
});

it.each([{}, { seed: 1, maxSchedules: 30 }])('names the steps of all schedules, with %o', async (options) => {
  const { atomicSteps } = await assertSchedules(
    ({ perform, choose }) => perform(choose(['SELECT\n  1', `get ${randomUUID()}`]), () => 1),
    options,
  );
  expect(atomicSteps?.toSorted()).toEqual(['SELECT\n  1', 'get UUID']);
  expect(printed).toContain('"SELECT 1"');
});

it('bounds the names, and denies none', async () => {
  const labels = Array.from({ length: 1001 }, (_, index) => `row ${index}`);
  const { atomicSteps } = await assertSchedules(({ perform, choose }) => perform(choose(labels), () => 1), {
    deny: ['suspicious'],
  });
  expect(atomicSteps).toHaveLength(1000);
  expect(printed).toContain('and 992 more');
});

it('names no step without perform', async () => {
  expect(await assertSchedules(({ pause }) => pause('io'), { allow: ['no-concurrency'] })).not.toHaveProperty(
    'atomicSteps',
  );
  expect(printed).toBe('');
});

it('samples each handler that a choice selects', async () => {
  const handlers = handler('[() => db.builder(), async () => db.builder(await db.builder())]');
  const report = await assertSchedules(
    ({ spawn, perform, pause, choose }) => {
      const chosen = choose<() => unknown>(handlers);
      const task = () => perform('work', () => chosen()).finally(() => pause('reply'));
      return Promise.all([spawn('a', task), spawn('b', task)]);
    },
    { maxOverlaps: 0 },
  );
  expect(remarksOf(report)).toEqual(['not-interleaved']);
});

it('keeps the awaits of concurrent searches apart', async () => {
  const [read, write] = handler('[() => db.builder(), async () => db.builder(await db.builder())]');
  const reports = await Promise.all([read, write, read, write].map(search));
  expect(reports.map(({ unchecked }) => unchecked.length)).toEqual([0, 1, 0, 1]);
});

it.each([
  ['db.send(socket, done)', []],
  ['db.get(() => db.send(socket, done))', ['not-interleaved']],
])('follows %s on an older connection', async (body, waivers) => {
  const server = createServer((peer) => peer.pipe(peer)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1').resume();
  onTestFinished(() => {
    socket.destroy();
    server.close();
  });
  await once(socket, 'connect');
  const request = promisify(handler(`(socket, done) => { ${body}; }`));
  expect(remarksOf(await search(() => request(socket)))).toEqual(waivers);
});

it('ignores the callbacks of other tests that run meanwhile', async () => {
  const background = { ticks: 0, isOver: false };
  function tick(): void {
    background.ticks += 1;
    void Promise.resolve();
    if (!background.isOver) setImmediate(tick);
  }
  tick();
  const { unchecked } = await search(handler('() => db.query()')).finally(() => (background.isOver = true));
  expect(background.ticks).toBeGreaterThan(1);
  expect(unchecked).toEqual([]);
});
