/**
 * Finds the step that comes closest to a recorded event, and the conditions that rule it out.
 *
 * An action is evaluated as TLC evaluates it: left to right, assigning primed variables and backtracking over `\/` and
 * `\E`. Unlike TLC, the search continues past a false condition, because the rest of the path shows whether it is the
 * step that the event describes.
 */

import { EvaluationError, InputError, product, type TlaValue } from '@synod/tla';
import type { Span } from '../parse/syntax.js';
import { evaluationContext, withContext } from '../values/context.js';
import { toTla } from '../values/convert.js';
import { elementsOf, sizeOf } from '../values/primitives.js';
import { type ConcreteValue, LazySet, type Value } from '../values/types.js';
import { type Conjunct, type Explainer, explain, inPrintOrder, type Verdict } from './explainers.js';

/** The variables that a formula reads in the current and in the next state, by index. */
export interface VariableReads {
  readonly now: readonly number[];
  readonly next: readonly number[];
}

/** An atomic condition. */
export interface Test extends VariableReads {
  readonly type: 'test';
  /**
   * Whether the condition is a selector: it reads the trace and no other variables, as `Log[l].event = "open"` does.
   * Selectors determine which step an event describes.
   */
  readonly isSelector: boolean;
  readonly holds: () => boolean;
  readonly explainer: Explainer;
}

/** The sets that the bound variables of `\E`, or an assigned variable, range over. A witness is one choice of values. */
interface Domain extends VariableReads {
  readonly span: Span;
  readonly sets: () => readonly Value[];
  /** The condition to report if one of the sets is empty. */
  readonly nonEmpty: LazyNode;
}

/**
 * A node of an action's syntax tree, created on demand by generated code. The property names of nodes
 * also appear in the code generator.
 */
export type LazyNode = () => Node;

export type Node =
  | Test
  | { readonly type: 'and'; readonly items: readonly LazyNode[] }
  | ({ readonly type: 'or'; readonly items: readonly LazyNode[] } & VariableReads)
  | ({
      readonly type: 'exists';
      readonly domain: Domain;
      readonly body: (...witness: ConcreteValue[]) => LazyNode;
    } & VariableReads)
  | ({ readonly type: 'if'; readonly branch: () => LazyNode } & VariableReads)
  /** `x' = e` or `x' \in S`, which acts as a test if `x'` is already assigned. */
  | { readonly type: 'assign'; readonly variable: number; readonly domain: Domain; readonly test: LazyNode }
  | { readonly type: 'compose'; readonly left: LazyNode; readonly right: LazyNode }
  /** A state constraint, evaluated in the next state. */
  | { readonly type: 'constraint'; readonly readsTrace: boolean; readonly body: LazyNode };

/** A state in which some variables may have no value. */
type PartialState = readonly (ConcreteValue | undefined)[];

/** A compiled action. */
export interface ActionTree {
  readonly variables: readonly string[];
  /** Sets the states that the closures of the tree read. */
  readonly enter: (now: PartialState, next: PartialState) => void;
  readonly root: (parameters: readonly Value[]) => LazyNode;
}

/** A state to search from, and the recorded data of the event. */
export interface SearchStart {
  readonly state: readonly ConcreteValue[];
  readonly parameters: readonly Value[];
  /** Skips the conditions after a false one, which may be their guard, as the model checker does. */
  readonly shortCircuits?: boolean;
  /** Counts the differences between the recorded state and a next state, in which variables may be unassigned. */
  readonly mismatches?: (next: readonly (TlaValue | undefined)[]) => number;
  /**
   * For a trace specification: the value of `TLCGet("level")`, and the index of the variable that points into the
   * trace.
   */
  readonly trace?: {
    readonly level: number;
    readonly position: number | undefined;
    /** Whether a step that gives that variable this value, or an unknown one, consumes the event. */
    readonly consumes?: (cursor: ConcreteValue | undefined) => boolean;
  };
}

interface Frame {
  readonly now: PartialState;
  readonly next: PartialState;
  readonly level: number;
}

