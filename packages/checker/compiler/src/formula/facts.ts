import { boundBy, type Name, partsOf } from '../steps/step-plan.js';
import { operations } from '../values/builtins.js';
import type { Definition, Formula, Local } from './formula.js';
import { memo } from './formula.js';

/** The variables that something reads, by their index: in this state, and in the next one. */
export interface Reads {
  readonly now: ReadonlySet<number>;
  readonly next: ReadonlySet<number>;
}

/**
 * All that evaluating something depends on: names from around it; variables, `x3` of this state and `p3` of the next one; and whether it has
 * `effects`, `asserts` something, `asks` TLC something that changes meanwhile, or is `temporal`.
 */
export type Needs = ReadonlySet<Name | string>;

const none: Needs = new Set();
const logical: ReadonlySet<string> = new Set('and or forall exists unchanged enabled compose'.split(' '));

/** Facts about formulas that are known without evaluating them. */
export class Facts {
  readonly #known = new WeakMap<Formula, Needs>();
  readonly #definitions = new Map<Definition, Needs>();
  readonly #exposed = new Map<Definition, Needs>();
  readonly #primed = new Set<Local>();
  readonly #recursive = new Map<Definition, boolean>();
  readonly #truths = new Map<Definition, boolean>();
  readonly #sure = new WeakMap<Formula, Needs>();

