// Counts the schedules that two searches need for each bug of examples/async-paxos. `npm run trials` calls it.
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { thousands } from '@synod/tla/internal';
import { Command, InvalidArgumentError, Option } from 'commander';
import { bugNames } from './paxos-example.js';
import type { Cell } from './paxos-worker.js';

const columns = ['current', 'fast-check'];

function positive(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('expected a positive integer.');
  return Number(text);
}

const options = new Command()
  .addOption(new Option('--column <names...>', 'the searches').choices(columns).default(columns))
  .addOption(
    new Option('--bug <names...>', '"none" is the correct code')
      .choices([...bugNames, 'none'])
      .default(bugNames, 'all eight'),
  )
  .option('--seeds <count>', 'the number of seeds', positive, 10)
  .option('--first-seed <seed>', 'the first of them', positive, 1)
  .option('--max-schedules <count>', 'the limit for each seed', positive, 20_000)
  .parse()
  .opts<{
    column: Cell['column'][];
    bug: string[];
    seeds: number;
    firstSeed: number;
    maxSchedules: number;
  }>();

function runScript(path: string, argument: string): string {
  const file = fileURLToPath(new URL(path, import.meta.url));
  return execFileSync(process.execPath, [file, argument], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  }).trim();
}

const { maxSchedules } = options;
const seeds = Array.from({ length: options.seeds }, (_, index) => options.firstSeed + index);

/** A miss counts as more than the limit, so that a search does not look faster for missing. */
function summary(found: readonly number[]): string {
  const sorted = found.toSorted((a, b) => a - b);
  const at = (index: number): number => sorted[index] ?? Infinity;
  const last = seeds.length - 1;
  const median = Math.ceil((at(Math.floor(last / 2)) + at(Math.ceil(last / 2))) / 2);
  const texts = [median, at(last)].map((count) => (count === Infinity ? 'missed' : thousands(count)));
  return [`${found.length}/${seeds.length}`, ...texts].join('; ');
}

console.log(
  `Seeds that found the bug within ${thousands(maxSchedules)} schedules; median; maximum. Seeds ${seeds[0]} to ${seeds.at(-1)}.\n`,
);
console.log(`| Bug | ${options.column.join(' | ')} |\n|---|${'---|'.repeat(options.column.length)}`);
for (const bug of options.bug) {
  const cells = options.column.map((column) => {
    // Each search replaces the global timers, so it gets its own process.
    const cell: Cell = { column, bug, seeds, maxSchedules };
    const found = JSON.parse(runScript('paxos-worker.js', JSON.stringify(cell))) as number[];
    const isWrong =
      bug === 'none' ? found.length > 0 : column === 'current' && found.length < 0.9 * seeds.length;
    if (isWrong) process.exitCode = 1;
    return summary(found);
  });
  console.log(`| ${bug} | ${cells.join(' | ')} |`);
}
