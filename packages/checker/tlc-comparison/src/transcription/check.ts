import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { type Checklist, concludeRun } from '@synod/checklist/internal';
import type { EngineOperator } from '@synod/compiler';
import { syntaxWarnings, withSearchEngine } from '@synod/compiler/internal';
import type { FormulaSource } from '@synod/formula-comparison/internal';
import type { Specification, StateGraph, TransitionSystem, Vocabulary } from '@synod/spec';
import { didYouMean, stateLimitError } from '@synod/state-space/internal';
import { type FileReference, openSpecification, pathOf } from '@synod/state-space/node/internal';
import { type Config, formatError, InputError, SynodError, TlaSet, type TlaValue } from '@synod/tla';
import { checkOptions } from '@synod/tla/internal';
import {
  asksForDeadlock,
  decideComparison,
  type EvaluatedResult,
  evaluateChecks,
  excepted,
  exploredChecklist,
  graphComparison,
  notComparedConclusion,
} from '../checklist.js';
import { compareResults, compareWithTlc } from '../compare-with-tlc.js';
import type { Divergence } from '../divergence.js';
import { explainDivergences } from '../explain/failing-conjuncts.js';
import { signatures } from '../operators/evaluate-typescript.js';
import { exploreCompiled } from '../sides/compiled.js';
import type { CompiledResult, TypeScriptResult } from '../sides/result.js';
import { exploreTypeScript } from '../sides/typescript.js';
import { tableDivergences } from './action-table.js';
import {
  type CommonOperators,
  commonOperators,
  exportedOperators,
  notTranscribed,
  type Omission,
} from './common-operators.js';
import { allFormulas, compareAsFormulas, decideFormulas, type Formulas } from './formulas.js';
import { applyConstraints, type ComparisonSides, loadComparisonSides } from './open-sides.js';
import { assertParameterNames } from './parameter-names.js';
import {
  type ComparisonResult,
  createReport,
  inconclusiveReport,
  type TranscriptionOptions,
  type TranscriptionReport,
  transcriptionOptionKinds,
  withFormulas,
} from './report.js';
import { concludeThrown, concludeWrongStep, type Outcome } from './thrown.js';

/**
 * Checks that a TypeScript specification is equivalent to its TLA+ module on a bounded model. The module is compiled
 * with its cfg file, so TLC is not needed. The check compares initial states, reachable states, transitions with their
 * actions and parameters, derived operators in every state for all arguments, invariants and refinement mappings.
 * Given the option `source`, it also compares the code with the module as formulas, for all constants.
 *
 * @param module the path or URL of the TLA+ module
 * @returns a report. Its verdict is `could not tell` (inconclusive) if something could not be compared and is not
 * listed in `except`
 * @throws InputError `unknown-option` or `options` if the options are invalid
 */
export async function checkTranscription(
  specification: Specification<unknown, unknown, Vocabulary>,
  module: FileReference,
  options: TranscriptionOptions = {},
): Promise<TranscriptionReport> {
  checkOptions(options, transcriptionOptionKinds, 'checkTranscription');
  return (await concludeTranscription(specification, module, options)).report;
}

/** The options that only the check of the bundled models sets. */
interface BundledOptions {
  /** The export of a sampled model. */
  readonly sample?: StateGraph | undefined;
  /** Whether an error in the TypeScript code is a divergence from `tlc`, instead of an error of the check. */
  readonly failsOnError?: boolean;
  /** Whether the caller compares the formulas. The table of actions is among them, and need not be explored. */
  readonly comparesFormulas?: boolean;
}

