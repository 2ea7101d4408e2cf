import { once } from 'node:events';
import { createRequire } from 'node:module';
import { type AddressInfo, connect, createServer } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { promisify } from 'node:util';
import { writeFiles } from '@synod/testing';
import { expect, it, onTestFinished } from 'vitest';
import { assertSchedules } from '../src/index.js';
import { silenceWarnings, waiversOf } from './steps.js';

silenceWarnings();

const driver = `
  const get = (done) => setImmediate(() => done.call({ changes: 1 }, null, { n: 1 }));
  const query = () => new Promise((resolve) => get((_, row) => resolve({ rows: [row] })));
  const send = (socket, done) => socket.once('data', () => done()).write('x');
  const transaction = (work) => query().then(work), wrap = (work) => () => work();
  const table = () => ({ where: table, execute: query });
  module.exports = { send, transaction, wrap, table, delete: table, get, getSync: () => 1, query, each: (onRow, done) => get((_, row) => done(onRow(row))), builder: () => ({ then: (...args) => query().then(...args) }) };`;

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
  'async () => { const old = n; await db.query(); n = old + 1; }',
  'async () => { cache.delete(1); await db.query(); }',
  '() => { cache.delete(1); return db.query(); }',
  'async () => { cache.delete(1); return db.builder(); }',
  '() => { cache.delete(1); return db.builder(); }',
  '() => { const query = db.builder(); n++; return query; }',
  '() => (cache.delete(1), db.builder())',
  '() => cache.delete(1) || db.builder()',
  '() => db.builder(cache.get(1) + 1)',
  '() => db.builder(drop(1)); const tenants = new Map([[1, cache]]), drop = (id) => tenants.get(id).delete(id)',
  '() => { if (++n > 1e9) throw new Error(); return db.builder(); }',
  '() => { const context = { cache }; context.cache.clear(); return db.builder(); }',
  '() => { const free = rows.filter(Boolean); free[0].n++; return db.builder(); }; const rows = [{ n }]',
  "() => { Reflect.deleteProperty(cache, 'n'); return db.builder(); }",
  '() => { { const n = 1; } n++; return db.builder(); }',
  '(old = n) => { n = old + 1; return db.builder(); }',
  '() => { try { return db.builder(); } finally { n = 0; } }',
  '() => { delete byId[1]; return db.builder(); }; const byId = {}',
  '() => { Object.assign(state, { n }); return db.builder(); }; const state = {}',
  '(store = { cache }) => { const { cache: rows } = store; rows?.clear(); return db.builder(); }',
  '() => s.save(); const s = new (class { #ids = new Set(); save() { this.#ids.add(1); return db.builder(); } })()',
  'db.wrap(() => { n++; return db.builder(); })',
  '() => db.transaction(update); function update() { n++; return db.builder(); }',
  '() => update().execute(); function update() { n++; return db.table(); }',
  '() => db.query(drop(1)); function drop(id) { cache.delete(id); return id; }',
  'async () => toUser(await db.query()); function toUser(row) { cache.set(1, row); }',
  '() => update(); function update() { cache.delete(1); return db.builder(); }',
  'async () => update(); function update() { cache.delete(1); return db.builder(); }',
  'async () => (await update()).rows; function update() { cache.delete(1); return db.builder(); }',
  '() => update().then((r) => r.rows); function update() { cache.delete(1); return db.builder(); }',
  '() => db.query(db.getSync() + 1)',
  '() => db.query(cache.get(1) + 1)',
  "async () => { const { size } = await require('fs').promises.stat('.'); return require('fs').promises.access('.', size & 0); }",
  'async (store = { list: [] }) => { const { list } = store; await db.query(); return list.push(1); }',
  'async (set = Number) => { const { rows } = await db.query(); return set(rows); }',
  'async () => { n = await db.query().then((n) => n.rows); }',
  'async () => { const old = cache.get(1); await db.query(old + 1); }',
  '() => new Promise((done) => db.each((row) => cache.set(1, row), done))',
  'async () => { n += (await db.query()).rows.length; }',
  'async () => cache.set(1, await db.query())',
  'async (store = cache) => { const { rows } = await db.builder(); return store.set(1, rows); }',
  'async () => { const { rows } = await db.query(); rows.pop(); }',
  'async () => { n++; await db.query(); return n; }',
  'async () => { try { return await db.query(); } finally { n = 0; } }',
  '() => db.query().then(({ rows }) => (n = rows.length))',
  '() => db.builder().then(({ rows }) => (n = rows.length))',
  '() => db.query().then(cache.set.bind(cache))',
  '() => new Promise((done) => db.get((_, row) => { n = row.n + 1; done(); }))',
  '() => new Promise((done) => db.get((_, row) => { done(); cache.set(1, row); }))',
  "require('util').promisify((reply) => db.get((_, row) => reply(null, (n = row.n))))",
])('lists the one wait of %s', async (source) => {
  expect((await search(handler(source))).unchecked).toMatchObject([
    {
      waiver: 'not-interleaved',
      reason: expect.stringContaining('perform()'),
      name: expect.stringMatching(/at \S*app\.cjs:2$/),
    },
  ]);
});

