import { setTimeout as delay } from 'node:timers/promises';
import type { TraceReport } from '@synod/conformance';
import { expect, test, vi } from 'vitest';
import { tracedStore } from './traced-store.js';

const ids = ['a1', 'a2', 'a3'];

test('a lease expires although no member stays up for its TTL, and the traces conform', async () => {
  const store = await tracedStore(ids);
  await store.start();
  await store.use();
  const hasExpired = (seconds: number): boolean => store.traces().includes(`"ttl":${1000 * seconds},`);
  await store.etcd('a1', 'lease/grant', { TTL: 8 });
  for (let restarts = 0; !hasExpired(8); restarts += 1) {
    expect(restarts).toBeLessThan(60);
    const id = ids[restarts % ids.length] as string;
    await store.kill(id, restarts % 2 === 0 ? 'SIGTERM' : 'SIGKILL');
    await store.launch(id);
    await delay(1000);
  }
  await store.use();
  await store.etcd('a2', 'lease/grant', { TTL: 2 });
  await vi.waitUntil(() => /"ttl":2000,[^}]*"exact":true/.test(store.traces()), {
    timeout: 60_000,
    interval: 200,
  });
  await store.stop();

  const { code, stdout } = await store.synod('validate', '--together', 'traces', '--json');
  const { executions } = JSON.parse(stdout) as { readonly executions: readonly TraceReport[] };
  expect(executions[0]?.covered?.records).toContainEqual(
    expect.objectContaining({ name: 'leases', status: 'checked' }),
  );
  expect(code).toBe(0);
}, 300_000);
