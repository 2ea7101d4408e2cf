import type { TranscriptionName } from '@synod/models/internal';
import type { Reach } from './reach.js';

/** A text replacement in a compiled file. Offsets are in characters. */
export interface Change {
  readonly start: number;
  readonly end: number;
  /** The original text. */
  readonly before: string;
  /** The replacement. */
  readonly text: string;
}

/** A transcription (the TypeScript version of a TLA+ module) with one mutation. */
export interface Mutant {
  /**
   * For example, `Paxos!Phase2b:m.bal>=→>`. It depends on the mutated text and not on its position. The README defines
   * the labels that can follow the arrow.
   */
  readonly id: string;
  /** The mutated definition, such as `Paxos!Phase2b`. */
  readonly definition: string;
  /** The name of the mutation operator, such as "a guard dropped". */
  readonly damage: string;
  /** The mutated package. `file` is relative to its `dist` directory. */
  readonly transcription: TranscriptionName;
  readonly file: string;
  readonly change: Change;
  /** The expression before the mutation, without comments. `mutated` is the expression after it. */
  readonly original: string;
  readonly mutated: string;
  /** The location in the TypeScript source, relative to the repository root. */
  readonly source: { readonly file: string; readonly line: number };
  /** The TLA+ conjunct that the mutated line quotes, or an empty string. */
  readonly conjunct: string;
  /** The impact of the mutation: the parts of the specification that it can affect. */
  readonly reach: Reach;
}
