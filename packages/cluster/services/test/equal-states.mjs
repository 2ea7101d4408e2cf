// A member whose equal states have different snapshots. Its parent calls its methods through messages.
import { createHash, randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer, json } from 'node:stream/consumers';
import { replicate } from '@synod/services';
import { z } from 'zod';

const { format, fault, machineVersion, scratch, ...options } = JSON.parse(process.argv[2]);
const owner = fault === 'apply' ? 'bob' : 'ann';
const listed = (tasks) => tasks.map((task) => `${task.title}:${task.owner ?? ''}`).join(' ');

function inJson(parse) {
  let tasks = [];
  return {
    apply({ title, take }) {
      if (title) tasks.push({ owner: undefined, title });
      else tasks[take].owner = owner;
    },
    query: () => listed(tasks),
    snapshot: () => [JSON.stringify(tasks)],
    async restore(chunks) {
      tasks = parse(await json(chunks));
      if (fault === 'restore') tasks = tasks.map((task) => ({ title: task.owner, owner: task.title }));
    },
  };
}

function openDatabase(bytes) {
  const file = join(scratch, randomUUID());
  writeFileSync(file, bytes);
  const db = new (process.getBuiltinModule('node:sqlite').DatabaseSync)(file);
  // Each connection changes the counters in the file's header.
  db.exec('pragma synchronous = off; create table if not exists tasks (title, owner); vacuum');
  return { db, file, rows: () => db.prepare('select * from tasks order by rowid').all() };
}

function inSqlite() {
  let open = openDatabase('');
  return {
    apply({ title, take }) {
      if (title) open.db.prepare('insert into tasks (title) values (?)').run(title);
      else open.db.prepare('update tasks set owner = ? where rowid = ?').run(owner, take + 1);
    },
    query: () => listed(open.rows()),
    snapshot: () => [readFileSync(open.file)],
    async restore(chunks) {
      open = openDatabase(await buffer(chunks));
      if (fault === 'restore') open.db.exec('update tasks set title = owner, owner = title');
    },
    async digestSnapshot(chunks) {
      const { db, rows } = openDatabase(await buffer(chunks));
      const hash = createHash('sha256').update(JSON.stringify(rows()));
      db.close();
      return hash.digest();
    },
  };
}

const schema = z.array(z.object({ title: z.string(), owner: z.string().optional() }));
const create = {
  json: () => inJson((tasks) => tasks),
  zod: () => inJson((tasks) => schema.parse(tasks)),
  sqlite: inSqlite,
}[format];
const log = ({ event }) => process.send({ event });
const starting = replicate(() => ({ ...create(), machineVersion }), { ...options, log });
process.on('disconnect', () => process.exit());
process.on('message', ({ method, argument }) => {
  starting
    .then((member) => member[method](argument))
    .then(
      (result) => process.send({ result }),
      (error) => process.send({ error: error.message }),
    );
});