/** Like `checkTranscription`, and also returns the conclusion from which the report's verdict follows. */
export async function concludeTranscription(
  specification: Specification<unknown, unknown, Vocabulary>,
  module: FileReference,
  options: TranscriptionOptions & BundledOptions,
): Promise<Outcome> {
  const file = pathOf(module);
  const { name } = specification;
  let formulas: Formulas | undefined;
  try {
    const cfg = options.cfg === undefined ? file.replace(/\.tla$/i, '.cfg') : pathOf(options.cfg);
    const request = { ...options, file, cfg };
    const { tlc, source, onProgress, comparesFormulas } = options;
    onProgress?.('compiling the specification');
    // The two sides are the TLA+ module and the TypeScript specification. A TLC export has no values for refinement
    // mappings, so the mappings are exposed only if no export is given.
    const sides = await loadComparisonSides(specification, request, {
      exposesMappings: tlc === undefined,
      source,
    });
    if (source !== undefined && comparesFormulas !== true)
      formulas = await compareAsFormulas([formulaSource(name, source, sides)]);
    const result = await compare(specification, sides, formulas, request);
    return withFormulas(
      'report' in result
        ? result
        : { report: createReport(name, file, result), conclusion: result.conclusion },
      formulas,
    );
  } catch (error) {
    if (!(error instanceof SynodError)) throw error;
    const reason = error instanceof InputError ? formatError(error) : error.message;
    const conclusion = notComparedConclusion(reason);
    return withFormulas(
      { report: inconclusiveReport(name, file, reason, conclusion), conclusion, error },
      formulas,
    );
  }
}

function formulaSource(
  name: string,
  source: string,
  { parsed, startsAnywhere }: ComparisonSides,
): FormulaSource {
  // The code's Init is then the module's, and not the cfg file's.
  const config = startsAnywhere ? { ...parsed.config, init: undefined } : parsed.config;
  const file = resolve(pathOf(source));
  if (!existsSync(file))
    throw new InputError('options', 'the option "source" names a file that does not exist', { file });
  return { name, file, modules: parsed.modules, root: parsed.root, config };
}

async function compare(
  specification: Specification<unknown, unknown, Vocabulary>,
  sides: ComparisonSides,
  formulas: Formulas | undefined,
  options: TranscriptionOptions & BundledOptions & { readonly file: string; readonly cfg: string },
): Promise<ComparisonResult | Outcome> {
  const { graph, tlc, except = [], onProgress, file, cfg, libraries } = options;
  if (tlc !== undefined) assertSameVariables(tlc.graph, sides.system, file);
  // Compare the operators that both specifications define or, given a TLC export, every operator that TLC evaluated.
  const common = tlc ? undefined : commonOperators(sides.system, sides.parsed.lowered, new Set(except));
  const exported = tlc && exportedOperators(sides.system, tlc.operators.signatures, sides.parsed);
  const system = withInvariants(applyConstraints((common ?? exported ?? sides).system, sides), sides);
  const compiled = await exploreCached(
    sides,
    system,
    () => exploreModule(sides, common, system, options),
    options,
  );
  const expected = tlc ?? compiled;
  const transcribed = exploreCode(system, expected.graph, sides.startsAnywhere, options);
  if ('report' in transcribed) return transcribed;
  onProgress?.('comparing');
  const verdict = compareResults(system, expected, transcribed, tlc && compiled);
  const { divergences: found, conforms: _, ...compared } = verdict;
  const skipsTable = found.length > 0 || options.comparesFormulas === true;
  const divergences = skipsTable ? found : tableDivergences(sides, expected.graph);
  if (!skipsTable) assertParameterNames(system, sides.engine);
  const failsOnDeadlock = tlc !== undefined || asksForDeadlock(sides.spec.config);
  const deadlocks = failsOnDeadlock ? (compiled.deadlocks ?? []) : [];
  const violations = tlc === undefined ? [...compiled.broken, ...deadlocks] : deadlocks;
  // `openSpecification` only warns about a graph that may be incomplete. Anything missing is reported as a difference here.
  const withTlc =
    graph === undefined
      ? undefined
      : compareWithTlc((await openSpecification({ graph, spec: file, cfg, libraries })).graph(), compiled);
  const isDeclared = specification.isDeclared === true;
  const checklist = exploredChecklist(sides.spec, compiled, tlc, { except, waivesTemporal: isDeclared });
  const all = [...divergences, ...(withTlc?.divergences ?? [])];
  decideComparison(
    checklist,
    { ...compared, divergences: all },
    transcribed.operators.signatures,
    sides.startsAnywhere,
  );
  if (compared.steps === 0 && !sides.startsAnywhere)
    checklist.remark(graphComparison, 'no-steps', 'the model has no transitions');
  if (tlc === undefined) listConstraints(checklist, sides.parsed.config);
  for (const name of exported?.missing ?? []) checklist.remark({ kind: 'operator', name }, 'not-in-module');
  const omissions = common === undefined ? [] : listOmissions(sides, common, except, isDeclared);
  decideOmissions(checklist, omissions, except);
  if (options.comparesFormulas !== true) listFormulas(checklist, formulas, found, sides);
  return {
    compared,
    differences: await explainDivergences(
      [...divergences, ...violations, ...instanceViolations(compiled, transcribed)],
      sides.context,
    ),
    conclusion: concludeRun(checklist, 'equivalence', options),
    omissions,
    tlc: withTlc,
    warnings: syntaxWarnings(sides.spec.modules),
  };
}

