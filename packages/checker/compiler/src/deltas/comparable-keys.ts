import { modelValueType } from '../values/compare.js';
import { maskedWord, wordOf } from '../values/intern-table.js';
import { type ConcreteValue, FUNCTION, MODEL } from '../values/types.js';
import { emptyList, PairTable } from './pair-table.js';

const aspect = { type: 0, recordOrTuple: 1 } as const;

/**
 * A lookup in a set compares its operand with other elements, and fails if their types differ. A tracked value reads no
 * other element, so it is exact only while all keys of a variable are comparable with each other.
 *
 * Two values are compared up to their first difference. So the keys are kept in a trie, and all branches of a node
 * must have one type.
 */
export class ComparableKeys {
  readonly #trie = new PairTable();
  readonly #types = new PairTable();
  #isComparable = true;

  get bytes(): number {
    return this.#trie.bytes + this.#types.bytes;
  }

  /** @returns whether the key can be ordered against every earlier key of the variable, and tested for equality with it */
  add(variable: number, key: ConcreteValue): boolean {
    this.#isComparable = true;
    this.#descend(this.#trie.append(emptyList, variable), key);
    return this.#isComparable;
  }

  #descend(node: number, value: ConcreteValue): number {
    // An untyped model value is comparable with everything.
    if (modelValueType(value) !== '') this.#require(node, aspect.type, typeOf(value));
    if (typeof value !== 'object' || value.kind <= MODEL) return this.#trie.append(node, wordOf(value));
    const { shape, items } = value;
    if (shape.size > 0 && shape.kind !== 'general')
      this.#require(node, aspect.recordOrTuple, shape.kind === 'record' ? 1 : 2);
    let child = this.#trie.append(this.#trie.append(node, maskedWord), items.length);
    for (const argument of shape.domain) child = this.#descend(child, argument);
    for (const item of items) child = this.#descend(child, item);
    return child;
  }

  #require(node: number, which: number, type: number): void {
    const earlier = this.#types.get(node, which) || this.#types.add(node, which, type);
    if (earlier !== type) this.#isComparable = false;
  }
}

/** A non-zero number for each type. */
function typeOf(value: ConcreteValue): number {
  if (typeof value !== 'object') return typeof value === 'number' ? -1 : -2;
  const letter = modelValueType(value);
  return 1 + (letter === undefined ? value.kind : FUNCTION + letter.charCodeAt(0));
}
