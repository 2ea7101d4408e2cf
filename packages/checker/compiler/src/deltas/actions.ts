import { ensureCapacity } from '@synod/spec/internal';
import type { Emit } from '../engine.js';
import type { Span } from '../parse/syntax.js';
import { elementsOf } from '../values/primitives.js';
import type { ConcreteValue } from '../values/types.js';
import { Bailout } from './bailout.js';
import type { Entry } from './facts.js';
import type { Source, Tables } from './source.js';
import { force, type Operand, sourceOf, TrackedValue } from './tracked-value.js';
import { type CachedQuery, type Frame, type MemoizedFunction, newFrame } from './trees.js';

/** A disjunct of Next. In place of an encoded state, it takes a side of the cursor. */
export type Action = (side: number, unused: number, emit: Emit) => void;

/** An `\E` of an action that has a tree for each element: for each fact of a source, or for each index below `count`. */
interface Loop {
  readonly memoized: MemoizedFunction;
  readonly source: Source | undefined;
  readonly count: number;
}

/** Selects one element of one loop. The loop is identified by the number of loops that its frame meets before it. */
interface Choice {
  readonly position: number;
  readonly argument: number;
  readonly isSplit: boolean;
}

/** The evaluation of an action, or of one element of a loop in it. The code before that loop is run without a record. */
interface Evaluation {
  readonly action: Action;
  readonly choices: readonly Choice[];
  readonly frame: Frame;
  readonly items: number[];
  choicesMade: number;
  position: number;
}

const endOfBody = new Error('the chosen element has been evaluated');

/** A generated loop reads `length` again after its body, and what follows the body belongs to another memoized function. */
class OneElement {
  [index: number]: ConcreteValue;
  #hasStarted = false;

  constructor(element: ConcreteValue) {
    this[0] = element;
  }

  get length(): number {
    if (this.#hasStarted) throw endOfBody;
    this.#hasStarted = true;
    return 1;
  }
}

/** Learns the steps of the actions, and replays them in TLC's order. */
export class Actions {
  /** The steps that {@link expand} has found. */
  enabled: Int32Array = new Int32Array(256);
  #count = 0;
  readonly #tables: Tables;
  readonly #addStep: (label: number, entries: readonly Entry[]) => number;
  readonly #actions: CachedQuery[] = [];
  readonly #loops: Loop[] = [];
  readonly #loopsByPath = new Map<number, number>();
  /** The result of a memoized function is the offset of a list that ends with 0. An item is a step, or the complement of a loop. */
  #results: Int32Array = new Int32Array(1024);
  #end = 1;
  #evaluation: Evaluation | undefined;
  #writes: Entry[] = [];

  constructor(tables: Tables, addStep: (label: number, entries: readonly Entry[]) => number) {
    this.#tables = tables;
    this.#addStep = addStep;
  }

  get bytes(): number {
    return this.#results.byteLength;
  }

  add(action: Action): void {
    const { trees } = this.#tables;
    this.#actions.push(trees.query(trees.memoize(() => this.#evaluate(action, []))));
  }

  /** Finds the steps from the cursor's state. @returns their number */
  expand(): number {
    const { trees } = this.#tables;
    const actions = this.#actions;
    this.#count = 0;
    for (let i = 0; i < actions.length; i++) {
      const result = trees.ask(actions[i] as CachedQuery);
      if (result !== 0) this.#replay(result);
    }
    return this.#count;
  }

