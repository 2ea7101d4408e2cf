import { tmpdir } from 'node:os';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { thousands } from '@synod/tla/internal';
import { findTlc } from '@synod/tlc';
import { Command } from 'commander';
import { run } from '../measure/process.js';
import { withTempDir } from '../measure/temp-dir.js';
import { currentMachine, machineText } from '../output/machine.js';
import { groupMarkers, replaceTable } from '../output/performance-page.js';
import { logProgress } from '../output/progress.js';
import { type Cells, markdownTable } from '../output/tables.js';
import { type CheckerContext, runSynodOn, runTlcOn } from './checkers.js';
import { criticalPathMs, type MeteredSearch } from './critical-path.js';
import type { CorpusModel } from './models.js';

interface ThreadsOptions {
  readonly limit: number;
  readonly write?: boolean;
}

const estimatedThreads = [4, 8, 16];
const tlcSeconds = 60;

const headings: Cells = [
  'Model',
  'Engine',
  'States',
  'One thread (s)',
  'Two threads (s)',
  'Gain',
  'Speedup over TLC',
  ...estimatedThreads.map((count) => `Gain with ${count}, estimated`),
];

/** Creates the `bench threads` command. @param root the repository root */
export function threadsCommand(root: string): Command {
  return new Command('threads')
    .description('Time a search with 1 and 2 threads beside TLC, and estimate it for 4, 8 and 16.')
    .argument('<models...>', 'each is MODULE or MODULE,CFG, and must have no deadlock')
    .option('--limit <states>', 'stop after this many states', Number, 4_000_000)
    .option('--write', 'update the table in tools/dev/bench/results.md')
    .exitOverride()
    .action(async (models: readonly string[], { limit, write }: ThreadsOptions) => {
      const tlc = await findTlc({ log: logProgress });
      const rows: Cells[] = [];
      await withTempDir(tmpdir(), async (scratch, signal) => {
        for (const model of models)
          rows.push(await measure(modelOf(model), { root, scratch, tlc, signal }, limit));
      });
      const section = `${machineText(currentMachine())}\n\n${markdownTable(headings, rows)}`;
      console.log(section);
      if (write === true)
        await replaceTable(join(root, 'tools/dev/bench/results.md'), section, groupMarkers('threads'));
    });
}

function modelOf(argument: string): CorpusModel {
  const [module = '', cfg = module.replace(/\.tla$/, '.cfg')] = argument
    .split(',')
    .map((path) => resolve(path));
  const dir = dirname(module);
  const name = relative(process.cwd(), cfg).replace(/\.cfg$/, '');
  return { name, dir, module: basename(module), cfg, composesActions: false, workers: 'auto' };
}

async function measure(model: CorpusModel, context: CheckerContext, limit: number): Promise<Cells> {
  const tlc = await runTlcOn(model, context, `-Dtlc2.TLC.stopAfter=${tlcSeconds}`);
  const one = await runSynodOn(model, context, '--limit', String(limit), '--workers', '1');
  const two = await runSynodOn(model, context, '--limit', String(limit));
  const states = two.isPartial === true ? limit : two.distinct;
  if (states === undefined || tlc.distinct === undefined)
    throw new Error(`${model.name}: ${two.reason ?? two.verdict}; TLC: ${tlc.reason ?? tlc.verdict}`);
  const meter = async (threads: number, deltas: string): Promise<MeteredSearch> => {
    const program = join(context.root, 'tools/dev/bench/dist/programs/meter-search.js');
    const args = [program, model.module, model.cfg, String(threads), String(limit)];
    const { code, stdout, stderr } = await run(
      { command: process.execPath, arguments: args, cwd: model.dir, env: { SYNOD_TEST_DELTAS: deltas } },
      context,
    );
    if (code !== 0) throw new Error(`the search failed: ${stderr}`);
    return JSON.parse(stdout) as MeteredSearch;
  };
  // The clock chooses the engine, and it misleads where threads outnumber cores. So one thread chooses for all.
  const chosen = await meter(1, '');
  const forced = chosen.usedLearnedDeltas ? 'Infinity' : '0';
  const single = await meter(1, forced);
  const estimates: string[] = [];
  for (const threads of estimatedThreads) {
    const search = await meter(threads, forced);
    if (search.generated !== single.generated) throw new Error(`${model.name}: the state counts differ`);
    estimates.push((single.serialMs / criticalPathMs(search, threads)).toFixed(1));
  }
  const overTlc = states / two.seconds / (tlc.distinct / tlc.seconds);
  const row = [
    model.name,
    chosen.usedLearnedDeltas ? 'learned deltas' : 'memoizing',
    thousands(states),
    ...[one.seconds, two.seconds, one.seconds / two.seconds, overTlc].map((number) => number.toFixed(1)),
    ...estimates,
  ];
  logProgress(row.join('  '));
  return row;
}
