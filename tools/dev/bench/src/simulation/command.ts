import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { InputError } from '@synod/tla';
import { findTlc } from '@synod/tlc';
import { Command, Option } from 'commander';
import { parseCount } from '../cluster/command.js';
import { withTempDir } from '../measure/temp-dir.js';
import { currentMachine, machineText } from '../output/machine.js';
import { logProgress } from '../output/progress.js';
import { markdownTable } from '../output/tables.js';
import { type Attempt, attempt, costText } from './attempt.js';
import { type Bug, bugs, plantBug } from './bugs.js';

const searches = ['tlc', 'uniform', 'guided', 'exhaustive', 'baseline'] as const;
type Search = (typeof searches)[number];

interface SimulateOptions {
  readonly only?: readonly string[];
  readonly search: readonly Search[];
  readonly baseline?: string;
  readonly seeds: number;
  readonly cap: number;
}

/** Creates the `bench simulate` command. @param root the repository root */
export function simulateCommand(root: string): Command {
  return new Command('simulate')
    .description('Measure the CPU seconds that a simulation needs per bug found, beside TLC (Linux).')
    .argument('<dir>', 'directory with the clones that the README lists')
    .option('--only <text...>', 'time only the bugs whose name contains one of these strings')
    .addOption(
      new Option('--search <name...>', 'the searches to time')
        .choices(searches)
        .default(searches.slice(0, -1)),
    )
    .option('--baseline <clone>', 'the built clone whose --duration the search "baseline" times')
    .option('--seeds <n>', 'runs per bug and search', parseCount, 5)
    .option('--cap <seconds>', 'CPU time after which a run is a miss', parseCount, 10)
    .exitOverride()
    .action((dir: string, options: SimulateOptions) => timeBugs(root, dir, options));
}

async function timeBugs(root: string, dir: string, options: SimulateOptions): Promise<void> {
  const { only = [''], baseline = root, seeds, cap } = options;
  const selected = bugs.filter(({ id }) => only.some((text) => id.includes(text)));
  if (selected.length === 0) throw new InputError('corpus', 'no bug matches --only');
  const results: (Attempt & { readonly bug: Bug; readonly search: Search })[] = [];
  await withTempDir(tmpdir(), async (scratch, signal) => {
    for (const bug of selected) {
      const cwd = join(scratch, bug.id);
      await plantBug(bug, bug.folder === undefined ? join(root, 'specs') : join(dir, bug.folder), cwd);
      for (let seed = 1; seed <= seeds; seed++)
        for (const search of options.search) {
          const command = await commandLine(search, bug, seed, search === 'baseline' ? baseline : root);
          const result = await attempt(command, { cwd, capSeconds: cap, signal });
          const outcome = `${result.cpuSeconds.toFixed(2)} s, ${result.finding ?? 'miss'}`;
          logProgress(`${bug.id}, ${search}, seed ${seed}: ${outcome}`);
          results.push({ ...result, bug, search });
        }
    }
  });
  const cells = (runs: typeof results): readonly string[] =>
    options.search.map((search) => costText(runs.filter((run) => run.search === search)));
  const rows = selected.map((bug) => [bug.id, ...cells(results.filter((run) => run.bug === bug))]);
  const table = markdownTable(['Bug', ...options.search], [...rows, ['All', ...cells(results)]]);
  console.log(`${machineText(currentMachine())}\n\n${table}`);
}

/** Every search has one thread and no deadlock check. Walks have a depth of 100, and no end of their own. */
async function commandLine(search: Search, bug: Bug, seed: number, clone: string): Promise<string[]> {
  const [module, cfg] = [`${bug.module}.tla`, `${bug.cfg ?? bug.module}.cfg`];
  if (search === 'tlc') {
    const { java, jar } = await findTlc();
    const flags = `-simulate -depth 100 -deadlock -workers 1 -seed ${seed} -metadir states${seed} -config ${cfg}`;
    return [java, '-XX:+UseParallelGC', '-cp', jar, 'tlc2.TLC', ...flags.split(' '), module];
  }
  const limit = search === 'uniform' ? '--walks 999999999' : '--duration 86400 --workers 1';
  const mode = search === 'exhaustive' ? '--workers 1' : `--simulate ${limit} --seed ${seed}`;
  const flags = `--cfg ${cfg} ${mode} --no-deadlock --json`;
  const program = resolve(clone, 'tools/trace/dist/bundle/main.js');
  return [process.execPath, program, 'explore', module, ...flags.split(' ')];
}
