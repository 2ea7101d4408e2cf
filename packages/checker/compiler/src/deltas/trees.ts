import { ensureCapacity } from '@synod/spec/internal';
import { asBailout, Bailout } from './bailout.js';
import { type Cursor, historyLength } from './cursor.js';
import type { Facts } from './facts.js';
import { PairTable } from './pair-table.js';

const noRoots: Int32Array = new Int32Array(0);

/** A function of the cursor's state, and the decision trees that replace it: one for each argument. */
export class MemoizedFunction {
  /** Reads the state only through `Trees.read`. Its result is a natural number. */
  readonly evaluate: (argument: number) => number;
  /** The node whose children are the trees. Splitting replaces it, which abandons them all. */
  node = 0;
  /** A faster index of those children, by argument. Invariant: an entry is 0, or equals the edge from `node`. */
  roots: Int32Array = noRoots;
  /** Whether its subformulas have trees of their own. That makes a walk slower, but turns a product of paths into a sum. */
  isSplit = false;
  /** These counters decide when to split, and affect no result. */
  trees = 0;
  paths = 0;

  constructor(evaluate: MemoizedFunction['evaluate']) {
    this.evaluate = evaluate;
  }
}

/** A natural number that depends on several cells. It is kept until a variable that it has read changes. */
export class CachedQuery {
  /** Negative, unlike the index of a cell. */
  readonly id: number;
  readonly source: MemoizedFunction | (() => number);
  /**
   * Invariant: it is the answer if no variable in `reads` has changed since the load `loadedAt`, and the cursor's step
   * changes none in `nextReads`.
   */
  answer = 0;
  loadedAt: number = -historyLength;
  reads = 0;
  nextReads = 0;
  /** An answer that depends on the cursor's step must not displace the one that the other steps share. It is valid while `movedAt` is `Cursor.moves`. */
  stepAnswer = 0;
  movedAt = -1;

  constructor(id: number, source: CachedQuery['source']) {
    this.id = id;
    this.source = source;
  }
}

/** One evaluation of a memoized function. A value that is computed from the state may be reused only within its frame. */
export interface Frame {
  /** The edge at the end of the path so far. The node is 0 if nothing is recorded. */
  node: number;
  answer: number;
  readonly isSplit: boolean;
  /** By cell or query. Each is on the path at most once, and not at all if the argument of the tree determines it. */
  readonly answers: Map<number, number>;
  /** Queries that must be asked even if nothing uses their answers, because they may fail. */
  owed: Set<CachedQuery> | undefined;
}

export function newFrame(isSplit: boolean, node = 0, answer = 0): Frame {
  return { node, answer, isSplit, answers: new Map(), owed: undefined };
}

/**
 * A node has its query and the bit of its variable, and caches some edges: its last answer with that child, and the
 * children for the first four facts of its slot. A child is a node, the complement of a result, or 0 if it is missing.
 * The offsets are literals, because V8 does not fold the constants of the library's bundle.
 */
const nodeSize = 8;

const maxIndexedArgument = 1 << 15;
const maxIndexBytes = 1 << 23;
/** A memoized function or a query, with its closure. */
const bytesPerObject = 400;

/**
 * Decision trees over what evaluations have really read.
 *
 * Invariant: a path from a root to a result lists every cell and query that one evaluation read, in order, with their
 * answers. Evaluation is deterministic, so that result holds in every state that gives the same answers. A read that
 * bypasses {@link read} breaks this silently, unless two evaluations then disagree on a node.
 *
 * An evaluation that throws leaves a path without a result. That is a miss, so an error is never cached.
 */
export class Trees {
  /** The evaluation to which {@link read} adds. {@link result} restores it, even after an error. */
  frame: Frame = newFrame(false);
  /**
   * The variables that the current query has read: on either side, and on side 1. They include what its own queries
   * have read, whether or not their answers were cached. Outside a query they mean nothing.
   */
  reads = 0;
  nextReads = 0;
  /** The evaluations so far. */
  misses = 0;
  heapBytes = 0;
  readonly #facts: Facts;
  readonly #cursor: Cursor;
  readonly #shouldSplit: (memoized: MemoizedFunction) => boolean;
  /** At `~id`. */
  readonly #queries: CachedQuery[] = [];
  /** From a node and an answer to a child. Invariant: an edge is never changed or removed. */
  readonly #edges = new PairTable();
  /** Invariant: a cached child is 0, or equals its edge. A miss may replace the array. Offset 0 is no node. */
  #nodes: Int32Array = new Int32Array(1024);
  #end: number = nodeSize;
  #indexBytes = 0;

  constructor(facts: Facts, cursor: Cursor, shouldSplit: (memoized: MemoizedFunction) => boolean) {
    this.#facts = facts;
    this.#cursor = cursor;
    this.#shouldSplit = shouldSplit;
  }

  get bytes(): number {
    return this.#nodes.byteLength + this.#edges.bytes + this.#indexBytes;
  }

  memoize(evaluate: MemoizedFunction['evaluate']): MemoizedFunction {
    const memoized = new MemoizedFunction(evaluate);
    memoized.node = this.#newNode(-1);
    this.heapBytes += bytesPerObject;
    return memoized;
  }

