// A booking service. A cancelled booking stays in the table, for the records.
import { createServer } from 'node:http';

const table = `
  CREATE TABLE bookings (id serial PRIMARY KEY, guest text NOT NULL, cancelled boolean NOT NULL DEFAULT false);`;

/** Each is meant to allow one active booking per guest. */
export const schemas = {
  buggy: `${table} CREATE UNIQUE INDEX ON bookings (guest, cancelled);`,
  fixed: `${table} CREATE UNIQUE INDEX ON bookings (guest) WHERE NOT cancelled;`,
};

/** Serves `GET /bookings`, `PUT /bookings/GUEST` and `DELETE /bookings/GUEST`. */
export function createService(db, seats) {
  async function handle({ method, url }) {
    if (method === 'GET' && url === '/bookings') {
      const { rows } = await db.query('SELECT guest FROM bookings WHERE NOT cancelled');
      return [200, rows.map(({ guest }) => guest)];
    }
    const guest = /^\/bookings\/(\w+)$/.exec(url)?.[1];
    if (guest !== undefined && method === 'PUT') {
      const { affectedRows } = await db.query(
        `INSERT INTO bookings (guest)
         SELECT $1 WHERE (SELECT count(*) FROM bookings WHERE NOT cancelled) < $2
         ON CONFLICT DO NOTHING`,
        [guest, seats],
      );
      return affectedRows === 1 ? [201, 'booked'] : [409, 'sold out, or already booked'];
    }
    if (guest !== undefined && method === 'DELETE') {
      const sql = 'UPDATE bookings SET cancelled = true WHERE guest = $1 AND NOT cancelled';
      const { affectedRows } = await db.query(sql, [guest]);
      return affectedRows === 1 ? [200, 'cancelled'] : [404, 'no booking'];
    }
    return [404, 'no such route'];
  }

  return createServer(async (request, response) => {
    const [status, body] = await handle(request).catch((error) => [500, error.message]);
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
  });
}
