// Checks the temporal properties of a model by searching its state graph for fair lassos.
import type { Behaviour, Temporal } from '@synod/compiler';
import {
  type CompiledModel,
  type EngineExploration,
  type ExploredGraph,
  type PathState,
  withTimeLimit,
} from '@synod/compiler/explore/internal';
import { evaluateOnLasso, type GraphAtoms, type Lasso, temporalChecker } from '@synod/liveness';
import { EvaluationError, formatError, InputError } from '@synod/tla';
import { isOutOfMemory } from '@synod/tla/internal';
import { bestEffort } from '../best-effort.js';
import type { Job } from '../job.js';
import { AtomCache, bindAtoms } from './atoms.js';
import { explainViolation } from './explain.js';
import { isFairness, isSafety, safetyPart } from './safety-part.js';
import { type FairBehaviours, falseFormula, findFairBehaviours } from './witnesses.js';

/** An infinite behaviour that violates a property. */
export interface LivenessViolation {
  readonly type: 'liveness';
  readonly name: string;
  readonly path: readonly PathState[];
  /** The index of the state that follows the last one. Undefined if the behaviour stutters in the last state. */
  readonly loopStart: number | undefined;
  readonly reasons: readonly string[];
}

/** A behaviour that would violate a property if fairness did not exclude it. */
interface UnfairLasso {
  readonly lasso: LivenessViolation;
  /** The fairness conditions that the behaviour violates. */
  readonly excludedBy: readonly string[];
  /** The other fairness conditions without which the property fails. */
  readonly alsoNeeded: readonly string[];
}

/** The result of checking all temporal properties. */
export interface LivenessResult {
  readonly violation: LivenessViolation | undefined;
  /** The properties that hold on the graph that was checked. That is evidence only if the graph is complete. */
  readonly held: readonly string[];
  readonly undecided: readonly { readonly name: string; readonly reason: string }[];
  /** With `explainFairness`: one for each property that holds only because of fairness. */
  readonly unfairLassos: readonly UnfairLasso[];
  /** Whether a constraint removed steps, so that some behaviours were not examined. */
  readonly isConstrained: boolean;
  /** The evidence that each of `held` is not vacuous. Absent unless the graph is complete and the search for it finished. */
  readonly fairBehaviours?: ReadonlyMap<string, FairBehaviours> | undefined;
}

/** Checks the temporal properties after the search. Unless the graph is complete, they are reported as undecided. */
export function checkTemporalProperties(
  { model: { unchecked, engine }, options, deadline }: Job,
  {
    ending: outcome,
    graph,
    judged: alreadyDecided = [],
    left: unexplored,
    atomCache,
  }: EngineExploration & Partial<Pick<PartialGraphChecker, 'atomCache'>>,
): LivenessResult {
  const properties = unchecked.filter(({ name }) => !alreadyDecided.includes(name));
  const undecided = (reason: string): LivenessResult => ({
    violation: undefined,
    held: [],
    undecided: properties.map(({ name }) => ({ name, reason })),
    unfairLassos: [],
    isConstrained: false,
  });
  if (properties.length === 0 || outcome.type !== 'complete' || unexplored !== undefined)
    return undecided('not all states were explored');
  const reduction = engine.view !== undefined ? 'VIEW' : engine.representative ? 'SYMMETRY' : undefined;
  if (graph === undefined && performance.now() >= (deadline ?? Number.POSITIVE_INFINITY))
    return undecided('timed out');
  if (graph === undefined && reduction !== undefined)
    return undecided(
      `${reduction} merges states, so a cycle in the reduced graph may not be a behaviour, and the unreduced state space is too large`,
    );
  if (graph === undefined) return undecided('the transitions were not stored');
  let known: LivenessResult | undefined;
  const onResult = (result: LivenessResult): void => {
    known = result;
  };
  try {
    withTimeLimit({ deadline })(() =>
      checkGraph(graph, {
        isComplete: true,
        skip: alreadyDecided,
        explainFairness: options.explainFairness,
        atomCache,
        onResult,
      }),
    );
    return known ?? undecided('timed out');
  } catch (error) {
    if (isModelError(error)) return undecided(formatError(error));
    if (isOutOfMemory(error)) return undecided('out of memory');
    throw error;
  }
}

/** Checks temporal properties on random walks, one batch at a time. */
export interface WalkChecker {
  /** Returns whether the simulation should continue. */
  readonly onWalks: (graph: ExploredGraph) => boolean;
  readonly result: () => LivenessResult;
}

/**
 * A fair lasso on the walks is a behaviour of the model, because ENABLED is evaluated on the model and not on the walks. If the walks
 * contain no fair lasso, the properties were never tested, and are reported as undecided.
 *
 * @param depthOption the name of the option that limits the length of a walk
 */
