// @module-tag tlc
import { join } from 'node:path';
import {
  graphSpace,
  modelSpace,
  openEngine,
  specSpace,
  type Trace,
  validateWithTlc,
} from '@synod/conformance/internal';
import type { TransitionSystem } from '@synod/spec';
import { InputError } from '@synod/tla';
import { findTlc, type Tlc } from '@synod/tlc';
import { tlcRunner } from '@synod/tlc/internal';
import { beforeAll, describe, expect, it } from 'vitest';
import { bruteForce } from '../../../../../packages/checker/trace-validation/test/oracle/brute-force.js';
import { type Case, cases, caseText } from './cases.js';
import { type EngineResult, oracleResult, parseTrace, searchResult, tlcResult } from './results.js';
import { openSubject, type Subject } from './subjects.js';

// Differential test on mutated traces. All engines must agree on the verdict, the number of matched events, the first
// unmatched event, and every maximal cut (a conforming prefix that cannot be extended) with its possible states.
// `SYNOD_AGREE=1000` sets the number of traces and gives all of them to every engine; by default, the slow engines get
// only the smaller ones.
const countOverride = process.env['SYNOD_AGREE'];
const count = Number(countOverride ?? 200);
const slowEngineCases = 50;
const timeoutMs = 30 * 60_000;
const seed = Number(process.env['SYNOD_AGREE_SEED'] ?? 4);

// TLC is skipped if no jar is available locally. Nothing is downloaded.
const tlc = await findTlc({ offline: true }).catch((error: unknown) => {
  if (!(error instanceof InputError) || (error.code !== 'no-tlc' && error.code !== 'no-java')) throw error;
  console.warn('TLC is unavailable (no Java, or no jar): the other engines are compared without it.');
  return undefined;
});

/** A case with its parsed trace and the oracle's result. */
interface OracleCase {
  readonly example: Case;
  readonly trace: Trace;
  readonly expected: EngineResult;
  /** The number of (cut, state) pairs that the oracle visited, as a measure of the size of the case. */
  readonly pairs: number;
}

/** Returns up to `max` small cases, or all cases if `SYNOD_AGREE` is set. */
function smallCases(oracleCases: readonly OracleCase[], max: number): readonly OracleCase[] {
  return countOverride === undefined
    ? oracleCases.filter(({ pairs }) => pairs <= 1000).slice(0, max)
    : oracleCases;
}

