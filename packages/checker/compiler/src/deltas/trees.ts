import { ensureCapacity } from '@synod/spec';
import { type Cursor, historyLength } from './cursor.js';
import type { Facts } from './facts.js';
import { asGiveUp, GiveUp } from './give-up.js';
import { PairTable } from './pair-table.js';

const noRoots: Int32Array = new Int32Array(0);

/** A function of the cursor's state, and the decision trees that replace it: one for each argument. */
export class Unit {
  /** Reads the state only through `Trees.read`. Its result is a natural number. */
  readonly evaluate: (argument: number) => number;
  /** The node whose children are the trees. */
  node = 0;
  /** A faster index of those children. */
  roots: Int32Array = noRoots;
  /** Whether its subformulas have trees of their own. That makes a walk slower, but turns a product of paths into a sum. */
  isSplit = false;
  trees = 0;
  paths = 0;
  walks = 0;
  /** The total length of the paths. */
  reads = 0;

  constructor(evaluate: Unit['evaluate']) {
    this.evaluate = evaluate;
  }
}

/** A natural number that depends on several cells. It is kept until a variable that it has read changes. */
export class Question {
  /** Negative, unlike the index of a cell. */
  readonly id: number;
  readonly source: Unit | (() => number);
  answer = 0;
  loadedAt: number = -historyLength;
  reads = 0;
  nextReads = 0;
  /** An answer that depends on the cursor's step must not displace the one that the other steps share. */
  stepAnswer = 0;
  movedAt = -1;

  constructor(id: number, source: Question['source']) {
    this.id = id;
    this.source = source;
  }
}

/** One evaluation of a unit. A value that is computed from the state may be reused only within its frame. */
export interface Frame {
  /** The edge at the end of the path so far. The node is 0 if nothing is recorded. */
  node: number;
  answer: number;
  readonly isSplit: boolean;
  readonly answers: Map<number, number>;
  /** Questions that must be asked even if nothing uses their answers, because they may fail. */
  owed: Set<Question> | undefined;
}

export function newFrame(isSplit: boolean, node = 0, answer = 0): Frame {
  return { node, answer, isSplit, answers: new Map(), owed: undefined };
}

/**
 * A node has its question and the bit of its variable, and caches some edges: its last answer with that child, and the
 * children for the first four facts of its slot. A child is a node, the complement of a result, or 0 if it is missing.
 * The offsets are literals, because V8 does not fold the constants of a bundle.
 */
const nodeSize = 8;

const maxIndexedArgument = 1 << 15;
const maxIndexBytes = 1 << 23;
/** A unit or a question, with its closure. */
const bytesPerObject = 400;

/** Decision trees over what evaluations have really read. */
export class Trees {
  frame: Frame = newFrame(false);
  /** The variables that the current question has read: on either side, and on side 1. */
  reads = 0;
  nextReads = 0;
  misses = 0;
  heapBytes = 0;
  readonly #facts: Facts;
  readonly #cursor: Cursor;
  readonly #shouldSplit: (unit: Unit) => boolean;
  readonly #questions: Question[] = [];
  readonly #edges = new PairTable();
  #nodes: Int32Array = new Int32Array(1024);
  #end: number = nodeSize;
  #indexBytes = 0;

  constructor(facts: Facts, cursor: Cursor, shouldSplit: (unit: Unit) => boolean) {
    this.#facts = facts;
    this.#cursor = cursor;
    this.#shouldSplit = shouldSplit;
  }

  get bytes(): number {
    return this.#nodes.byteLength + this.#edges.bytes + this.#indexBytes;
  }

  unit(evaluate: Unit['evaluate']): Unit {
    const unit = new Unit(evaluate);
    unit.node = this.#newNode(-1);
    this.heapBytes += bytesPerObject;
    return unit;
  }

