import type { Behaviour } from '@synod/compiler';
import { type CompiledModel, type EngineExploration, inTime, type PathState } from '@synod/compiler/explore';
import { type GraphAtoms, type Lasso, type Steps, temporalChecker, trueAlong } from '@synod/liveness';
import { describe, EvaluationError, InputError } from '@synod/tla';

/** A behaviour that violates a property: its states, and where it goes on from the last one. */
export interface LivenessEnding {
  readonly type: 'property';
  readonly name: string;
  readonly part: 'behaviour';
  readonly path: readonly PathState[];
  /** The index of the state that the last one is followed by again; undefined if the behaviour stays in the last one. */
  readonly backTo: number | undefined;
  readonly reasons: readonly Sentence[];
}

/** How an exploration ended, the search for loops that comes after it included. */
export type ToldEnding = EngineExploration['ending'] | LivenessEnding;

/** A loop that would violate a property, and the fairness that it lacks. */
export interface UnfairLoop extends LivenessEnding {
  /** The conditions that rule it out: one, if that alone can. */
  readonly unfair: readonly string[];
  /** Other conditions without which the property would not hold. */
  readonly alsoNeeded: readonly string[];
}

/** The outcome of the properties that speak of whole behaviours. */
export interface Liveness {
  readonly ending: LivenessEnding | undefined;
  readonly unchecked: readonly { readonly name: string; readonly why: string }[];
  /** Where they are asked for: one for each property that only holds because of fairness. */
  readonly unfair: readonly UnfairLoop[];
  /** Whether constraints leave out steps: then there may be behaviours that were not looked at. */
  readonly isCut: boolean;
}

/** Checks the properties that speak of whole behaviours, once all states are known. */
export function checkLiveness(
  { unchecked, engine }: CompiledModel,
  { ending, graph, judged = [], left }: EngineExploration,
  { unfair, deadline }: { readonly unfair: boolean | undefined; readonly deadline: number | undefined },
): Liveness {
  const properties = unchecked.filter(({ name }) => !judged.includes(name));
  const couldNotTell = (why: string): Liveness => {
    return {
      ending: undefined,
      unchecked: properties.map(({ name }) => ({ name, why })),
      unfair: [],
      isCut: false,
    };
  };
  if (properties.length === 0 || ending.type !== 'complete' || left !== undefined)
    return couldNotTell('not all states were explored');
  const merged = engine.view !== undefined ? 'VIEW' : engine.representative ? 'SYMMETRY' : undefined;
  if (graph === undefined && merged !== undefined)
    return couldNotTell(
      `with ${merged} states stand for others, so a loop among them need not be a behaviour, and without it there are too many states`,
    );
  if (graph === undefined) return couldNotTell('the steps were not kept');
  try {
    const done = inTime({ deadline })(() => searched(graph, judged, unfair));
    return done?.value ?? couldNotTell('there was no time left for it');
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof InputError) return couldNotTell(describe(error));
    throw error;
  }
}

/** Checks temporal properties on random walks, one batch at a time. */
export interface WalkChecker {
  /** Returns whether the simulation should continue. */
  readonly onWalks: (graph: FoundGraph) => boolean;
  readonly result: () => Liveness;
}

/**
 * A fair lasso on the walks is a behaviour of the model, because ENABLED is evaluated on the model and not on the walks. If the walks
 * contain no fair lasso, the properties were never put to the test, and are reported as unchecked.
 */
export function walkChecker({ unchecked }: CompiledModel): WalkChecker {
  let ending: LivenessEnding | undefined;
  let why: string | undefined = 'no walk contains a fair loop or may stutter forever; try a larger --depth';
  return {
    onWalks(graph) {
      try {
        ({ ending } = searched(graph, []));
        if (why !== undefined && (ending !== undefined || hasFairLasso(graph))) why = undefined;
        return ending === undefined;
      } catch (error) {
        if (!(error instanceof EvaluationError || error instanceof InputError)) throw error;
        why = describe(error);
        return false;
      }
    },
    result: () => ({
      ending,
      unchecked: unchecked.flatMap(({ name }) => (why === undefined ? [] : [{ name, why }])),
      unfair: [],
      isCut: false,
    }),
  };
}

/** Looks for violations while the search is still running, which it may be forever. */
export interface EarlyChecker {
  /** Returns whether the search should continue. */
  readonly onPartialGraph: (graph: FoundGraph) => boolean;
  readonly violation: () => Liveness | undefined;
}

