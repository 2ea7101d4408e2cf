import type { LockEntry as LockPlace } from '@synod/services';
import { untilInterrupted } from '@synod/signals/internal';
import { colours } from '../../terminal/display.js';
import { printResult, successJson } from '../../terminal/json-result.js';
import { plainTable } from '../../terminal/table.js';
import { type StoreOptions, withStore } from '../client/connect.js';
import { parseInteger } from '../client/values.js';

export interface LocksOptions extends StoreOptions {
  readonly follow?: boolean;
}

// The handlers of the `synod locks` subcommands. Each returns its exit code.

export function list(options: StoreOptions, name?: string): Promise<0> {
  return withStore<0>(options, async (store) => {
    const locks = await store.locks(name);
    const rows = locks.flatMap((lock) => [
      tableRow(lock.name, 'holding', lock),
      ...lock.waiting.map((waiter) => tableRow(lock.name, 'waiting', waiter)),
    ]);
    if (rows.length === 0 && options.json !== true)
      console.error(`synod: ${name === undefined ? 'no locks are held' : notHeldMessage(name)}`);
    const table = plainTable(['lock', 'token', 'state', 'since', 'client'], rows, colours(true));
    return printResult(options.json, 0, { locks }, rows.length === 0 ? undefined : table);
  });
}

function tableRow(name: string, state: string, { token, since, holder }: LockPlace): readonly string[] {
  return [name, String(token), state, since?.toISOString().replace(/\.\d+/, '') ?? '–', holder || '–'];
}

export function leader(options: LocksOptions, name: string): Promise<0 | 1> {
  const { json, follow } = options;
  if (follow !== true)
    return withStore(options, async (store) => {
      const current = await store.election(name).leader();
      if (current === undefined) return printResult(json, 1, { verdict: 'no leader' }, notHeldMessage(name));
      return printResult(json, 0, current, current.holder);
    });
  return untilInterrupted((signal) =>
    withStore<0>(options, async (store) => {
      // An empty line means that there is no leader.
      for await (const current of store.election(name).leaders({ signal }))
        console.log(json === true ? successJson({ leader: current ?? null }, 0) : (current?.holder ?? ''));
      return 0;
    }),
  );
}

function breakLock(options: StoreOptions, name: string, token?: string): Promise<0 | 1> {
  const expectedToken = token === undefined ? undefined : parseInteger(token, 'token');
  return withStore(options, async (store) => {
    const broken = await store.breakLock(name, expectedToken);
    if (broken === undefined) {
      const text = `${notHeldMessage(name)}${expectedToken === undefined ? '' : ` with token ${expectedToken}`}`;
      return printResult(options.json, 1, { verdict: 'not held' }, text);
    }
    const text = `broke lock ${name}, held${broken.holder ? ` by ${broken.holder}` : ''} with token ${broken.token}`;
    return printResult(options.json, 0, broken, text);
  });
}

function notHeldMessage(name: string): string {
  return `lock ${name} is not held`;
}

export { breakLock as break };
