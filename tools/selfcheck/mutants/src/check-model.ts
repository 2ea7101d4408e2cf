import {
  type Conjunct,
  check,
  compareOperators,
  type Divergence,
  evaluateOperators,
  operatorTable,
  type Path,
  restrictToSample,
  type StepDivergence,
  signatures,
  stateValues,
  type TlcExport,
} from '@synod/conformance/internal';
import { specificationsOf, transcriptionOf } from '@synod/models/internal';
import { shortestPaths, type TransitionSystem } from '@synod/spec';
import { key, SynodError } from '@synod/tla';
import { notEvaluatedError, rethrowUnlessFromMutant } from './errors.js';
import { mutationModels } from './models.js';
import type { Mutant } from './mutant.js';
import type { MutatedModel, MutationModel } from './open-model.js';
import type { Reach } from './reach.js';
import { loadSpecification, type MutatedTree } from './tree.js';

/** How a mutant was killed: its first divergence from TLC's results, or its first difference from the TLA+. */
export interface Kill {
  /** The model or, for the kind `formula`, the module. */
  readonly model: string;
  /** The kind of divergence, `error` if the mutated code throws, or `formula` if only the formulas differ. */
  readonly kind: Divergence['type'] | 'error' | 'formula';
  /** What diverges: an action with its parameters, an operator, an invariant or a refinement. For an error, the message. */
  readonly what: string;
  /** Set if only one side, TLC or the mutated code, produces the diverging transition or initial state. */
  readonly onlyIn?: 'TLC' | 'the code';
  /** The distance from an initial state to `state`, where the divergence occurs. Neither field is set for an error. */
  readonly depth?: number;
  readonly state?: { readonly [variable: string]: string };
  /** The number of states or transitions that diverge in this way. */
  readonly count?: number;
  /** The conjuncts that explain the divergence, or the two lines that differ. */
  readonly decides: readonly Pick<Conjunct, 'text' | 'file' | 'line'>[];
}

/**
 * Compares the mutated code with TLC's results for a model, and returns undefined if they conform. States and
 * transitions are compared first, because evaluating all operators takes most of the time. Comparisons that the mutation
 * cannot affect are skipped.
 */
export async function checkMutantOnModel(
  model: MutationModel,
  mutant: Mutant,
  tree: MutatedTree,
): Promise<Kill | undefined> {
  const specification = await loadSpecification(tree, model.module, model.exportName);
  let mutated: MutatedModel | undefined;
  let divergence: Divergence | undefined;
  try {
    mutated = await model.open(specification, tree.urlOf(model.module));
    const system = model.isSampled ? restrictToSample(mutated.system, model.expected.graph) : mutated.system;
    divergence = firstDivergence(system, model, mutant);
  } catch (error) {
    rethrowUnlessFromMutant(error);
    if (mutated === undefined) await assertLoadsUnmutated(model, model.exportName);
    return { model: model.name, kind: 'error', what: (error as Error).message, decides: [] };
  }
  if (divergence === undefined) return undefined;
  const conjuncts = await explain(mutated, divergence);
  return {
    model: model.name,
    ...summarizeDivergence(divergence),
    decides: conjuncts.map(toOriginalLocation),
  };
}

/** Throws unless the model loads without the mutant. Only then does a failure to load it count as a kill. */
async function assertLoadsUnmutated(model: MutationModel, exportName: string): Promise<void> {
  const { specification, url } = transcriptionOf(model.module);
  try {
    await model.open(specificationsOf(model.module)[exportName] ?? specification, url);
  } catch (error) {
    throw notEvaluatedError(`cannot load ${model.name}, even without the mutant`, error);
  }
}

/** Finds the first divergence among those that the mutation could cause. */
function firstDivergence(
  system: TransitionSystem,
  { name, expected }: MutationModel,
  { definition, reach: impact }: Mutant,
): Divergence | undefined {
  if (impact.what === 'operators') {
    const [mutatedModule = ''] = definition.split('!');
    const isExtended = mutationModels.some((model) => model.name === name && model.module === mutatedModule);
    return firstOperatorDivergence(system, expected, impact, isExtended ? mutatedModule : system.name);
  }
  // Every module has one initial state. A model with more does not start in Init, so it refines only step by step.
  const options = { startsAnywhere: expected.graph.initial.length > 1 };
  const withoutOperators = restricted(system, () => false);
  const verdict = check(withoutOperators, restrictedExport(expected, withoutOperators), options);
  if (!verdict.conforms || impact.what === 'constants') return verdict.divergences[0];
  return check(system, expected, options).divergences[0];
}

/**
 * For a mutation that cannot affect transitions, evaluates only the affected operators, in the states that TLC found.
 *
 * @param module the mutated module, if the system's module extends it and so inherits its operators; otherwise
 * the system's own module
 */
