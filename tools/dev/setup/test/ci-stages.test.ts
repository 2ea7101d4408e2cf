import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { affectsStage, affectsTest } from '../ci/affected.js';
import { exclusions } from '../ci/exclusions.js';
import { areaOf, areas, areasOfMode, isLongTest } from '../vitest/areas.js';
import { isFileNamed, skipsWithout } from '../vitest/expected-skips.js';
import { repositoryFiles } from './repository-files.js';
import { root } from './run.js';

const read = (file: string): string => readFileSync(join(root, file), 'utf8');
const declarations = read('.ci/run').matchAll(/^(?:background_)?stage (\S+) '([^']*)'/gm);
const prerequisites = new Map(
  Array.from(declarations, ([, stage = '', names = '']) => [stage, names.split(' ')]),
);
const stages = [...prerequisites.keys()];
const testFiles = repositoryFiles(/^(?:packages|tools)\/.*\.test\.ts$/);
const affects = new Map(stages.map((stage) => [stage, affectsStage(root, testFiles, stage)]));
const selectedBy = (path: string): readonly string[] => stages.filter((stage) => affects.get(stage)?.(path));
const stageOf = (test: string): string => (isLongTest(test) ? `long:${areaOf(test)}` : 'tests');

it('the long stages are the areas, so every long test is in exactly one', () => {
  const long = stages.filter((stage) => stage.startsWith('long:'));
  expect(long.toSorted()).toEqual(areas.map((area) => `long:${area}`).toSorted());
  expect(new Set(testFiles.filter(isLongTest).map(stageOf))).toEqual(new Set(long));
  expect(stageOf('packages/new/test/new.long.test.ts')).toBe('long:other');
});

it.each(['long:', 'long:checker,tracse'])('the mode %s is an error', (mode) => {
  expect(() => areasOfMode(mode)).toThrow('unknown area');
});

it('a stage has the prerequisites of its tests', () => {
  for (const [prerequisite, names] of Object.entries(skipsWithout)) {
    const files = testFiles.filter((file) => names.some((name) => isFileNamed(file, name)));
    for (const file of files) expect(prerequisites.get(stageOf(file)), file).toContain(prerequisite);
  }
});

it('lint, the site, the quick tests and the comparison with TLC always run', () => {
  expect(stages.filter((stage) => !(stage in exclusions))).toEqual(['lint', 'site', 'tests', 'conform']);
});

it.each([
  'specs/Paxos.tla',
  'traces/tlc/MCConsensus/manifest.json',
  'vitest.config.ts',
  'pnpm-lock.yaml',
  '.ci/run',
  'tools/dev/setup/ci/exclusions.ts',
  'packages/checker/compiler/src/index.ts',
  'packages/shared/testing/src/index.ts',
  'packages/paxos/src/actions.test.ts',
  'packages/new/src/index.ts',
  'unknown',
])('%s selects every stage', (path) => {
  expect(selectedBy(path)).toEqual(stages);
});

it.each([
  ['packages/cluster/services/src/etcd/kv.ts', 'long:cluster long:docs cluster mutants', 'proofs'],
  ['packages/checker/prover/src/prove.ts', 'long:prover long:study long:other proofs', 'cluster'],
  ['packages/monitors/src/store/run.ts', 'long:traces long:cluster cluster simulation', 'proofs'],
  ['examples/two-phase-commit/TwoPhase.tla', 'long:docs long:traces long:packaging', 'simulation'],
  ['docs/learn/README.md', 'long:study long:docs', 'mutants'],
  ['docs/store/deployment.md', 'long:docs long:cluster', 'long:checker'],
])('%s selects %s', (path, expected, unaffected) => {
  expect(selectedBy(path)).toEqual(expect.arrayContaining(expected.split(' ')));
  expect(selectedBy(path)).not.toContain(unaffected);
});

it.each(['knip.jsonc', 'packages/paxos/api/paxos.api.md'])(
  '%s selects only the stages that always run',
  (path) => {
    expect(selectedBy(path).filter((stage) => stage in exclusions)).toEqual([]);
  },
);

it.each([
  [
    'packages/schedules/src/events.ts',
    'lock-schedules docs/async-code verdict-table test/install compatibility-api',
    'test/recovery-point',
  ],
  [
    'packages/checker/prover/src/module.ts',
    'docs/pages checker/prove verdict-table test/install',
    'install-methods',
  ],
  ['packages/course/exercises/consensus.ts', 'page/test/learn mutants/test/course', 'paxos/check'],
  ['docs/start/install.md', 'docs/pages install-methods', 'test/workspace'],
])('%s selects the long tests %s', (path, expected, unaffected) => {
  const isSelected = (name: string) =>
    affectsTest(root, testFiles.find((file) => isFileNamed(file, `${name}.long`)) as string)(path);
  expect([...expected.split(' '), unaffected].filter(isSelected)).toEqual(expected.split(' '));
});

it('every seeded bug selects the test that detects it', () => {
  const faults = JSON.parse(read('tools/dev/setup/faults.json')) as readonly { file: string; test: string }[];
  expect(faults.filter(({ file, test }) => isLongTest(test) && !affectsTest(root, test)(file))).toEqual([]);
});

it('a long test is selected by itself, and by the source of its package', () => {
  for (const test of testFiles.filter(isLongTest)) {
    const paths = [test, test.replace(/\/(?:src|test)\/.*/, '/src/new-module.ts')];
    expect(paths.filter(affectsTest(root, test))).toEqual(paths);
  }
});

it.each([
  ["import '@synod/services';", 'packages/cluster/log/src/member/host.ts'],
  ["synod(['prove']);", 'packages/checker/prover/src/prove.ts'],
  ["read('docs/reference/glossary.md');", 'docs/reference/glossary.md'],
  ["import '../../../course/test/answers.js';", 'packages/course/test/answers.ts'],
])('a helper with %s overrides the exclusion of %s', (code, path) => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-stages-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const test = 'packages/checker/tla/test/new.long.test.ts';
  mkdirSync(join(dir, dirname(test)), { recursive: true });
  writeFileSync(join(dir, test), "import './helper.js';");
  expect(affectsStage(dir, [test], 'long:checker')(path)).toBe(false);
  writeFileSync(join(dir, dirname(test), 'helper.ts'), code);
  expect(affectsStage(dir, [test], 'long:checker')(path)).toBe(true);
});
