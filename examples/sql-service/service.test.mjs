import assert from 'node:assert/strict';
import { once } from 'node:events';
import { after, test } from 'node:test';
import { PGlite } from '@electric-sql/pglite';
import { assertConforms } from 'synod/conformance';
import { createService, schemas } from './service.mjs';

const spec = new URL('Booking.tla', import.meta.url);
const db = await PGlite.create();
const server = createService(db, 1).listen(0, '127.0.0.1');
await once(server, 'listening');
const bookings = `http://127.0.0.1:${server.address().port}/bookings`;

after(async () => {
  server.close();
  server.closeAllConnections();
  await db.close();
});

const adapter = {
  async reset() {
    await db.exec('DELETE FROM bookings');
  },
  async step(action, { guest }) {
    const response = await fetch(`${bookings}/${guest}`, { method: action === 'Book' ? 'PUT' : 'DELETE' });
    const body = await response.json();
    if (response.status >= 500) throw new Error(body);
    return response.ok;
  },
  observe: async () => ({ booked: new Set(await (await fetch(bookings)).json()) }),
  // The IDs and the number of cancelled rows grow without bound, so they are left out.
  snapshot: async () => (await db.query('SELECT DISTINCT guest, cancelled FROM bookings ORDER BY 1, 2')).rows,
};

const migrate = (schema) => db.exec(`DROP TABLE IF EXISTS bookings; ${schema}`);

void test('taking each transition once misses the bug', async () => {
  await migrate(schemas.buggy);
  await assertConforms(spec, adapter, { snapshot: false });
});

void test('the snapshot finds it', async () => {
  await migrate(schemas.buggy);
  await assert.rejects(assertConforms(spec, adapter, { snapshot: true }), {
    code: 'diverges',
    message: /duplicate key.*behaviour: Book\(ada\), Cancel\(ada\), Book\(ada\), Cancel\(ada\)$/s,
  });
});

void test('the fixed service conforms', async () => {
  await migrate(schemas.fixed);
  await assertConforms(spec, adapter, { snapshot: true });
});