interface EvaluatedTest {
  readonly test: Test;
  readonly frame: Frame;
}

/** A partial path through an action. */
export interface Path {
  readonly frame: Frame;
  readonly passed: readonly EvaluatedTest[];
  readonly failed: readonly EvaluatedTest[];
  /** The number of false conditions, plus the later conditions that cannot be evaluated. */
  readonly misses: number;
  /** The number of those misses that are selectors. */
  readonly selectorMisses: number;
  /** The number of conditions that hold before the first false one. */
  readonly leadingPasses: number;
  /** The number of selectors that hold before the first false selector. */
  readonly leadingSelectorPasses: number;
  /** The number of differences between the recorded state and the path's next state. */
  readonly mismatches: number;
  /** Whether the path is followed further only to learn which event it consumes. */
  readonly isPruned?: boolean;
}

/** Continues a path to its end. Undefined if the path is discarded. */
type Continuation = (path: Path) => Path | undefined;

/** Negative if the first path is nearer to the event. */
type PathComparator = (a: Path, b: Path) => number;

/** The number of nodes that one search may visit. */
const maxVisits = 50_000;

/** Larger sets are not enumerated just for an explanation. */
const maxEnumeratedSize = 10_000;

/**
 * A path stops branching once its number of false conditions exceeds the tolerance. A search that exceeds `maxVisits`
 * is retried with the next, lower tolerance.
 */
const tolerances: readonly number[] = [Number.POSITIVE_INFINITY, 1, 0];

/** The path that comes closest to the event. Undefined if the action has too many branches to search. */
export function nearestPath(tree: ActionTree, start: SearchStart): Path | undefined {
  for (const tolerance of tolerances) {
    const search = new PathSearch(tree, start, tolerance);
    const path = search.run();
    if (!search.isOverBudget) return path;
  }
  return undefined;
}

/** The disabled step that comes closest to the event, and the index of its start. */
export interface NearestFailure {
  readonly index: number;
  readonly path: Path;
  readonly conjuncts: readonly Conjunct[];
}

export function nearestFailure(tree: ActionTree, starts: readonly SearchStart[]): NearestFailure | undefined {
  const candidates = starts.flatMap((start, index) => {
    const path = nearestPath(tree, start);
    return path === undefined || path.failed.length === 0 ? [] : [{ start, index, path }];
  });
  const [best] = candidates.toSorted((item, other) => compareByDistance(item.path, other.path));
  return best && { ...best, conjuncts: falseConditions(tree, best.start, best.path) };
}

/** Orders paths by how well they fit the event, then by how near they are to being enabled. */
function compareByDistance(a: Path, b: Path): number {
  return (
    compareByFit(a, b) ||
    a.selectorMisses - b.selectorMisses ||
    a.misses - b.misses ||
    b.leadingPasses - a.leadingPasses
  );
}

function compareByFit(a: Path, b: Path): number {
  // Counting false selectors would favour short actions that have nothing to do with the event.
  const isContradicted = a.selectorMisses + b.selectorMisses > 0;
  return (
    a.mismatches - b.mismatches ||
    (isContradicted ? b.leadingSelectorPasses - a.leadingSelectorPasses : 0) ||
    Math.sign(a.selectorMisses) - Math.sign(b.selectorMisses)
  );
}

/**
 * For a state-dependent set, such as a set of messages, the best witness differs from the event in the fewest fields.
 */
function compareByFalseSelectors(a: Path, b: Path): number {
  return a.selectorMisses - b.selectorMisses || compareByDistance(a, b);
}

class PathSearch {
  readonly #tree: ActionTree;
  readonly #start: SearchStart;
  readonly #tolerance: number;
  readonly #unassigned: PartialState;
  #visits = 0;

  constructor(tree: ActionTree, start: SearchStart, tolerance: number) {
    this.#tree = tree;
    this.#start = start;
    this.#tolerance = tolerance;
    this.#unassigned = start.state.map(() => undefined);
  }

