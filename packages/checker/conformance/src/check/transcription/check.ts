import { type EngineOperator, withSearchEngine } from '@synod/compiler';
import type { Specification, TransitionSystem, Vocabulary } from '@synod/spec';
import { formatError, InputError, SynodError, TlaSet, type TlaValue } from '@synod/tla';
import { didYouMean } from '../../did-you-mean.js';
import type { FileReference } from '../../model/files.js';
import { pathOf } from '../../model/files.js';
import { openModel } from '../../model/from-graph.js';
import { stateLimitError } from '../../model/from-spec.js';
import { compareResults, compareWithTlc } from '../compare-with-tlc.js';
import { explainDivergences } from '../explain/failing-conjuncts.js';
import { signatures } from '../operators/evaluate-typescript.js';
import { exploreCompiled } from '../sides/compiled.js';
import { type CompiledResult } from '../sides/result.js';
import { exploreTypeScript } from '../sides/typescript.js';
import { type CommonOperators, commonOperators, notTranscribed } from './common-operators.js';
import { applyConstraints, type ComparisonSides, loadComparisonSides } from './open-sides.js';
import {
  type ComparisonResult,
  createReport,
  inconclusiveReport,
  type TranscriptionOptions,
  type TranscriptionReport,
} from './report.js';

/**
 * Checks that a TypeScript specification is equivalent to its TLA+ module on a bounded model. The module is compiled
 * with its cfg file, so TLC is not needed. The check compares initial states, reachable states, transitions with their
 * actions and parameters, derived operators in every state for all arguments, invariants and refinement mappings.
 *
 * @param module the path or URL of the TLA+ module
 * @returns a report. Its verdict is `could not tell` (inconclusive) if something could not be compared and is not
 * listed in `except`
 */
export async function checkTranscription(
  specification: Specification<unknown, unknown, Vocabulary>,
  module: FileReference,
  options: TranscriptionOptions = {},
): Promise<TranscriptionReport> {
  const file = pathOf(module);
  const { name } = specification;
  try {
    const cfg = options.cfg === undefined ? file.replace(/\.tla$/, '.cfg') : pathOf(options.cfg);
    return createReport(name, file, await compare(specification, { ...options, file, cfg }));
  } catch (error) {
    if (!(error instanceof SynodError)) throw error;
    return inconclusiveReport(name, file, error instanceof InputError ? formatError(error) : error.message);
  }
}

async function compare(
  specification: Specification<unknown, unknown, Vocabulary>,
  options: TranscriptionOptions & { readonly file: string; readonly cfg: string },
): Promise<ComparisonResult> {
  const { graph, tlc, except = [], source, onProgress, file, cfg } = options;
  onProgress?.('compiling the specification');
  // The two sides are the TLA+ module and the TypeScript specification. A TLC export has no values for refinement
  // mappings, so the mappings are exposed only if no export is given.
  const sides = await loadComparisonSides(specification, options, {
    exposesMappings: tlc === undefined,
    source,
  });
  const { variables } = sides.system;
  if (tlc !== undefined && tlc.graph.variables.join() !== variables.join()) {
    const message = `the export has the variables ${tlc.graph.variables.join(', ')}, but the module has ${variables.join(', ')}; export the model again`;
    throw new InputError('other-variables', message, { file });
  }
  // Compare the operators that both specifications define or, given a TLC export, every operator that TLC evaluated.
  const common = tlc ? undefined : commonOperators(sides.system, sides.parsed.lowered, new Set(except));
  const system = withInvariants(applyConstraints(common?.system ?? sides.system, sides), sides);
  const computeCompiled = (): CompiledResult => exploreModule(sides, common, system, options);
  // `keep` is an optional result cache.
  const compiled = await (options.keep?.(system, computeCompiled) ?? computeCompiled());
  const expected = tlc ?? compiled;
  const { size } = expected.graph;
  const transcribed = attributeToTypeScript(() =>
    exploreTypeScript(system, { expected: size, startsAnywhere: sides.startsAnywhere, onProgress }),
  );
  onProgress?.('comparing');
  const {
    divergences,
    conforms: _,
    ...compared
  } = compareResults(system, expected, transcribed, tlc && compiled);
  const violations = tlc === undefined ? compiled.broken : [];
  return {
    compared,
    differences: await explainDivergences([...divergences, ...violations], sides.context),
    notCompared: common === undefined ? [] : listNotCompared(sides, common, except),
    // `openModel` only warns about a graph that may be incomplete. Anything missing is reported as a difference here.
    tlc:
      graph === undefined
        ? undefined
        : compareWithTlc((await openModel({ graph, spec: file, cfg })).graph(), compiled),
  };
}

function exploreModule(
  { engine, constants }: ComparisonSides,
  common: CommonOperators<unknown> | undefined,
  system: TransitionSystem,
  { file, tlc, limit = 1_000_000, onProgress }: TranscriptionOptions & { readonly file: string },
): CompiledResult {
  const request = { expected: tlc?.graph.size ?? 0, operators: signatures(system), onProgress };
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
  if (result.expanded < result.graph.size) throw stateLimitError(file, limit);
  return result;
}

/** Attributes evaluation errors to the TypeScript specification. */
function attributeToTypeScript<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof SynodError)) throw error;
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
 * Describes each definition that was not compared, for example because only the TLA+ or only the TypeScript code has it.
 *
 * @throws InputError if `except` lists an unknown name, which would silently exclude nothing
 */
function listNotCompared(
  { parsed, system }: ComparisonSides,
  { missing }: Pick<CommonOperators<unknown>, 'missing'>,
  except: readonly string[],
): readonly string[] {
  const operatorNames = new Set(system.operators.map(({ name }) => name));
  const actions = new Set(parsed.lowered.actions.map(({ name }) => name));
  const messages = new Map([
    ...missing.map(
      (name) => [name, `operator ${name}: defined in the TypeScript code, but not in the module`] as const,
    ),
    ...notTranscribed(parsed, system),
    ...system.invariants
      .filter((name) => !operatorNames.has(name))
      .map((name) => [name, `invariant ${name}: not an operator of the TypeScript specification`] as const),
    ...system.actions
      .filter(({ name }) => !actions.has(name))
      .map(
        ({ name }) =>
          [name, `action ${name}: defined in the TypeScript code, but not in the module`] as const,
      ),
    ...parsed.lowered.unchecked.map(
      ({ name }) =>
        [name, `property ${name}: applies to whole behaviours, but only steps are compared`] as const,
    ),
  ]);
  const validNames = [...messages.keys(), ...signatures(system).map(({ name }) => name)];
  const unknown = except.find((name) => !validNames.includes(name));
  if (unknown !== undefined) {
    const message = `"except" lists an unknown name, ${unknown}${didYouMean(unknown, validNames)}.`;
    throw new InputError('except', message);
  }
  return [...messages].filter(([name]) => !except.includes(name)).map(([, message]) => message);
}