it.each([
  '() => db.query(n)',
  'async () => {\r/* \u2028 */ const { rows } = await db.query();\rreturn rows; }',
  'async () => db.builder(n)',
  '() => db.builder(n)',
  '() => { { var n = 1; } for (let i = 0; i < 2; i++) n++; return db.builder(n); }',
  '() => db.builder([1].reduce((all, id) => { all[id] = 1; return all; }, {}))',
  'async () => { n++; cache.set(1, n); }',
  'db.wrap(() => db.builder())',
  '() => db.delete(1).execute()',
  '() => { const ids = [], filter = {}; [1].forEach((id) => ids.push(id)); filter.ids = ids; return db.builder(filter); }',
  '(filter = { id: 1 }) => { let q = db.table(); if (filter.id) q = q.where(filter.id); return q.execute(); }',
  'async () => toUser(await db.query()); const toUser = (row) => new (class { constructor() { this.row = row; } })()',
  '() => query; const query = db.builder()',
  '(id = 1) => (id ? db.builder(id) : db.builder())',
  '() => find(1); function find(id) { return db.builder(id); }',
  'async () => (await find(1)).rows; function find(id) { return db.builder(id); }',
  'async () => { return db.builder(n); }',
  'async () => { await db.query(n); }',
  'async () => (await db.query(JSON.stringify([n]))).rows',
  'async () => { const row = cache.get(1); return row; }',
  'async (id = 1) => { let r; try { r = await db.query(id); } catch (e) { console.error(e); throw new Missing(id); } return { id, r }; }',
  'async (id = 1) => { const { rows: [row] } = await db.builder(id); return row && { n: Number(row.n) }; }',
  "async () => { const r = await db.query(); if (!r.rows[0]) throw new Error('none'); return r.rows.map((x) => x.n); }",
  '() => db.query(n).then(({ rows }) => rows[0]).catch(() => undefined)',
  '() => db.builder(n).then((result) => result.rows)',
  '() => new Promise((ok, no) => db.get((error, row) => { if (error) no(error); else ok(row); }))',
  "require('util').promisify((reply) => db.get((error, row) => reply(error, row.n)))",
  '() => new Promise((ok) => db.get(function () { ok(this.changes); }))',
])('lists nothing for %s, which only passes on its result', async (source) => {
  expect((await search(handler(source))).unchecked).toEqual([]);
});

it('samples each handler that a choice selects', async () => {
  const handlers = handler('[() => db.builder(), () => { n++; return db.builder(); }]');
  const report = await assertSchedules(
    ({ spawn, perform, pause, choose }) => {
      const chosen = choose<() => unknown>(handlers);
      const task = () => perform('work', () => chosen()).finally(() => pause('reply'));
      return Promise.all([spawn('a', task), spawn('b', task)]);
    },
    { maxOverlaps: 0 },
  );
  expect(waiversOf(report)).toEqual(['not-interleaved']);
});

it('watches a write again after a long loop has hit it outside perform', async () => {
  const [count, write] = handler(
    '[count, () => db.builder(count())]; function count() { for (let i = 0; i < 1e6; i++) n = i; }',
  );
  const read = handler('() => db.query()');
  const report = await assertSchedules(
    ({ spawn, perform, pause }) => {
      const query = (work: () => unknown) => perform('work', work).finally(() => pause('reply'));
      const task = () =>
        query(read).then(() => {
          count();
          return query(write);
        });
      return Promise.all([spawn('a', task), spawn('b', () => pause('b'))]);
    },
    { maxOverlaps: 0 },
  );
  expect(report.unchecked).toMatchObject([{ name: expect.stringMatching(/calls at \S*app\.cjs:2$/) }]);
});

it('keeps the writes of concurrent searches apart', async () => {
  const [read, write] = handler('[() => db.builder(), () => { n++; return db.builder(); }]');
  const reports = await Promise.all([read, write, read, write].map(search));
  expect(reports.map(({ unchecked }) => unchecked.length)).toEqual([0, 1, 0, 1]);
});

it.each([
  ['db.send(socket, done)', []],
  ['db.send(socket, () => db.send(socket, done))', ['not-interleaved']],
  ['n++; db.send(socket, done)', ['not-interleaved']],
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
  expect(waiversOf(await search(() => request(socket)))).toEqual(waivers);
});

it('reads TypeScript through its source map', async () => {
  type Rows = readonly number[];
  let last: Rows = [];
  async function read(): Promise<Rows> {
    const rows: Rows = await nextTurn<Rows>([1]);
    return rows as Rows;
  }
  async function store(): Promise<void> {
    const rows: Rows = await nextTurn<Rows>(last);
    last = rows;
  }
  const repository = {
    async find(size: number): Promise<Rows> {
      return nextTurn<Rows>([size]);
    },
  };
  expect((await search(() => repository.find(1))).unchecked).toEqual([]);
  expect(waiversOf(await search(read))).toEqual([]);
  expect(waiversOf(await search(store))).toEqual(['not-interleaved']);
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