  /** @param source a function must report what it reads to {@link dependOn} */
  question(source: Question['source']): Question {
    const question = new Question(~this.#questions.length, source);
    this.#questions.push(question);
    this.heapBytes += bytesPerObject;
    return question;
  }

  dependOn(bit: number, side: number): void {
    this.reads |= bit;
    this.nextReads |= bit & -side;
  }

  /** Reads a cell or the answer to a question, and adds it to the path of the current frame. */
  read(id: number): number {
    const { frame } = this;
    let answer = frame.answers.get(id);
    if (answer !== undefined) return answer;
    if (id >= 0) this.dependOn(this.#bitOf(id), id & 1);
    answer = id >= 0 ? (this.#facts.cells[id] as number) : this.ask(this.#questions[~id] as Question);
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

  ask(question: Question): number {
    const cursor = this.#cursor;
    if ((question.nextReads & cursor.stepMask) !== 0) return this.#answer(question);
    if (question.loadedAt !== cursor.loads) {
      const age = cursor.loads - question.loadedAt;
      if (age >= historyLength || (question.reads & (cursor.changedWithin[age] as number)) !== 0)
        return this.#answer(question);
      question.loadedAt = cursor.loads;
    }
    this.reads |= question.reads;
    this.nextReads |= question.nextReads;
    return question.answer;
  }

  /** The result of a unit in the cursor's state. It is evaluated if its tree has no such path. */
  result(unit: Unit, argument: number): number {
    const { roots } = unit;
    const root = (argument < roots.length ? (roots[argument] as number) : 0) || this.#root(unit, argument);
    const leaf = root > 0 ? this.#walk(unit, root) : root;
    return leaf === 0 ? this.#learn(unit, argument) : ~leaf;
  }

  #answer(question: Question): number {
    const cursor = this.#cursor;
    if (question.movedAt === cursor.moves) {
      this.dependOn(cursor.stepMask, 1);
      return question.stepAnswer;
    }
    const { reads, nextReads } = this;
    const { source } = question;
    this.reads = this.nextReads = 0;
    const answer = typeof source === 'function' ? source() : this.result(source, 0);
    if ((this.nextReads & cursor.stepMask) === 0) {
      question.answer = answer;
      question.loadedAt = cursor.loads;
      question.reads = this.reads;
      question.nextReads = this.nextReads;
    } else {
      question.stepAnswer = answer;
      question.movedAt = cursor.moves;
    }
    this.reads |= reads;
    this.nextReads |= nextReads;
    return answer;
  }

  #walk(unit: Unit, root: number): number {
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
        ordinal = answer = this.ask(this.#questions[~id] as Question);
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
    unit.walks++;
    return node;
  }

  #root(unit: Unit, argument: number): number {
    const root = this.#edges.get(unit.node, argument);
    const { roots } = unit;
    if (argument >= roots.length) {
      const hasRoom = argument < maxIndexedArgument && this.#indexBytes < maxIndexBytes;
      if (root === 0 || (argument > 0 && !hasRoom)) return root;
      unit.roots = ensureCapacity(roots, argument + 1);
      this.#indexBytes += unit.roots.byteLength - roots.byteLength;
    }
    return (unit.roots[argument] = root);
  }

  #learn(unit: Unit, argument: number): number {
    const outer = this.frame;
    try {
      if (!unit.isSplit && this.#shouldSplit(unit)) {
        unit.node = this.#newNode(-1);
        unit.roots.fill(0);
        unit.isSplit = true;
      }
      this.misses++;
      unit.paths++;
      if (this.#edges.get(unit.node, argument) === 0) unit.trees++;
      const frame = (this.frame = newFrame(unit.isSplit, unit.node, argument));
      const result = unit.evaluate(argument);
      if (frame.owed !== undefined) for (const { id } of frame.owed) this.read(id);
      if (this.#edges.get(frame.node, frame.answer) !== 0) throw unrecordedRead();
      unit.reads += frame.answers.size;
      this.#edges.add(frame.node, frame.answer, ~result);
      return result;
    } catch (error) {
      throw asGiveUp(error);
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

function unrecordedRead(): GiveUp {
  return new GiveUp('two evaluations got the same answers, and then asked different questions', 'defect');
}