export function walkChecker(
  { unchecked }: Pick<CompiledModel, 'unchecked'>,
  depthOption: string,
): WalkChecker {
  let violation: LivenessViolation | undefined;
  let reason: string | undefined =
    `no walk contains a fair loop or a state in which stuttering forever is fair; try a larger ${depthOption}`;
  const onResult = (result: LivenessResult): void => {
    ({ violation } = result);
    if (violation !== undefined) reason = undefined;
  };
  return {
    onWalks(graph) {
      try {
        checkGraph(graph, { onResult });
        if (reason !== undefined && hasFairLasso(graph)) reason = undefined;
        return violation === undefined;
      } catch (error) {
        if (!isModelError(error)) throw error;
        reason = formatError(error);
        return false;
      }
    },
    result: () => ({
      violation,
      held: [],
      undecided: unchecked.flatMap(({ name }) => (reason === undefined ? [] : [{ name, reason }])),
      unfairLassos: [],
      isConstrained: false,
    }),
  };
}

/** Looks for violations while the search is still running, because the search may never terminate. */
export interface PartialGraphChecker {
  /** Returns whether the search should continue. */
  readonly onPartialGraph: (graph: ExploredGraph) => boolean;
  readonly violation: () => LivenessResult | undefined;
  /** The cached values of the atomic formulas, which the check of the complete graph reuses. */
  readonly atomCache: AtomCache | undefined;
}

/** As on random walks, a fair lasso in a partial graph is a behaviour of the model. Finding none proves nothing. */
export function partialGraphChecker(): PartialGraphChecker {
  let violatedResult: LivenessResult | undefined;
  let atomCache: AtomCache | undefined;
  return {
    get atomCache() {
      return atomCache;
    },
    onPartialGraph(graph) {
      atomCache ??= new AtomCache();
      try {
        findViolation(graph, atomCache, (result) => {
          violatedResult = result;
        });
      } catch (error) {
        // The check of the complete graph reports the error.
        if (!isModelError(error)) throw error;
      }
      return violatedResult === undefined;
    },
    violation: () => violatedResult,
  };
}

/** @param onViolation is called as soon as a violation is known, and again once it is explained */
export function findViolation(
  graph: ExploredGraph,
  atomCache: AtomCache | undefined,
  onViolation: (result: LivenessResult) => void,
): void {
  const onResult = (result: LivenessResult): void => {
    if (result.violation !== undefined) onViolation(result);
  };
  checkGraph(graph, { atomCache, onResult });
}

function isModelError(error: unknown): error is EvaluationError | InputError {
  return error instanceof EvaluationError || error instanceof InputError;
}

function hasFairLasso(graph: ExploredGraph): boolean {
  const formulas = graph.engine.behaviour?.();
  if (formulas === undefined) return false;
  const check = temporalChecker(graph, bindAtoms(formulas.atoms, graph));
  return !check({ given: formulas.fairness, property: falseFormula }).holds;
}

/** A state graph on which temporal formulas can be evaluated. */
interface TemporalGraph {
  readonly graph: ExploredGraph;
  readonly atoms: GraphAtoms;
  readonly fairness: Behaviour['fairness'];
  readonly check: ReturnType<typeof temporalChecker>;
}

type Property = Behaviour['liveness'][number];

interface GraphCheckOptions {
  readonly isComplete?: boolean;
  /** The names of the properties that are already decided. */
  readonly skip?: readonly string[];
  readonly explainFairness?: boolean | undefined;
  readonly atomCache?: AtomCache | undefined;
  /** Receives the verdict as soon as it is known, and again with each explanation, so that a timeout loses only those. */
  readonly onResult: (result: LivenessResult) => void;
}

const anyContinuation =
  'these states violate the property however the behaviour continues, so fairness does not matter';

