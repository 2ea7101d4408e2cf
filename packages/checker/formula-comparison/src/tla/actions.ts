// Translates an action to the formula "it can take this step". As in TLC, the first `x' = e` on a path gives x' its
// value, and the rest of the path reads that.
import type { Formula, Span } from '@synod/compiler';
import { type OpenModule, splitBounds } from '@synod/compiler/internal';
import { bind, literal, type Origin, record, type Term, term } from '../formula/term.js';
import {
  type Closure,
  nested,
  originOf,
  type State,
  type States,
  Translator,
  unassigned,
  untranslated,
  withElement,
} from './translate.js';

export interface Label {
  readonly action: string;
  readonly parameters: readonly Closure[];
  readonly at: Origin;
}

export interface Path extends States {
  /** The state that is being built: `now` for an initial predicate. */
  readonly builds: keyof States;
  readonly label?: Label | undefined;
  /** Whether the calls here give no labels. */
  readonly isHelper?: boolean;
}

type Continuation = (path: Path) => Term;

/** Undefined if the work reads a variable that has no value. */
export function unlessUnassigned<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if (error !== unassigned) throw error;
    return undefined;
  }
}

export class Actions {
  readonly tla: Translator;
  /** The calls that label steps, as the compiler's planner finds them, and the names of their actions. */
  readonly labels: Set<Span | string | undefined> = new Set();
  nextName = 'Next';

  constructor(module: OpenModule, constant: (name: string) => Term) {
    this.tla = new Translator(module, constant, (action, now) =>
      this.paths(action, { now, next: [], builds: 'next' }, () => literal(true, originOf(action.formula))),
    );
  }

  /** The variables that a path has assigned, as a record. */
  stateOf(path: Path, at: Origin): Term {
    const values = path[path.builds];
    return record(
      this.tla.module.variables.flatMap((name, index) =>
        values[index] ? [[name, values[index]] as const] : [],
      ),
      at,
    );
  }

  /** A state with its label, in the form that `steps` yields. */
  stepOf(path: Path, where: Origin): Term {
    const { action, parameters, at } = path.label as Label;
    const values = parameters.map(
      (parameter) =>
        unlessUnassigned(() => this.tla.value(parameter, path)) ??
        untranslated(parameter.formula, [], 'unplanned'),
    );
    const fields = {
      action: literal(action, at),
      parameters: term('tuple', values, at),
      state: this.stateOf(path, where),
    };
    return record(Object.entries(fields), at);
  }

  paths(closure: Closure, path: Path, then: Continuation): Term {
    const { formula, names } = closure;
    const at = originOf(formula);
    if (formula.op === 'and')
      return this.#all(
        formula.items.map((item) => ({ formula: item, names })),
        path,
        then,
      );
    const guard = unlessUnassigned(() => this.tla.value(closure, path));
    if (guard !== undefined) return term('/\\', [guard, then(path)], at);
    const inner = this.tla.unfold(closure);
    if (inner !== undefined) {
      const resume: Continuation = (end) => then({ ...end, isHelper: path.isHelper === true });
      if (formula.op !== 'call') return this.paths(inner, path, resume);
      return { ...this.paths(inner, this.#enter(formula, closure, path), resume), at };
    }
    return this.#choice(closure, path, then) ?? untranslated(formula, [], 'unplanned');
  }

  #all([first, ...rest]: readonly Closure[], path: Path, then: Continuation): Term {
    return first === undefined
      ? then(path)
      : this.paths(first, path, (after) => this.#all(rest, after, then));
  }

  /** The innermost label counts. An action that labels steps elsewhere may be a mere helper here. */
  #enter(call: Formula<'call'>, { names }: Closure, path: Path): Path {
    const { action } = call.definition;
    if (path.isHelper === true || action === undefined || !this.labels.has(action)) return path;
    if (!this.labels.has(call.span)) return { ...path, isHelper: true };
    const parameters = call.arguments.map((formula) => ({ formula, names }));
    return { ...path, label: { action, parameters, at: originOf(call) } };
  }

  /** Undefined for a formula that reads a variable too early, or assigns one under `\A` or in a recursion. */
  #choice({ formula, names }: Closure, path: Path, then: Continuation): Term | undefined {
    const at = originOf(formula);
    const go = (part: Formula, from: Path = path, next: Continuation = then): Term =>
      this.paths({ formula: part, names }, from, next);
    const valueOf = (part: Formula): Term | undefined =>
      unlessUnassigned(() => this.tla.value({ formula: part, names }, path));
    const branches = ([arm, ...rest]: Formula<'case'>['arms'], otherwise: () => Term): Term => {
      if (arm === undefined) return otherwise();
      const test = valueOf(arm.condition);
      if (test === undefined) return untranslated(arm.condition, [], 'unplanned');
      return term('if', [test, go(arm.value), branches(rest, otherwise)], originOf(arm.condition));
    };
    switch (formula.op) {
      case 'or':
        return term(
          '\\/',
          formula.items.map((item) => go(item)),
          at,
        );
      case 'if':
        return branches([{ condition: formula.condition, value: formula.consequent }], () =>
          go(formula.alternative),
        );
      case 'case':
        return branches(formula.arms, () =>
          formula.other === undefined ? term('step', [], at) : go(formula.other),
        );
      case 'exists': {
        const bounds = splitBounds(formula.bounds);
        const sets = bounds.flatMap(({ set }) => valueOf(set) ?? []);
        const body = (xs: readonly Term[]): Term => {
          const inner = bounds.reduce(
            (outer, bound, index) => withElement(outer, bound, xs[index] as Term),
            names,
          );
          return this.paths({ formula: formula.body, names: inner }, path, then);
        };
        return sets.length === bounds.length ? nested('\\E', sets, body, at) : undefined;
      }
      case 'unchanged':
        return this.#all(this.tla.unchanged({ formula: formula.of, names }, formula.span), path, then);
      case 'compose':
        return go(formula.left, { ...path, next: [] }, ({ next }) => {
          const between: State = path.now.map((old, index) => next[index] ?? old);
          return go(formula.right, { ...path, now: between }, (end) => then({ ...path, next: end.next }));
        });
      case 'builtin': {
        const [left, right] = formula.arguments as [Formula, Formula];
        if (formula.name === '=>') return branches([{ condition: left, value: right }], () => then(path));
        const isAssignment = ['=', '\\in', '\\subseteq'].includes(formula.name);
        const variable = isAssignment
          ? this.#variable({ formula: left, names }, path.builds === 'next')
          : undefined;
        const value = variable === undefined ? undefined : valueOf(right);
        if (variable === undefined || value === undefined) return undefined;
        const assign = (x: Term): Term =>
          then({ ...path, [path.builds]: Object.assign([], path[path.builds], { [variable]: x }) });
        return formula.name === '='
          ? assign(value)
          : bind('\\E', formula.name === '\\in' ? value : term('SUBSET', [value], at), assign, at);
      }
      default:
        return undefined;
    }
  }

  /** The index of the variable that a formula stands for. */
  #variable(closure: Closure, isPrimed: boolean): number | undefined {
    const { formula, names } = closure;
    if (formula.op === 'variable') return isPrimed ? undefined : formula.index;
    if (formula.op === 'prime')
      return isPrimed ? this.#variable({ formula: formula.of, names }, false) : undefined;
    const inner = this.tla.unfold(closure);
    return inner && this.#variable(inner, isPrimed);
  }
}
