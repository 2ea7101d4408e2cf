import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';
import { openGraphModel } from './from-graph.js';

const open = (text: string) => openGraphModel({ graph: join(writeFiles({ graph: text }), 'graph') });

it('rejects a graph whose values are not exact', async () => {
  const counts = { states: 1, initial: 1, steps: 1 };
  const graph = (exact: boolean): string =>
    [
      {
        graph: 1,
        module: 'M',
        variables: ['x'],
        ...counts,
        parameters: true,
        exact,
        complete: true,
        modelValues: [],
      },
      { state: 0, initial: true, values: { x: 0 } },
      { from: 0, action: 'Stay', params: [], to: 0 },
    ]
      .map((line) => `${JSON.stringify(line)}\n`)
      .join('');
  await expect(open(graph(true))).resolves.toMatchObject({ spec: 'M' });
  await expect(open(graph(false))).rejects.toThrow("does not preserve the specification's values");
});

it('rejects an error trace of TLC as a graph', async () => {
  const graph = new URL('../../../tla/fixtures/BadL.json', import.meta.url);
  await expect(openGraphModel({ graph })).rejects.toThrow('a single behaviour printed by TLC');
});