describe.each([
  { model: 'MCPaxosTiny', share: 0.75, hidden: 2, inTypeScript: true },
  // With both of MCVoting's actions hidden, every state would be possible at every point.
  { model: 'MCVoting', share: 0.1, hidden: 1, inTypeScript: true },
  { model: 'MCConsensus', share: 0.07, hidden: 1, inTypeScript: true },
  { model: 'Jobs', share: 0.08, hidden: 2, inTypeScript: false },
])('mutated traces of $model', { timeout: timeoutMs }, ({ model, share, hidden, inTypeScript }) => {
  let spec: Subject;
  let oracleCases: readonly OracleCase[];

  beforeAll(async () => {
    spec = await openSubject(model);
    const examples = cases(spec.sampled, Math.round(count * share), seed, hidden);
    oracleCases = await Promise.all(
      examples.map(async (example) => {
        const answer = bruteForce(example.files, spec.sampled);
        const trace = await parseTrace(example.files, `run ${example.run}`);
        return { example, trace, expected: oracleResult(answer), pairs: answer.visited };
      }),
    );
  }, timeoutMs);

  it('vary in order, verdict, point of divergence and number of maximal cuts', () => {
    const bad = oracleCases.filter(({ expected }) => !expected.conforms);
    if (countOverride !== undefined) console.log(formatStatistics(model, oracleCases));
    expect(bad.length / oracleCases.length).toBeGreaterThan(0.25);
    expect(bad.length / oracleCases.length).toBeLessThan(0.85);
    expect(new Set(oracleCases.map(({ trace }) => trace.header.order)).size).toBe(3);
    expect(new Set(bad.map(({ expected }) => expected.matched)).size).toBeGreaterThan(3);
    expect(bad.some(({ expected }) => expected.maximal.length > 1)).toBe(true);
    expect(oracleCases.some(({ example }) => example.files.length > 1)).toBe(true);
  });

  it('get the brute-force result from the graph engine', () => {
    const { formals, operators } = spec.sampled;
    const space = graphSpace(spec.graph, { parameters: true, formals, operators });
    expectAgreement(oracleCases, ({ trace }) => searchResult(trace, space, spec.graph));
  });

  it('get the same result with partial-order reduction', () => {
    const { formals, operators } = spec.sampled;
    const space = graphSpace(spec.graph, { parameters: true, formals, operators });
    const partial = oracleCases.filter(({ trace }) => trace.header.order !== 'total');
    const sample = smallCases(partial, Math.ceil((slowEngineCases / 2) * share));
    expectAgreement(sample, ({ trace }) => searchResult(trace, space, spec.graph, { patience: 0 }));
  });

  it.each(inTypeScript ? [model] : [])('get the brute-force result from %s in TypeScript', () => {
    const space = modelSpace(spec.system as TransitionSystem);
    const sample = smallCases(oracleCases, oracleCases.length);
    expectAgreement(sample, ({ trace }) => searchResult(trace, space, spec.graph));
  });

  it('get the brute-force result from the compiled specification', async () => {
    const { dir, module } = spec;
    const space = specSpace(await openEngine({ spec: join(dir, `${module}.tla`), asked: true }));
    expectAgreement(oracleCases, ({ trace }) => searchResult(trace, space, spec.graph));
  });

  it.skipIf(tlc === undefined)('get the brute-force result from TLC', async () => {
    const sample = smallCases(oracleCases, Math.ceil(slowEngineCases * share));
    const { dir, module } = spec;
    const outcomes = await validateWithTlc({
      tlc: tlcRunner(tlc as Tlc),
      dir,
      module,
      cfg: join(dir, `${module}.cfg`),
      traces: sample.map(({ trace }) => trace),
    });
    const actual = new Map(sample.map((oracleCase, index) => [oracleCase, outcomes[index]] as const));
    expectAgreement(sample, (oracleCase) => {
      const outcome = actual.get(oracleCase);
      if (outcome === undefined) throw new Error('TLC returned no outcome for this trace');
      return tlcResult(oracleCase.trace, outcome, spec.graph);
    });
  });
});

/** On disagreement, prints the first failing case in full. */
function expectAgreement(
  oracleCases: readonly OracleCase[],
  engine: (oracleCase: OracleCase) => EngineResult,
): void {
  expect(oracleCases.length).toBeGreaterThan(0);
  const disagreements = oracleCases.flatMap((oracleCase) => {
    const actual = tryEngine(oracleCase, engine);
    const isSame = JSON.stringify(comparable(actual)) === JSON.stringify(comparable(oracleCase.expected));
    return isSame ? [] : [{ actual, ...oracleCase }];
  });
  const [first] = disagreements;
  if (first === undefined) return;
  const runs = disagreements.map(({ example }) => example.run).join(', ');
  const message = `${disagreements.length} of ${oracleCases.length} traces: runs ${runs}\n${caseText(first.example)}`;
  expect(first.actual, message).toEqual(first.expected);
}

/** Returns an engine's result, or its error message. */
function tryEngine(
  oracleCase: OracleCase,
  engine: (oracleCase: OracleCase) => EngineResult,
): EngineResult | string {
  try {
    return engine(oracleCase);
  } catch (error) {
    return String(error);
  }
}

function comparable(actual: EngineResult | string): readonly unknown[] {
  if (typeof actual === 'string') return [actual];
  const { conforms, matched, first, maximal, states } = actual;
  return [conforms, matched, first, maximal, states];
}

/** Formats statistics about a model's traces. */
function formatStatistics(model: string, oracleCases: readonly OracleCase[]): string {
  const rows = ['total', 'clock', 'interval'].map((order) => {
    const withOrder = oracleCases.filter(({ trace }) => trace.header.order === order);
    const bad = withOrder.filter(({ expected }) => !expected.conforms);
    const withSeveralCuts = bad.filter(({ expected }) => expected.maximal.length > 1);
    const deciles = Array.from({ length: 10 }, (_, decile) =>
      bad.filter(
        ({ trace, expected }) => Math.floor((10 * expected.matched) / trace.events.length) === decile,
      ),
    );
    return `${order}: ${withOrder.length} traces, ${bad.length} diverge, ${withSeveralCuts.length} at several cuts; by decile of events matched: ${deciles.map(({ length }) => length).join(' ')}`;
  });
  return [model, ...rows].join('\n  ');
}
