import { partitionPoint } from '@synod/trace-validation/internal';
import type { PaxosConstants } from './constants.js';
import type { Line, LineFields } from './lines.js';

/** A Configure line. */
export interface Change {
  readonly line: Line;
  readonly start: number;
  /** Empty for the acceptors and quorums of the header, like `Initial` in the module. */
  readonly acceptors: readonly string[];
}

export function changeOf(line: Line, constants: PaxosConstants): Change {
  return { line, start: Number(line.slot), acceptors: acceptorsOf(line, constants) };
}

export function acceptorsOf(
  line: LineFields,
  { acceptors, phase1, phase2 }: PaxosConstants,
): Change['acceptors'] {
  const hasMajorities = [phase1, phase2].every(
    ({ size, sets }) => sets.length === 0 && size === (acceptors.length >> 1) + 1,
  );
  const isInitial = hasMajorities && line.value === JSON.stringify(acceptors.toSorted());
  return isInitial ? [] : (JSON.parse(line.value) as string[]);
}

export function acceptorNames(change: Change | undefined, constants: PaxosConstants): readonly string[] {
  return change === undefined || change.acceptors.length === 0 ? constants.acceptors : change.acceptors;
}

/** The changes in one group, of one node or of all, sorted by their first slots. */
export class Timeline {
  readonly changes: Change[] = [];
  readonly #starts: number[] = [];

  /** Keeps only the first change at each slot. */
  add(change: Change): void {
    if (this.at(change.start)?.start === change.start) return;
    const index = partitionPoint(this.#starts, change.start);
    this.#starts.splice(index, 0, change.start);
    this.changes.splice(index, 0, change);
  }

  /** The change that is in effect at a slot, among the lines before an index. */
  at(slot: number, before: number = Number.POSITIVE_INFINITY): Change | undefined {
    let index = partitionPoint(this.#starts, slot) - 1;
    while (index >= 0 && (this.changes[index] as Change).line.index >= before) index -= 1;
    return index < 0 ? undefined : this.changes[index];
  }

  after(slot: number): Change | undefined {
    return this.changes[partitionPoint(this.#starts, slot)];
  }
}

const unchanged = new Timeline();

export class Configurations {
  readonly groups: Map<number, Map<string | undefined, Timeline>> = new Map();

  add(change: Change): void {
    const group = this.groups.getOrInsertComputed(change.line.groupId, () => new Map());
    for (const node of [undefined, change.line.node])
      group.getOrInsertComputed(node, () => new Timeline()).add(change);
  }

  of({ groupId }: Pick<Line, 'groupId'>, node?: string): Timeline {
    return this.groups.get(groupId)?.get(node) ?? unchanged;
  }
}
