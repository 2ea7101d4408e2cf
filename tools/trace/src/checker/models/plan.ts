// Decides what `synod check` does with each file. It reads none: `survey.ts` has done that.
import { dirname, relative, resolve } from 'node:path';
import { InputError } from '@synod/tla';
import { CommanderError } from 'commander';
import { usageError } from '../../terminal/arguments.js';
import { distinctPaths } from '../../terminal/patterns.js';
import { type Fates, fatesOf } from './fates.js';
import { defaultCfg, isModule, type Model, nameOf } from './find-models.js';
import { filesOf, type Job } from './job.js';
import {
  type CheckRequest,
  type Files,
  type Found,
  type FoundCfg,
  isGiven,
  pathsOf,
  rootOf,
} from './survey.js';

export interface Plan extends Fates {
  /** One model or only traces get a full report. Otherwise each job gives rows of a table. */
  readonly runs: 'model' | 'traces' | 'rows';
  readonly jobs: readonly Job[];
}

/** The plan for arguments that the handler resolves itself. */
export const wholePlan = (runs: 'model' | 'traces'): Plan => ({ runs, jobs: [], files: [], leftOut: [] });

/** @throws CommanderError or InputError if an option does not fit the files, or there is nothing to check */
export function planCheck(request: CheckRequest, found: Files): Plan {
  const { operands, notForModels, notForTraces, notForRows, isMultiModelRun, modelsOnly } = request;
  const files = { ...found, cfgs: relevantCfgs(request, found) };
  const plan = (runs: Plan['runs'], jobs: readonly Job[]): Plan => ({
    runs,
    jobs,
    ...fatesOf(request, files, jobs, runs === 'model'),
  });
  const hasModels = files.modules.length + files.cfgs.length > 0 || request.ownTraces !== undefined;
  if (request.tracesOnly !== undefined || !(hasModels || modelsOnly)) {
    if (notForTraces !== undefined)
      throw usageError(`${notForTraces} is for models: name some, or remove it`);
    return hasModels ? plan('traces', []) : wholePlan('traces');
  }
  if (notForModels !== undefined)
    throw usageError(
      `${notForModels} does not apply to models: remove it, or pass the models to --models, and name the traces`,
    );
  // The code selects the remedies for a word that belongs to an option.
  if (
    files.strays.length > 0 &&
    request.ownTraces === undefined &&
    (isModule(operands[0] ?? '') || files.strays.some((word) => /^(?:num=)?\d+(?:,|$)/.test(word)))
  )
    throw new CommanderError(
      2,
      'commander.excessArguments',
      `${files.strays[0]} is no module, cfg file or directory`,
    );
  const only = onlyModel(request, files);
  const ofModels = only
    ? [modelJob(only)]
    : request.cfg === undefined
      ? modelJobs(files)
      : jobsWithCfg(request.cfg, files);
  const jobs = [...withDistinctNames(ofModels), ...traceJobs(request, files, ofModels)];
  const isRow =
    isMultiModelRun === true || (files.ownCfg?.hasExpectation === true && notForRows === undefined);
  if (only && !isRow) return plan('model', jobs);
  if (notForRows !== undefined)
    throw usageError(
      `${notForRows} needs a single model: name only its module, and use --cfg for its cfg file`,
    );
  if (files.strays.length > 0 && modelsOnly)
    throw usageError(`${files.strays[0]} is no module, cfg file or directory: for traces, use "synod check"`);
  if (files.missing.length > 0) throw new InputError('no-file', 'no such file', { file: files.missing[0] });
  if (request.cfg !== undefined && ofModels.length === 0)
    throw new InputError(
      'options',
      '--cfg applies to modules that you name, and to no directory or other cfg file. For the traces alone, add --spec',
    );
  if (files.empty.length > 0 || jobs.every((job) => job.type === 'traces' && job.hasOwnOptions)) {
    const exception = request.exclude.length > 0 ? ', apart from the excluded files' : '';
    throw new InputError(
      'no-models',
      `no cfg file or trace in ${files.empty[0] ?? operands.join(', ')}${exception}`,
    );
  }
  return plan('rows', jobs);
}

/** The cfg files under the arguments, and the nearby ones that may belong to a named module. */
function relevantCfgs(
  { cfg: chosen, tracesOnly }: CheckRequest,
  { modules, cfgs }: Files,
): readonly FoundCfg[] {
  const given = pathsOf(modules);
  const excluded = pathsOf(modules.filter(({ isExcluded }) => isExcluded));
  const [only, other] = modules;
  return cfgs
    .filter((cfg) => (isGiven(cfg) ? cfg.isValid || tracesOnly === undefined : chosen === undefined))
    .filter((cfg) => isGiven(cfg) || rootOf(cfg) === '' || given.has(rootOf(cfg)))
    .map((cfg) => {
      const isAdopted =
        isOrphan(cfg) &&
        cfg.isValid &&
        other === undefined &&
        (isGiven(cfg) || (cfg.isCovered && cfg.origin === 'beside'));
      const module = isAdopted && only ? only.file : cfg.module;
      return { ...cfg, module, isExcluded: cfg.isExcluded || excluded.has(rootOf({ ...cfg, module })) };
    });
}

function isOrphan({ module }: FoundCfg): boolean {
  return typeof module !== 'string' && module.code === 'no-module';
}

