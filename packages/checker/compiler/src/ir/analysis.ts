import { operations } from '../builtins/table.js';
import { getOrComputeRecursive } from '../cache.js';
import type { Definition, Formula, Local } from './formula.js';
import { boundBy, type Name, subformulas } from './traverse.js';

/** The indices of the variables that a formula reads in the current and in the next state. */
export interface Reads {
  readonly now: ReadonlySet<number>;
  readonly next: ReadonlySet<number>;
}

/**
 * Everything that a formula depends on: its free names, its variables (`x3` in the current state, `p3` in the next),
 * and these flags: `effects`, `asserts`, `tlcGet` (it calls `TLCGet`) and `temporal`.
 */
type Dependencies = ReadonlySet<Name | string>;

const none: Dependencies = new Set();
const booleanKinds: ReadonlySet<string> = new Set(
  'and or forall exists unchanged enabled compose'.split(' '),
);

/** Static analysis of formulas. Results are cached. */
export class StaticAnalysis {
  readonly #formulas = new WeakMap<Formula, Dependencies>();
  readonly #definitions = new Map<Definition, Dependencies>();
  readonly #usedOutsideEnabled = new Map<Definition, Dependencies>();
  readonly #primed = new Set<Local>();
  readonly #recursive = new Map<Definition, boolean>();
  readonly #booleans = new Map<Definition, boolean>();
  readonly #strict = new WeakMap<Formula, Dependencies>();

