// Runs the examples in examples/consensus-libraries. `npm run trials` calls it.
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Command, InvalidArgumentError, Option } from 'commander';
import { libraryMarkers, replaceTable } from '../output/performance-page.js';
import { missingPrograms } from './harness.js';
import { libraryIds, readLibrary } from './manifest.js';
import { problemsOf } from './problems.js';
import { libraryTables } from './tables.js';
import { runTrial, type Trial, type TrialOptions } from './trial.js';

const page = fileURLToPath(
  new URL('../../../../../examples/consensus-libraries/results.md', import.meta.url),
);

/** Automake's exit code for a skipped test. */
const skippedExitCode = 77;

await new Command('libraries')
  .description('Validate runs of other consensus libraries, unmodified and with seeded bugs.')
  .argument(
    '[library...]',
    `directories in examples/consensus-libraries: ${libraryIds().join(', ')} (default: all)`,
  )
  .option('--seeds <n>', 'run at most n seeds of each scenario and bug', positiveInteger)
  .option('--first-seed <n>', 'first seed of the scenarios that must conform (default: 1)', positiveInteger)
  .option('--bugs <name...>', 'seed only these bugs, or "none"')
  .option('--keep <directory>', 'keep the traces in this directory', (path) => resolve(path))
  .option('--reuse', 'validate the runs that --keep already has, instead of repeating them')
  .addOption(
    new Option('--write', 'update the tables in examples/consensus-libraries/results.md').conflicts([
      'seeds',
      'firstSeed',
      'bugs',
    ]),
  )
  .action(async (ids: string[], options: TrialOptions & { write?: true }) => {
    try {
      process.exitCode = await main(ids, options);
    } catch (error) {
      console.error(error instanceof Error ? error.message : error);
      process.exitCode = 1;
    }
  })
  .parseAsync();

async function main(ids: readonly string[], options: TrialOptions & { write?: true }): Promise<number> {
  if (options.write && ids.length > 0) throw new Error('--write runs all libraries; do not name any');
  if (options.reuse && options.keep === undefined) throw new Error('--reuse needs --keep');
  const libraries = (ids.length > 0 ? ids : libraryIds()).map((id) => readLibrary(id));
  const known = new Set(['none', ...libraries.flatMap(({ bugs }) => bugs.map(({ name }) => name))]);
  const unknown = options.bugs?.find((name) => !known.has(name));
  if (unknown !== undefined)
    throw new Error(`unknown bug "${unknown}"; expected one of: ${[...known].join(', ')}`);

  const trials: Trial[] = [];
  for (const library of libraries) {
    const onProgress = (status: string): void => console.error(`${library.id}: ${status}`);
    const missing = missingPrograms(library);
    if (missing.length > 0) onProgress(`skipped: ${missing.join(', ')} is not on PATH`);
    else trials.push(await runTrial(library, { ...options, onProgress }));
  }

  const tables = libraryTables(trials);
  console.log(tables);
  const problems = trials.flatMap((trial) => problemsOf(trial).map((text) => `${trial.library.id}: ${text}`));
  for (const problem of problems) console.error(`FAILED ${problem}`);
  if (problems.length > 0) return 1;
  if (trials.length < libraries.length) return skippedExitCode;
  if (options.write) await replaceTable(page, tables, libraryMarkers);
  return 0;
}

function positiveInteger(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('Expected a positive integer.');
  return Number(text);
}
