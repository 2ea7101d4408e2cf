import {
  type Conjunct,
  check,
  compareOperators,
  type Divergence,
  evaluateOperators,
  operatorTable,
  type Path,
  type StepDivergence,
  signatures,
  stateValues,
  type TlcExport,
} from '@synod/conformance/internal';
import { transcriptionOf } from '@synod/models/internal';
import { type Specification, shortestPaths, type TransitionSystem } from '@synod/spec';
import { key, SynodError } from '@synod/tla';
import type { Reach } from './damage-reach.js';
import { loadSpecification, type Tree, withTree } from './damaged-tree.js';
import type { Mutant } from './mutant.js';
import { notEvaluated, rethrowUnlessFromMutant } from './mutant-errors.js';
import { triedModels } from './tried-models.js';
import { witnessDifference } from './witnesses/evaluate-witness.js';
import type { Difference, StateWitness, TestWitness } from './witnesses/mutant-witness.js';
import type { UnitTests } from './witnesses/unit-tests.js';

/** The first difference by which the check found a mutant. */
export interface Catch {
  readonly model: string;
  /** The kind of divergence; `error` if the mutated code throws, or breaks a rule of TLA+. */
  readonly kind: Divergence['type'] | 'error';
  /** The action with its parameters, the operator, the invariant or the refinement; or the error's message. */
  readonly what: string;
  /** Of steps and initial states: who has it and who lacks it. */
  readonly onlyIn?: 'TLC' | 'the code';
  /** How many steps from an initial state, and the state there; unknown for an error. */
  readonly depth?: number;
  readonly state?: { readonly [variable: string]: string };
  /** In how many states or steps the two differ in this way. */
  readonly count?: number;
  /** The conjuncts that the divergence itself names. */
  readonly decides: readonly Pick<Conjunct, 'text' | 'file' | 'line'>[];
}

/**
 * Checks a damaged tree against what TLC found for a model; nothing if they conform. States and steps come first,
 * because evaluating all operators takes most of the time; what the damage cannot reach is left out.
 */
async function tryModel(model: HostedModel, mutant: Mutant, tree: Tree): Promise<Catch | undefined> {
  const specification = await loadSpecification(tree, model.module);
  let damaged: DamagedModel | undefined;
  let first: Divergence | undefined;
  try {
    damaged = await model.open(specification, tree.urlOf(model.module));
    first = firstDivergence(damaged.system, model, mutant);
  } catch (error) {
    rethrowUnlessFromMutant(error);
    if (damaged === undefined) await checkOpens(model);
    return { model: model.name, kind: 'error', what: (error as Error).message, decides: [] };
  }
  if (first === undefined) return undefined;
  const decides = await explained(damaged, first);
  return { model: model.name, ...told(first), decides: decides.map(placed) };
}

/** A model that fails to open is evidence against a mutant only if it opens with the original specification. */
async function checkOpens(model: HostedModel): Promise<void> {
  const { specification, url } = transcriptionOf(model.module);
  try {
    await model.open(specification, url);
  } catch (error) {
    throw notEvaluated(`${model.name} cannot be opened even without the mutant`, error);
  }
}

/** The first divergence that the damage can have made. */
function firstDivergence(
  system: TransitionSystem,
  { name, expected }: HostedModel,
  { definition, reach }: Mutant,
): Divergence | undefined {
  if (reach.what === 'operators') {
    const [damaged = ''] = definition.split('!');
    const isExtended = triedModels.some((tried) => tried.name === name && tried.module === damaged);
    return firstOperator(system, expected, reach, isExtended ? damaged : system.name);
  }
  const alone = restricted(system, () => false);
  const verdict = check(alone, restrictedExport(expected, alone));
  if (!verdict.conforms || reach.what === 'constants') return verdict.divergences[0];
  return check(system, expected).divergences[0];
}

/**
 * Where steps are as they were, operators are evaluated in the states that TLC found, and only those touched.
 *
 * @param module the damaged module, if the system's own one extends it and so has its operators
 */
function firstOperator(
  system: TransitionSystem,
  expected: TlcExport,
  { definitions }: Reach,
  module: string,
): Divergence | undefined {
  const isTouched = (name: string): boolean =>
    definitions.includes(name) || definitions.includes(name.replace(`${system.name}!`, `${module}!`));
  const touched = restricted(system, isTouched);
  const { graph, operators } = restrictedExport(expected, touched);
  if (operators.signatures.length === 0) return undefined;
  const numbers = Array.from({ length: graph.size }, (_, state) => state);
  const states = numbers.map((state) => stateValues(graph, state));
  const values = evaluateOperators(touched, states);
  return compareOperators(graph, shortestPaths(graph), Int32Array.from(numbers), operators, values)[0];
}

/** Of a step whose parameters are of the wrong kind the text cannot be evaluated: then nothing decides. */
async function explained(damaged: DamagedModel, divergence: Divergence): Promise<readonly Conjunct[]> {
  try {
    return await damaged.explain(divergence);
  } catch (error) {
    if (error instanceof SynodError) return [];
    throw error;
  }
}