  /** @param source a function must report what it reads to {@link dependOn} */
  query(source: CachedQuery['source']): CachedQuery {
    const query = new CachedQuery(~this.#queries.length, source);
    this.#queries.push(query);
    this.heapBytes += bytesPerObject;
    return query;
  }

  dependOn(bit: number, side: number): void {
    this.reads |= bit;
    this.nextReads |= bit & -side;
  }

  /** Reads a cell or the answer to a query, and adds it to the path of the current frame. */
  read(id: number): number {
    const { frame } = this;
    let answer = frame.answers.get(id);
    if (answer !== undefined) return answer;
    if (id >= 0) this.dependOn(this.#bitOf(id), id & 1);
    answer = id >= 0 ? (this.#facts.cells[id] as number) : this.ask(this.#queries[~id] as CachedQuery);
    frame.answers.set(id, answer);
    if (frame.node === 0) return answer;
    const edges = this.#edges;
    const node =
      edges.get(frame.node, frame.answer) || edges.add(frame.node, frame.answer, this.#newNode(id));
    if (node < 0 || this.#nodes[node] !== id) throw unrecordedRead();
    frame.node = node;
    frame.answer = answer;
    return answer;
  }

  ask(query: CachedQuery): number {
    const cursor = this.#cursor;
    if ((query.nextReads & cursor.stepMask) !== 0) return this.#answer(query);
    if (query.loadedAt !== cursor.loads) {
      const age = cursor.loads - query.loadedAt;
      if (age >= historyLength || (query.reads & (cursor.changedWithin[age] as number)) !== 0)
        return this.#answer(query);
      query.loadedAt = cursor.loads;
    }
    this.reads |= query.reads;
    this.nextReads |= query.nextReads;
    return query.answer;
  }

  /** The result of a memoized function in the cursor's state. It is evaluated if its tree has no such path. */
  result(memoized: MemoizedFunction, argument: number): number {
    const { roots } = memoized;
    const root =
      (argument < roots.length ? (roots[argument] as number) : 0) || this.#root(memoized, argument);
    const leaf = root > 0 ? this.#walk(root) : root;
    return leaf === 0 ? this.#learn(memoized, argument) : ~leaf;
  }

  #answer(query: CachedQuery): number {
    const cursor = this.#cursor;
    if (query.movedAt === cursor.moves) {
      this.dependOn(cursor.stepMask, 1);
      return query.stepAnswer;
    }
    const { reads, nextReads } = this;
    const { source } = query;
    this.reads = this.nextReads = 0;
    const answer = typeof source === 'function' ? source() : this.result(source, 0);
    if ((this.nextReads & cursor.stepMask) === 0) {
      query.answer = answer;
      query.loadedAt = cursor.loads;
      query.reads = this.reads;
      query.nextReads = this.nextReads;
    } else {
      query.stepAnswer = answer;
      query.movedAt = cursor.moves;
    }
    this.reads |= reads;
    this.nextReads |= nextReads;
    return answer;
  }

  #walk(root: number): number {
    let nodes = this.#nodes;
    let { cells, ordinals } = this.#facts;
    let node = root;
    let reads = 0;
    let nextReads = 0;
    do {
      const id = nodes[node] as number;
      let answer: number;
      let ordinal: number;
      if (id >= 0) {
        const bit = nodes[node | 1] as number;
        reads |= bit;
        nextReads |= bit & ((id << 31) >> 31);
        answer = cells[id] as number;
        ordinal = ordinals[answer] as number;
      } else {
        ordinal = answer = this.ask(this.#queries[~id] as CachedQuery);
        // A miss may have grown the arrays.
        nodes = this.#nodes;
        ({ cells, ordinals } = this.#facts);
      }
      const at = ordinal < 4 ? node | 4 | ordinal : node | 3;
      let child = nodes[at] as number;
      if (child === 0 || (ordinal >= 4 && nodes[node | 2] !== answer)) {
        child = nodes[at] = this.#edges.get(node, answer);
        if (ordinal >= 4) nodes[node | 2] = answer;
      }
      node = child;
    } while (node > 0);
    this.reads |= reads;
    this.nextReads |= nextReads;
    return node;
  }

  #root(memoized: MemoizedFunction, argument: number): number {
    const root = this.#edges.get(memoized.node, argument);
    const { roots } = memoized;
    if (argument >= roots.length) {
      const hasRoom = argument < maxIndexedArgument && this.#indexBytes < maxIndexBytes;
      if (root === 0 || (argument > 0 && !hasRoom)) return root;
      memoized.roots = ensureCapacity(roots, argument + 1);
      this.#indexBytes += memoized.roots.byteLength - roots.byteLength;
    }
    return (memoized.roots[argument] = root);
  }

  #learn(memoized: MemoizedFunction, argument: number): number {
    const outer = this.frame;
    try {
      if (!memoized.isSplit && this.#shouldSplit(memoized)) {
        memoized.node = this.#newNode(-1);
        memoized.roots.fill(0);
        memoized.isSplit = true;
      }
      this.misses++;
      memoized.paths++;
      if (this.#edges.get(memoized.node, argument) === 0) memoized.trees++;
      const frame = (this.frame = newFrame(memoized.isSplit, memoized.node, argument));
      const result = memoized.evaluate(argument);
      if (frame.owed !== undefined) for (const { id } of frame.owed) this.read(id);
      if (this.#edges.get(frame.node, frame.answer) !== 0) throw unrecordedRead();
      this.#edges.add(frame.node, frame.answer, ~result);
      return result;
    } catch (error) {
      throw asBailout(error);
    } finally {
      this.frame = outer;
    }
  }

  #bitOf(cell: number): number {
    return 1 << (this.#facts.variableOf[cell >> 1] as number);
  }

  #newNode(id: number): number {
    const node = this.#end;
    const nodes = (this.#nodes = ensureCapacity(this.#nodes, node + nodeSize));
    this.#end += nodeSize;
    nodes[node] = id;
    nodes[node + 1] = id < 0 ? 0 : this.#bitOf(id);
    return node;
  }
}

function unrecordedRead(): Bailout {
  return new Bailout('two evaluations got the same answers, and then asked different queries', 'defect');
}
