import { join } from 'node:path';
import type { Conclusion } from '@synod/checklist/internal';
import {
  checkModule,
  concludeTranscription,
  notComparedConclusion,
  type PackedSideResult,
  packCompiledResult,
  packSideResult,
  readTlcExport,
  type Side,
  type SideResult,
  signatures,
  type TlcExport,
  type TlcExportSource,
  unpackCompiledResult,
  unpackSideResult,
  type Verdict,
} from '@synod/conformance/internal';
import type { ExplainedDivergence, SideNames } from '@synod/conformance/text/internal';
import {
  folderOf,
  isTranscribed,
  type Model,
  type ModelEntry,
  openModel,
  type Project,
} from '@synod/models/internal';
import { formatError, InputError, SynodError } from '@synod/tla';
import { type CacheableSide, cachePath, readCache, writeCache } from '../../checker/open/cache.js';
import { assertStateCounts, committedSource, exportWithTlc } from '../../checker/open/tlc-export.js';
import { type Finding, toFinding } from './finding.js';

/** The result of checking one model. It is plain data, so it can be sent between threads. */
export interface Result {
  readonly model: string;
  readonly module: string;
  readonly seconds: number;
  readonly conclusion: Conclusion;
  /** The error that ended the check. */
  readonly reason?: string;
  /** Says that the model has no transcription. */
  readonly note?: string;
  /** What was compared. Undefined if the check was inconclusive. */
  readonly compared?: Omit<Verdict, 'conforms' | 'divergences'>;
  readonly divergences: readonly Finding[];
}

export interface CheckJobOptions {
  /** Run TLC instead of reading the exported state graph that is committed in the repository. */
  readonly runsTlc: boolean;
  /** Ignore cached results. */
  readonly fresh: boolean;
  /** Allow colours in the divergence reports. */
  readonly color: boolean;
}

/** A model to check. */
export interface CheckJob extends CheckJobOptions {
  readonly project: Project;
  readonly entry: ModelEntry;
}

/**
 * A progress event: the current activity, or a cache hit for one side of the comparison. The sides are TLC's exported
 * state graph (`expected`), the compiled specification (`compiled`) and the TypeScript transcription (`actual`).
 */
export type CheckEvent = { readonly activity: string } | { readonly cached: Side };

/** Below this number of states, exploring a model is faster than starting a thread. */
export const smallModelStates = 500;

/** Smaller models are not worth a cache entry. It saves compiling them too, so it pays before a thread does. */
const minCachedStates = 300;

/**
 * Checks one model against its committed export or, with `runsTlc`, against a new TLC run. Invalid input is returned as a
 * result rather than thrown, so that the other models are still checked.
 */
export async function checkConformance(job: CheckJob, onEvent: (event: CheckEvent) => void): Promise<Result> {
  const { entry, color } = job;
  const start = performance.now();
  const common = (): Pick<Result, 'model' | 'module' | 'seconds'> => ({
    model: entry.name,
    module: entry.module,
    seconds: (performance.now() - start) / 1000,
  });
  try {
    // Report an invalid cfg file before reporting that it has changed since the export.
    const model = isTranscribed(entry) ? await openModel(job.project, entry) : undefined;
    const tlc = await loadTlcResult(job, onEvent);
    const { differences, names, ...comparison } = await (model === undefined
      ? checkCompiledOnly(job, tlc, onEvent)
      : checkWithTypeScript(job, model, tlc, onEvent));
    if (job.runsTlc && comparison.conclusion.verdict === 'passed') assertStateCounts(entry, tlc.counts);
    const predicates = new Set(
      tlc.operators.signatures.flatMap(({ name, formals }) => (formals.length > 0 ? [name] : [])),
    );
    const divergences = differences.map((explained) =>
      toFinding(explained, entry, { color, names, predicates }),
    );
    return { ...common(), ...comparison, divergences };
  } catch (error) {
    if (!(error instanceof SynodError)) throw error;
    const reason = error instanceof InputError ? formatError(error) : error.message;
    return { ...common(), conclusion: notComparedConclusion(reason), reason, divergences: [] };
  }
}

