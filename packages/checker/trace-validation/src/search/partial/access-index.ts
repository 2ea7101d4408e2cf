// Finds the events that access the same part of the state, in about 100 bytes per event. An access is a row whose
// columns are the known scalars of its keys, and two accesses may overlap if they agree in the columns that both have.
// Only hashes are stored: a collision makes two events dependent, which is safe.
import type { Access, Footprint } from '@synod/compiler/internal';
import { IntList } from '@synod/spec/internal';
import { forEachScalar, hashOfKey } from '@synod/tla/internal';
import { partitionPoint } from '../../order.js';
import type { Matcher } from '../matcher.js';
import type { Cut } from '../search.js';
import { eventFootprints, isWritten, type Relation } from './event-footprints.js';

/** The accesses that differ only in the values of their columns. */
interface Table {
  readonly id: number;
  readonly sample: Access;
  readonly columns: readonly string[];
  /** For each access: its process, the index of its event, and its columns. */
  readonly rows: IntList;
  /** By the names of some columns: their hash and the event of each row, as one number, sorted. */
  readonly indexes: Map<string, Float64Array>;
  readonly joins: Map<Relation, readonly Join[]>;
}

interface Join {
  /** The positions of the shared columns in the table that asks. */
  readonly columns: readonly number[];
  readonly index: Float64Array;
}

/** Receives an event. Returns whether to go on with the later events of its process. */
type Visitor = (process: number, index: number) => boolean;

export class AccessIndex {
  /** Whether each event has at most one successor. */
  isDeterministic: boolean;
  readonly footprintOf: (kind: number) => Footprint;
  readonly #byName = new Map<string, Table>();
  readonly #tables: Table[] = [];
  /** The table and the row of each access. Those of an event end with -1. */
  readonly #accesses = new IntList();
  /** By process and index, where an event starts in `#accesses`. */
  readonly #starts: number[][] = [];
  #maxLength = 0;

  constructor(footprintOf: AccessIndex['footprintOf'], isDeterministic: boolean) {
    this.footprintOf = footprintOf;
    this.isDeterministic = isDeterministic;
  }

  /** An index without events. Undefined if footprints are not known. */
  static of(matcher: Matcher): AccessIndex | undefined {
    const footprintOf = eventFootprints(matcher);
    return footprintOf && new AccessIndex((kind) => footprintOf(matcher.kind(kind)), !matcher.hides);
  }

  /** Adds the next event of a process. All events must be added before the first query. */
  add(process: number, kind: number): void {
    const { accesses, isDeterministic } = this.footprintOf(kind);
    const length = (this.#starts[process] ??= []).push(this.#accesses.length);
    this.#maxLength = Math.max(this.#maxLength, length);
    this.isDeterministic &&= isDeterministic;
    for (const access of accesses) {
      const { table, cells } = this.#rowOf(access);
      table.rows.push(process);
      table.rows.push(length - 1);
      this.#accesses.push(table.id);
      this.#accesses.push(table.rows.length);
      for (const cell of cells) table.rows.push(cell);
    }
    this.#accesses.push(-1);
  }

  /** Visits the events after a cut that bear on an event. One may be visited several times. */
  relatedToEvent(
    process: number,
    index: number,
    relation: Relation,
    cut: ArrayLike<number>,
    visit: Visitor,
  ): void {
    const accesses = this.#accesses;
    for (let at = this.#starts[process]?.[index] as number; accesses.at(at) >= 0; at += 2) {
      const table = this.#tables[accesses.at(at)] as Table;
      for (const join of this.#joinsOf(table, relation))
        this.#scan(join, this.#bucketOf(table.rows, accesses.at(at + 1), join.columns), cut, visit);
    }
  }

  relatedToAccess(access: Access, relation: Relation, cut: ArrayLike<number>, visit: Visitor): void {
    const { table, cells } = this.#rowOf(access);
    for (const join of this.#joinsOf(table, relation))
      this.#scan(join, this.#bucketOf(cells, 0, join.columns), cut, visit);
  }

  /** By process, the events between two cuts that may write a part of the state. */
  writersOf(place: Access, from: Cut, to: Cut): readonly ReadonlySet<number>[] {
    const writers = to.map(() => new Set<number>());
    this.relatedToAccess(place, isWritten, from, (process, index) => {
      const isWithin = index < (to[process] as number);
      if (isWithin) writers[process]?.add(index);
      return isWithin;
    });
    return writers;
  }

  #scan({ index }: Join, bucket: number, cut: ArrayLike<number>, visit: Visitor): void {
    const length = this.#maxLength;
    const end = bucket + this.#starts.length * length;
    const seek = (entry: number): number => partitionPoint(index, entry - 1);
    for (let at = seek(bucket); at < index.length && (index[at] as number) < end;) {
      const process = Math.floor(((index[at] as number) - bucket) / length);
      const first = bucket + process * length;
      const event = (index[at] as number) - first;
      if (event < (cut[process] as number)) at = seek(first + (cut[process] as number));
      else at = visit(process, event) ? at + 1 : seek(first + length);
    }
  }

  #rowOf(access: Access): { readonly table: Table; readonly cells: readonly number[] } {
    const { variable, keys, aspect, type, trend } = access;
    const columns: string[] = [];
    const cells: number[] = [];
    const addCell = (column: string, text: string): void => {
      columns.push(column);
      cells.push(hashOfKey(text));
    };
    keys.forEach((key, depth) => forEachScalar(key, String(depth), addCell));
    if (aspect !== undefined) addCell(`${keys.length} aspect`, aspect);
    const table = this.#byName.getOrInsertComputed(`${variable} ${type} ${trend} ${columns.join()}`, () => {
      const id = this.#tables.length;
      this.#tables.push({
        id,
        sample: access,
        columns,
        rows: new IntList(),
        indexes: new Map(),
        joins: new Map(),
      });
      return this.#tables[id] as Table;
    });
    return { table, cells };
  }

  #joinsOf({ sample, columns, joins }: Table, relation: Relation): readonly Join[] {
    return joins.getOrInsertComputed(relation, () =>
      this.#tables
        .filter((other) => other.sample.variable === sample.variable && relation(sample, other.sample))
        .map((other) => {
          const shared = other.columns.filter((column) => columns.includes(column));
          const index = other.indexes.getOrInsertComputed(shared.join(), () => this.#sorted(other, shared));
          return { columns: shared.map((column) => columns.indexOf(column)), index };
        }),
    );
  }

  #sorted({ rows, columns }: Table, by: readonly string[]): Float64Array {
    const width = 2 + columns.length;
    const positions = by.map((column) => columns.indexOf(column));
    const entryAt = (at: number): number =>
      this.#bucketOf(rows, at + 2, positions) + rows.at(at) * this.#maxLength + rows.at(at + 1);
    return new Float64Array(rows.length / width).map((_, row) => entryAt(row * width)).toSorted();
  }

  /** The least entry with the hash of these cells. It leaves room for every event within the exact integers. */
  #bucketOf(cells: Pick<readonly number[], 'at'>, start: number, columns: readonly number[]): number {
    const room = this.#starts.length * this.#maxLength;
    let hash = 0;
    for (const column of columns) hash = Math.imul(hash, 0x9e3779b1) + (cells.at(start + column) as number);
    return ((hash >>> 0) % Math.floor(2 ** 52 / room)) * room;
  }
}
