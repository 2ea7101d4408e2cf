import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { PGlite } from '@electric-sql/pglite';
import { assertSchedules } from 'synod/schedules';
import { createService } from './service.mjs';

// Starting the database is slow, so all schedules share it, and each resets it.
const pglite = await PGlite.create();
await pglite.exec('CREATE TABLE account AS SELECT 0 AS balance');
after(() => pglite.close());

function deposits(url) {
  return async ({ spawn, perform, pause }) => {
    const db = {
      query: (sql, params) => perform(sql, () => pglite.query(sql, params)).finally(() => pause('reply')),
    };
    await db.query('UPDATE account SET balance = 0');
    const app = await createService(db).ready();

    const deposit = (amount) => app.inject({ method: 'POST', url, body: { amount } });
    await Promise.all([spawn('ada', () => deposit(10)), spawn('bob', () => deposit(20))]);

    const { rows } = await db.query('SELECT balance FROM account');
    assert.equal(rows[0].balance, 30, 'a deposit was lost');
  };
}

void test('a read and a write lose an update', () =>
  assert.rejects(assertSchedules(deposits('/v1/deposit')), { code: 'diverges', message: /was lost/ }));

void test('one statement does not', () => assertSchedules(deposits('/v2/deposit')));