function told(divergence: Divergence): Pick<Catch, 'kind' | 'what' | 'onlyIn' | 'depth' | 'state' | 'count'> {
  const kind = divergence.type;
  switch (divergence.type) {
    case 'initial': {
      const state = Object.entries(divergence.state).map(([name, value]) => [name, key(value)]);
      return { kind, what: 'Init', depth: 0, state: Object.fromEntries(state), ...side(divergence) };
    }
    case 'step':
      return { kind, what: divergence.label.key, ...reached(divergence), ...side(divergence) };
    case 'operator':
      return { kind, what: divergence.operator, ...reached(divergence) };
    case 'invariant':
      return { kind, what: divergence.invariant, ...reached(divergence) };
    case 'refinement':
      return {
        kind,
        what: `${divergence.refinement} ${divergence.label?.key ?? 'Init'}`,
        ...reached(divergence),
      };
    case 'property':
      return { kind, what: divergence.property, ...reached(divergence) };
  }
}

function side({ onlyIn }: Pick<StepDivergence, 'onlyIn'>): { onlyIn: 'TLC' | 'the code' } {
  return { onlyIn: onlyIn === 'expected' ? 'TLC' : 'the code' };
}

function reached({ path, count }: { path: Path; count: number }): Pick<Catch, 'depth' | 'state' | 'count'> {
  const state = path.steps.at(-1)?.state ?? path.initial;
  const values = Object.entries(state).map(([variable, value]) => [variable, key(value)]);
  return { depth: path.steps.length, state: Object.fromEntries(values), count };
}

/** A conjunct in a copy is reported at its original location. In an installed package, source maps lead to `packages`. */
function placed({ text, file, line }: Conjunct): Catch['decides'][number] {
  const inTree = /synod-mutant-\w+\/node_modules\/(?:@synod|packages)\/(\w+\/src\/.+)$/.exec(file)?.[1];
  return { text, file: inTree === undefined ? file : `packages/${inTree}`, line };
}

/**
 * A system with those of its operators that are picked, here and in the specifications above; what has none left
 * is no longer refined.
 *
 * @param picked is asked with the module's name before the operator's: `Voting!SafeAt`
 */
function restricted<S>(
  system: TransitionSystem<S>,
  picked: (operator: string) => boolean,
): TransitionSystem<S> {
  // `Chosen(1)` is of the definition Chosen.
  const keep = (name: string): boolean => picked(`${system.name}!${name.replace(/\(.*/, '')}`);
  return {
    ...system,
    operators: system.operators.filter(({ name }) => keep(name)),
    invariants: system.invariants.filter(keep),
    refinements: system.refinements
      .map((refinement) => ({ ...refinement, above: restricted(refinement.above, picked) }))
      .filter(({ above }) => above.operators.length + above.refinements.length > 0),
  };
}

/** The findings of TLC, with only the operators of a restricted system. */
function restrictedExport({ graph, operators }: TlcExport, system: TransitionSystem): TlcExport {
  const kept = new Set(signatures(system).map(({ name }) => name));
  const places = operators.signatures.flatMap(({ name }, place) => (kept.has(name) ? [place] : []));
  const at = <T>(list: readonly T[]): readonly T[] => places.map((place) => list[place] as T);
  return {
    graph,
    operators: operatorTable(at(operators.signatures), at(operators.arguments), at(operators.columns)),
  };
}

/** A bounded model, as mutants are tried on it. */
export interface HostedModel {
  readonly name: string;
  /** The module that it is a model of. */
  readonly module: string;
  /** The findings of TLC for the model. */
  readonly expected: TlcExport;
  /**
   * The model of a damaged specification.
   *
   * @param url the module that exports it under the name of its own module
   * @throws SynodError if it does not even accept the model's constants
   */
  open(specification: Specification, url: string): Promise<DamagedModel>;
}

/** A model of a damaged specification. */
export interface DamagedModel {
  readonly system: TransitionSystem;
  /** The conjuncts that decide a divergence. */
  explain(divergence: Divergence): Promise<readonly Conjunct[]>;
}

/**
 * Where models come from. A module whose export `host` is one is named to {@link runMutants} by its URL, because
 * each worker must load it for itself.
 */
export interface Host {
  /** @throws InputError if there is no such model in the project, or no export of it */
  model(project: string, name: string): Promise<HostedModel>;
}

/** The work for one mutant. */
export interface Task {
  readonly mutant: Mutant;
  /** The names of the models that may show it. */
  readonly models: readonly string[];
  /** The witness that shows it, if no model does, and the mutant beneath both sides there. */
  readonly witness?: StateWitness | TestWitness | undefined;
  readonly beneath?: Mutant | undefined;
}

export type Judgement =
  /** A model shows it. */
  | { readonly type: 'caught'; readonly by: Catch }
  /** No model shows it, and its witness does. */
  | ({ readonly type: 'equivalent' } & Difference)
  /** Nothing shows it. */
  | { readonly type: 'survived' }
  /** A model shows it, and it has a witness, which it does not need. */
  | { readonly type: 'stale'; readonly by: Catch };

/** Gives a model by its name. */
export type Models = (name: string) => Promise<HostedModel>;

/** Tries a mutant on its models, one after the other until one shows it; then on its witness. */
export function judge(
  { mutant, models: names, witness, beneath }: Task,
  models: Models,
  tests: UnitTests,
  scratch?: string,
): Promise<Judgement> {
  return withTree([mutant], scratch, async (tree): Promise<Judgement> => {
    for (const name of names) {
      const by = await tryModel(await models(name), mutant, tree);
      if (by !== undefined) return { type: witness === undefined ? 'caught' : 'stale', by };
    }
    if (witness === undefined) return { type: 'survived' };
    const difference = await ('call' in witness
      ? witnessDifference(witness, mutant, beneath, scratch)
      : tests(witness.file, mutant, tree, beneath));
    return difference === undefined ? { type: 'survived' } : { type: 'equivalent', ...difference };
  });
}