  get isOverBudget(): boolean {
    return this.#visits > maxVisits;
  }

  run(): Path | undefined {
    const { state, parameters, trace } = this.#start;
    const frame = { now: state, next: this.#unassigned, level: trace?.level ?? 0 };
    const counts = {
      misses: 0,
      selectorMisses: 0,
      leadingPasses: 0,
      leadingSelectorPasses: 0,
      mismatches: 0,
    };
    const empty: Path = { frame, passed: [], failed: [], ...counts };
    return this.#visit(this.#tree.root(parameters), empty, (path) => this.#end(path));
  }

  #end(path: Path): Path | undefined {
    const { state, trace, mismatches } = this.#start;
    const { next } = path.frame;
    // An enabled step that does not consume the event cannot explain it.
    const position = trace?.position;
    if (position !== undefined && path.failed.length === 0 && next[position] === state[position])
      return undefined;
    if (position !== undefined && trace?.consumes?.(next[position]) === false) return undefined;
    if (mismatches === undefined) return path;
    return {
      ...path,
      mismatches: mismatches(next.map((value) => (value === undefined ? value : toTla(value)))),
    };
  }

  #visit(part: LazyNode, path: Path, then: Continuation): Path | undefined {
    if (this.#start.shortCircuits === true && path.failed.length > 0) return then(path);
    if (path.isPruned === true) return then(this.#assignCursor(part(), path));
    if (++this.#visits > maxVisits) return undefined;
    const node = part();
    switch (node.type) {
      case 'test':
        return then(this.#test(node, path));
      case 'and':
        return node.items.reduceRight<Continuation>(
          (rest, item) => (current) => this.#visit(item, current, rest),
          then,
        )(path);
      case 'or':
        return this.#choose(node, node.items, compareByDistance, path, then);
      case 'exists': {
        const order =
          node.domain.now.length + node.domain.next.length > 0 ? compareByFalseSelectors : compareByDistance;
        return this.#withWitnesses(node.domain, path, then, (witnesses) => {
          const bodies = Iterator.from(witnesses).map(
            (witness): LazyNode =>
              () =>
                node.body(...witness)(),
          );
          return this.#choose(node, bodies, order, path, then);
        });
      }
      case 'if': {
        const branch = evaluate(this.#tree, node, path.frame, node.branch);
        return branch === undefined ? then(skipCondition(path)) : this.#visit(branch, path, then);
      }
      case 'assign':
        return this.#assign(node, path, then);
      case 'compose':
        return this.#compose(node, path, then);
      case 'constraint': {
        // After a false condition the next state may be unreachable, so only constraints that read the trace are
        // relevant.
        if (path.failed.length > 0 && !node.readsTrace) return then(path);
        const { frame } = path;
        const after = { now: frame.next, next: this.#unassigned, level: frame.level + 1 };
        return this.#visit(node.body, { ...path, frame: after }, (end) => then({ ...end, frame }));
      }
    }
  }

  #test(test: Test, path: Path): Path {
    const { frame } = path;
    const holds = evaluate(this.#tree, test, frame, test.holds);
    const selectors = test.isSelector ? 1 : 0;
    if (holds === undefined) return skipCondition(path, path.selectorMisses > 0 ? selectors : 0);
    if (!holds) {
      const failed = [...path.failed, { test, frame }];
      return { ...path, failed, misses: path.misses + 1, selectorMisses: path.selectorMisses + selectors };
    }
    return {
      ...path,
      passed: [...path.passed, { test, frame }],
      leadingPasses: path.leadingPasses + (path.misses === 0 ? 1 : 0),
      leadingSelectorPasses: path.leadingSelectorPasses + (path.selectorMisses === 0 ? selectors : 0),
    };
  }

  #withWitnesses(
    domain: Domain,
    path: Path,
    then: Continuation,
    use: (witnesses: Iterable<readonly ConcreteValue[]>) => Path | undefined,
  ): Path | undefined {
    const lists = evaluate(this.#tree, domain, path.frame, () => {
      const sets = domain.sets();
      if (sets.some((set) => set instanceof LazySet && !(sizeOf(set) <= maxEnumeratedSize))) return undefined;
      return sets.map((set) => elementsOf(set, domain.span));
    });
    if (lists === undefined) return then(skipCondition(path));
    // An empty set counts as two misses (the set and the body), so it ranks below a witness with one false condition.
    if (lists.some((list) => list.length === 0))
      return this.#visit(domain.nonEmpty, path, (end) => then(skipCondition(end)));
    return use(product(lists.map((list) => (list.length === 1 ? list : inPrintOrder(list)))));
  }

  /** Follows the alternatives of `\/` or `\E`, and returns the nearest path. */
  #choose(
    node: VariableReads & Pick<Node, 'type'>,
    alternatives: Iterable<LazyNode>,
    order: PathComparator,
    path: Path,
    then: Continuation,
  ): Path | undefined {
    const mayAssign = node.next.some((variable) => path.frame.next[variable] === undefined);
    if (mayAssign && this.#shouldPrune(path)) return this.#prune(path, then);
    const ends: Path[] = [];
    for (const alternative of alternatives) {
      // Alternatives that assign nothing share their continuation, so only the best one is continued.
      const end = this.#visit(alternative, path, mayAssign ? then : (current) => current);
      if (this.isOverBudget) return undefined;
      if (end === undefined) continue;
      if (!mayAssign && end.misses === path.misses) return then(end);
      if (mayAssign && end.misses + end.mismatches === 0) return end;
      ends.push(end);
    }
    const [best] = ends.toSorted(order);
    if (best === undefined) return undefined;
    // The disjuncts of a trace specification are mostly unrelated actions, so their failures are not reported.
    const reportsAll = node.type === 'or' && !(mayAssign && this.#start.trace !== undefined);
    const result = reportsAll ? withFailuresOf(best, ends) : best;
    return mayAssign ? result : then(result);
  }

  #assign(node: Extract<Node, { type: 'assign' }>, path: Path, then: Continuation): Path | undefined {
    const { frame } = path;
    if (frame.next[node.variable] !== undefined) return this.#visit(node.test, path, then);
    if (path.selectorMisses > 0) return this.#prune(this.#assignCursor(node, path), then);
    return this.#withWitnesses(node.domain, path, then, (witnesses) => {
      let best: Path | undefined;
      for (const [value] of witnesses) {
        const end = then({ ...path, frame: { ...frame, next: frame.next.with(node.variable, value) } });
        if (end !== undefined && (best === undefined || compareByDistance(end, best) < 0)) best = end;
        const isPerfect = best !== undefined && best.misses + best.mismatches === 0;
        if (isPerfect || this.#shouldPrune(path) || ++this.#visits > maxVisits) break;
      }
      return best;
    });
  }

