import { availableParallelism } from 'node:os';
import {
  Checklist,
  type Conclusion,
  type RemarkOptions,
  settle,
  uncheckedLines,
} from '@synod/checklist/internal';
import { reportedVerdict, type Side } from '@synod/conformance/internal';
import { chooseModels, type ModelEntry, type Project } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import { counted } from '@synod/tla/internal';
import { jobPool } from '@synod/tla/node';
import {
  keepArrayMethodsOutOfLine,
  raiseOptimisationThreshold,
} from '../../checker/optimisation-threshold.js';
import { publishResult, verdictCase } from '../../checker/reports/publish.js';
import { conclusionJson } from '../../terminal/conclusion.js';
import { colours } from '../../terminal/display.js';
import type { JunitCase } from '../../terminal/junit-xml.js';
import { terminalProgress } from '../../terminal/progress.js';
import { checkFormulas, concludeFormulas, type Formulas, formulasText } from './formulas.js';
import {
  type CheckEvent,
  type CheckJob,
  type CheckJobOptions,
  checkConformance,
  type Result,
  smallModelStates,
} from './model.js';
import { printReport, type Report } from './report.js';

/** The options of `synod conform`. */
export interface ConformOptions extends RemarkOptions {
  readonly tlc?: boolean;
  readonly fresh?: boolean;
  readonly json?: boolean;
  readonly junit?: string;
  readonly color: boolean;
}

/**
 * Runs `synod conform [MODEL…]`, which compares the TypeScript transcriptions with their TLA+ as formulas, and then with
 * TLC's state graphs.
 */
export async function conformCommand(
  project: Project,
  names: readonly string[],
  options: ConformOptions,
): Promise<Conclusion> {
  const models = chooseModels(
    project,
    names,
    ({ byName: isOptIn, committed: hasCommittedGraph }) =>
      !isOptIn && (hasCommittedGraph || options.tlc === true),
  );
  if (models.length === 0) throw new InputError('no-models', 'no models to check');
  raiseOptimisationThreshold();
  keepArrayMethodsOutOfLine();
  const formulas = await checkFormulas(project, models);
  if (formulas !== undefined && options.json !== true)
    console.log(`${formulasText(formulas, colours(options.color))}\n`);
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
  results = results.map((result) => ({ ...result, conclusion: settle(result.conclusion, options, []) }));
  const checklist = new Checklist();
  for (const result of results) checklist.include(result.conclusion, result.model);
  if (formulas !== undefined) checklist.include(concludeFormulas(formulas, results), 'the formulas');
  const conclusion = settle(checklist.conclude(), options);
  if (options.json === true) console.log(reportJson({ results, formulas, conclusion }));
  else printReport({ results, formulas, conclusion }, colours(options.color));
  await publishResult('conform', conclusion, options, {
    cases: () => [...formulaCases(formulas, results, options), ...junitCases(results)],
  });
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
function reportJson({ results, formulas, conclusion: overall }: Report): string {
  const models = results.map(({ conclusion, compared, divergences, ...result }) => ({
    ...result,
    verdict: reportedVerdict(conclusion),
    unchecked: conclusion.unchecked,
    ...compared,
    divergences: divergences.map(({ json }) => json),
  }));
  return conclusionJson(overall, { formulas, models });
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

/** A case for the formulas, unless all are the same. */
function formulaCases(
  formulas: Formulas | undefined,
  results: readonly Result[],
  options: RemarkOptions,
): readonly JunitCase[] {
  if (formulas === undefined || (formulas.differences.length === 0 && formulas.reason === undefined))
    return [];
  const conclusion = settle(concludeFormulas(formulas, results), options, []);
  const text = formulas.reason ?? formulasText(formulas, colours(false));
  return [verdictCase('the formulas', conclusion, { text, place: formulas.differences[0]?.code })];
}

function junitCases(results: readonly Result[]): readonly JunitCase[] {
  return results.map(({ model, seconds, conclusion: { verdict, unchecked }, reason, divergences }) => ({
    name: model,
    seconds,
    ...(verdict === 'inconclusive' ? { error: reason ?? uncheckedLines(unchecked).join('; ') } : {}),
    ...(verdict === 'violated'
      ? {
          failure: {
            message: reason ?? counted(divergences.length, 'divergence'),
            text: divergences.map(({ text }) => text).join('\n\n'),
          },
        }
      : {}),
  }));
}
