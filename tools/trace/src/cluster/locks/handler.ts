import type { LockPlace } from '@synod/services';
import { untilInterrupted } from '@synod/signals/internal';
import { colours } from '../../terminal/display.js';
import { doneJson, printResult } from '../../terminal/json-frame.js';
import { plainTable } from '../../terminal/table.js';
import { type StoreOptions, withStore } from '../client/connect.js';
import { numberOf } from '../client/values.js';

export interface LocksOptions extends StoreOptions {
  readonly follow?: boolean;
}

/** Each command returns its exit code. */
export function list(options: StoreOptions, name?: string): Promise<0> {
  return withStore<0>(options, async (store) => {
    const locks = await store.locks(name);
    const rows = locks.flatMap((lock) => [
      rowOf(lock.name, 'holds it', lock),
      ...lock.waiting.map((place) => rowOf(lock.name, 'waits', place)),
    ]);
    if (rows.length === 0 && options.json !== true)
      console.error(`synod: ${name === undefined ? 'nobody holds a lock' : nobody(name)}`);
    const table = plainTable(['lock', 'token', '', 'since', 'who'], rows, colours(true));
    return printResult(options.json, 0, { locks }, rows.length === 0 ? undefined : table);
  });
}

function rowOf(name: string, state: string, { token, since, holder }: LockPlace): readonly string[] {
  return [name, String(token), state, since?.toISOString().replace(/\.\d+/, '') ?? '–', holder || '–'];
}

export function leader(options: LocksOptions, name: string): Promise<0 | 1> {
  const { json, follow } = options;
  if (follow !== true)
    return withStore(options, async (store) => {
      const found = await store.election(name).leader();
      if (found === undefined) return printResult(json, 1, { verdict: 'no leader' }, nobody(name));
      return printResult(json, 0, found, found.holder);
    });
  return untilInterrupted((signal) =>
    withStore<0>(options, async (store) => {
      // An empty line says that nobody leads.
      for await (const found of store.election(name).leaders({ signal }))
        console.log(json === true ? doneJson({ leader: found ?? null }, 0) : (found?.holder ?? ''));
      return 0;
    }),
  );
}

function breakLock(options: StoreOptions, name: string, token?: string): Promise<0 | 1> {
  const only = token === undefined ? undefined : numberOf(token, 'token');
  return withStore(options, async (store) => {
    const broken = await store.breakLock(name, only);
    if (broken === undefined) {
      const text = `${nobody(name)}${only === undefined ? '' : ` with token ${only}`}`;
      return printResult(options.json, 1, { verdict: 'not held' }, text);
    }
    const text = `the lock ${name} is taken from ${broken.holder || 'its holder'}, which had token ${broken.token}`;
    return printResult(options.json, 0, broken, text);
  });
}

function nobody(name: string): string {
  return `nobody holds the lock ${name}`;
}

export { breakLock as break };
