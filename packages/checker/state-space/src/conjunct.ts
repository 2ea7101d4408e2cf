import type { Conjunct as SpecificationConjunct } from '@synod/compiler';
import { innermostConjuncts } from '@synod/compiler/internal';
import { key } from '@synod/tla';

/** A false conjunct that explains why a trace or a transcription diverges from the specification, with its source location. */
export interface Conjunct {
  readonly text: string;
  readonly file: string;
  readonly line: number;
  /** The values of the bound variables for which it is false, as text. */
  readonly bindings?: { readonly [name: string]: string };
  /** A short remark. */
  readonly note?: string;
  /** For a comparison, its operands and their values. */
  readonly sides?: readonly { readonly text: string; readonly value: string }[];
}

/** Makes a conjunct's file path relative to the working directory. */
export function withRelativePath<C extends { readonly file: string }>(conjunct: C): C {
  // A browser has no working directory.
  const host: { readonly process?: Partial<NodeJS.Process> } = globalThis;
  const path = host.process?.getBuiltinModule?.('node:path');
  return path === undefined ? conjunct : { ...conjunct, file: path.relative('.', conjunct.file) };
}

/** The maximum number of conjuncts reported. More would bury the relevant one. */
const maxConjuncts = 4;

/** Selects the conjuncts to report: the distinct innermost ones that cause the failure. */
export function shownConjuncts(conjuncts: readonly SpecificationConjunct[]): readonly Conjunct[] {
  return toReported(innermostConjuncts(conjuncts));
}

function toReported(conjuncts: readonly SpecificationConjunct[]): readonly Conjunct[] {
  const distinct = new Map<string, Conjunct>();
  for (const { text, place, bindings, note, sides } of conjuncts) {
    const { file = '', line = 0 } = place;
    const id = `${file}:${line}:${text}`;
    if (distinct.has(id)) continue;
    const bound = Object.entries(bindings).map(([name, value]) => [name, key(value)] as const);
    distinct.set(id, {
      text,
      file,
      line,
      bindings: Object.fromEntries(bound),
      ...(note === undefined ? {} : { note }),
      ...(sides === undefined ? {} : { sides }),
    });
  }
  return [...distinct.values()].slice(0, maxConjuncts);
}
