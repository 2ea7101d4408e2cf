import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { InputError } from '@synod/tla';
import { findTlc } from '@synod/tlc';
import { Command, InvalidArgumentError } from 'commander';
import { parseCount } from '../cluster/command.js';
import { summarize } from '../measure/summary.js';
import { withTempDir } from '../measure/temp-dir.js';
import { currentMachine, machineText } from '../output/machine.js';
import { corpusMarkers, groupMarkers, replaceTable } from '../output/performance-page.js';
import { logProgress } from '../output/progress.js';
import { markdownTable, plainTable } from '../output/tables.js';
import { benchAgainstBaseline } from './against-baseline.js';
import { type CheckerContext, type CheckerResult, runSynodOn, runTlcOn } from './checkers.js';
import { isLarge, type LargeModel, largeModelHeadings, largeModelRows } from './large-models.js';
import { benchLongModels, longestModel, selectConsensusModels } from './long-models.js';
import {
  type CorpusModel,
  findModels,
  incomparableReason,
  withoutDeadlockCheck,
  withoutSymmetry,
} from './models.js';
import { type Comparison, classify, formatReport, recheckedWithoutSymmetry } from './report.js';

interface CorpusOptions {
  readonly only?: readonly string[];
  readonly module?: ReadonlyMap<string, string>;
  readonly timeout: number;
  readonly runs: number;
  readonly tlc?: string;
  readonly long?: boolean;
  readonly consensus?: boolean;
  readonly baseline?: string;
  readonly write?: boolean;
}

/**
 * Creates the `bench corpus` command.
 *
 * @param root the repository root
 */
export function corpusCommand(root: string): Command {
  return new Command('corpus')
    .description('Run a collection of models through Synod and TLC, and list every disagreement.')
    .argument('<dir>', 'directory of .tla and .cfg files, or a clone of tlaplus/Examples')
    .option('--only <text...>', 'run only the models whose path contains one of these strings')
    .option('--module <model=file...>', 'module to use for a cfg file with a different name', addModule)
    .option('--timeout <seconds>', 'time limit per checker and model', parseCount, 900)
    .option('--runs <n>', 'time each large model this often, and report the medians', parseCount, 1)
    .option('--tlc <file>', "cache TLC's results in this file")
    .option('--long', "time the longest models of tlaplus/Examples, up to the states of TLC's first minute")
    .option('--consensus', 'likewise for the consensus models in a clone of specula-case-studies')
    .option(
      '--baseline <clone>',
      'compare with this built clone instead of TLC, up to the states that it finds in --timeout',
    )
    .option('--write', 'update the table of large models in tools/dev/bench/results.md')
    .exitOverride()
    .action(async (dir: string, options: CorpusOptions) => {
      if (options.baseline !== undefined)
        process.exitCode = await benchBaseline(root, resolve(dir), resolve(options.baseline), options);
      else if (options.long === true || options.consensus === true)
        await benchLong(root, resolve(dir), options);
      else process.exitCode = await benchCorpus(root, resolve(dir), options);
    });
}

function addModule(text: string, modules: CorpusOptions['module']): CorpusOptions['module'] {
  const [, model, file] = /^(.+)=(.+\.tla)$/.exec(text) ?? [];
  if (model === undefined || file === undefined) throw new InvalidArgumentError('Expected MODEL=FILE.tla.');
  return new Map(modules).set(model, file);
}

async function copyModels(
  collection: string,
  scratch: string,
  { only = [''], module = new Map(), long }: CorpusOptions,
): Promise<readonly CorpusModel[]> {
  // Specifications can write files, so both checkers work in a copy.
  const copy = join(scratch, 'collection');
  await cp(collection, copy, {
    recursive: true,
    dereference: true,
    filter: (path) => basename(path) !== '.git',
  });
  const models = findModels(copy, module, long === true ? longestModel : undefined).filter(({ name }) =>
    only.some((text) => name.includes(text)),
  );
  if (models.length === 0) throw new InputError('corpus', `no matching models in ${collection}`);
  return models;
}

/** Returns exit code 1 if a result differs. */
async function benchBaseline(
  root: string,
  collection: string,
  baseline: string,
  options: CorpusOptions,
): Promise<number> {
  if (options.write === true) throw new InputError('options', '--write cannot be used with --baseline');
  const { text, differing } = await withTempDir(tmpdir(), async (scratch, signal) => {
    const all = await copyModels(collection, scratch, options);
    const models = options.consensus === true ? selectConsensusModels(all) : all;
    return benchAgainstBaseline(models, { root, baseline, seconds: options.timeout, signal });
  });
  console.log(`${machineText(currentMachine())}\n\n${text}`);
  for (const name of differing) console.log(`${name}: the results differ`);
  return differing.length > 0 ? 1 : 0;
}

async function benchLong(root: string, collection: string, options: CorpusOptions): Promise<void> {
  const tlc = await findTlc({ log: logProgress });
  const kind = options.consensus === true ? 'consensus' : 'long';
  const table = await withTempDir(tmpdir(), async (scratch, signal) => {
    const context = { root, scratch, tlc, timeout: options.timeout, signal };
    const models = await copyModels(collection, scratch, options);
    return benchLongModels(kind === 'long' ? models : selectConsensusModels(models), context, kind);
  });
  const section = `${machineText(currentMachine())}\n\n${table}`;
  console.log(section);
  if (options.write === true)
    await replaceTable(join(root, 'tools/dev/bench/results.md'), section, groupMarkers(`corpus ${kind}`));
}

