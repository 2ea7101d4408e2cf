/**
 * Fuzzes the graph and trace readers with mutated files. `npm run fuzz` runs it after the fuzzer of
 * `packages/checker/tla`.
 *
 *   npx tsx packages/checker/trace-validation/fuzz/fuzz.ts --runs 100000 [--seed 1]
 *
 * Exit codes: 0 if every input was accepted or cleanly rejected; 1 if an input caused a failure (its seed and run number
 * are printed); 2 for a usage error.
 */
import { parseArgs } from 'node:util';
import { type FuzzCounts, fuzzFiles, fuzzTraces } from '../../state-space/test/graph-fuzz.js';
import { fuzzExecutions } from '../test/trace-fuzz.js';

const { values } = parseArgs({
  options: { runs: { type: 'string', default: '100000' }, seed: { type: 'string', default: '1' } },
});
const [runs, seed] = [Number(values.runs), Number(values.seed)];

function report(name: string, { read, rejected }: FuzzCounts): void {
  console.log(
    `${name}: ${read + rejected} inputs, seed ${seed}: ${read} accepted, ${rejected} rejected, no failures`,
  );
}

if (![runs, seed].every((number) => Number.isSafeInteger(number) && number >= 0)) {
  console.error('--runs and --seed must be non-negative integers.');
  process.exitCode = 2;
} else {
  try {
    // Each fuzzer does only a fraction of `--runs`. A graph file, for example, is read, written and read again, so it
    // takes ten times as long as other inputs.
    report('graph files', await fuzzFiles(Math.ceil(runs / 10), seed));
    report('TLC error traces', fuzzTraces(Math.ceil(runs / 10), seed));
    report('execution traces', await fuzzExecutions(Math.ceil(runs / 5), seed));
  } catch (error) {
    console.error(error instanceof Error ? error.message : String(error));
    process.exitCode = 1;
  }
}