function firstOperatorDivergence(
  system: TransitionSystem,
  expected: TlcExport,
  { definitions }: Reach,
  module: string,
): Divergence | undefined {
  const isAffected = (name: string): boolean =>
    definitions.includes(name) || definitions.includes(name.replace(`${system.name}!`, `${module}!`));
  const affected = restricted(system, isAffected);
  const { graph, operators } = restrictedExport(expected, affected);
  if (operators.signatures.length === 0) return undefined;
  const stateIds = Array.from({ length: graph.size }, (_, state) => state);
  const states = stateIds.map((state) => stateValues(graph, state));
  const values = evaluateOperators(affected, states);
  return compareOperators(graph, shortestPaths(graph), Int32Array.from(stateIds), operators, values)[0];
}

/** Returns no conjuncts if the TLA+ source cannot be evaluated, as for a step with ill-typed parameters. */
async function explain(mutated: MutatedModel, divergence: Divergence): Promise<readonly Conjunct[]> {
  try {
    return await mutated.explain(divergence);
  } catch (error) {
    if (error instanceof SynodError) return [];
    throw error;
  }
}

function summarizeDivergence(
  divergence: Divergence,
): Pick<Kill, 'kind' | 'what' | 'onlyIn' | 'depth' | 'state' | 'count'> {
  const kind = divergence.type;
  switch (divergence.type) {
    case 'initial': {
      const state = Object.entries(divergence.state).map(([name, value]) => [name, key(value)]);
      return { kind, what: 'Init', depth: 0, state: Object.fromEntries(state), ...side(divergence) };
    }
    case 'step':
      return { kind, what: divergence.label.key, ...pathSummary(divergence), ...side(divergence) };
    case 'operator':
      return { kind, what: divergence.operator, ...pathSummary(divergence) };
    case 'invariant':
      return { kind, what: divergence.invariant, ...pathSummary(divergence) };
    case 'refinement':
      return {
        kind,
        what: `${divergence.refinement} ${divergence.label?.key ?? 'Init'}`,
        ...pathSummary(divergence),
      };
    case 'property':
      return { kind, what: divergence.property, ...pathSummary(divergence) };
  }
}

function side({ onlyIn }: Pick<StepDivergence, 'onlyIn'>): { onlyIn: 'TLC' | 'the code' } {
  return { onlyIn: onlyIn === 'expected' ? 'TLC' : 'the code' };
}

function pathSummary({
  path,
  count,
}: {
  path: Path;
  count: number;
}): Pick<Kill, 'depth' | 'state' | 'count'> {
  const state = path.steps.at(-1)?.state ?? path.initial;
  const values = Object.entries(state).map(([variable, value]) => [variable, key(value)]);
  return { depth: path.steps.length, state: Object.fromEntries(values), count };
}

/** Maps a conjunct's path in the temporary copy back to the repository. */
function toOriginalLocation({ text, file, line }: Conjunct): Kill['decides'][number] {
  const inTree = /synod-mutant-\w+\/node_modules\/@synod\/(\w+\/src\/.+)$/.exec(file)?.[1];
  return { text, file: inTree === undefined ? file : `packages/${inTree}`, line };
}

/**
 * Restricts a system and the specifications that it refines to the selected operators. A refinement with no operators
 * left is dropped.
 *
 * @param isSelected receives qualified names, such as `Voting!SafeAt`
 */
function restricted<S>(
  system: TransitionSystem<S>,
  isSelected: (operator: string) => boolean,
): TransitionSystem<S> {
  // `Chosen(1)` belongs to the definition `Chosen`.
  const keep = (name: string): boolean => isSelected(`${system.name}!${name.replace(/\(.*/, '')}`);
  return {
    ...system,
    operators: system.operators.filter(({ name }) => keep(name)),
    invariants: system.invariants.filter(keep),
    refinements: system.refinements
      .map((refinement) => ({ ...refinement, above: restricted(refinement.above, isSelected) }))
      .filter(({ above }) => above.operators.length + above.refinements.length > 0),
  };
}

/** Restricts TLC's results to the operators of a restricted system. */
function restrictedExport({ graph, operators }: TlcExport, system: TransitionSystem): TlcExport {
  const selected = new Set(signatures(system).map(({ name }) => name));
  const indexes = operators.signatures.flatMap(({ name }, index) => (selected.has(name) ? [index] : []));
  const select = <T>(list: readonly T[]): readonly T[] => indexes.map((index) => list[index] as T);
  return {
    graph,
    operators: operatorTable(
      select(operators.signatures),
      select(operators.arguments),
      select(operators.columns),
    ),
  };
}
