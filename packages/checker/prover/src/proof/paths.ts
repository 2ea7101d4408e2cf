import type { Formula } from '@synod/compiler';
import { builtin, splitBounds } from '@synod/compiler/internal';
import { member } from '../encode/core.js';
import type { Condition } from '../encode/encoding.js';
import { type Evaluator, type Locals, type Scope, type State, UnassignedError } from '../encode/evaluate.js';
import { powerSet } from '../encode/sets.js';
import { joinShapes } from '../encode/shape.js';
import { symbolic } from '../encode/symbolic.js';
import { opaqueSort, scalar, type Value } from '../encode/value.js';
import { allOf, anyOf, not, type Term } from '../smt/term.js';
import { primed } from './conjuncts.js';

/**
 * One branch of a predicate or an action. As in TLC, `x' = e` gives x' the value of e, whatever its type. Declaring a
 * typed next state instead would silently exclude the steps that break the type invariant.
 */
export interface Path {
  /** The action name, such as `Phase2b`: the last definition that was expanded before the first conjunction. */
  readonly label: string;
  readonly isLabelFinal: boolean;
  /** The path condition, as a list of conjuncts. Its free variables are the witnesses of `\E`. */
  readonly guards: readonly Term[];
  readonly now: State;
  readonly next: State;
  /** The variables that were read before assignment or never assigned, and may therefore have any value. */
  readonly unassigned: readonly string[];
}

export const startPath = (label: string, now: State, isLabelFinal: boolean): Path => ({
  label,
  isLabelFinal,
  guards: [],
  now,
  next: [],
  unassigned: [],
});

const maxPaths = 2000;

type PathScope = Pick<Scope, 'locals' | 'isPrimed'>;

/** Enumerates the branches of formulas, and collects their well-definedness conditions. */
export class PathFinder {
  readonly conditions: Condition[] = [];
  readonly #evaluator: Evaluator;

  constructor(evaluator: Evaluator) {
    this.#evaluator = evaluator;
  }

  /** Extends each path by each branch of a formula. The results cover every way in which the formula can be true. */
  extend(paths: readonly Path[], formula: Formula, locals: Locals = new Map()): readonly Path[] {
    return this.#extendAll(paths, formula, { locals, isPrimed: false });
  }

