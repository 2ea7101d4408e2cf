import type { Reporter, TestCase, TestModule } from 'vitest/node';

/** Ends a run with the slowest files, the failed tests and the totals, because CI may show only the end of the output. */
export default class SummaryReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly unknown[]): void {
    const tests = (state: 'passed' | 'failed' | 'skipped'): TestCase[] =>
      modules.flatMap((module) => [...module.children.allTests(state)]);
    const unexpected = tests('skipped').filter((test) => !maySkip(test));
    if (unexpected.length > 0) process.exitCode = 1;
    const errors = [...unhandledErrors, ...modules.flatMap((module) => module.errors())];
    const failed = tests('failed').length + errors.length + unexpected.length;
    const skipped = tests('skipped').length - unexpected.length;
    const slowest = modules.toSorted((a, b) => secondsOf(b) - secondsOf(a)).slice(0, 20);
    const lines = [
      ...section('Slowest files, by CPU time:', slowest.map(timeOf)),
      ...section('Unexpected skips (see tools/dev/setup/README.md#skipped-tests):', unexpected.map(nameOf)),
      ...section('Failed:', tests('failed').map(failureOf)),
      `${tests('passed').length} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`,
    ];
    // Print on exit, so that this follows the summaries of the other reporters.
    process.on('exit', () => process.stdout.write(`${lines.join('\n')}\n`));
  }
}

const section = (heading: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [] : [heading, ...lines.map((line) => `  ${line}`), ''];

/** A file's time includes its imports, except those that an earlier file in the same process has loaded. */
const secondsOf = (file: TestModule): number => file.meta().cpuSeconds ?? 0;
const timeOf = (file: TestModule): string =>
  `${secondsOf(file).toFixed(1).padStart(5)} s  ${file.relativeModuleId}`;
const nameOf = (test: TestCase): string => `${test.module.relativeModuleId} > ${test.fullName}`;
const failureOf = (test: TestCase): string =>
  `${nameOf(test)}: ${test.result().errors?.[0]?.message.split('\n', 1)[0]?.slice(0, 300)}`;

/** `.ci/run` sets `SYNOD_CI_MISSING` to the prerequisites that it was allowed to run without, usually none. */
function maySkip(test: TestCase): boolean {
  const missing = process.env['SYNOD_CI_MISSING']?.split(',');
  // A failed hook skips tests too, but it is already reported.
  if (missing === undefined || !test.module.ok()) return true;
  return test.tags.some((tag) => tag === 'optional' || missing.includes(tag));
}
