import { expect, test, vi } from 'vitest';
import { tracedStore } from './traced-store.js';

const ids = ['a1', 'a2', 'a3'];

test('traces conform after members are killed under load, alone or with their trace writers', async () => {
  const store = await tracedStore(ids);
  await store.start();
  const client = await store.connect();
  const load = { writes: 0, isRunning: true };
  const writing = (async () => {
    while (load.isRunning)
      await client.put('key', 'value').then(
        () => (load.writes += 1),
        () => {},
      );
  })();
  const progress = async (): Promise<void> => {
    const goal = load.writes + 30;
    await vi.waitFor(() => expect(load.writes).toBeGreaterThan(goal), { timeout: 120_000 });
  };
  const report = async (): Promise<string> => {
    const { code, stdout } = await store.synod('validate', '--together', 'traces');
    expect(code, stdout).toBe(0);
    return stdout;
  };

  await progress();
  await Promise.all(ids.map((id) => store.kill(id)));
  await Promise.all(ids.map((id) => store.launch(id)));
  await progress();
  // The writers have outlived their members, so nothing is lost.
  expect(await report()).toMatch(/covered {2}slots 1 to/);

  for (const victims of [['a1'], ids]) {
    await Promise.all(victims.map((id) => store.killWithWriter(id)));
    await Promise.all(victims.map((id) => store.launch(id)));
    await progress();
  }
  load.isRunning = false;
  await writing;
  await client.close();
  await report();
});
