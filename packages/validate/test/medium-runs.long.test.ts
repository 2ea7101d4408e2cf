import { writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';
import { validateTraces } from '../src/index.js';
import { ndjson } from './paxos/traces.js';

it('renumbers the ballots for a graph in a run of several blocks', async () => {
  const header = { trace: 1, spec: 'Paxos', model: 'MCPaxosTiny' };
  const prepares = Array.from({ length: 600 }, () => ({ action: 'Phase1a', params: { b: 7 } }));
  const dir = writeFiles({
    'a.ndjson': ndjson([header, ...prepares]),
    'b.ndjson': ndjson([header, ...prepares, { action: 'Phase2a', params: { b: 7, v: 'v1' } }]),
  });
  const { executions } = await validateTraces([dir], { engine: 'graph' });
  expect(executions.map(({ verdict }) => verdict)).toEqual(['conforms', 'diverges']);
});
