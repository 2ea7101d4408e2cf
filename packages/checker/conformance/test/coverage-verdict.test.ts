import { isDoubt } from '@synod/checklist/internal';
import { validateTrace } from '@synod/trace-validation/internal';
import { readExecutionSync } from '@synod/trace-validation/schemas/internal';
import { afterEach, expect, it, vi } from 'vitest';
import { modelOfText } from '../../trace-validation/test/text-model.js';
import '../src/vitest/index.js';
import {
  type CoverageReport,
  type CoverageSuite,
  concludeCoverage,
  coverageSuite,
} from '@synod/model-testing/internal';

const model = await modelOfText(
  String.raw`---- MODULE Counter ----
EXTENDS Integers
VARIABLE n
Init == n = 0
Up == n' = n + 1
Next == Up
Bound == n < 3
Natural == n >= 0
Grows == [][n' > n]_n
====`,
  'INIT Init NEXT Next CONSTRAINT Bound INVARIANT Natural PROPERTY Grows',
);
const up = { action: 'Up' };
const trace = readExecutionSync('{"trace":1,"spec":"Counter"}\n{"action":"Up"}\n', 'up.ndjson');

const newSuite = (): CoverageSuite =>
  coverageSuite({ graph: model.graph(), spec: model.spec, against: model.name });

function measured(): CoverageReport {
  const suite = newSuite();
  suite.add(['up.ndjson'], { type: 'judged', validation: validateTrace(trace, model.space) });
  return suite.report();
}

function merged(...reports: readonly object[]): CoverageReport {
  const suite = newSuite();
  for (const report of reports) suite.merge(JSON.parse(JSON.stringify(report)));
  return suite.report();
}

afterEach(() => void vi.restoreAllMocks());

it('a report lists the checks of the model, and a merged one keeps them', () => {
  const names = ['the steps beyond CONSTRAINT Bound'];
  expect(measured().unchecked).toMatchObject(names.map((name) => ({ name, status: 'waived' })));
  expect(merged(measured(), measured()).unchecked).toEqual(measured().unchecked);
});

it('a check that one run left undecided makes the merged run inconclusive', () => {
  const undecided = { kind: 'assumption', name: 'Sane', status: 'undecided', reason: 'division by zero' };
  const report = merged(measured(), { ...measured(), unchecked: [undecided] });
  expect(concludeCoverage(model.space, report, { steps: 1 }).conclusion.verdict).toBe('inconclusive');
});

it('a report without the list still merges, and does not claim that everything was checked', () => {
  const report = merged({ ...measured(), unchecked: undefined });
  expect(report.unchecked).toMatchObject([{ name: 'the invariants and properties', status: 'waived' }]);
  expect(concludeCoverage(model.space, report, { steps: 50 }).conclusion.verdict).toBe('passed');
});

it.each([
  ['not-strict', 'skipped-lines', 'inconclusive'],
  ['dropped-value', 'skipped-lines', 'inconclusive'],
  ['dropped-parameter', 'dropped-parameter', 'inconclusive'],
  ['unused-override', 'unused-override', 'inconclusive'],
  ['outside-range', undefined, 'passed'],
  ['constraint', undefined, 'passed'],
  ['not-applied', undefined, 'passed'],
] as const)('what an earlier release waived as %s is now %s, and %s', (waiver, name, verdict) => {
  const report = merged({
    ...measured(),
    unchecked: [{ kind: 'cfg', name: 'x', status: 'waived', waiver, reason: '' }],
  });
  expect(report.unchecked?.map((check) => check.waiver)).toEqual([name]);
  expect(concludeCoverage(model.space, report, {}).conclusion.verdict).toBe(verdict);
  const allow = isDoubt(name) ? [name] : [];
  expect(concludeCoverage(model.space, report, { allow }).conclusion.verdict).toBe('passed');
});

it('a corrupt list is rejected', () => {
  const unchecked = [{ kind: 'trace', name: 'a', status: 'fine', reason: '' }];
  expect(() => merged({ ...measured(), unchecked })).toThrow('unchecked[0].status');
});

it('no traces are inconclusive', () => {
  expect(concludeCoverage(model.space, merged(), {}).conclusion.verdict).toBe('inconclusive');
});

it('toCover names what it did not check', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  expect([[up, up]]).toCover({ ...model, name: 'named' }, { steps: 100 });
  expect(warn.mock.calls.join()).toMatch(/CONSTRAINT Bound/);
});

it.each([
  ['crosses a constraint', [up, up, up], 'CONSTRAINT Bound'],
  ['has no events', { ...trace, events: [] }, /inconclusive|no events/],
])('toCover throws, even under .not, if a trace %s', (_, input, message) => {
  expect(() => expect([input]).toCover(model, { steps: 0 })).toThrow(message);
  expect(() => expect([input]).not.toCover(model, { steps: 100 })).toThrow(message);
});
