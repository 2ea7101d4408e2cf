import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { CommandRejectedError } from '../protocol/errors.js';
import type { LiveDigest } from '../state/live-digest.js';
import type { CommandV2 } from './commands-v2.js';
import { digestStore } from './live-digest.js';
import { settingNoteName } from './settings.js';
import type { State } from './state.js';
import { stateQuery, storeV2 } from './state-machine.js';

type Store = ReturnType<typeof storeV2>;

const stateOf = (store: Store): State => store.query(stateQuery as never) as unknown as State;

function complete(digest: LiveDigest): number {
  let result = digest.step();
  while (result === undefined) result = digest.step();
  digest.release();
  return result;
}

const digestOf = (store: Store): number => complete(digestStore(stateOf(store)));

function apply(store: Store, command: CommandV2, index = 1): void {
  try {
    store.apply(command, { index, session: 1, isOpen: () => true });
  } catch (error) {
    if (!(error instanceof CommandRejectedError) || error.code === 'bad-request') throw error;
  }
}

/** @param change edits each chunk of the snapshot */
async function restored(store: Store, change = (text: string): string => text): Promise<Store> {
  const copy = storeV2();
  await copy.restore(
    (async function* () {
      for await (const chunk of store.snapshot())
        yield Buffer.from(change(Buffer.from(chunk).toString('latin1')), 'latin1');
    })(),
  );
  return copy;
}

const bytes = (text: string): Uint8Array => Buffer.from(text);

const name = fc.constantFrom('a', 'b', 'c', 'd');
const key = name.map(bytes);
const id = fc.constantFrom('1', '2');
const small = fc.integer({ min: 1, max: 12 });

const step = fc.oneof(
  {
    weight: 5,
    arbitrary: fc.record({
      type: fc.constant('put'),
      key,
      value: key,
      lease: fc.option(fc.oneof(id, small), { nil: undefined }),
    }),
  },
  fc.record({ type: fc.constant('delete'), key, rangeEnd: fc.constantFrom('', 'z').map(bytes) }),
  fc.record({ type: fc.constant('compact'), revision: small }),
  fc.record({ type: fc.constant('quota'), history: small.map((n) => 200 * n) }),
  fc.record({ type: fc.constant('quota'), dropPrevious: fc.constant(true) }),
  fc.record({ type: fc.constant('grant'), id, ttl: fc.constant(5000) }),
  fc.record({ type: fc.constant('revoke'), id }),
  fc.record({ type: fc.constant('note'), name, text: fc.option(name, { nil: undefined }) }),
  fc.record({ type: fc.constant('renumber'), cause: fc.constantFrom('restore', 'force'), offset: small }),
);

test('a correct restore never changes the digest', async () => {
  const property = fc.property(fc.array(step, { maxLength: 30, size: 'max' }), async (steps) => {
    const store = storeV2();
    for (const [i, next] of steps.entries()) {
      if (next.type === 'renumber') store.renumber?.(next.offset, next.cause);
      else apply(store, next, 100 + i);
    }
    expect(digestOf(await restored(store))).toBe(digestOf(store));
  });
  await fc.assert(property, { seed: 1, numRuns: 400 });
});

test('the digest covers every key of a large store, and ignores the commands that run between its steps', async () => {
  const store = storeV2();
  for (let i = 0; i < 4000; i += 1)
    apply(store, { type: 'put', key: bytes(`key ${i};`), value: bytes(`value ${i};`) });
  apply(store, { type: 'compact', revision: 2000 });
  apply(store, { type: 'delete', key: bytes('key 1'), rangeEnd: bytes('key 2') });
  const expected = digestOf(store);
  expect(digestOf(await restored(store))).toBe(expected);
  // A live key and a deleted one, from before and from after the compaction.
  for (const i of [500, 1500, 3500, 1999])
    expect(digestOf(await restored(store, (text) => text.replace(`value ${i};`, `VALUE ${i};`)))).not.toBe(
      expected,
    );

  const digest = digestStore(stateOf(store));
  expect(digest.step()).toBeUndefined();
  apply(store, { type: 'delete', key: bytes('key'), rangeEnd: bytes('z') });
  apply(store, { type: 'compact', revision: stateOf(store).revision });
  for (let i = 0; i < 4000; i += 1)
    apply(store, { type: 'put', key: bytes(`key ${i};`), value: bytes(`other ${i};`) });
  expect(complete(digest)).toBe(expected);
});

test.each<[string, (state: State) => unknown]>([
  ['the settings', (state) => (state.settings = {})],
  ['the ids of leases', (state) => state.detachedLeaseIds.clear()],
])('the digest reveals a restore that does not derive %s', async (_, forget) => {
  const store = storeV2();
  apply(store, { type: 'grant', id: '1', ttl: 5000 });
  apply(store, { type: 'note', name: settingNoteName('maxTxnOps'), text: '200' });
  const copy = await restored(store);
  expect(digestOf(copy)).toBe(digestOf(store));
  forget(stateOf(copy));
  expect(digestOf(copy)).not.toBe(digestOf(store));
});
