import { fileURLToPath } from 'node:url';
import { stepGraphOf } from '@synod/state-space/internal';
import { openEngine } from '@synod/state-space/node/internal';
import { describe, expect, it } from 'vitest';
import { certifyEngine, certifyGraph } from './from-compiled.js';

const spec = (name: string): string =>
  fileURLToPath(new URL(`../../../../../specs/${name}`, import.meta.url));

describe('the certificate of a compiled specification', () => {
  it('equals the certificate of its graph', async () => {
    const { engine } = await openEngine({ spec: spec('MCPaxosOne.tla') });
    const { graph } = stepGraphOf(engine);
    // Some transitions are generated more than once, but each counts once.
    expect(certifyEngine(engine)).toEqual(certifyGraph(graph));
    expect(certifyEngine(engine).states.count).toBe(graph.size);
  });

  it('stops at the state limit', async () => {
    const { engine } = await openEngine({ spec: spec('MCPaxosOne.tla') });
    const total = certifyEngine(engine).states.count;
    const stateCount = certifyEngine(engine, { limit: 5 }).states.count;
    expect(stateCount).toBeGreaterThan(5);
    expect(stateCount).toBeLessThan(total);
  });
});