type TlcResult = TlcExport & Pick<TlcExportSource, 'counts'>;

/** Reads TLC's committed export, or runs TLC. */
async function loadTlcResult(job: CheckJob, onEvent: (event: CheckEvent) => void): Promise<TlcResult> {
  const { project, entry, runsTlc } = job;
  onEvent({ activity: runsTlc ? 'running TLC' : 'reading the export' });
  if (runsTlc) return exportWithTlc(project, entry, (activity) => onEvent({ activity }));
  const source = await committedSource(project, entry);
  const read = (): Promise<SideResult> => readTlcExport(source);
  return {
    ...(await computeCached(job, 'expected', undefined, read, [packSideResult, unpackSideResult], onEvent)),
    counts: source.counts,
    verifiedProperties: source.verifiedProperties,
  };
}

/** Computes the exploration result of one side, or reads it from the cache if none of its inputs has changed. */
async function computeCached<F, P extends PackedSideResult>(
  { project, entry, runsTlc, fresh }: CheckJob,
  side: CacheableSide,
  cacheKey: unknown,
  compute: () => F | Promise<F>,
  [pack, unpack]: readonly [pack: (result: F) => P, unpack: (packed: P) => F],
  onEvent: (event: CheckEvent) => void,
): Promise<F> {
  const cacheEntry =
    runsTlc || entry.distinct < minCachedStates ? undefined : cachePath(project, entry, side, cacheKey);
  const cached = cacheEntry === undefined || fresh ? undefined : readCache(cacheEntry);
  if (cached !== undefined) {
    onEvent({ cached: side });
    return unpack(cached as P);
  }
  const result = await compute();
  if (cacheEntry !== undefined) writeCache(cacheEntry, pack(result));
  return result;
}

/** The result of comparing the sides of a model. */
interface Comparison extends Omit<Result, 'model' | 'module' | 'seconds' | 'divergences'> {
  readonly differences: readonly ExplainedDivergence[];
  /** The names of the sides, if they differ from the defaults. */
  readonly names?: SideNames;
}

const modelFile = ({ project, entry }: CheckJob, extension: string): string =>
  join(folderOf(project, entry), `${entry.name}.${extension}`);

async function checkWithTypeScript(
  job: CheckJob,
  { entry, transcription: { specification, url } }: Model,
  tlc: TlcResult,
  onEvent: (event: CheckEvent) => void,
): Promise<Comparison> {
  const { report, conclusion } = await concludeTranscription(specification, modelFile(job, 'tla'), {
    source: url,
    sample: entry.sampled === true ? tlc.graph : undefined,
    failsOnError: true,
    comparesFormulas: true,
    tlc,
    keep: (system, compute) =>
      computeCached(
        job,
        'compiled',
        signatures(system),
        compute,
        [packCompiledResult, unpackCompiledResult],
        onEvent,
      ),
    onProgress: (activity) => onEvent({ activity }),
  });
  const { figures: statistics, differences, notCompared } = report;
  if (statistics === undefined) return { conclusion, reason: notCompared.join(), differences };
  return { conclusion, compared: statistics, differences };
}

/** Only two sides are compared, so the compiled specification takes the place of the transcription. */
const compiledOnlyNames: SideNames = {
  expected: ['TLC', 'TLC:     '],
  compiled: ['the compiled specification', 'compiled:'],
  actual: ['the compiled specification', 'compiled:'],
};

async function checkCompiledOnly(
  job: CheckJob,
  tlc: TlcResult,
  onEvent: (event: CheckEvent) => void,
): Promise<Comparison> {
  const { module } = job.entry;
  const files = { spec: modelFile(job, 'tla'), cfg: modelFile(job, 'cfg') };
  const { conclusion, divergences, ...compared } = await checkModule(files, tlc, (activity) =>
    onEvent({ activity }),
  );
  return {
    conclusion,
    note: `${module} has no TypeScript transcription; only the compiled specification was compared with TLC's result`,
    compared: { module, ...compared },
    differences: divergences.map((divergence) => ({ divergence, conjuncts: [] })),
    names: compiledOnlyNames,
  };
}
