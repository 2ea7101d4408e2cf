import { availableParallelism } from 'node:os';
import {
  Checklist,
  type Conclusion,
  type DenyOption,
  denyWaivers,
  uncheckedLines,
} from '@synod/checklist/internal';
import { reportedVerdict, type Side } from '@synod/conformance/internal';
import { chooseModels, type ModelEntry, type Project } from '@synod/models/internal';
import { counted, InputError } from '@synod/tla';
import { jobPool } from '@synod/tla/node';
import {
  keepArrayMethodsOutOfLine,
  raiseOptimisationThreshold,
} from '../../checker/optimisation-threshold.js';
import { publishResult } from '../../checker/reports/publish.js';
import { conclusionJson } from '../../terminal/conclusion.js';
import { colours, wrapToTerminal } from '../../terminal/display.js';
import type { JunitCase } from '../../terminal/junit-xml.js';
import { terminalProgress } from '../../terminal/progress.js';
import {
  type CheckEvent,
  type CheckJob,
  type CheckJobOptions,
  checkConformance,
  type Result,
  smallModelStates,
} from './model.js';
import { resultTable } from './table.js';

/** The options of `synod check`. */
export interface CheckOptions extends DenyOption {
  readonly tlc?: boolean;
  readonly fresh?: boolean;
  readonly json?: boolean;
  readonly junit?: string;
  readonly color: boolean;
}

/**
 * Runs `synod check [MODEL…]`, which compares the TypeScript transcriptions of the specifications with TLC's state
 * graphs. Prints one row per model, and every divergence.
 */
export async function checkCommand(
  project: Project,
  names: readonly string[],
  options: CheckOptions,
): Promise<Conclusion> {
  const models = chooseModels(
    project,
    names,
    ({ byName: isOptIn, committed: hasCommittedGraph }) =>
      !isOptIn && (hasCommittedGraph || options.tlc === true),
  );
  if (models.length === 0) throw new InputError('no-models', 'no models to check');
  const progress = terminalProgress();
  const cachedSides: Side[] = [];
  let results: readonly Result[];
  try {
    const { tlc: runsTlc = false, fresh = false, color } = options;
    results = await checkModels(project, models, { runsTlc, fresh, color }, (model, event) => {
      if ('cached' in event) cachedSides.push(event.cached);
      else progress(`${model}: ${event.activity}`);
    });
  } finally {
    progress.done();
  }
  // Omit the cache notice after an error, so that the error is the only line printed.
  if (cachedSides.length > 0 && results.every(({ reason }) => reason === undefined))
    console.error(cacheNotice(cachedSides));
  results = results.map((result) => ({ ...result, conclusion: denyWaivers(result.conclusion, options) }));
  const checklist = new Checklist();
  for (const result of results) checklist.include(result.conclusion, result.model);
  const conclusion = checklist.conclude();
  print(results, conclusion, options);
  await publishResult('check', conclusion, options, { cases: () => junitCases(results) });
  return conclusion;
}

/**
 * Checks the models in parallel, largest first. With TLC they run sequentially, because TLC uses all cores itself.
 *
 * @returns the results, in the order of the models
 */
async function checkModels(
  project: Project,
  models: readonly ModelEntry[],
  options: CheckJobOptions,
  onEvent: (model: string, event: CheckEvent) => void,
): Promise<readonly Result[]> {
  const results = new Map<ModelEntry, Result>();
  const check = async (entry: ModelEntry, run: typeof checkConformance): Promise<void> => {
    results.set(entry, await run({ ...options, project, entry }, (event) => onEvent(entry.name, event)));
  };
  raiseOptimisationThreshold();
  keepArrayMethodsOutOfLine();
  if (options.runsTlc || models.every(({ distinct: stateCount }) => stateCount < smallModelStates)) {
    for (const entry of models) await check(entry, checkConformance);
  } else {
    const pool = jobPool<CheckJob, Result, CheckEvent>({
      worker: new URL('./worker.js', import.meta.url),
      // The maximum number of workers. More would not help: one large model with a committed graph dominates the run time.
      most: Math.min(availableParallelism(), 4),
      // The size of V8's young generation, in MB. This size cuts the run time by a third.
      nursery: 128,
    });
    try {
      const largestFirst = models.toSorted((a, b) => b.distinct - a.distinct);
      await Promise.all(largestFirst.map((entry) => check(entry, pool.run)));
    } finally {
      await pool.end();
    }
  }
  return models.map((entry) => results.get(entry) as Result);
}

