import { readFileSync } from 'node:fs';
import {
  openSpecification,
  readExecutionSync,
  reportTrace,
  type SpecificationSource,
} from '@synod/conformance';
import { transcriptionOf } from '@synod/models/internal';
import { modelValue, set } from '@synod/tla';
import { expect, it } from 'vitest';

const file = (name: string): URL => new URL(`../../../../../${name}`, import.meta.url);
const trace = (name: string) =>
  readExecutionSync(readFileSync(file(`traces/executions/${name}`), 'utf8'), name);

it.each<[string, SpecificationSource]>([
  ['its module', { spec: file('specs/MCConsensus.tla') }],
  ['what TLC exported', { graph: file('traces/tlc/MCConsensus'), spec: file('specs/MCConsensus.tla') }],
  [
    'TypeScript',
    {
      model: transcriptionOf('Consensus').specification,
      constants: { Value: set(['v1', 'v2', 'v3'].map(modelValue)) },
    },
  ],
])('a specification is the same, opened from %s', async (_, source) => {
  const model = await openSpecification(source);
  expect(model.graph().size).toBe(4);
  expect(reportTrace(trace('consensus.ndjson'), model, ['good']).verdict).toBe('conforms');
  const { verdict, divergence } = reportTrace(trace('consensus-two-values.ndjson'), model, ['bad']);
  expect([verdict, divergence?.first.line]).toEqual(['diverges', 3]);
});

it('an execution that cannot be judged is reported, and no error', async () => {
  const model = await openSpecification({ spec: file('specs/MCConsensus.tla') });
  const other = readExecutionSync('{"trace":1,"spec":"Stack"}\n{"action":"Push"}\n', 'other');
  const { verdict, reason } = reportTrace(other, model, ['other']);
  expect([verdict, reason]).toEqual(['could not tell', expect.stringContaining('is one of Stack')]);
});

it('lines that were left out stand in the way of a verdict where they may matter', async () => {
  const model = await openSpecification({ spec: file('specs/MCConsensus.tla') });
  const without = { file: 'run', count: 1, lines: [2], reason: 'not JSON' };
  const good = { ...trace('consensus.ndjson'), leftOut: [without] };
  const bad = { ...trace('consensus-two-values.ndjson'), leftOut: [{ ...without, damaged: 2 }] };
  expect(reportTrace(good, model, ['run']).verdict).toBe('conforms');
  const [strict, damaged] = [
    reportTrace(good, model, ['run'], { strict: true }),
    reportTrace(bad, model, ['run']),
  ];
  expect([strict.verdict, strict.reason]).toEqual(['could not tell', expect.stringContaining('run: line 2')]);
  expect([damaged.verdict, damaged.reason]).toEqual([
    'could not tell',
    expect.stringContaining('run:2 was left out'),
  ]);
});