function checkGraph(
  graph: ExploredGraph,
  { isComplete = false, skip = [], explainFairness = false, atomCache, onResult }: GraphCheckOptions,
): void {
  const formulas = graph.engine.behaviour?.();
  if (formulas === undefined)
    throw new InputError('liveness', 'this engine does not support temporal formulas');
  const { fairness, liveness: properties } = formulas;
  const atoms = atomCache?.bind(formulas.atoms, graph) ?? bindAtoms(formulas.atoms, graph);
  const temporal: TemporalGraph = { graph, atoms, fairness, check: temporalChecker(graph, atoms) };
  const isConstrained = graph.offsets.subarray(1).some((_, state) => graph.isCut(state));
  const [held, unfairLassos]: [string[], UnfairLasso[]] = [[], []];
  const result = { violation: undefined, held, undecided: [], unfairLassos, isConstrained };
  const attempt = bestEffort(undefined);
  const open = properties.filter(({ name }) => !skip.includes(name));
  const explainHeld = (): void => {
    if (!explainFairness) return;
    for (const property of open.slice(0, held.length)) {
      const lasso = attempt(() => findUnfairLasso(temporal, property));
      if (lasso !== undefined) unfairLassos.push(lasso);
    }
  };
  const given = fairness.filter((condition) => !isFairness(condition));
  for (const property of open) {
    const fair = temporal.check({ given: fairness, property: property.formula });
    // The fair continuations of a violation may all lie beyond the graph.
    const isCut = fair.holds && fairness.length > 0 && (isConstrained || !isComplete);
    const verdict = isCut ? temporal.check({ given, property: safetyPart(property.formula) }) : fair;
    if (verdict.holds) {
      held.push(property.name);
      continue;
    }
    const violation = toViolation(temporal, property, verdict.lasso);
    onResult({ ...result, violation });
    attempt(() =>
      onResult({
        ...result,
        violation: {
          ...violation,
          reasons: [...reasonsFor(temporal, property, verdict.lasso), ...(isCut ? [anyContinuation] : [])],
        },
      }),
    );
    explainHeld();
    return;
  }
  for (const condition of fairness) probeFairness(temporal, condition);
  onResult(result);
  const found = new Map<Behaviour['fairness'], FairBehaviours>();
  const evidenceFor = ({ name, formula }: Property): [string, FairBehaviours] => [
    name,
    // Within constraints, a safety property was checked on the unfair behaviours too.
    found.getOrInsertComputed(isConstrained && isSafety(formula) ? given : fairness, (assumed) =>
      findFairBehaviours(graph, { ...formulas, fairness: assumed }, temporal.check),
    ),
  ];
  if (isComplete)
    onResult({ ...result, fairBehaviours: attempt(() => new Map(properties.map(evidenceFor))) });
  explainHeld();
}

function reasonsFor({ graph, atoms }: TemporalGraph, { formula }: Property, lasso: Lasso): readonly string[] {
  return explainViolation(formula, evaluateOnLasso(graph, atoms, lasso), lasso.prefix.length);
}

/** The behaviour of a lasso, without its `reasons`. */
function toViolation({ graph }: TemporalGraph, { name }: Property, lasso: Lasso): LivenessViolation {
  const { start, prefix, cycle } = lasso;
  const states = [start, ...[...prefix, ...cycle].map((step) => graph.targets[step] as number)];
  const stutters = cycle.length === 0;
  // The last step of a cycle returns to a state that is already on the path.
  if (!stutters) states.pop();
  const path = states.map((state) => graph.engine.decode(graph.words(state), graph.at(state)));
  return { type: 'liveness', name, path, loopStart: stutters ? undefined : prefix.length, reasons: [] };
}

const maxProbedStates = 1000;

/**
 * TLC evaluates fairness at every step, even if no loop depends on it. Evaluating it on the first `maxProbedStates` states detects the same errors cheaply.
 *
 * @throws EvaluationError if the condition cannot be evaluated
 */
function probeFairness(temporal: TemporalGraph, condition: Temporal): void {
  if ('items' in condition) for (const item of condition.items) probeFairness(temporal, item);
  if (condition.type !== 'fair') return;
  const { atoms, graph } = temporal;
  const { size, offsets, targets } = graph;
  for (let state = 0; state < Math.min(size, maxProbedStates); state++) {
    atoms.enabled(condition.atom, state);
    const end = offsets[state + 1] as number;
    for (let step = offsets[state] as number; step < end; step++)
      atoms.step(condition.atom, state, targets[step] as number, step);
  }
}

/**
 * Finds a counterexample that fairness excludes. Dropping a single fairness condition is tried first, because that is more informative than
 * dropping all of them.
 */
function findUnfairLasso(temporal: TemporalGraph, property: Property): UnfairLasso | undefined {
  const { graph, atoms, fairness, check } = temporal;
  const { formula } = property;
  const necessary = fairness.flatMap((dropped) => {
    const verdict = check({
      given: fairness.filter((condition) => condition !== dropped),
      property: formula,
    });
    return verdict.holds ? [] : [{ dropped, lasso: verdict.lasso }];
  });
  const withoutFairness = necessary.length === 0 ? check({ given: [], property: formula }) : undefined;
  const lasso = necessary[0]?.lasso ?? (withoutFairness?.holds === false ? withoutFairness.lasso : undefined);
  if (lasso === undefined) return undefined;
  const valuesOnLasso = evaluateOnLasso(graph, atoms, lasso);
  return {
    lasso: { ...toViolation(temporal, property, lasso), reasons: reasonsFor(temporal, property, lasso) },
    excludedBy: sourceTexts(fairness.filter((condition) => valuesOnLasso(condition)[0] === false)),
    alsoNeeded: sourceTexts(necessary.slice(1).map(({ dropped }) => dropped)),
  };
}

function sourceTexts(formulas: readonly Temporal[]): readonly string[] {
  return [...new Set(formulas.map(({ span }) => span.text))];
}