/** Formats the results as JSON. TLA+ values are in canonical text form. */
function resultsJson(results: readonly Result[], overall: Conclusion): string {
  const models = results.map(({ conclusion, compared, divergences, ...result }) => ({
    ...result,
    verdict: reportedVerdict(conclusion),
    unchecked: conclusion.unchecked,
    ...compared,
    divergences: divergences.map(({ json }) => json),
  }));
  return conclusionJson(overall, { models });
}

const countPhrase = (number: number, subject: string): readonly string[] =>
  number === 0 ? [] : [`${number} ${subject}${number === 1 ? '' : 's'}`];

/** Reports which results were cached: those for TLC's exported state graphs (side `expected`), and for specifications. */
function cacheNotice(cachedSides: readonly Side[]): string {
  const exports = cachedSides.filter((side) => side === 'expected').length;
  const subject = [
    ...countPhrase(exports, 'export'),
    ...countPhrase(cachedSides.length - exports, 'specification'),
  ].join(' and ');
  return `synod: used cached results for ${subject} (unchanged since an earlier check); --fresh ignores the cache`;
}

function print(results: readonly Result[], conclusion: Conclusion, options: CheckOptions): void {
  if (options.json === true) {
    console.log(resultsJson(results, conclusion));
    return;
  }
  for (const { model, reason, divergences } of results) {
    if (reason !== undefined) console.error(`synod: ${model}: ${reason}`);
    for (const { coloured } of divergences) console.log(`${coloured}\n`);
  }
  console.log(resultTable(results, colours(options.color)));
  const unchecked = uncheckedByModel(results.filter(({ reason }) => reason === undefined));
  if (unchecked.length > 0) console.log(`\n${wrapToTerminal(unchecked.join('\n'))}`);
  const summary = summaryText(results, conclusion);
  if (summary !== undefined) console.log(`\n${wrapToTerminal(summary)}`);
}

/** The `not checked` lines, each with the models to which it applies. */
function uncheckedByModel(results: readonly Result[]): readonly string[] {
  const modelsByLine = new Map<string, readonly string[]>();
  for (const { model, conclusion } of results) {
    for (const line of uncheckedLines(conclusion.unchecked))
      modelsByLine.set(line, [...(modelsByLine.get(line) ?? []), model]);
  }
  return Array.from(modelsByLine, ([line, models]) => `${models.join(', ')}: ${line}`);
}

/** A plain-language summary, for readers who do not know what the columns mean. */
function summaryText(results: readonly Result[], { verdict }: Conclusion): string | undefined {
  if (verdict !== 'passed') {
    const models = results
      .filter(({ conclusion }) => conclusion.verdict === verdict)
      .map(({ model }) => model);
    const [singular, plural] =
      verdict === 'violated' ? ['diverges', 'diverge'] : ['is inconclusive', 'are inconclusive'];
    const subject = `${models.length} of ${counted(results.length, 'model')}`;
    return `${subject} ${models.length === 1 ? singular : plural}: ${models.join(', ')}. The details are above.`;
  }
  // Count only the models with a TypeScript transcription (side `actual`). The others are listed as not checked.
  const count = results.filter(({ compared }) => compared?.sides.includes('actual')).length;
  if (count === 0) return undefined;
  const subject = count === 1 ? '1 model conforms' : `${count} models conform`;
  return `${subject}: Synod's own TypeScript code has exactly the transitions that its specification allows, and TLC agrees.`;
}

function junitCases(results: readonly Result[]): readonly JunitCase[] {
  return results.map(({ model, seconds, conclusion: { verdict, unchecked }, reason, divergences }) => ({
    name: model,
    seconds,
    ...(verdict === 'inconclusive' ? { error: reason ?? uncheckedLines(unchecked).join('; ') } : {}),
    ...(verdict === 'violated'
      ? {
          failure: {
            message: counted(divergences.length, 'divergence'),
            text: divergences.map(({ text }) => text).join('\n\n'),
          },
        }
      : {}),
  }));
}
