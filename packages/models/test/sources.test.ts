import { readFileSync } from 'node:fs';
import {
  openSpecification,
  readExecutionSync,
  reportTrace,
  type SpecificationSource,
} from '@synod/conformance';
import { modelValue, set } from '@synod/tla';
import { expect, it } from 'vitest';
import { transcriptionOf } from '../src/transcriptions.js';

const file = (name: string): URL => new URL(`../../../${name}`, import.meta.url);
const trace = (name: string) =>
  readExecutionSync(readFileSync(file(`traces/executions/${name}`), 'utf8'), name);

it.each<[string, SpecificationSource]>([
  ['its module', { spec: file('specs/MCConsensus.tla') }],
  ['a TLC export', { graph: file('traces/tlc/MCConsensus'), spec: file('specs/MCConsensus.tla') }],
  [
    'TypeScript',
    {
      model: transcriptionOf('Consensus').specification,
      constants: { Value: set(['v1', 'v2', 'v3'].map(modelValue)) },
    },
  ],
])('a specification gives the same results when opened from %s', async (_, source) => {
  const model = await openSpecification(source);
  expect(model.graph().size).toBe(4);
  expect(reportTrace(trace('consensus.ndjson'), model, ['good']).verdict).toBe('conforms');
  const { verdict, divergence } = reportTrace(trace('consensus-two-values.ndjson'), model, ['bad']);
  expect([verdict, divergence?.first.line]).toEqual(['diverges', 3]);
});

it('a trace that cannot be validated is reported as inconclusive, without throwing', async () => {
  const model = await openSpecification({ spec: file('specs/MCConsensus.tla') });
  const other = readExecutionSync('{"trace":1,"spec":"Stack"}\n{"action":"Push"}\n', 'other');
  const { verdict, reason } = reportTrace(other, model, ['other']);
  expect([verdict, reason]).toEqual(['could not tell', expect.stringContaining('is for Stack')]);
});

it('skipped lines make the result inconclusive if they could affect the verdict', async () => {
  const model = await openSpecification({ spec: file('specs/MCConsensus.tla') });
  const skipped = { file: 'run', count: 1, lines: [2], reason: 'not JSON' };
  const good = { ...trace('consensus.ndjson'), leftOut: [skipped] };
  const bad = { ...trace('consensus-two-values.ndjson'), leftOut: [{ ...skipped, damaged: 2 }] };
  expect(reportTrace(good, model, ['run'], { allow: ['skipped-lines'] }).verdict).toBe('conforms');
  const [doubted, damaged] = [reportTrace(good, model, ['run']), reportTrace(bad, model, ['run'])];
  expect([doubted.verdict, doubted.reason]).toEqual([
    'could not tell',
    expect.stringContaining('run: line 2'),
  ]);
  expect([damaged.verdict, damaged.reason]).toEqual([
    'could not tell',
    expect.stringContaining('run:2 was skipped'),
  ]);
});
