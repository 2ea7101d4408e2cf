import { IntList } from '@synod/spec/internal';
import { EvaluationError } from '@synod/tla';
import { batchEntry } from './insert.js';
import { type SearchEnd, StateSearch } from './state-search.js';
import type { EngineExploration } from './types.js';

/**
 * A search that expands the most recently found state first, as TLC does with `StateDeque`. It follows one behaviour
 * as far as it goes, so a trace specification reaches the end of its trace without trying every way to match it.
 */
export class DepthFirstSearch extends StateSearch {
  protected readonly pathBytesPerState: number = 8;
  /** The rows (state indices in the seen set) that remain to be expanded. Row -1 generates the initial states. */
  readonly #stack: number[] = [-1];
  readonly #parents = new IntList();
  readonly #levels = new IntList();
  #deepest = -1;
  /** A state that was reached again by a shorter path. As long as there is none, the levels are breadth-first levels. */
  #shorterPath: { readonly row: number; readonly level: number } | undefined;

  get queue(): number {
    return this.#stack.length;
  }

  step(): SearchEnd | undefined {
    // Expand several states per step: the caller reads the clock between steps, which costs as much as expanding a state.
    for (let i = 0; i < 16; i++) {
      const row = this.#stack.pop();
      if (row === undefined) return this.#levelError() ?? 'complete';
      this.depth = row < 0 ? 0 : this.levelOf(row);
      const end = this.expandOne(row);
      if (end === 'complete' && this.queue === 0) return this.#levelError() ?? end;
      if (end !== undefined) return end;
    }
    return undefined;
  }

  add(entries: Int32Array, at: number): number {
    const row = this.seen.add(entries, at + batchEntry.row, entries[at + batchEntry.hash] as number);
    const level = this.depth + 1;
    if (row >= 0) {
      this.#stack.push(row);
      this.#parents.push(entries[at + batchEntry.parent] as number);
      this.#levels.push(level);
      if (this.#deepest < 0 || level >= this.levelOf(this.#deepest)) this.#deepest = row;
    } else if (level < this.levelOf(~row)) this.#shorterPath ??= { row: ~row, level };
    return row;
  }

  /** Called for a successor that a constraint excludes. This search does not record them. */
  exclude(): void {}

  override result(end: SearchEnd): EngineExploration {
    return {
      ...super.result(end),
      ...(this.#deepest >= 0 && { depth: this.levelOf(this.#deepest) }),
      ...(this.#shorterPath && { hasNonMinimalLevels: true }),
    };
  }

  protected rowsTo(row: number): readonly number[] {
    const rows: number[] = [];
    for (let at = row; at >= 0; at = this.#parents.at(at)) rows.push(at);
    return rows.toReversed();
  }

  protected levelOf(row: number): number {
    return this.#levels.at(row);
  }

  protected deepestRow(): number {
    return this.#deepest;
  }

  /**
   * A state is expanded only at the level where it was first found. If the specification reads the level, for example
   * to bound it, a shorter path may have successors that the search has missed, so the search must not report success.
   */
  #levelError(): SearchEnd | undefined {
    if (this.#shorterPath === undefined || this.tlcRuntime?.hasReadLevel !== true) return undefined;
    const { row, level } = this.#shorterPath;
    const error = new EvaluationError(
      `the depth-first search may have missed states: the specification reads its level with TLCGet, and a state that was explored at level ${this.levelOf(row)} is also reachable at level ${level}. Add TLCGet("level") to the VIEW, or search breadth-first`,
    );
    return { reason: { type: 'error', error }, row, generated: 0 };
  }
}