  /** `A \cdot B`: B starts from the state that A leads to. */
  #compose(
    { left, right }: Extract<Node, { type: 'compose' }>,
    path: Path,
    then: Continuation,
  ): Path | undefined {
    const { frame } = path;
    return this.#visit(left, { ...path, frame: { ...frame, next: this.#unassigned } }, (intermediate) => {
      // A variable that was assigned before the composition, and that A does not mention, changes only after B.
      const now = intermediate.frame.next.map(
        (value, index) => value ?? (frame.next[index] === undefined ? undefined : frame.now[index]),
      );
      return this.#visit(right, { ...intermediate, frame: { ...frame, now } }, (end) =>
        then({ ...end, frame: { ...frame, next: end.frame.next } }),
      );
    });
  }

  #prune(path: Path, then: Continuation): Path | undefined {
    return this.#start.trace?.position === undefined ? this.#end(path) : then({ ...path, isPruned: true });
  }

  /** Skips everything but an unconditional assignment to the variable that points into the trace. */
  #assignCursor(node: Node, path: Path): Path {
    const { frame } = path;
    const position = this.#start.trace?.position;
    if (position === undefined || frame.next[position] !== undefined) return path;
    if (node.type === 'and')
      return node.items.reduce((current, item) => this.#assignCursor(item(), current), path);
    if (node.type !== 'assign' || node.variable !== position) return path;
    const { domain } = node;
    const value = evaluate(
      this.#tree,
      domain,
      frame,
      () => elementsOf(domain.sets()[0] as Value, domain.span)[0],
    );
    return { ...path, frame: { ...frame, next: frame.next.with(position, value) } };
  }

  #shouldPrune(path: Path): boolean {
    return path.selectorMisses > 0 || path.misses > this.#tolerance;
  }
}