/** As on random walks, a fair lasso in a part of the graph is a behaviour of the model. Finding none proves nothing. */
export function earlyChecker(): EarlyChecker {
  let violation: Liveness | undefined;
  return {
    onPartialGraph(graph) {
      try {
        const liveness = searched(graph, []);
        if (liveness.ending !== undefined) violation = liveness;
      } catch (error) {
        // The check of the complete graph reports it.
        if (!(error instanceof EvaluationError || error instanceof InputError)) throw error;
      }
      return violation === undefined;
    },
    violation: () => violation,
  };
}

function hasFairLasso(graph: FoundGraph): boolean {
  const behaviour = graph.engine.behaviour?.();
  if (behaviour === undefined) return false;
  const check = temporalChecker(graph, atomsOf(behaviour.atoms, graph));
  // Every fair behaviour violates FALSE, the empty disjunction.
  return !check({ given: behaviour.fairness, property: { type: 'or', items: [] } }).holds;
}

/** A graph with formulas about its behaviours. */
interface Site {
  readonly fairness: Behaviour['fairness'];
  readonly check: ReturnType<typeof temporalChecker>;
  readonly along: (lasso: Lasso) => ReturnType<typeof trueAlong>;
  readonly told: (property: Property, lasso: Lasso) => LivenessEnding;
}

type Property = Behaviour['liveness'][number];
type FoundGraph = NonNullable<EngineExploration['graph']>;

function searched(graph: FoundGraph, judged: readonly string[], unfair = false): Liveness {
  const { engine } = graph;
  const behaviour = engine.behaviour?.();
  if (behaviour === undefined)
    throw new InputError('liveness', 'this engine has no formulas about behaviours');
  const { fairness, liveness } = behaviour;
  const atoms = atomsOf(behaviour.atoms, graph);
  const along = (lasso: Lasso): ReturnType<typeof trueAlong> => trueAlong(graph, atoms, lasso);
  const told: Site['told'] = ({ name, formula }, lasso) => {
    const { path, backTo } = unrolled(graph, lasso);
    const reasons = whyFalse(formula, along(lasso), lasso.prefix.length);
    const values = path.map((state) => engine.decode(graph.words(state), graph.at(state)));
    return { type: 'property', name, part: 'behaviour', path: values, backTo, reasons };
  };
  const site: Site = { fairness, check: temporalChecker(graph, atoms), along, told };
  const isCut = graph.offsets.subarray(1).some((_, state) => graph.isCut(state));
  const loops: UnfairLoop[] = [];
  for (const property of liveness) {
    if (judged.includes(property.name)) continue;
    const verdict = site.check({ given: fairness, property: property.formula });
    if (!verdict.holds) return { ending: told(property, verdict.lasso), unchecked: [], unfair: loops, isCut };
    if (unfair) loops.push(...unfairLoop(site, property));
  }
  for (const condition of fairness) tryOut(condition, atoms, graph);
  return { ending: undefined, unchecked: [], unfair: loops, isCut };
}

/** TLC evaluates fairness at every step, also where no loop depends on it: so many states show whether that can be done at all. */
const triedOut = 1000;

/** @throws EvaluationError where a condition of fairness breaks a rule of TLA+ */
function tryOut(condition: Property['formula'], atoms: GraphAtoms, graph: FoundGraph): void {
  if ('items' in condition) for (const one of condition.items) tryOut(one, atoms, graph);
  if (condition.type !== 'fair') return;
  const { size, offsets, targets } = graph;
  for (let state = 0; state < Math.min(size, triedOut); state++) {
    atoms.enabled(condition.atom, state);
    const end = offsets[state + 1] as number;
    for (let step = offsets[state] as number; step < end; step++)
      atoms.step(condition.atom, state, targets[step] as number, step);
  }
}

/** One that lacks a single condition, if there is one, which says more than one that lacks them all. */
function unfairLoop({ fairness, check, along, told }: Site, property: Property): readonly UnfairLoop[] {
  const { formula } = property;
  const needed = fairness.flatMap((dropped) => {
    const found = check({ given: fairness.filter((one) => one !== dropped), property: formula });
    return found.holds ? [] : [{ dropped, lasso: found.lasso }];
  });
  const without = needed.length === 0 ? check({ given: [], property: formula }) : undefined;
  const lasso = needed[0]?.lasso ?? (without?.holds === false ? without.lasso : undefined);
  if (lasso === undefined) return [];
  const isTrue = along(lasso);
  const textsOf = (conditions: Site['fairness']): readonly string[] => [
    ...new Set(conditions.map(({ span }) => span.text)),
  ];
  const unfair = textsOf(fairness.filter((condition) => isTrue(condition)[0] === false));
  const alsoNeeded = textsOf(needed.slice(1).map(({ dropped }) => dropped));
  return [{ ...told(property, lasso), unfair, alsoNeeded }];
}

