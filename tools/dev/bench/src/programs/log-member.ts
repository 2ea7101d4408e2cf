import { openLog } from '@synod/log';

// A replicated-log member whose application is a key-value map, like etcd's.
// Arguments: the id, the members as JSON, and the data directory.
const [id = '', members = '{}', data = ''] = process.argv.slice(2);

/** A command is a fixed-length key followed by the value. */
const keyLength = 8;

const values = new Map<string, Uint8Array>();
const log = await openLog({
  id,
  members: JSON.parse(members) as Record<string, string>,
  data,
  snapshot: () => [...values].flatMap(([key, value]) => [key, value]),
});
process.once('SIGTERM', () => void log.stop());
for await (const entry of log.entries()) {
  if (entry.type !== 'command') throw new Error('unexpected snapshot in a new cluster');
  const key = Buffer.from(entry.command.buffer, entry.command.byteOffset, keyLength).toString('latin1');
  values.set(key, entry.command.slice(keyLength));
}
