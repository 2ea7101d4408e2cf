import { randomUUID } from 'node:crypto';
import Fastify from 'fastify';

export function createService(db) {
  const app = Fastify({ genReqId: () => randomUUID() });

  // Two requests can read the same balance.
  app.post('/v1/deposit', async ({ body }, reply) => {
    const { rows } = await db.query('SELECT balance FROM account');
    await db.query('UPDATE account SET balance = $1', [rows[0].balance + body.amount]);
    reply.code(204);
  });

  app.post('/v2/deposit', async ({ body }, reply) => {
    await db.query('UPDATE account SET balance = balance + $1', [body.amount]);
    reply.code(204);
  });

  return app;
}
