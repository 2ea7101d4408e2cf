import { createRequire } from 'node:module';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';
import { assertSchedules } from '../src/index.js';
import { silenceWarnings, waiversOf } from './steps.js';

silenceWarnings();

const driver = `
  const get = (done) => setImmediate(() => done.call({ changes: 1 }, null, { n: 1 }));
  const query = () => new Promise((resolve) => get((_, row) => resolve({ rows: [row] })));
  module.exports = { get, getSync: () => 1, query, each: (onRow, done) => get((_, row) => done(onRow(row))), builder: () => ({ then: (...args) => query().then(...args) }) };`;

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
