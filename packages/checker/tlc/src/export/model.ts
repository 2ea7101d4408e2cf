import { rename, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { untilInterrupted } from '@synod/signals/internal';
import { InputError, outcomeReader, SynodError, type TlcOutcome } from '@synod/tla';
import { isComplete, nonAsciiGuard } from '@synod/tla/internal';
import type { FileDigest, Manifest, SearchStatistics } from '@synod/tla/node';
import { exportFiles, manifestFile, manifestText } from '@synod/tla/node/internal';
import type { Tlc } from '../find.js';
import { type SourceFile, sourcesOf } from '../model-sources.js';
import { exitMeaning, isViolation, javaOptions, mainClass, runTlcWithSignal } from '../run.js';
import { withoutComments } from '../spec-text.js';
import { compressFile } from './compress.js';
import { dotCounter, stateCounter } from './count-lines.js';
import { type ExportPlan } from './plan.js';
import { replaceDirectory, type Staging } from './replace-directory.js';
import { exportWrapper, modelCfg, type Wrapper } from './wrapper.js';

export interface ExportOptions {
  readonly tlc: Tlc;
  /**
   * Leaves `steps.dot` and `states.txt` uncompressed, for an export that is read once and discarded. Only a raw export
   * may use several TLC workers, in which case the order of its states and transitions is not deterministic.
   */
  readonly raw?: boolean;
  /**
   * The number of TLC workers, or `auto` for one per core. Unless `raw` is set, the export run uses one worker.
   */
  readonly workers?: number | 'auto';
  /** Whether TLC checks the model's invariants and properties in a separate run before the export. Default: true. */
  readonly judge?: boolean;
  /** Receives TLC's `Progress` lines. */
  readonly onProgress?: (text: string) => void;
  readonly signal?: AbortSignal;
}

/**
 * Checks a model with TLC, and then exports its state graph to a directory as `steps.dot.gz`, `states.txt.gz` and
 * `manifest.json`. The output is reproducible, and the directory is replaced only once it is complete.
 *
 * Both TLC runs (the checking run and the export run) must finish with exactly the statistics that the plan expects.
 * With several workers, TLC's search depth is not exact and is not compared.
 *
 * @throws InputError `no-model`, `cfg`, `syntax`, `inexact`, `unsupported-cfg`, `unknown-constant`, `violation` (with
 * TLC's message), `tlc-failed`, `unexpected-figures` (the statistics differ), `unnamed-steps`, `non-ascii` or `incomplete-export`.
 * If TLC ran, `cause` is its `TlcOutcome`.
 * @throws SynodError `interrupted`
 */
export async function exportModel(
  plan: ExportPlan,
  outDir: string,
  options: ExportOptions,
): Promise<Manifest> {
  return untilInterrupted(async (signal) => {
    const sources = await sourcesOf(plan.model, plan.specsFolder, plan.cfg);
    const wrapper = exportWrapper(plan, sources);
    return replaceDirectory(outDir, async (staging) => {
      // TLC reads copies, so that the recorded hashes match what it read.
      for (const { name, content } of sources) await writeFile(join(staging.work, basename(name)), content);
      const job: Job = { plan, sources, wrapper, staging, options, signal };
      const checkRun = options.judge === false ? undefined : await runCheck(job);
      const manifest = await runExport(job, checkRun);
      await writeFile(join(staging.result, manifestFile), manifestText(manifest));
      return manifest;
    });
  }, options.signal);
}

interface Job {
  readonly plan: ExportPlan;
  readonly sources: readonly SourceFile[];
  readonly wrapper: Wrapper;
  readonly staging: Staging;
  readonly options: ExportOptions;
  readonly signal: AbortSignal;
}

interface Run {
  readonly command: string;
  readonly outcome: TlcOutcome;
}

/** The checking run: TLC on the unmodified model, with its invariants and properties. */
async function runCheck(job: Job): Promise<Run> {
  const { workers = 1 } = job.options;
  const { model } = job.plan;
  const cfg = job.sources.find(({ name }) => name.endsWith('.cfg') && name !== `${model}.cfg`);
  const config = cfg === undefined ? [] : ['-config', basename(cfg.name)];
  return run(job, ['-tool', '-fp', '0', '-workers', `${workers}`, ...config, model], workers);
}

/** The export run: TLC on the wrapper module. Writes the graph to the staging directory. */
async function runExport(job: Job, checkRun: Run | undefined): Promise<Manifest> {
  const { plan, sources, wrapper, staging, options } = job;
  await writeFile(join(staging.work, `${wrapper.name}.tla`), wrapper.module);
  await writeFile(join(staging.work, `${wrapper.name}.cfg`), wrapper.cfg);
  const workers = options.raw === true ? (options.workers ?? 'auto') : 1;
  const outputs = ['-userFile', 'states.txt', '-dump', 'dot,actionlabels', 'steps.dot'];
  const runOptions = ['-tool', '-fp', '0', '-workers', `${workers}`, ...outputs];
  const { command, outcome } = await run(job, [...runOptions, wrapper.name], workers);
  if (plan.expected === undefined && checkRun !== undefined)
    assertCoversNext(plan, checkRun.outcome, outcome);
  const files = await collectOutput(job, outcome);
  return {
    format: 1,
    model: plan.model,
    module: plan.module,
    tlc: { version: outcome.version?.line ?? 'unknown', jar: options.tlc.sha256, origin: options.tlc.origin },
    sources: Object.fromEntries(sources.map(({ name, sha256 }) => [name, sha256])),
    commands: checkRun === undefined ? [command] : [checkRun.command, command],
    checked: checkedProperties(job, checkRun),
    counts: statisticsOf(outcome),
    variables: plan.variables,
    operators: plan.operators,
    labels: wrapper.labels,
    files,
  };
}

function checkedProperties({ plan, sources }: Job, checkRun: Run | undefined): Manifest['checked'] {
  if (checkRun === undefined) return { invariants: [], properties: [] };
  const { invariants, properties } = modelCfg(plan, sources);
  return { invariants, properties };
}

/** Runs TLC in the work directory, and throws unless the run is complete and has the expected statistics. */
async function run(job: Job, tlcArguments: readonly string[], workers: number | 'auto'): Promise<Run> {
  const { plan, staging, options, signal } = job;
  const reader = outcomeReader(options.onProgress);
  const { java, checkStateCount } = nonAsciiGuard(job.sources.map(({ text }) => withoutComments(text)));
  const exitCode = await runTlcWithSignal({
    java,
    tlc: options.tlc,
    arguments: tlcArguments,
    cwd: staging.work,
    stdio: 'pipe',
    onLine: reader.line,
    signal,
  });
  if (signal.aborted) throw new SynodError('interrupted', `the export of ${plan.model} was interrupted`);
  reader.end();
  const outcome = reader.outcome();
  checkStateCount(outcome.counts?.distinct ?? 0);
  const fail = (code: string, message: string): never => {
    throw new InputError(
      code,
      message,
      { file: join(plan.specsFolder, `${plan.model}.tla`) },
      { cause: outcome },
    );
  };
  if (!isComplete(outcome, exitCode)) {
    const reason = firstError(outcome) ?? exitMeaning(exitCode);
    const advice = 'run "synod tlc" on the model for details';
    if (isViolation(exitCode)) fail('violation', `TLC found an error in ${plan.model}: ${reason}`);
    fail('tlc-failed', `TLC could not check ${plan.model} (${exitMeaning(exitCode)}): ${reason}; ${advice}`);
  }
  const difference = compareStatistics(plan, outcome, workers === 1);
  if (difference !== undefined) fail('unexpected-figures', difference);
  // Without the guard's options, so that an earlier export that was right keeps its manifest.
  const command = ['java', ...javaOptions, '-cp', 'tla2tools.jar', mainClass, ...tlcArguments].join(' ');
  return { command, outcome };
}

/** TLC's statistics. After a complete run, all of them are present. */
function statisticsOf({ counts, depth }: TlcOutcome): SearchStatistics {
  return { distinct: counts?.distinct ?? 0, generated: counts?.generated ?? 0, depth: depth ?? 0 };
}

const formatStatistics = ({ distinct, generated, depth }: SearchStatistics): string =>
  `${distinct} / ${generated} / ${depth}`;

/**
 * Describes how TLC's statistics differ from the expected ones, if they do. The depth is exact only with one worker.
 */
function compareStatistics(
  { expected, model }: ExportPlan,
  outcome: TlcOutcome,
  isDepthExact: boolean,
): string | undefined {
  if (expected === undefined) return undefined;
  const actual = statisticsOf(outcome);
  const hasSameCounts = actual.distinct === expected.distinct && actual.generated === expected.generated;
  if (hasSameCounts && (!isDepthExact || actual.depth === expected.depth)) return undefined;
  return `TLC reported ${formatStatistics(actual)} (distinct / generated / depth), expected ${formatStatistics(expected)}: fix the model, or update its counts in specs/models.json; "synod conform ${model} --tlc" shows where the TypeScript transcription differs`;
}

/** Checks that the action instances together yield the same state counts as Next. */
function assertCoversNext(
  { model, specsFolder }: ExportPlan,
  nextOutcome: TlcOutcome,
  instancesOutcome: TlcOutcome,
): void {
  const [expected, actual] = [statisticsOf(nextOutcome), statisticsOf(instancesOutcome)];
  if (actual.distinct === expected.distinct && actual.generated === expected.generated) return;
  const message = `TLC reported ${formatStatistics(expected)} (distinct / generated / depth) for Next, but ${formatStatistics(actual)} for the individual actions: Next has transitions that belong to no named action; define each disjunct of Next as a named action`;
  const file = join(specsFolder, `${model}.tla`);
  throw new InputError('unnamed-steps', message, { file }, { cause: instancesOutcome });
}

const preamble = /^TLC threw an unexpected exception\. .* The exception was an? \S+ : (?:tlc2\.\S+: )?/;

/** TLC's first error on one line, without the preamble that it adds to every exception. */
function firstError(outcome: TlcOutcome): string | undefined {
  return outcome.errors[0]?.replace(/\s+/g, ' ').replace(preamble, '').replace(/\.$/, '');
}

/** Moves or compresses TLC's output into the result directory, and checks it against TLC's statistics. */
async function collectOutput(job: Job, outcome: TlcOutcome): Promise<Manifest['files']> {
  const { plan, wrapper, staging, options } = job;
  const actual = { nodes: 0, edges: 0, states: 0 };
  const labels = wrapper.labels.map(({ label }) => label);
  const compress = async (name: string, onLine: (line: Buffer) => void): Promise<FileDigest> => {
    const target = options.raw === true ? undefined : join(staging.result, `${name}.gz`);
    return compressFile(join(staging.work, name), target, onLine);
  };
  const files = {
    'steps.dot': await compress('steps.dot', dotCounter(labels, actual)),
    'states.txt': await compress('states.txt', stateCounter(actual)),
  };
  if (options.raw === true) {
    for (const name of exportFiles) await rename(join(staging.work, name), join(staging.result, name));
  }
  const { distinct, generated } = statisticsOf(outcome);
  const expected = {
    nodes: distinct,
    edges: generated - (outcome.initial?.generated ?? 0),
    states: distinct,
  };
  for (const kind of ['nodes', 'edges', 'states'] as const) {
    if (actual[kind] === expected[kind]) continue;
    const message = `TLC wrote ${actual[kind]} ${kind} for ${plan.model}, but its statistics imply ${expected[kind]}: export again, and report a bug if this persists`;
    throw new InputError('incomplete-export', message, {}, { cause: outcome });
  }
  return files;
}