/** Returns exit code 1 if the checkers disagree on a model, and 2 if no model could be compared. */
async function benchCorpus(root: string, collection: string, options: CorpusOptions): Promise<number> {
  const { timeout, tlc: file } = options;
  const tlc = await findTlc({ log: logProgress });
  const cache: Record<string, CheckerResult> =
    file !== undefined && existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
  const large: LargeModel[] = [];
  const all = await withTempDir(tmpdir(), async (scratch, signal) => {
    const models = await copyModels(collection, scratch, options);
    const comparisons: Comparison[] = [];
    const add = async (model: CorpusModel): Promise<Comparison> => {
      const context = { root, scratch, tlc, timeout, signal };
      const first = await compare(model, cache[model.name], context);
      const comparison = await recheckedWithoutSymmetry(first, async () => {
        const unreduced = withoutSymmetry(model, scratch);
        return unreduced && (cache[unreduced.name] ??= await runTlcOn(unreduced, context));
      });
      if (isLarge(comparison))
        large.push({
          ...(await withMedianTimes(model, comparison, options.runs, context)),
          oneThreadSeconds: secondsOfRerun(
            `${model.name} with one thread`,
            comparison.synod,
            await runSynodOn(model, context, '--workers', '1'),
          ),
        });
      comparisons.push(comparison);
      logProgress(`${model.name}: ${comparison.category}`);
      cache[model.name] = first.tlc;
      if (file !== undefined) writeFileSync(file, `${JSON.stringify(cache, undefined, 2)}\n`);
      return comparison;
    };
    for (const model of models) {
      const { tlc: tlcResult } = await add(model);
      if (tlcResult.verdict === 'deadlock') await add(withoutDeadlockCheck(model, scratch));
    }
    return comparisons;
  });
  console.log(formatReport(all));
  if (large.length > 0) {
    const rows = largeModelRows(large);
    console.log(`\n${plainTable(largeModelHeadings, rows)}`);
    const section = `${machineText(currentMachine())}\n\n${markdownTable(largeModelHeadings, rows)}`;
    if (options.write === true)
      await replaceTable(join(root, 'tools/dev/bench/results.md'), section, corpusMarkers);
  }
  if (all.some(({ category }) => category === 'disagrees')) return 1;
  return all.every(({ category }) => category === 'not comparable') ? 2 : 0;
}

/** Runs both checkers alternately until each has run `runs` times, and replaces their times with the medians. */
async function withMedianTimes(
  model: CorpusModel,
  { name, synod, tlc }: Omit<LargeModel, 'oneThreadSeconds'>,
  runs: number,
  context: CheckerContext,
): Promise<Omit<LargeModel, 'oneThreadSeconds'>> {
  const [synodSeconds, tlcSeconds] = [[synod.seconds], [tlc.seconds]];
  while (tlcSeconds.length < runs) {
    // TLC's depth and its count of generated states can vary with the timing of its workers.
    tlcSeconds.push(
      secondsOfRerun(`${name} on TLC`, tlc, await runTlcOn(model, context), ['verdict', 'distinct']),
    );
    synodSeconds.push(secondsOfRerun(name, synod, await runSynodOn(model, context)));
  }
  return {
    name,
    synod: { ...synod, seconds: summarize(synodSeconds).median },
    tlc: { ...tlc, seconds: summarize(tlcSeconds).median },
  };
}

/** @throws Error if the rerun has another result, so that its time is not that of the same work */
function secondsOfRerun(
  subject: string,
  first: CheckerResult,
  rerun: CheckerResult,
  keys: readonly ('verdict' | 'distinct' | 'generated' | 'depth')[] = [
    'verdict',
    'distinct',
    'generated',
    'depth',
  ],
): number {
  const differing = keys.find((key) => rerun[key] !== first[key]);
  if (differing === undefined) return rerun.seconds;
  throw new Error(
    `${subject}: ${differing} is ${rerun[differing]}, but was ${first[differing]} in the first run`,
  );
}

async function compare(
  model: CorpusModel,
  cached: CheckerResult | undefined,
  context: CheckerContext,
): Promise<Comparison> {
  const hasLongerTimeout = cached?.timeout !== undefined && cached.timeout < (context.timeout ?? Infinity);
  let tlc = cached === undefined || hasLongerTimeout ? await runTlcOn(model, context) : cached;
  const synod = tlc.verdict === undefined ? undefined : await runSynodOn(model, context);
  // With several workers, TLC may overestimate the depth, so run it again with one.
  if (tlc.isDepthExact !== true && synod?.distinct === tlc.distinct && synod?.depth !== tlc.depth) {
    const { depth } = await runTlcOn({ ...model, workers: '1' }, context);
    tlc = { ...tlc, depth, isDepthExact: true };
  }
  return { name: model.name, synod, tlc, ...classify(synod, tlc, incomparableReason(model)) };
}
