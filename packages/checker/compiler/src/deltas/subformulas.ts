import { filterOf } from '../builtins/sets.js';
import type { Span } from '../parse/syntax.js';
import { maskedWord, wordOf } from '../values/intern-table.js';
import { elementsOf, setOf } from '../values/primitives.js';
import { type ConcreteValue, isLazy } from '../values/types.js';
import { Bailout } from './bailout.js';
import { emptyList } from './pair-table.js';
import type { Source, Tables } from './source.js';
import { force, type Operand, sourceOf, TrackedValue } from './tracked-value.js';
import type { CachedQuery, Frame, MemoizedFunction } from './trees.js';

/**
 * Identifies a closure of the generated code: the number of its site, and then everything that it captures. Undefined
 * if it captures a JavaScript variable that is assigned again.
 */
type Captures = readonly (Operand | Thunk | undefined)[] | undefined;

type Thunk = (() => Operand) & { captures?: Captures; key?: number };
type Body<Result> = (element: ConcreteValue) => Result;

/** The result of a subformula whose value is lazy or a tracked value. The enclosing memoized function evaluates it. */
const opaque = 2;

/**
 * Gives subformulas trees of their own. Two closures with the same site and captures are the same function of the
 * state, so the first is kept, and evaluated again whenever its tree misses.
 */
export class Subformulas {
  readonly #tables: Tables;
  readonly #queries = new Map<number, CachedQuery>();
  readonly #functions = new Map<number, MemoizedFunction>();
  readonly #sources = new Map<Source, number>();
  readonly #values: ConcreteValue[] = [false, true, false];
  readonly #results = new Map<ConcreteValue, number>().set(false, 0).set(true, 1);

  constructor(tables: Tables) {
    this.#tables = tables;
  }

  /** An argument or a LET definition. Another frame evaluates it again, because it must record the reads too. */
  defer(evaluate: () => Operand, captures: Captures): Thunk {
    const { trees } = this.#tables;
    let value: Operand = false;
    let evaluatedIn: Frame | undefined;
    const thunk: Thunk = () => {
      if (evaluatedIn !== trees.frame) value = evaluate();
      evaluatedIn = trees.frame;
      return value;
    };
    thunk.captures = captures;
    return thunk;
  }

  /** In a memoized function that is split, only the value of the subformula is recorded, and not its reads. */
  part(captures: Captures, evaluate: () => Operand): Operand {
    const { cursor, trees } = this.#tables;
    const key = trees.frame.isSplit ? this.#keyOf(captures) : 0;
    if (key === 0) return evaluate();
    const query = this.#queries.getOrInsertComputed(key, () =>
      trees.query(trees.memoize(() => this.#resultOf(evaluate()))),
    );
    const result = trees.ask(query);
    // A part that reads nothing may belong to a cached constant, so a later evaluation may not reach it.
    const isConstant = query.loadedAt === cursor.loads && (query.reads | query.nextReads) === 0;
    if (!isConstant) trees.read(query.id);
    return result === opaque ? evaluate() : (this.#values[result] as ConcreteValue);
  }

  exists(set: Operand, captures: Captures, test: Body<boolean>, span: Span): boolean {
    const memoized = this.#memoizeOver(set, captures, test);
    if (memoized !== undefined) return (set as TrackedValue).source.some(memoized);
    return elementsOf(force(set), span).some(this.#asPart(captures, test));
  }

  choose(set: Operand, captures: Captures, test: Body<boolean>, span: Span): ConcreteValue {
    const memoized = this.#memoizeOver(set, captures, test);
    let chosen: ConcreteValue | undefined;
    if (memoized === undefined) chosen = elementsOf(force(set), span).find(this.#asPart(captures, test));
    else {
      const fact = (set as TrackedValue).source.find(memoized);
      if (fact !== 0) chosen = this.#tables.facts.keyOf(fact);
    }
    if (chosen === undefined) throw new Bailout('no element satisfies a CHOOSE');
    return chosen;
  }

  filter(set: Operand, captures: Captures, test: Body<boolean>, span: Span): Operand {
    const memoized = this.#memoizeOver(set, captures, test);
    if (memoized !== undefined) return new TrackedValue((set as TrackedValue).source.filter(memoized), 'set');
    return filterOf(force(set), this.#asPart(captures, test) as Parameters<typeof filterOf>[1], span);
  }

  map(set: Operand, captures: Captures, body: Body<Operand>, span: Span): Operand {
    const compute = (element: ConcreteValue): ConcreteValue => force(body(element)) as ConcreteValue;
    const memoized = this.#memoizeOver(set, captures, compute);
    const results = memoized && (set as TrackedValue).source.image(memoized);
    const elements = results?.map((result) => this.#values[result] as ConcreteValue);
    return setOf(elements ?? elementsOf(force(set), span).map(compute), span);
  }

  #asPart(captures: Captures, test: Body<boolean>): Body<boolean> {
    if (captures === undefined || !this.#tables.trees.frame.isSplit) return test;
    return (element) => this.part([...captures, element], () => test(element)) as boolean;
  }

  /** A memoized function with a tree for each fact, if the set is part of the state. */
  #memoizeOver(set: Operand, captures: Captures, body: Body<ConcreteValue>): MemoizedFunction | undefined {
    const source = sourceOf(set);
    const key = source === undefined ? 0 : this.#keyOf(captures);
    if (source === undefined || key === 0) return undefined;
    const { facts, trees, lists } = this.#tables;
    const { side } = source;
    return this.#functions.getOrInsertComputed(lists.append(key, side), () =>
      trees.memoize((fact) => {
        trees.frame.answers.set(2 * (facts.slotOf[fact] as number) + side, fact);
        return this.#resultOf(body(facts.keyOf(fact)));
      }),
    );
  }

  #resultOf(operand: Operand): number {
    const value = operand instanceof TrackedValue && operand.form === 'scalar' ? operand.force() : operand;
    if (value instanceof TrackedValue || isLazy(value)) return opaque;
    return this.#results.getOrInsertComputed(value, () => this.#values.push(value) - 1);
  }

  /** 0 if the closure cannot be identified. A lazy value has a cache, which would hide reads from later frames. */
  #keyOf(captures: Captures): number {
    if (captures === undefined) return 0;
    const { lists } = this.#tables;
    let key = emptyList;
    for (const item of captures) {
      if (typeof item === 'function' || item instanceof TrackedValue) {
        const inner =
          item instanceof TrackedValue
            ? this.#keyOfTrackedValue(item)
            : (item.key ??= this.#keyOf(item.captures));
        if (inner === 0) return 0;
        // No value has that word.
        key = lists.append(lists.append(key, maskedWord), inner);
      } else if (item === undefined || isLazy(item)) return 0;
      else key = lists.append(key, wordOf(item));
    }
    return key;
  }

  /** Negative, unlike the key of a closure. */
  #keyOfTrackedValue({ source, form, patch, slot }: TrackedValue): number {
    if (patch.size > 0) return 0;
    const id = this.#sources.getOrInsertComputed(source, () => emptyList + this.#sources.size);
    return -this.#tables.lists.append(id, form === 'set' ? -2 : slot);
  }
}
