import { parseConfig } from '@synod/tla';
import { expect, test } from 'vitest';
import { compileModel, type EngineExploration, exploreEngine, loadModules } from '../src/index.js';

async function explore(body: string, cfg: string): Promise<EngineExploration> {
  const text = `---- MODULE M ----\n${body}\n====`;
  const modules = await loadModules('M', (name) => Promise.resolve(name === 'M' ? text : undefined));
  return exploreEngine(compileModel({ modules, root: 'M', config: parseConfig(cfg) }).engine);
}

const guarded = String.raw`EXTENDS Naturals
CONSTANT N
VARIABLE x
Enough == N > 2
Spec == x = 0 /\ [][x' = 1 - x]_x /\ Enough`;

test('a specification with a false constant conjunct is an error, not a vacuous pass', async () => {
  const { ending } = await explore(guarded, 'SPECIFICATION Spec CONSTANT N = 2');
  expect(ending).toMatchObject({
    type: 'error',
    error: { message: expect.stringContaining('Spec is trivially false, because Enough is FALSE') },
  });
});

test('a true constant conjunct does not affect the search', async () => {
  const found = await explore(guarded, 'SPECIFICATION Spec CONSTANT N = 3');
  expect(found).toMatchObject({ ending: { type: 'complete' }, distinct: 2, generated: 3 });
});

test('RealTime and Toolbox can be extended', async () => {
  const body = "EXTENDS RealTime, Toolbox\nInit == now = 0\nNext == now' = (now + 1) % 3";
  expect(await explore(body, 'INIT Init NEXT Next')).toMatchObject({
    ending: { type: 'complete' },
    distinct: 3,
  });
});