/** A module stands for all its cfg files. As the only argument it is one model if it has no others, or an option asks for one. */
function onlyModel(
  { operands: [module = '', ...others], isSplit, notForRows }: CheckRequest,
  { modules, cfgs, ownCfg }: Files,
): Model | undefined {
  if (isSplit === true || others.length > 0 || modules[0]?.file !== module || modules[0].isExcluded)
    return undefined;
  const cfg = ownCfg?.file ?? defaultCfg(module);
  const hasOthers = cfgs.some((other) => rootOf(other) !== '' && resolve(other.file) !== resolve(cfg));
  if (hasOthers && (notForRows === undefined || ownCfg === undefined)) return undefined;
  return ownCfg?.isAvailable === false ? undefined : { cfg, module };
}

// A cfg file with another error may be that of a named module.
const isMeant = (cfg: FoundCfg): boolean =>
  isGiven(cfg) || rootOf(cfg) !== '' || (cfg.origin === 'beside' && (cfg.isCovered || !isOrphan(cfg)));

const modelJob = (model: Model): Job => ({ type: 'model', model });

/** None if the arguments hold other models, to which the cfg file may not be meant to apply. */
function jobsWithCfg(cfg: string, { modules, cfgs }: Files): readonly Job[] {
  if (cfgs.length > 0 || modules.some(({ origin }) => origin !== 'named')) return [];
  return modules.flatMap(({ file: module, isExcluded }) => (isExcluded ? [] : modelJob({ cfg, module })));
}

function withDistinctNames(jobs: readonly Job[]): readonly Job[] {
  const cfgs = jobs.flatMap(filesOf);
  return jobs.map((job) =>
    job.type === 'model' && cfgs.indexOf(job.model.cfg) < cfgs.lastIndexOf(job.model.cfg)
      ? { ...job, name: `${job.model.cfg} (${job.model.module})` }
      : job,
  );
}

function modelJobs({ modules, cfgs, referenced }: Files): readonly Job[] {
  const included = modules.filter(({ isExcluded }) => !isExcluded);
  const meant = cfgs.filter(isMeant);
  const jobs = meant
    .filter(({ isExcluded }) => !isExcluded)
    .map((entry): Job => {
      const { file: cfg, module } = entry;
      if (typeof module === 'string') return modelJob({ cfg, module });
      if (!isOrphan(entry)) return { type: 'error', model: { cfg }, problem: module };
      return { type: 'orphan', model: { cfg }, modules: included.map(({ file }) => file) };
    });
  const roots = new Set(meant.map(rootOf));
  const message =
    'no valid cfg file belongs to this module, and no other module of this check uses it. To leave it out, pass it to --exclude';
  for (const { file, origin } of included)
    if (origin === 'named' && !roots.has(resolve(file)) && !referenced.has(nameOf(file)))
      jobs.push({ type: 'error', model: { module: file }, problem: { message, place: { file } } });
  return jobs;
}

const kept = (files: readonly Found[]): readonly string[] =>
  files.flatMap(({ file, isExcluded }) => (isExcluded ? [] : file));

/** Only reading a trace shows which module it names, so each job has all the models to choose from. */
function traceJobs(
  { ownTraces = [], project, spec, specCfg, isSplit }: CheckRequest,
  { modules, cfgs, traces, excludesOwnTraces, extensions }: Files,
  ofModels: readonly Job[],
): readonly Job[] {
  const failing = new Set(cfgs.flatMap(({ file, hasExpectation }) => (hasExpectation ? file : [])));
  const checked = ofModels.flatMap((job) => (job.type === 'model' ? job.model : []));
  // Excluding `NAME.cfg` skips its search. It must not move the traces to another model, which may allow more.
  const skipped = cfgs
    .filter(isMeant)
    .flatMap(({ file: cfg, module, isExcluded }) =>
      isExcluded && typeof module === 'string' && resolve(cfg) === resolve(defaultCfg(module))
        ? { cfg, module }
        : [],
    );
  const models = [...checked, ...skipped].map(({ cfg, module }, index) => ({
    cfg,
    module,
    fitsOnlyAsDefault: failing.has(cfg) || index >= checked.length,
    extended: (extensions.get(resolve(module)) ?? []).map((file) => relative('.', file)),
  }));
  const moduleDirs = distinctPaths(
    [...checked.map(({ module }) => module), ...kept(modules)].map((file) => dirname(file)),
  );
  // `--spec` alone means its own cfg file, which must not replace the one that was named.
  const ofSpec = models.filter(
    ({ extended }) => spec !== undefined && extended.includes(relative('.', spec)),
  );
  const isUnnamed = ofSpec.every(({ cfg }) => resolve(cfg) !== resolve(defaultCfg(spec ?? '')));
  if (isSplit === true && specCfg === undefined && ofSpec.length > 0 && isUnnamed)
    throw usageError(`${defaultCfg(spec ?? '')} is not among the models: add --cfg, or remove --spec`);
  // As among the models, all traces may be excluded. With `--spec`, that is an error of `validate`.
  const isSkipped = excludesOwnTraces && checked.length > 0 && spec === undefined;
  return [kept(traces), isSkipped ? [] : ownTraces]
    .map((paths) => ({
      type: 'traces' as const,
      traces: paths,
      hasOwnOptions: paths === ownTraces,
      models,
      moduleDirs,
      project,
    }))
    .filter((job) => job.traces.length > 0);
}
