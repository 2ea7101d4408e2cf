import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { type AssertDrivenOptions, assertDriven, driven } from '../src/fast-check/index.js';
import {
  assertConforms,
  generateBehaviours,
  openSpecification,
  type ReportOptions,
  readExecutionSync,
  reportTrace,
  validateTrace,
} from '../src/index.js';
import '../src/vitest/index.js';
import { adapter } from './lock/lock-adapter.js';

const read = (path: string): string => readFileSync(new URL(`../${path}`, import.meta.url), 'utf8');
const { exports } = JSON.parse(read('package.json')) as { exports: Record<string, { default?: string }> };
const entryPoints = Object.entries(exports).filter(([name]) => !/internal|package\.json/.test(name));

/** The types of parameters that hold options. The fields of the others are all required, so none can be misspelt unnoticed. */
const optionsType = /(Options|Constraints|Limits|Thresholds|Files|Source)\b(?!\[)/;
const withoutOptionalFields = /^(CertifiedSource|TlcExportSource|Pick<TraceReport)/;

/** Finds the functions and methods of an API report that take options, with the position of that parameter. */
function optionParameters(report: string): readonly (readonly [name: string, position: number])[] {
  // A function with a second name is declared first, and exported on another line.
  const signatures = report.matchAll(/^(?:(?:export )?function | {4}(?=to[A-Z]))(\w+)(?:<.*?>)?\((.*)\): /gm);
  return [...signatures].flatMap(([, name = '', parameters = '']) =>
    parameters
      .replaceAll(/\([^()]*\)/g, '')
      .split(/(?:^|, )\w+\??: /)
      .slice(1)
      .flatMap((type, position) =>
        optionsType.test(type) && !withoutOptionalFields.test(type) ? [[name, position] as const] : [],
      ),
  );
}

const spec = new URL('lock/Lock.tla', import.meta.url);
const model = await openSpecification({ spec });
const ask = [{ action: 'Ask', params: { c: 'alice' } }];

// oxlint-disable-next-line vitest/valid-expect -- the test chooses the matcher
const matchers = (): Record<string, unknown> => expect(ask) as unknown as Record<string, unknown>;

afterEach(() => void vi.restoreAllMocks());

// The API reports are checked against the exports, so a new function with options is tested without being listed here.
describe.each(entryPoints)('entry point %s', async (name, entry) => {
  const module = (await import(`../${entry.default?.replace('./dist/', 'src/')}`)) as Record<string, unknown>;
  // The other entry points have no report. They export parts of the main one, and `modulesModel`.
  const functions = /vitest|fast-check/.test(name)
    ? optionParameters(read(`api/conformance-${name.slice('./'.length)}.api.md`))
    : [...optionParameters(read('api/conformance.api.md')), ['modulesModel', 3] as const].filter(
        ([exported]) => exported in module,
      );

  it('has functions with options', () => expect(functions.length > 0).toBe(name !== './text'));

  it.each(functions)('%s rejects an unknown option', async (functionName, position) => {
    const owner = functionName in module ? module : matchers();
    const call = owner[functionName] as (...args: unknown[]) => unknown;
    const args = [...Array.from({ length: position }, () => model), { misspelt: true }];
    await expect((async () => call.apply(owner, args))()).rejects.toMatchObject({ code: 'unknown-option' });
  });
});

it.each<readonly [string, () => unknown]>([
  ['a threshold', () => expect([ask]).toCover(model, { steps: '0' as never })],
  ['invariants', () => expect(ask).toConformTo(model, { invariants: 'true' as never })],
  ['refusals', () => assertConforms(spec, adapter(), { refusals: 'false' as never })],
  ['numRuns', () => assertDriven(spec, adapter(), { numRuns: '5' as never })],
  ['cover', () => generateBehaviours(model.graph(), { cover: 'transitions' as never })],
  ['libraries', () => openSpecification({ spec, libraries: 'modules' as never })],
])('rejects %s of the wrong kind', async (_, call) => {
  await expect((async () => void (await call()))()).rejects.toMatchObject({ code: 'options' });
});

it.each<readonly [string, () => unknown]>([
  ['a threshold named as in the report', () => expect([ask]).toCover(model, { transitions: 100 } as never)],
  ['a cfg file', () => openSpecification({ spec, cfgFile: 'Missing.cfg' } as never)],
  ['an option of another function', () => assertConforms(spec, adapter(), { maxSchedules: 1 } as never)],
])('rejects %s under an unknown name', async (_, call) => {
  await expect((async () => void (await call()))()).rejects.toMatchObject({ code: 'unknown-option' });
});

it('rejects constants that a TLA+ module would not use', async () => {
  await expect(openSpecification({ spec, constants: {} } as never)).rejects.toMatchObject({
    code: 'unknown-option',
  });
});

describe('one object that the types allow for two functions', () => {
  it('serves reportTrace and validateTrace, which says what it ignores', () => {
    const trace = readExecutionSync(`{"trace":1,"spec":"Lock"}\n${JSON.stringify(ask[0])}\n`, 'trace');
    const options: ReportOptions = { invariants: true, shrink: true, maxFrontier: 100 };
    expect(reportTrace(trace, model, [], options)).toMatchObject({ verdict: 'conforms', warnings: [] });
    expect(validateTrace(trace, model.space, options).warnings).toEqual([
      expect.stringContaining('"invariants"'),
    ]);
  });

  it('serves driven and fc.assert', async () => {
    vi.spyOn(console, 'warn').mockImplementation(() => {});
    const options = { seed: 1, numRuns: 2, maxLength: 3 } satisfies AssertDrivenOptions;
    await fc.assert(driven(model, adapter() as never, options), options);
  });
});