function listFormulas(
  checklist: Checklist,
  formulas: Formulas | undefined,
  divergences: readonly Divergence[],
  { startsAnywhere }: ComparisonSides,
): void {
  const isConfirmed = divergences.some(({ type }) => ['initial', 'step', 'operator'].includes(type));
  if (formulas === undefined)
    checklist.remark(
      allFormulas,
      'this-model',
      'without the option "source", the pass holds only for this model',
    );
  else decideFormulas(checklist, formulas, () => isConfirmed);
  if (formulas !== undefined && startsAnywhere)
    checklist.remark({ kind: 'formula', name: 'typeCorrect' }, 'this-model');
}

function assertSameVariables(exported: StateGraph, { variables }: TransitionSystem, file: string): void {
  if (exported.variables.join() === variables.join()) return;
  const message = `the export has the variables ${exported.variables.join(', ')}, but the module has ${variables.join(', ')}; export the model again`;
  throw new InputError('other-variables', message, { file });
}

/** Both sides lose the steps that leave the model, so the code may be wrong there. */
function listConstraints(checklist: Checklist, { constraints, actionConstraints }: Config): void {
  const names = [...constraints, ...actionConstraints].join(', ');
  if (names !== '')
    checklist.remark({ kind: 'comparison', name: `the steps that violate ${names}` }, 'excluded');
}

function decideOmissions(
  checklist: Checklist,
  omissions: readonly Omission[],
  except: readonly string[],
): void {
  for (const omission of omissions) {
    checklist.add(omission);
    if (except.includes(omission.name)) checklist.remark(omission, 'option', excepted);
    else if (omission.isWaived === true) checklist.remark(omission, 'no-transcription', omission.reason);
    else checklist.leaveUndecided(omission, omission.reason);
  }
}

/** The violated refinements that the abstract specifications in TypeScript did not show. */
function instanceViolations(
  { instances = [] }: CompiledResult,
  { refinements }: TypeScriptResult,
): readonly Divergence[] {
  return instances
    .flatMap(({ divergence }) => divergence ?? [])
    .filter(({ refinement }) => !refinements.some(({ divergence }) => divergence?.refinement === refinement));
}

/** Explores the compiled module, unless the optional cache `keep` has the result. */
async function exploreCached(
  sides: ComparisonSides,
  system: TransitionSystem,
  explore: () => CompiledResult,
  { keep }: TranscriptionOptions,
): Promise<EvaluatedResult> {
  const compute = (): EvaluatedResult =>
    evaluateChecks({ engine: sides.engine, lowered: sides.parsed.lowered, spec: sides.spec }, explore);
  const cached = await keep?.(system, compute);
  // A result that an earlier version cached does not say what it evaluated.
  if (cached?.evaluated === undefined) return compute();
  // The TypeScript code may claim other refinements than it did when the result was cached.
  const checked = new Set(cached.instances?.map(({ request }) => request));
  return isDeepStrictEqual(checked, new Set(sides.requests))
    ? { ...cached, evaluated: cached.evaluated }
    : compute();
}

