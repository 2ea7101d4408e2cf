import { cpSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { concludeTraces } from '@synod/validate/internal';
import { afterAll, describe, expect, it } from 'vitest';
import { annotations, junitCases } from '../../../src/checker/validate/ci-reports.js';
import { reportsJson } from '../../../src/checker/validate/print-reports.js';
import { junitXml } from '../../../src/terminal/junit-xml.js';
import { reportsSchema } from './report-schema.js';

const root = realpathSync(mkdtempSync(join(tmpdir(), 'synod-violation-')));
afterAll(() => rmSync(root, { recursive: true }));

const source = join(import.meta.dirname, '../../cases/invariant-without-reason');
for (const directory of ['specs', 'node_modules/synod'])
  cpSync(source, join(root, directory), { recursive: true });

function validate(
  actions: readonly string[],
  options: { readonly invariants?: boolean } = {},
  directory = 'specs',
): ReturnType<typeof concludeTraces> {
  const lines = [{ trace: 1, spec: 'Stock' }, ...actions.map((action) => ({ action, params: ['nut'] }))];
  const trace = join(root, 'run.ndjson');
  writeFileSync(trace, lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
  return concludeTraces([trace], { spec: join(root, directory, 'Stock.tla'), ...options });
}

const placesOf = (lines: readonly string[]): readonly string[] =>
  lines.map((line) => line.split(',title=')[0] ?? '');
const overbooking = ['Reserve', 'Reserve'];

describe.each([
  ['a violated invariant', overbooking, {}, 'error', 15, 'reserved[nut] = 2'],
  ['a rejected step', ['Reserve', 'Ship', 'Reserve'], {}, 'error', 7, 'shelf[nut] = 0'],
])('%s', (_, actions, options, level, line, read) => {
  it('is explained in JSON and JUnit', async () => {
    const result = await validate(actions, options);
    expect(() => reportsSchema.parse(JSON.parse(reportsJson(result)))).not.toThrow();
    expect(junitXml('validate', junitCases(result.executions))).toContain(
      `Stock.tla:${line}\n      i: nut\n  reads: ${read}`,
    );
  });

  it('is annotated in each trace, and once in the specification', async () => {
    const { executions } = await validate(actions, options);
    const lines = annotations([...executions, ...executions], root);
    const inTrace = `::${level} file=run.ndjson,line=${actions.length + 1}`;
    expect(placesOf(lines)).toEqual([inTrace, `::${level} file=specs/Stock.tla,line=${line}`, inTrace]);
    for (const annotation of lines) expect(annotation).toContain(read);
  });
});

it.each([
  ['is installed', 'node_modules/synod', root],
  ['is outside the repository', 'specs', join(root, 'node_modules')],
])('does not annotate a specification that %s', async (_, directory, repository) => {
  const { executions } = await validate(overbooking, undefined, directory);
  expect(annotations(executions, repository)).toHaveLength(1);
});