  /**
   * Called by generated code: the elements that this evaluation visits in an `\E`.
   *
   * @param maxSplitElements the size up to which the elements get trees of their own, if the set is not a variable
   */
  choices(set: Operand, maxSplitElements: number, span: Span): ArrayLike<ConcreteValue> {
    const { facts, trees } = this.#tables;
    const source = sourceOf(set);
    const elements = source === undefined ? elementsOf(force(set), span) : [];
    const { length } = elements;
    if (source === undefined && !(trees.frame.isSplit && length > 1 && length <= maxSplitElements))
      return elements;
    const evaluation = this.#evaluation as Evaluation;
    const position = evaluation.position++;
    const choice = evaluation.choices[evaluation.choicesMade];
    if (choice === undefined) evaluation.items.push(~this.#loopAt(evaluation, position, source, length));
    if (choice?.position !== position) return [];
    const { argument } = choice;
    evaluation.choicesMade++;
    this.#enterFrame(evaluation);
    if (source === undefined) return new OneElement(elements[argument] as ConcreteValue);
    trees.frame.answers.set(2 * (facts.slotOf[argument] as number), argument);
    return new OneElement(facts.keyOf(argument));
  }

  /** Called by generated code, with the next value of a variable. */
  write(old: TrackedValue, value: Operand): void {
    const { facts, trees } = this.#tables;
    if (value === old || trees.frame !== this.#evaluation?.frame) return;
    const { variable } = old.source;
    const isUpdate =
      value instanceof TrackedValue && value.source.variable === variable && value.form === old.form;
    const changes = isUpdate ? value.changes() : this.#replacement(old.source, force(value) as ConcreteValue);
    for (const entry of changes) {
      const known = trees.frame.answers.get(2 * entry[0]);
      if (known === undefined || facts.values[known] !== entry[1]) this.#writes.push(entry);
    }
  }

  #replacement(source: Source, value: ConcreteValue): Iterable<Entry> {
    const { facts } = this.#tables;
    const entries = facts.split(source.variable, value);
    if (!source.variable.isOpen) return entries;
    const changes = new Map(entries);
    for (const fact of source.select('entries')) {
      const [slot, old] = facts.entryOf(fact);
      if (changes.get(slot) === old) changes.delete(slot);
      else changes.set(slot, changes.get(slot));
    }
    return changes;
  }

  readonly #emit: Emit = (label) => {
    const { frame, items } = this.#evaluation as Evaluation;
    if (this.#tables.trees.frame !== frame) return;
    items.push(this.#addStep(label, this.#writes));
    this.#writes = [];
  };

  #enterFrame(evaluation: Evaluation): void {
    const choice = evaluation.choices[evaluation.choicesMade];
    this.#tables.trees.frame = choice === undefined ? evaluation.frame : newFrame(choice.isSplit);
    evaluation.position = 0;
  }

  /** The path so far determines everything that the body of the loop can see. */
  #loopAt(
    { action, choices, frame }: Evaluation,
    position: number,
    source: Source | undefined,
    count: number,
  ): number {
    const { trees, lists } = this.#tables;
    const { node, answer, isSplit } = frame;
    source?.markScanned();
    return this.#loopsByPath.getOrInsertComputed(lists.append(lists.append(node, answer), position), () => {
      const memoized = trees.memoize((argument) =>
        this.#evaluate(action, [...choices, { position, argument, isSplit }]),
      );
      return this.#loops.push({ memoized, source, count }) - 1;
    });
  }

  #evaluate(action: Action, choices: readonly Choice[]): number {
    const { trees } = this.#tables;
    const { frame } = trees;
    const items: number[] = [];
    this.#writes = [];
    this.#enterFrame((this.#evaluation = { action, choices, frame, items, choicesMade: 0, position: 0 }));
    try {
      action(0, 0, this.#emit);
    } catch (error) {
      if (error !== endOfBody) throw error;
    }
    if (trees.frame !== frame) throw new Bailout('an evaluation did not reach its loop', 'defect');
    if (items.length === 0) return 0;
    const start = this.#end;
    this.#end += items.length + 1;
    this.#results = ensureCapacity(this.#results, this.#end);
    this.#results.set(items, start);
    return start;
  }

  #replay(result: number): void {
    for (let at = result, item; (item = this.#results[at] as number) !== 0; at++) {
      if (item < 0) this.#replayLoop(this.#loops[~item] as Loop);
      else {
        if (this.#count === this.enabled.length) this.enabled = ensureCapacity(this.enabled, this.#count + 1);
        this.enabled[this.#count++] = item;
      }
    }
  }

  #replayLoop({ memoized, source, count }: Loop): void {
    const { cursor, trees } = this.#tables;
    for (let index = 0; index < count; index++) this.#replay(trees.result(memoized, index));
    if (source === undefined) return;
    const list = cursor.list(source.variable, 0);
    const { roots } = memoized;
    const isFiltered = source.filters.length > 0;
    for (let i = 1, last = list[0] as number; i <= last; i++) {
      const fact = list[i] as number;
      if (isFiltered && !source.passes(fact)) continue;
      // Most messages are not for this action, in any state.
      if (fact < roots.length && roots[fact] === ~0) continue;
      const result = trees.result(memoized, fact);
      if (result !== 0) this.#replay(result);
    }
  }
}
