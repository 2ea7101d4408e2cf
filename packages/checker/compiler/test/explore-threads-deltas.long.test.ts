import { compileModel, exploreEngine, loadModules } from '@synod/compiler';
import { parseConfig } from '@synod/tla';
import { expect, it, vi } from 'vitest';

const text = String.raw`---- MODULE M ----
EXTENDS Naturals
VARIABLES x, y, z
Init == x = 0 /\ y = 0 /\ z = 0
Next == \/ x' = x + 1 /\ UNCHANGED <<y, z>>
        \/ y' = y + 1 /\ UNCHANGED <<x, z>>
        \/ z' = z + 1 /\ UNCHANGED <<x, y>>
====`;

async function explore(fault: string, options: object) {
  vi.stubEnv('SYNOD_TEST_DELTAS', 'Infinity,Infinity,1');
  const modules = await loadModules('M', async (name) => (name === 'M' ? text : undefined));
  const { engine, programs } = compileModel({
    modules,
    root: 'M',
    config: parseConfig('INIT Init NEXT Next'),
  });
  const module = new URL('./faulty-worker.mjs', import.meta.url).href;
  return exploreEngine(engine, {
    ...options,
    threads: { count: 2, module, from: { ...programs, fault }, worth: 0 },
  });
}

it('a failed self-check in a worker drops what learned deltas have found, and warns', async () => {
  const [sound, faulty] = [
    await explore('none', { limit: 50_000 }),
    await explore('missingRead', { limit: 50_000 }),
  ];
  expect(sound).toMatchObject({ usedLearnedDeltas: true, threads: 2 });
  expect(sound.warnings).toBeUndefined();
  expect(faulty.warnings).toEqual([expect.stringContaining('learned deltas failed their self-check')]);
  expect(faulty.usedLearnedDeltas).toBeUndefined();
  expect([faulty.generated, faulty.depth]).toEqual([sound.generated, sound.depth]);
});

it('the death of a worker ends a search with learned deltas without a verdict', async () => {
  const { ending } = await explore('exit', {});
  expect(ending).toMatchObject({ type: 'error', error: { message: expect.stringContaining('exit code 7') } });
});
