import { availableParallelism } from 'node:os';
import type { Side } from '@synod/conformance';
import type { ModelEntry, Project } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import { jobPool } from '@synod/tla/node';
import { chooseModels } from '../../checker/open/specification.js';
import { optimiseLate } from '../../checker/optimise-late.js';
import { colours, terminalProgress, wrapToTerminal } from '../../terminal/display.js';
import { resultJson } from '../../terminal/json-frame.js';
import { junitXml } from '../../terminal/junit-xml.js';
import { writeToFile } from '../../terminal/write-output.js';
import {
  type CheckJob,
  type CheckModelOptions,
  type CheckWord,
  checkModel,
  fewStates,
  type Result,
} from './model.js';
import { resultTable } from './table.js';

/** The options of `synod check`. */
export interface CheckOptions {
  readonly live?: boolean;
  readonly fresh?: boolean;
  readonly json?: boolean;
  readonly junit?: string;
  readonly color: boolean;
}

/**
 * `synod check [MODEL…]`: whether the TypeScript conforms to what TLC found. Prints a row a model, and every
 * divergence.
 *
 * @returns the exit code
 */
export async function checkCommand(
  project: Project,
  names: readonly string[],
  options: CheckOptions,
): Promise<number> {
  const models = chooseModels(
    project,
    names,
    (model) => !model.byName && (model.committed || options.live === true),
  );
  if (models.length === 0) throw new InputError('no-models', 'there is no model to check');
  const progress = terminalProgress();
  const known: Side[] = [];
  let results: readonly Result[];
  try {
    const { live = false, fresh = false, color } = options;
    results = await checkModels(project, models, { live, fresh, color }, (model, word) => {
      if ('known' in word) known.push(word.known);
      else progress(`${model}: ${word.doing}`);
    });
  } finally {
    progress.done();
  }
  // Of what is wrong, that line alone is said.
  if (known.length > 0 && results.every(({ reason }) => reason === undefined))
    console.error(knownText(known));
  print(results, options);
  if (options.junit !== undefined) await writeToFile(options.junit, [junit(results)]);
  return exitCode(results);
}

/**
 * Checks models, on as many cores as there are and the longest first. TLC uses the cores itself: with it, one model after the
 * other.
 *
 * @returns the results in the order of the models
 */
async function checkModels(
  project: Project,
  models: readonly ModelEntry[],
  options: CheckModelOptions,
  say: (model: string, word: CheckWord) => void,
): Promise<readonly Result[]> {
  const results = new Map<ModelEntry, Result>();
  const check = async (entry: ModelEntry, run: typeof checkModel): Promise<void> => {
    results.set(entry, await run({ ...options, project, entry }, (word) => say(entry.name, word)));
  };
  optimiseLate();
  if (options.live || models.every(({ distinct }) => distinct < fewStates)) {
    for (const entry of models) await check(entry, checkModel);
  } else {
    const pool = jobPool<CheckJob, Result, CheckWord>({
      worker: new URL('./worker.js', import.meta.url),
      // More would gain nothing: there is one large model among those committed.
      most: Math.min(availableParallelism(), 4),
      // It saves a third of the time.
      nursery: 128,
    });
    try {
      const longestFirst = models.toSorted((one, other) => other.distinct - one.distinct);
      await Promise.all(longestFirst.map((entry) => check(entry, pool.run)));
    } finally {
      await pool.end();
    }
  }
  return models.map((entry) => results.get(entry) as Result);
}

/** The exit code of a check: 1 if a model diverges, else 2 if one could not be judged, else 0. */
function exitCode(results: readonly Result[]): 0 | 1 | 2 {
  if (results.some(({ verdict }) => verdict === 'diverges')) return 1;
  return results.some(({ verdict }) => verdict === 'could not tell') ? 2 : 0;
}

/** The results for a program. Values of TLA+ are canonical text. */
function resultsJson(results: readonly Result[]): string {
  const models = results.map(({ compared, divergences, ...result }) => ({
    ...result,
    ...compared,
    divergences: divergences.map(({ json }) => json),
  }));
  return resultJson(exitCode(results), { models });
}

const count = (number: number, what: string): readonly string[] =>
  number === 0 ? [] : [`${number} ${what}${number === 1 ? '' : 's'}`];

function knownText(known: readonly Side[]): string {
  const exports = known.filter((side) => side === 'expected').length;
  const what = [...count(exports, 'export'), ...count(known.length - exports, 'specification')].join(' and ');
  return `synod: ${what} not read again, unchanged since an earlier check; --fresh reads everything`;
}

function print(results: readonly Result[], options: CheckOptions): void {
  if (options.json === true) {
    console.log(resultsJson(results));
    return;
  }
  for (const { model, reason, note, divergences } of results) {
    if (note !== undefined) console.error(`synod: ${model}: ${note}`);
    if (reason !== undefined) console.error(`synod: ${model}: ${reason}`);
    for (const { coloured } of divergences) console.log(`${coloured}\n`);
  }
  console.log(resultTable(results, colours(options.color)));
  // Where there is no TypeScript, a note says what was compared.
  const ofCode = results.filter(({ compared }) => compared?.sides.includes('actual')).length;
  if (exitCode(results) === 0 && ofCode > 0) console.log(`\n${wrapToTerminal(conformsText(ofCode))}`);
}

/** The result in words, for those to whom the columns say nothing. */
function conformsText(models: number): string {
  const which = models === 1 ? '1 model conforms' : `${models} models conform`;
  return `${which}: the code takes exactly the steps that its specification allows, and TLC found the same.`;
}

/** A report that CI servers read: a test case for each model. */
function junit(results: readonly Result[]): string {
  const cases = results.map(({ model, seconds, verdict, reason, divergences }) => ({
    name: model,
    seconds,
    ...(reason === undefined ? {} : { error: reason }),
    ...(verdict === 'diverges'
      ? {
          failure: {
            message: `${divergences.length} divergences`,
            text: divergences.map(({ text }) => text).join('\n\n'),
          },
        }
      : {}),
  }));
  return junitXml('check', cases);
}