function exploreModule(
  { engine, constants, instances, parsed }: ComparisonSides,
  common: CommonOperators<unknown> | undefined,
  system: TransitionSystem,
  { file, tlc, limit = 1_000_000, onProgress }: TranscriptionOptions & { readonly file: string },
): CompiledResult {
  const request = { expected: tlc?.graph.size ?? 0, operators: signatures(system), instances, onProgress };
  if (common === undefined) {
    const domain = (name: string): readonly TlaValue[] => {
      const constant = constants[name];
      return constant instanceof TlaSet ? constant.elements : [];
    };
    return exploreCompiled(engine, { ...request, domain });
  }
  const result = withSearchEngine(engine, (searchEngine) => {
    const find = (name: string): EngineOperator | undefined =>
      common.find(name, (baseName) => searchEngine.operator(baseName));
    return exploreCompiled(searchEngine, {
      ...request,
      asked: common.requests,
      domain: () => [],
      find,
      limit,
    });
  });
  if (result.expanded >= result.graph.size) return result;
  const dropped = Object.entries(parsed.reductions).flatMap(([keyword, name]) =>
    name ? [`${keyword} ${name}`] : [],
  );
  throw stateLimitError(
    dropped.length === 0 ? file : `${file}, compared without ${dropped.join(' and ')},`,
    limit,
  );
}

/** Explores the TypeScript specification, and attributes any error to it. */
function exploreCode(
  system: TransitionSystem,
  expected: StateGraph,
  startsAnywhere: boolean,
  { onProgress, failsOnError }: TranscriptionOptions & BundledOptions,
): TypeScriptResult | Outcome {
  try {
    return exploreTypeScript(system, { expected: expected.size, startsAnywhere, onProgress });
  } catch (error) {
    if (failsOnError === true) return concludeThrown(error, system, expected);
    if (!(error instanceof SynodError)) throw error;
    const outcome = concludeWrongStep(error, system, expected);
    if (outcome !== undefined) return outcome;
    const message = `cannot evaluate the TypeScript specification: ${error.message}`;
    throw new InputError('transcription', message, {}, { cause: error });
  }
}

/**
 * Selects the invariants to check: those of the cfg file and, if the model starts from the module's Init, those of the
 * TypeScript specification.
 */
function withInvariants<S>(
  system: TransitionSystem<S>,
  { startsAnywhere: overridesInit, parsed }: ComparisonSides,
): TransitionSystem<S> {
  const parameterless = new Set(
    system.operators.flatMap(({ name, formals }) => (formals.length === 0 ? [name] : [])),
  );
  // A cfg file cannot name a theorem, so the model module defines an operator with the suffix `Holds` for it.
  const fromCfg = parsed.config.invariants.map((name) =>
    parameterless.has(name) ? name : name.replace(/Holds$/, ''),
  );
  const all = new Set([...fromCfg, ...(overridesInit ? [] : system.invariants)]);
  return { ...system, invariants: [...all].filter((name) => parameterless.has(name)) };
}

/**
 * Lists each definition that was not compared, for example because only the TLA+ or only the TypeScript code has it.
 *
 * @throws InputError if `except` lists an unknown name, which would silently exclude nothing
 */
function listOmissions(
  { parsed, system }: ComparisonSides,
  { missing }: Pick<CommonOperators<unknown>, 'missing'>,
  except: readonly string[],
  isDeclared: boolean,
): readonly Omission[] {
  const operators = signatures(system).map(({ name }) => name);
  const actions = new Set(parsed.lowered.actions.map(({ name }) => name));
  const reason = 'defined in the TypeScript code, but not in the module';
  const omissions: readonly Omission[] = [
    ...[...missing, ...operators.filter((name) => except.includes(name))].map(
      (name): Omission => ({ kind: 'operator', name, reason }),
    ),
    ...notTranscribed(parsed, system, isDeclared),
    ...system.invariants
      .filter((name) => !operators.includes(name))
      .map(
        (name): Omission => ({
          kind: 'invariant',
          name,
          reason: 'not an operator of the TypeScript specification',
        }),
      ),
    ...system.actions
      .filter(({ name }) => !actions.has(name))
      .map(({ name }): Omission => ({ kind: 'action', name, reason })),
  ];
  const validNames = [...[...omissions, ...parsed.lowered.unchecked].map(({ name }) => name), ...operators];
  const unknown = except.find((name) => !validNames.includes(name));
  if (unknown === undefined) return omissions;
  throw new InputError(
    'except',
    `"except" lists an unknown name, ${unknown}${didYouMean(unknown, validNames)}.`,
  );
}