  reads(formula: Formula): Reads {
    return readsIn(this.#needs(formula));
  }

  readsOf(definition: Definition): Reads {
    return readsIn(this.#needsOf(definition));
  }

  /** Whether it matters how often something is evaluated: it prints, or gives another value each time. */
  hasEffects(formula: Formula): boolean {
    return this.#needs(formula).has('effects');
  }

  /** Whether the argument for a parameter is needed in the next state too: `Op(v) == v' = 1`. */
  isPrimed(parameter: Local): boolean {
    return this.#primed.has(parameter);
  }

  isRecursive(definition: Definition): boolean {
    const find = (): boolean => reachable(definitionsIn(definition.body)).has(definition);
    return memo(this.#recursive, definition, find);
  }

  /** The locals, and the definitions of LETs, that a formula takes from around it. */
  free(formula: Formula): ReadonlySet<Name> {
    return new Set([...this.#needs(formula)].filter((need) => typeof need !== 'string'));
  }

  /** Whether a formula has the same value always, once some names are bound. */
  isFixed(formula: Formula, constants: ReadonlySet<Name> = none as ReadonlySet<Name>): boolean {
    return [...this.#needs(formula)].every((need) =>
      typeof need === 'string' ? !/^[xp]|^effects/.test(need) : constants.has(need),
    );
  }

  /** Whether it is TRUE or FALSE if it has a value. */
  isTruth(formula: Formula): boolean {
    if (formula.op === 'constant') return typeof formula.value === 'boolean';
    if (formula.op === 'builtin') return operations.get(formula.name)?.truth === true;
    if (formula.op === 'if') return this.isTruth(formula.consequent) && this.isTruth(formula.alternative);
    if (formula.op === 'let') return this.isTruth(formula.body);
    if (formula.op === 'prime') return this.isTruth(formula.of);
    if (formula.op !== 'call') return logical.has(formula.op);
    const { definition } = formula;
    // One that calls itself is not looked into again.
    return memo(this.#truths, definition, () => this.isTruth(definition.body), false);
  }

  /** Whether it speaks of whole behaviours, itself or by a definition that it uses. */
  isTemporal(formula: Formula): boolean {
    return this.#needs(formula).has('temporal');
  }

  /** Whether a definition is evaluated once for ever, by TLC too. */
  isOnce(definition: Definition): boolean {
    const needs = this.#needsOf(definition);
    const isConstant = ![...needs].some((need) => typeof need === 'string' && /^[xp]|^asks/.test(need));
    return definition.parameters.length === 0 && !definition.inner && isConstant;
  }

  #needs(formula: Formula): Needs {
    return memo(this.#known, formula, () => this.#find(formula, (part) => this.#needs(part)));
  }

  /** With recursion, what a definition needs is found again until nothing is added. */
  #needsOf(definition: Definition): Needs {
    const known = this.#definitions.get(definition);
    if (known !== undefined) return known;
    const open = [...reachable([definition])].filter((one) => !this.#definitions.has(one)).toReversed();
    for (const one of open) this.#definitions.set(one, none);
    const find = (formula: Formula): Needs => this.#find(formula, find);
    const size = (): number => open.reduce((sum, one) => sum + this.#needsOf(one).size, this.#primed.size);
    let before: number;
    do {
      before = size();
      for (const one of open) this.#definitions.set(one, find(one.body));
    } while (size() > before);
    return this.#needsOf(definition);
  }

  #find(formula: Formula, of: (part: Formula) => Needs): Needs {
    const needs = new Set(partsOf(formula).flatMap((part) => [...of(part)]));
    for (const name of boundBy(formula)) needs.delete(name);
    switch (formula.op) {
      case 'variable':
        return needs.add(`x${formula.index}`);
      case 'instanceVariable':
        // Under a prime the substituted expression is not evaluated.
        return new Set([...needs].filter((need) => typeof need !== 'string' || !need.startsWith('x'))).add(
          `x${formula.index}`,
        );
      case 'local':
      case 'operator':
        return needs.add(formula.local);
      case 'prime':
        return this.#inNextState(needs);
      case 'unchanged':
        return new Set([...needs, ...this.#inNextState(needs)]);
      case 'enabled':
        return withoutNext(needs);
      case 'compose':
        return new Set([...withoutNext(of(formula.left)), ...of(formula.right)]);
      case 'always':
      case 'eventually':
      case 'fair':
        return needs.add('temporal');
      case 'builtin':
        if (operations.get(formula.name)?.hasEffects === true) needs.add('effects');
        if (formula.name === 'Assert') needs.add('asserts');
        return formula.name.startsWith('TLCGet') ? needs.add('asks') : needs;
      case 'call':
        return this.#findCall(formula, of);
      default:
        return needs;
    }
  }

  #findCall({ definition, arguments: operands }: Formula<'call'>, of: (part: Formula) => Needs): Needs {
    const { inner, parameters } = definition;
    const needs = new Set(this.#needsOf(definition));
    const given = new Set<Name | string>();
    if (this.isOnce(definition)) needs.delete('effects');
    for (const [index, parameter] of parameters.entries()) {
      needs.delete(parameter);
      const operand = of(operands[index] as Formula);
      const exposed = this.#outsideEnabled(definition);
      for (const need of exposed.has(parameter) ? operand : withoutNext(operand)) given.add(need);
      if (!this.#primed.has(parameter)) continue;
      const primed = this.#inNextState(operand);
      if (exposed.has('prime')) for (const need of primed) given.add(need);
    }
    for (const need of given) needs.add(need);
    if (isCache(definition) && of(operands[1] as Formula).size === 0) needs.delete('asks');
    return inner ? needs.add(definition) : needs;
  }

  /** The locals that a definition uses outside ENABLED, and `prime` if it has a prime there. Only these can reach the caller's next state. */
  #outsideEnabled(definition: Definition): Needs {
    const look = (formula: Formula): readonly (Name | string)[] => {
      if (formula.op === 'enabled') return [];
      if (formula.op === 'let') return look(formula.body);
      if (formula.op === 'call') {
        const inner = this.#outsideEnabled(formula.definition);
        const { parameters } = formula.definition;
        return [
          ...inner,
          ...formula.arguments.filter((_, index) => inner.has(parameters[index] as Local)).flatMap(look),
        ];
      }
      const own =
        'local' in formula
          ? [formula.local]
          : ['prime', 'unchanged', 'fair'].includes(formula.op)
            ? ['prime']
            : [];
      return [...own, ...partsOf(formula).flatMap(look)];
    };
    return memo(this.#exposed, definition, () => {
      if (!this.isRecursive(definition)) return new Set(look(definition.body));
      const bodies = Array.from(reachable([definition]), ({ body }) => body);
      return new Set<Name | string>(['prime', ...definition.parameters, ...bodies.flatMap(localsIn)]);
    });
  }

  /** Under a prime, arguments are evaluated in the next state too. */
  #inNextState(needs: Needs): Needs {
    for (const need of needs) if (typeof need === 'object' && 'arity' in need) this.#primed.add(need);
    return nextOf(needs);
  }

  /**
   * The names, and variables as `x3` and `p3`, that are evaluated whenever a formula is. An argument or a definition of a LET can then be
   * evaluated at once, though it is passed by name.
   */
  surely(formula: Formula): Needs {
    // What calls itself is not looked into again.
    return memo(this.#sure, formula, () => this.#findSure(formula), none);
  }

  /**
   * Whether an argument can be evaluated before the call, because the definition always evaluates it. An Assert or a side effect in the
   * definition may have to come first.
   */
  isStrict(definition: Definition, parameter: Local): boolean {
    const needs = this.#needsOf(definition);
    return !needs.has('effects') && !needs.has('asserts') && this.surely(definition.body).has(parameter);
  }

  #findSure(formula: Formula): Needs {
    const sureIn = (parts: readonly Formula[]): (Name | string)[] =>
      parts.flatMap((part) => [...this.surely(part)]);
    const names = new Set(sureIn(firstIn(formula)));
    switch (formula.op) {
      case 'variable':
        return names.add(`x${formula.index}`);
      case 'local':
        return names.add(formula.local);
      case 'prime':
      case 'unchanged': {
        // Names are evaluated in the next state.
        const variables = new Set([...names].filter((name) => typeof name === 'string'));
        return new Set([...(formula.op === 'prime' ? [] : names), ...nextOf(variables)]);
      }
      case 'if': {
        const either = this.surely(formula.alternative);
        const both = sureIn([formula.consequent]).filter((name) => either.has(name));
        return new Set([...names, ...both]);
      }
      case 'call': {
        const { definition, arguments: operands } = formula;
        const inner = this.surely(definition.body);
        const strict = operands.filter((_, index) => inner.has(definition.parameters[index] as Local));
        return new Set([definition, ...inner, ...sureIn(strict)]);
      }
      default:
        return names;
    }
  }
}

/** Whether it is the library's `TLCCache`. With a constant key, TLC evaluates the cached expression once, even if it reads registers. */
function isCache({ name, action, inner }: Definition): boolean {
  return name === 'TLCCache' && action === undefined && !inner;
}

function localsIn(formula: Formula): readonly Local[] {
  return [...('local' in formula ? [formula.local] : []), ...partsOf(formula).flatMap(localsIn)];
}

function nextOf(needs: Needs): Needs {
  return new Set([...needs].map((need) => (typeof need === 'string' ? need.replace(/^x/, 'p') : need)));
}

/** Of a next state that only the formula itself speaks of, nothing counts. */
function withoutNext(needs: Needs): Needs {
  return new Set([...needs].filter((need) => typeof need !== 'string' || !need.startsWith('p')));
}

function readsIn(needs: Needs): Reads {
  const texts = [...needs].filter((need) => typeof need === 'string');
  const variables = (letter: string): ReadonlySet<number> =>
    new Set(texts.filter((text) => text.startsWith(letter)).map((text) => Number(text.slice(1))));
  return { now: variables('x'), next: variables('p') };
}

const used = new WeakMap<Formula, ReadonlySet<Definition>>();

/** The definitions that a formula uses, its own LETs' included; not those that these use in turn. */
export function definitionsIn(formula: Formula): ReadonlySet<Definition> {
  return memo(used, formula, () => {
    const found = new Set(partsOf(formula).flatMap((part) => [...definitionsIn(part)]));
    return formula.op === 'call' ? found.add(formula.definition) : found;
  });
}

/** Some definitions, and all that they use in turn. */
export function reachable(from: Iterable<Definition>): ReadonlySet<Definition> {
  const found = new Set(from);
  for (const definition of found) for (const next of definitionsIn(definition.body)) found.add(next);
  return found;
}

/** Formulas that evaluate all that they are made of. */
const whole: ReadonlySet<string> = new Set(
  'set tuple product functionSet record recordSet apply prime unchanged'.split(' '),
);
/** Formulas that evaluate first, and perhaps only, the first formula within them. */
const oneByOne: ReadonlySet<string> = new Set('and or choose filter except if case'.split(' '));

/** The formulas directly within one that are evaluated whenever it is. */
export function firstIn(formula: Formula): readonly Formula[] {
  if (whole.has(formula.op)) return partsOf(formula);
  if (oneByOne.has(formula.op)) return partsOf(formula).slice(0, 1);
  if ('bounds' in formula) return formula.bounds.map(({ set }) => set);
  if (formula.op === 'let') return [formula.body];
  if (formula.op !== 'builtin') return [];
  const takes = formula.name === '=>' ? [0] : operations.get(formula.name)?.takes;
  return formula.arguments.filter((_, index) => takes?.[index] === 0);
}