function atomsOf(atoms: Behaviour['atoms'], graph: FoundGraph): GraphAtoms {
  const words = (state: number): Int32Array => graph.words(state);
  const at = (state: number): number => graph.at(state);
  return {
    state: (atom, state) => atoms.state(atom, words(state), at(state)),
    enabled: (atom, state) => atoms.enabled(atom, words(state), at(state)),
    step: (atom, from, to) => atoms.step(atom, words(from), at(from), words(to), at(to)),
  };
}

/** The states of a lasso, each once for each time that it is passed before the loop has been gone round once. */
function unrolled(
  { targets }: Steps,
  { start, prefix, cycle }: Lasso,
): { readonly path: readonly number[]; readonly backTo: number | undefined } {
  const path = [start, ...[...prefix, ...cycle].map((step) => targets[step] as number)];
  return cycle.length === 0
    ? { path, backTo: undefined }
    : { path: path.slice(0, -1), backTo: prefix.length };
}

type Temporal = Behaviour['fairness'][number];

/** A reason, as a sentence. States are numbered from 1, as they are told. */
type Sentence = string;

/** Whether a formula is true at each place of a lasso. */
type TrueAlong = (formula: Temporal) => readonly boolean[];

/**
 * Why a formula is false for a behaviour: what never happens, or does not happen again.
 *
 * @param backTo the place that the last one is followed by
 */
function whyFalse(formula: Temporal, along: TrueAlong, backTo: number): readonly Sentence[] {
  const why = (part: Temporal, is: boolean, place: number): readonly Sentence[] => {
    const truth = along(part);
    const later = [...truth.keys()].filter((other) => other >= Math.min(place, backTo));
    const state = `state ${place + 1}`;
    const text = quoted(part);
    switch (part.type) {
      case 'not':
        return why(part.of, !is, place);
      case 'and':
      case 'or': {
        // All parts of an \/ are false; one of an /\ is enough. Where the whole is true, it is the other way round.
        const decisive = part.items.filter((item) => along(item)[place] === is);
        return (part.type === 'or') === is
          ? decisive.slice(0, 1).flatMap((item) => why(item, is, place))
          : decisive.flatMap((item) => why(item, is, place));
      }
      case 'always':
      case 'eventually': {
        const inner = part.of;
        if ((part.type === 'always') !== is) {
          // Some place decides: for `[]<>P`, one after which P is not true again.
          const decided = inPlaces(place, later).find((other) => along(inner)[other] === is) ?? place;
          return why(inner, is, decided);
        }
        return [everSince(inner, is, place)];
      }
      case 'fair': {
        const when = part.kind === 'weak' ? 'at all times from some state on' : 'again and again';
        return [
          is ? `${text} is kept` : `${text} is not kept: a step of it is possible ${when}, and none is taken`,
        ];
      }
      case 'enabled':
        return [`a step of ${text} is ${is ? '' : 'not '}possible in ${state}`];
      case 'state':
      case 'step':
        return [`${text} is ${is ? 'true' : 'false'} in ${state}`];
    }
  };
  return [...new Set(why(formula, false, 0))];
}

/** The places from one on, in the order in which the behaviour comes to them. */
function inPlaces(place: number, later: readonly number[]): readonly number[] {
  return [...later.filter((other) => other >= place), ...later.filter((other) => other < place)];
}

function everSince(inner: Temporal, is: boolean, place: number): Sentence {
  const from = place === 0 ? '' : ` from state ${place + 1} on`;
  if (inner.type === 'not') return everSince(inner.of, !is, place);
  // `<>[]P` is false: again and again, P is not true.
  if (inner.type === 'always' && !is) return `${quoted(inner.of)} never stays true`;
  if (inner.type === 'eventually' && is) return `${quoted(inner.of)} becomes true again and again`;
  return is ? `${quoted(inner)} is always true${from}` : `${quoted(inner)} never becomes true${from}`;
}

function quoted({ span }: Temporal): string {
  const line = span.text
    .replaceAll(/\s+/g, ' ')
    .replace(/^\((.*)\)$/, (whole, inner: string) => (/^[^()]*$/.test(inner) ? inner : whole));
  return `\`${line.length > 80 ? `${line.slice(0, 80)}…` : line}\``;
}
