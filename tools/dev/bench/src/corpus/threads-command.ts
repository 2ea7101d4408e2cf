import { join, resolve } from 'node:path';
import { Command } from 'commander';
import { run } from '../measure/process.js';
import { currentMachine, machineText } from '../output/machine.js';
import { groupMarkers, replaceTable } from '../output/performance-page.js';
import { logProgress } from '../output/progress.js';
import { markdownTable } from '../output/tables.js';
import type { SearchProfile } from './serial-share.js';

interface ThreadsOptions {
  readonly limit: number;
  readonly baseline?: string;
  readonly write?: boolean;
}

/** Creates the `bench threads` command. @param root the repository root */
export function threadsCommand(root: string): Command {
  return new Command('threads')
    .description('Measure the total and the serial CPU time of a search with 1, 2, 4 and 8 workers.')
    .argument('<module>')
    .argument('<cfg>')
    .option('--limit <states>', 'stop after this many states', Number, 2_000_000)
    .option('--baseline <dir>', 'a built clone of another release to compare with')
    .option('--write', 'update the table in tools/dev/bench/results.md')
    .exitOverride()
    .action(async (module: string, cfg: string, options: ThreadsOptions) => {
      const section = `${machineText(currentMachine())}\n\n${await measureThreads(root, [module, cfg], options)}`;
      console.log(section);
      if (options.write === true)
        await replaceTable(join(root, 'tools/dev/bench/results.md'), section, groupMarkers('threads'));
    });
}

async function measureThreads(
  root: string,
  model: readonly string[],
  { limit, baseline }: ThreadsOptions,
): Promise<string> {
  const program = join(root, 'tools/dev/bench/dist/programs/profile-search.js');
  const counts = new Set<number>();
  const rows: string[][] = [];
  for (const workers of ['1', '2', '4', '8']) {
    const row = [workers];
    for (const clone of baseline === undefined ? [root] : [root, resolve(baseline)]) {
      const args = [program, clone, ...model, workers, String(limit)];
      const { code, stdout, stderr } = await run(
        { command: process.execPath, arguments: args, cwd: '.' },
        {},
      );
      if (code !== 0) throw new Error(`the search failed: ${stderr}`);
      const { generated, totalSeconds, serialSeconds } = JSON.parse(stdout) as SearchProfile;
      if (counts.add(generated).size > 1)
        throw new Error(`the state counts differ: ${[...counts].join(', ')}`);
      row.push(totalSeconds.toFixed(1), serialSeconds.toFixed(1));
    }
    logProgress(row.join('  '));
    rows.push(row);
  }
  const compared = baseline === undefined ? [] : ['Baseline total (s)', 'Baseline serial (s)'];
  return markdownTable(['Workers', 'Total CPU (s)', 'Serial CPU (s)', ...compared], rows);
}