  /** Gives an arbitrary value to every variable that is still unassigned in the current state, or in the next if `isPrimed`. */
  complete(path: Path, isPrimed: boolean): Path {
    return this.#evaluator.theory.variables.reduce(
      (result, _, index) =>
        (isPrimed ? result.next : result.now)[index]
          ? result
          : this.#assignArbitrary(result, { index, isPrimed }),
      path,
    );
  }

  #extendAll(paths: readonly Path[], formula: Formula, pathScope: PathScope): readonly Path[] {
    const result = paths.flatMap((path) => this.#extend(path, formula, pathScope));
    if (result.length > maxPaths)
      this.#evaluator.encoding.unsupported(`an action with more than ${maxPaths} branches`);
    return result;
  }

  /** Calls `evaluate` with a path's states and guards. The well-definedness conditions are kept only if the evaluation succeeds. */
  #evaluateOn<Result>(path: Path, pathScope: PathScope, evaluate: (scope: Scope) => Result): Result {
    const { encoding } = this.#evaluator;
    const scope = { ...pathScope, now: path.now, next: path.next };
    const [result, conditions] = encoding.collect(() =>
      encoding.withGuard([], allOf(path.guards), () => evaluate(scope)),
    );
    this.conditions.push(...conditions);
    return result;
  }

  #extend(path: Path, formula: Formula, pathScope: PathScope): readonly Path[] {
    let unassigned: UnassignedError;
    try {
      return guarded(
        path,
        this.#evaluateOn(path, pathScope, (scope) => this.#evaluator.predicate(formula, scope)),
      );
    } catch (error) {
      if (!(error instanceof UnassignedError)) throw error;
      unassigned = error;
    }
    this.#evaluator.encoding.span = formula.span;
    try {
      const paths = this.#descend(path, formula, pathScope);
      if (paths !== undefined) return paths;
    } catch (error) {
      if (!(error instanceof UnassignedError)) throw error;
      unassigned = error;
    }
    // The value of a lazily evaluated function or set can still refer to a state in which the variable was unassigned.
    if ((unassigned.isPrimed ? path.next : path.now)[unassigned.index] !== undefined) throw unassigned;
    return this.#extend(this.#assignArbitrary(path, unassigned), formula, pathScope);
  }

  #descend(path: Path, formula: Formula, pathScope: PathScope): readonly Path[] | undefined {
    const evaluator = this.#evaluator;
    const expanded = evaluator.expand(formula, { ...pathScope, now: [], next: [] });
    if (expanded !== undefined) {
      const label = formula.op === 'call' && !path.isLabelFinal ? formula.definition.name : path.label;
      return this.#extend({ ...path, label }, ...expanded);
    }
    const branches = (guards: readonly Term[], bodies: readonly (Formula | undefined)[]): readonly Path[] =>
      bodies.flatMap((body, index) =>
        body ? this.#extendAll(guarded(path, guards[index] ?? true), body, pathScope) : [],
      );
    switch (formula.op) {
      case 'and':
        return formula.items.reduce<readonly Path[]>(
          (paths, item) => this.#extendAll(paths, item, pathScope),
          [{ ...path, isLabelFinal: path.isLabelFinal || formula.items.length > 1 }],
        );
      case 'or':
        return branches([], formula.items);
      case 'if': {
        const condition = this.#evaluateOn(path, pathScope, (scope) =>
          evaluator.predicate(formula.condition, scope),
        );
        return branches([condition, not(condition)], [formula.consequent, formula.alternative]);
      }
      case 'case': {
        const conditions = this.#evaluateOn(path, pathScope, (scope) => {
          const arms = evaluator.caseConditions(formula, scope);
          if (formula.other === undefined)
            evaluator.encoding.require(anyOf(arms), 'an arm of the CASE applies');
          return arms;
        });
        return branches(
          [...conditions, not(anyOf(conditions))],
          [...formula.arms.map(({ value }) => value), formula.other],
        );
      }
      case 'exists':
        return this.#witnesses(path, formula, pathScope);
      case 'unchanged': {
        const equations = evaluator.theory
          .components(formula.of)
          .map((part) => builtin('=', [primed(part), part], formula.span));
        return equations.reduce<readonly Path[]>(
          (paths, equation) => this.#extendAll(paths, equation, pathScope),
          [path],
        );
      }
      case 'builtin':
        return this.#assign(path, formula, pathScope);
      default:
        return undefined;
    }
  }

  #witnesses(path: Path, formula: Formula<'forall' | 'exists'>, pathScope: PathScope): readonly Path[] {
    const evaluator = this.#evaluator;
    const [bound, ...bounds] = splitBounds(formula.bounds);
    if (bound === undefined) return this.#extend(path, formula.body, pathScope);
    const rest = bounds.length === 0 ? formula.body : { ...formula, bounds };
    return this.#evaluateOn(path, pathScope, (scope) => evaluator.set(bound.set, scope).generators()).flatMap(
      ({ guard, value }) =>
        guarded(path, guard).flatMap((inner) =>
          this.#extend(
            inner,
            rest,
            this.#evaluateOn(inner, pathScope, (scope) => evaluator.bind(scope, bound, value)),
          ),
        ),
    );
  }

  /** Assigns x if the formula is `x = e`, `x \in S` or `x \subseteq S` and x is unassigned. */
  #assign(
    path: Path,
    { name, arguments: [left, right] }: Formula<'builtin'>,
    pathScope: PathScope,
  ): readonly Path[] | undefined {
    const evaluator = this.#evaluator;
    const { encoding } = evaluator;
    const target =
      left && ['=', '\\in', '\\subseteq'].includes(name) ? this.#target(left, pathScope) : undefined;
    if (right === undefined || target === undefined || (target.isPrimed ? path.next : path.now)[target.index])
      return undefined;
    if (name === '=')
      return [
        assign(
          path,
          target,
          this.#evaluateOn(path, pathScope, (scope) => evaluator.value(right, scope)),
        ),
      ];
    return this.#evaluateOn(path, pathScope, (scope) => {
      const set =
        name === '\\in' ? evaluator.set(right, scope) : powerSet(encoding, evaluator.set(right, scope));
      const value = symbolic(
        encoding,
        joinShapes(encoding, set.shapes()),
        encoding.allocateSymbolPrefix('chosen').name,
      );
      return guarded(assign(path, target, value), member(encoding, value, set));
    });
  }

  #target(formula: Formula, pathScope: PathScope): Target | undefined {
    if (formula.op === 'variable')
      return formula.index < this.#evaluator.theory.variables.length
        ? { index: formula.index, isPrimed: pathScope.isPrimed }
        : undefined;
    if (formula.op === 'prime') return this.#target(formula.of, { ...pathScope, isPrimed: true });
    const expanded = this.#evaluator.expand(formula, { ...pathScope, now: [], next: [] });
    return expanded && this.#target(...expanded);
  }

  #assignArbitrary(path: Path, target: Target): Path {
    const { encoding, theory } = this.#evaluator;
    const value = scalar(
      opaqueSort,
      encoding.apply(encoding.allocateSymbolPrefix('any').name, [], opaqueSort),
    );
    const name = `${theory.variables[target.index]}${target.isPrimed ? "'" : ''}`;
    return { ...assign(path, target, value), unassigned: [...path.unassigned, name] };
  }
}

interface Target {
  readonly index: number;
  readonly isPrimed: boolean;
}

function assign(path: Path, { index, isPrimed }: Target, value: Value): Path {
  const state = Object.assign([...(isPrimed ? path.next : path.now)], { [index]: value });
  return isPrimed ? { ...path, next: state } : { ...path, now: state };
}

function guarded(path: Path, guard: Term): readonly Path[] {
  if (typeof guard === 'boolean') return guard ? [path] : [];
  return [{ ...path, guards: [...path.guards, guard] }];
}