  reads(formula: Formula): Reads {
    return readsIn(this.#dependencies(formula));
  }

  readsOf(definition: Definition): Reads {
    return readsIn(this.#definitionDependencies(definition));
  }

  /** Whether a formula has side effects: it prints, or its value varies between evaluations. */
  hasEffects(formula: Formula): boolean {
    return this.#dependencies(formula).has('effects');
  }

  /** Whether a parameter is also evaluated in the next state, as in `Op(v) == v' = 1`. */
  isPrimed(parameter: Local): boolean {
    return this.#primed.has(parameter);
  }

  isRecursive(definition: Definition): boolean {
    const find = (): boolean => reachable(definitionsIn(definition.body)).has(definition);
    return this.#recursive.getOrInsertComputed(definition, find);
  }

  /** The free names of a formula: locals and LET definitions. */
  free(formula: Formula): ReadonlySet<Name> {
    return new Set([...this.#dependencies(formula)].filter((dependency) => typeof dependency !== 'string'));
  }

  /**
   * Whether a formula is constant (it reads no variable and has no side effects), assuming that the names in
   * `constants` are constant.
   */
  isConstant(formula: Formula, constants: ReadonlySet<Name> = none as ReadonlySet<Name>): boolean {
    return [...this.#dependencies(formula)].every((dependency) =>
      typeof dependency === 'string' ? !/^[xp]|^effects/.test(dependency) : constants.has(dependency),
    );
  }

  /** Type inference: whether a formula is statically known to have a Boolean value. */
  isBoolean(formula: Formula): boolean {
    if (formula.op === 'constant') return typeof formula.value === 'boolean';
    if (formula.op === 'builtin') return operations.get(formula.name)?.isBoolean === true;
    if (formula.op === 'if') return this.isBoolean(formula.consequent) && this.isBoolean(formula.alternative);
    if (formula.op === 'let') return this.isBoolean(formula.body);
    if (formula.op === 'prime') return this.isBoolean(formula.of);
    if (formula.op !== 'call') return booleanKinds.has(formula.op);
    const { definition } = formula;
    // A recursive call counts as unknown.
    return getOrComputeRecursive(this.#booleans, definition, () => this.isBoolean(definition.body), false);
  }

  /** Whether a formula contains a temporal operator, directly or through definitions. */
  isTemporal(formula: Formula): boolean {
    return this.#dependencies(formula).has('temporal');
  }

  /** Whether a definition is a constant that is evaluated only once, as it is in TLC. */
  isEvaluatedOnce(definition: Definition): boolean {
    const dependencies = this.#definitionDependencies(definition);
    if (definition.parameters.length > 0 || definition.inner) return false;
    return ![...dependencies].some(
      (dependency) => typeof dependency === 'string' && /^[xp]|^tlcGet/.test(dependency),
    );
  }

  #dependencies(formula: Formula): Dependencies {
    return this.#formulas.getOrInsertComputed(formula, () =>
      this.#computeDependencies(formula, (part) => this.#dependencies(part)),
    );
  }

  /** Iterates to a fixed point, because definitions may be recursive. */
  #definitionDependencies(definition: Definition): Dependencies {
    const cached = this.#definitions.get(definition);
    if (cached !== undefined) return cached;
    const pending = [...reachable([definition])]
      .filter((member) => !this.#definitions.has(member))
      .toReversed();
    for (const member of pending) this.#definitions.set(member, none);
    const find = (formula: Formula): Dependencies => this.#computeDependencies(formula, find);
    const size = (): number =>
      pending.reduce((sum, member) => sum + this.#definitionDependencies(member).size, this.#primed.size);
    let previousSize: number;
    do {
      previousSize = size();
      for (const member of pending) this.#definitions.set(member, find(member.body));
    } while (size() > previousSize);
    return this.#definitionDependencies(definition);
  }

  #computeDependencies(formula: Formula, dependenciesOf: (part: Formula) => Dependencies): Dependencies {
    if (formula.op === 'constant') return none;
    if (formula.op === 'call') return this.#callDependencies(formula, dependenciesOf);
    const dependencies = new Set<Name | string>();
    for (const part of subformulas(formula))
      for (const dependency of dependenciesOf(part)) dependencies.add(dependency);
    for (const name of boundBy(formula)) dependencies.delete(name);
    switch (formula.op) {
      case 'variable':
        return dependencies.add(`x${formula.index}`);
      case 'instanceVariable':
        // Under a prime the substituted expression is not evaluated.
        return new Set(
          [...dependencies].filter(
            (dependency) => typeof dependency !== 'string' || !dependency.startsWith('x'),
          ),
        ).add(`x${formula.index}`);
      case 'local':
      case 'operator':
        return dependencies.add(formula.local);
      case 'prime':
        return this.#inNextState(dependencies);
      case 'unchanged':
        return new Set([...dependencies, ...this.#inNextState(dependencies)]);
      case 'enabled':
        return withoutNext(dependencies);
      case 'compose':
        return new Set([...withoutNext(dependenciesOf(formula.left)), ...dependenciesOf(formula.right)]);
      case 'always':
      case 'eventually':
      case 'fair':
        return dependencies.add('temporal');
      case 'builtin':
        if (operations.get(formula.name)?.hasEffects === true) dependencies.add('effects');
        if (formula.name === 'Assert') dependencies.add('asserts');
        return /^(?:TLCGet|CounterExample$)/.test(formula.name) ? dependencies.add('tlcGet') : dependencies;
      default:
        return dependencies;
    }
  }

  #callDependencies(
    { definition, arguments: operands }: Formula<'call'>,
    dependenciesOf: (part: Formula) => Dependencies,
  ): Dependencies {
    const { inner, parameters } = definition;
    const dependencies = new Set(this.#definitionDependencies(definition));
    const fromArguments = new Set<Name | string>();
    if (this.isEvaluatedOnce(definition)) dependencies.delete('effects');
    for (const [index, parameter] of parameters.entries()) {
      dependencies.delete(parameter);
      const operand = dependenciesOf(operands[index] as Formula);
      const exposed = this.#outsideEnabled(definition);
      for (const dependency of exposed.has(parameter) ? operand : withoutNext(operand))
        fromArguments.add(dependency);
      if (!this.#primed.has(parameter)) continue;
      const primed = this.#inNextState(operand);
      if (exposed.has('prime')) for (const dependency of primed) fromArguments.add(dependency);
    }
    for (const dependency of fromArguments) dependencies.add(dependency);
    if (isCache(definition) && dependenciesOf(operands[1] as Formula).size === 0)
      dependencies.delete('tlcGet');
    return inner ? dependencies.add(definition) : dependencies;
  }

  /**
   * The locals that a definition uses outside any ENABLED, plus the flag `prime` if a prime occurs outside ENABLED.
   * Only these uses can read the caller's next state.
   */
  #outsideEnabled(definition: Definition): Dependencies {
    const visit = (formula: Formula): readonly (Name | string)[] => {
      if (formula.op === 'enabled') return [];
      if (formula.op === 'let') return visit(formula.body);
      if (formula.op === 'call') {
        const inner = this.#outsideEnabled(formula.definition);
        const { parameters } = formula.definition;
        return [
          ...inner,
          ...formula.arguments.filter((_, index) => inner.has(parameters[index] as Local)).flatMap(visit),
        ];
      }
      const direct =
        'local' in formula
          ? [formula.local]
          : ['prime', 'unchanged', 'fair'].includes(formula.op)
            ? ['prime']
            : [];
      return [...direct, ...subformulas(formula).flatMap(visit)];
    };
    return this.#usedOutsideEnabled.getOrInsertComputed(definition, () => {
      if (!this.isRecursive(definition)) return new Set(visit(definition.body));
      const bodies = Array.from(reachable([definition]), ({ body }) => body);
      return new Set<Name | string>(['prime', ...definition.parameters, ...bodies.flatMap(localsIn)]);
    });
  }

  /** Under a prime, arguments are evaluated in the next state too. */
  #inNextState(dependencies: Dependencies): Dependencies {
    for (const dependency of dependencies)
      if (typeof dependency === 'object' && 'arity' in dependency) this.#primed.add(dependency);
    return toNextState(dependencies);
  }

  /**
   * Strictness analysis: the names and variables (`x3`, `p3`) that a formula always evaluates. An argument or
   * LET definition among them can be evaluated eagerly, although it is passed by name.
   */
  strictDependencies(formula: Formula): Dependencies {
    // A recursive call adds nothing.
    return getOrComputeRecursive(this.#strict, formula, () => this.#computeStrict(formula), none);
  }

  /**
   * Whether an argument can be evaluated before the call, because the definition always evaluates it. False if the
   * definition contains an Assert or a side effect, which may have to run before the argument is evaluated.
   */
  isStrict(definition: Definition, parameter: Local): boolean {
    const dependencies = this.#definitionDependencies(definition);
    return (
      !dependencies.has('effects') &&
      !dependencies.has('asserts') &&
      this.strictDependencies(definition.body).has(parameter)
    );
  }

  #computeStrict(formula: Formula): Dependencies {
    const strictIn = (parts: readonly Formula[]): (Name | string)[] =>
      parts.flatMap((part) => [...this.strictDependencies(part)]);
    const names = new Set(strictIn(strictOperands(formula)));
    switch (formula.op) {
      case 'variable':
        return names.add(`x${formula.index}`);
      case 'local':
        return names.add(formula.local);
      case 'prime':
      case 'unchanged': {
        // Under a prime, variables become next-state variables. Locals and definitions are dropped, because they are
        // not evaluated in the current state.
        const variables = new Set([...names].filter((name) => typeof name === 'string'));
        return new Set([...(formula.op === 'prime' ? [] : names), ...toNextState(variables)]);
      }
      case 'if': {
        const inAlternative = this.strictDependencies(formula.alternative);
        const inBothBranches = strictIn([formula.consequent]).filter((name) => inAlternative.has(name));
        return new Set([...names, ...inBothBranches]);
      }
      case 'call': {
        const { definition, arguments: operands } = formula;
        const inner = this.strictDependencies(definition.body);
        const strict = operands.filter((_, index) => inner.has(definition.parameters[index] as Local));
        return new Set([definition, ...inner, ...strictIn(strict)]);
      }
      default:
        return names;
    }
  }
}

/**
 * Whether a definition is the library's `TLCCache`. With a constant key, TLC evaluates the cached expression once, even
 * if it reads `TLCGet` registers.
 */
function isCache({ name, action, inner }: Definition): boolean {
  return name === 'TLCCache' && action === undefined && !inner;
}

function localsIn(formula: Formula): readonly Local[] {
  return [...('local' in formula ? [formula.local] : []), ...subformulas(formula).flatMap(localsIn)];
}

function toNextState(dependencies: Dependencies): Dependencies {
  return new Set(
    [...dependencies].map((dependency) =>
      typeof dependency === 'string' ? dependency.replace(/^x/, 'p') : dependency,
    ),
  );
}

/** Removes the next-state variables, for a formula that quantifies over the next state. */
function withoutNext(dependencies: Dependencies): Dependencies {
  return new Set(
    [...dependencies].filter((dependency) => typeof dependency !== 'string' || !dependency.startsWith('p')),
  );
}

const knownReads = new WeakMap<Dependencies, Reads>();

function readsIn(dependencies: Dependencies): Reads {
  return knownReads.getOrInsertComputed(dependencies, () => {
    const now = new Set<number>();
    const next = new Set<number>();
    for (const text of dependencies) {
      if (typeof text !== 'string') continue;
      if (text.startsWith('x')) now.add(Number(text.slice(1)));
      if (text.startsWith('p')) next.add(Number(text.slice(1)));
    }
    return { now, next };
  });
}

const calledDefinitions = new WeakMap<Formula, ReadonlySet<Definition>>();

/** The definitions that a formula calls directly, including from its own LET definitions. */
export function definitionsIn(formula: Formula): ReadonlySet<Definition> {
  return calledDefinitions.getOrInsertComputed(formula, () => {
    const definitions = new Set(subformulas(formula).flatMap((part) => [...definitionsIn(part)]));
    return formula.op === 'call' ? definitions.add(formula.definition) : definitions;
  });
}

/** The definitions that are reachable from `roots` in the call graph, including `roots`. */
export function reachable(roots: Iterable<Definition>): ReadonlySet<Definition> {
  const definitions = new Set(roots);
  for (const definition of definitions)
    for (const next of definitionsIn(definition.body)) definitions.add(next);
  return definitions;
}

/** The kinds of formulas that evaluate all their operands. */
const strictKinds: ReadonlySet<string> = new Set(
  'set tuple product functionSet record recordSet apply prime unchanged'.split(' '),
);
/** The kinds of formulas that always evaluate their first operand, but may skip the others. */
const shortCircuitKinds: ReadonlySet<string> = new Set('and or choose filter except if case'.split(' '));

/** The direct subformulas that every evaluation of a formula evaluates. */
export function strictOperands(formula: Formula): readonly Formula[] {
  if (strictKinds.has(formula.op)) return subformulas(formula);
  if (shortCircuitKinds.has(formula.op)) return subformulas(formula).slice(0, 1);
  if ('bounds' in formula) return formula.bounds.map(({ set }) => set);
  if (formula.op === 'let') return [formula.body];
  if (formula.op !== 'builtin') return [];
  const arities = formula.name === '=>' ? [0] : operations.get(formula.name)?.arities;
  return formula.arguments.filter((_, index) => arities?.[index] === 0);
}

const nondeterministicOperators: ReadonlySet<string> = new Set(['RandomElement', 'RandomSubset', 'JavaTime']);

/** Whether two evaluations may give different values. Unlike `hasEffects`, it looks inside constant definitions too. */
export function isNondeterministic(formula: Formula): boolean {
  return contains(formula, (part) => part.op === 'builtin' && nondeterministicOperators.has(part.name));
}

/** Whether a formula, or a definition that it uses, has a subformula that satisfies the predicate. */
export function contains(formula: Formula, test: (part: Formula) => boolean): boolean {
  const visit = (part: Formula): boolean => test(part) || subformulas(part).some(visit);
  return visit(formula) || [...reachable(definitionsIn(formula))].some(({ body }) => visit(body));
}
