import type { Reporter, TestModule } from 'vitest/node';
import { isExpectedSkip } from './expected-skips.js';

const slowestCount = 10;

/**
 * Ends a run with the slowest files and the line `N passed, N failed`.
 *
 * `.ci/run` sets `SYNOD_CI_MISSING` to the prerequisites that it was allowed to run without, usually none. If the
 * variable is set, an unexpected skip fails the run.
 */
export default class SummaryReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly unknown[]): void {
    const count = (state: 'passed' | 'failed' | 'skipped'): number =>
      modules.flatMap((module) => [...module.children.allTests(state)]).length;
    const unexpected = unexpectedSkips(modules, process.env['SYNOD_CI_MISSING']?.split(','));
    if (unexpected.length > 0) process.exitCode = 1;
    const errors = [...unhandledErrors, ...modules.flatMap((module) => module.errors())];
    const failed = count('failed') + errors.length + unexpected.length;
    const skipped = count('skipped') - unexpected.length;
    const lines = [
      ...section('Slowest files:', slowestFiles(modules)),
      ...section('Unexpected skips (see tools/dev/setup/vitest/expected-skips.ts):', unexpected),
      `${count('passed')} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`,
    ];
    // Print on exit, so that this follows the summaries of the other reporters.
    process.on('exit', () => process.stdout.write(`${lines.join('\n')}\n`));
  }
}

const section = (heading: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [] : [heading, ...lines.map((line) => `  ${line}`), ''];

/** A file's time includes its imports, except those that an earlier file in the same process has loaded. */
function slowestFiles(modules: readonly TestModule[]): readonly string[] {
  if (modules.length < 2) return [];
  return modules
    .map((module) => {
      const { collectDuration, duration } = module.diagnostic();
      return { file: module.relativeModuleId, seconds: (collectDuration + duration) / 1000 };
    })
    .sort((a, b) => b.seconds - a.seconds)
    .slice(0, slowestCount)
    .map(({ file, seconds }) => `${seconds.toFixed(1).padStart(5)} s  ${file}`);
}

function unexpectedSkips(
  modules: readonly TestModule[],
  missing: readonly string[] | undefined,
): readonly string[] {
  if (missing === undefined) return [];
  // A failed hook skips tests too, but it is already reported.
  return modules
    .filter((module) => module.ok())
    .flatMap(({ children, relativeModuleId: file }) =>
      [...children.allTests('skipped')]
        .filter(({ fullName }) => !isExpectedSkip(file, fullName, missing))
        .map(({ fullName }) => `${file} > ${fullName}`),
    );
}