/**
 * Skips a condition that cannot be evaluated. It is never reported. It counts as a miss only if an earlier condition
 * was false, because that condition may be its guard.
 */
function skipCondition(path: Path, selectors: number = 0): Path {
  if (path.misses === 0) return path;
  return { ...path, misses: path.misses + 1, selectorMisses: path.selectorMisses + selectors };
}

/** Adds the false conditions of the disjuncts that fit the event equally well. */
function withFailuresOf(best: Path, disjuncts: readonly Path[]): Path {
  if (best.failed.length === 0) return best;
  const failed = disjuncts.flatMap((path) => (compareByFit(path, best) === 0 ? path.failed : []));
  return { ...best, failed: [...new Set(failed)] };
}

/**
 * Evaluates a formula in a frame. Returns undefined if the formula reads a variable that has no value, or raises an
 * error.
 */
function evaluate<T>(tree: ActionTree, reads: VariableReads, frame: Frame, compute: () => T): T | undefined {
  const { now, next, level } = frame;
  if (reads.now.some((index) => now[index] === undefined)) return undefined;
  if (reads.next.some((index) => next[index] === undefined)) return undefined;
  tree.enter(now, next);
  const { tlcGet } = evaluationContext;
  try {
    if (tlcGet === undefined) return compute();
    return withContext({ tlcGet: (name) => (name === 'level' ? level : tlcGet(name)) }, compute);
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof InputError) return undefined;
    throw error;
  }
}

/** The false conditions of a path. If a selector contradicts the event, the other conditions are irrelevant. */
export function falseConditions(
  tree: ActionTree,
  { state }: SearchStart,
  { failed }: Path,
): readonly Conjunct[] {
  const selectors = failed.filter(({ test }) => test.isSelector);
  return (selectors.length > 0 ? selectors : failed).flatMap((failure) => {
    const verdict = verdictOf(tree, failure);
    if (verdict?.holds !== false) return [];
    // A report shows only the state before the step, so values from any other state are shown as bindings.
    const { now, next } = failure.frame;
    const values = [
      ...failure.test.now.flatMap((i) =>
        now[i] === state[i] ? [] : [[`${tree.variables[i]}`, now[i]] as const],
      ),
      ...failure.test.next.map((i) => [`${tree.variables[i]}'`, next[i]] as const),
    ];
    const bindings = Object.fromEntries(values.map(([name, value]) => [name, toTla(value as ConcreteValue)]));
    return verdict.conjuncts.map((conjunct) => withBindings(conjunct, bindings));
  });
}

/** The number of conjuncts that hold on a path, including conjuncts nested inside its conditions. */
export function countSatisfied(tree: ActionTree, { passed, failed }: Path): number {
  return [...passed, ...failed].reduce(
    (sum, evaluated) => sum + (verdictOf(tree, evaluated)?.satisfied ?? 0),
    0,
  );
}

function verdictOf(tree: ActionTree, { test, frame }: EvaluatedTest): Verdict | undefined {
  return evaluate(tree, test, frame, () => explain(test.explainer, { bindings: {}, guardsOnly: false }));
}

export function withBindings(conjunct: Conjunct, bindings: Conjunct['bindings']): Conjunct {
  const because = conjunct.because.map((inner) => withBindings(inner, bindings));
  return { ...conjunct, bindings: { ...bindings, ...conjunct.bindings }, because };
}
