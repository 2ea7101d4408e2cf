import { expect, test } from 'vitest';
import { type Patch, tracedStore } from './traced-store.js';

/** Makes a member throw after it has deleted the first key of a lease. */
const failSecondDeletion: Patch = {
  file: 'services/dist/store/state.js',
  find: 'deleteItem(live, key);',
  replace: 'if (key === "b") throw new TypeError("injected"); deleteItem(live, key);',
};

test('a member that fails while a lease ends exits with code 2, and its trace still conforms', async () => {
  const store = await tracedStore(['a1']);
  await store.start(failSecondDeletion);
  const range = { key: btoa('a'), range_end: btoa('c') };
  const request = { method: 'POST', body: JSON.stringify({ create_request: range }) };
  const watch = await fetch(`${store.etcdUrl('a1')}/v3/watch`, request);
  const { ID: lease } = await store.etcd('a1', 'lease/grant', { TTL: 3600 });
  const success = ['a', 'b'].map((key) => ({ request_put: { key: btoa(key), lease } }));
  await store.etcd('a1', 'kv/txn', { success });
  const revocation = { method: 'POST', body: JSON.stringify({ ID: lease }) };
  expect((await fetch(`${store.etcdUrl('a1')}/v3/lease/revoke`, revocation)).status).toBe(503);
  expect(await watch.text()).not.toContain('DELETE');
  expect(await store.exitCode('a1')).toBe(2);

  await store.start();
  expect(await store.etcd('a1', 'kv/range', range)).not.toHaveProperty('kvs');
  await store.stop();
  expect(await store.synod('validate', '--together', 'traces')).toMatchObject({ code: 0 });
});
