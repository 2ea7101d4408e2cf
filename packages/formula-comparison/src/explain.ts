// Reduces the obligations that failed to the lines that caused them.
import type { Modules } from '@synod/compiler';
import { outliner } from './formula/normalise.js';
import { operands, Refusal, type Term } from './formula/term.js';
import { locate, type Mismatch } from './locate.js';
import type { Obligation } from './obligations/subject.js';
import { type FormulaDifference, quote } from './quote.js';

/** The result of an obligation. */
export interface Outcome {
  /** The definition, such as `Paxos!Phase2a`, or else the module. */
  readonly name: string;
  readonly isSame: boolean;
  readonly result: ReturnType<Obligation> | Error;
  readonly modules: Modules;
  /** Where to point if the terms do not say. */
  readonly origins: Mismatch;
}

/**
 * Every definition that uses a wrong one fails too, so each function, refusal and line is blamed once.
 *
 * @param outcomes those of a definition precede those of its users
 */
export function explain(outcomes: readonly Outcome[]): readonly FormulaDifference[] {
  const failures = outcomes.filter(({ isSame }) => !isSame);
  if (failures.length === 0) return [];
  const pairs = outcomes.flatMap(({ result }) => (result instanceof Error ? [] : [result]));
  const inCode = usedNames(pairs.map(([code]) => code));
  const inSpec = usedNames(pairs.map(([, spec]) => spec));
  const outline = outliner(new Set([...inCode].filter((name) => inSpec.has(name))));
  const blamed = new Set<string>();
  const byLine = new Map<string, FormulaDifference>();
  const add = (difference: FormulaDifference): void => {
    const place = `${difference.code.file}:${difference.code.line}`;
    if (!byLine.has(place)) byLine.set(place, difference);
  };
  for (const { result, modules, origins } of failures) {
    if (result instanceof Error) {
      const cause = JSON.stringify([result.message, result instanceof Refusal ? result.at?.() : undefined]);
      if (!blamed.has(cause)) add(quote(refusalAt(result, origins), modules, result.message));
      blamed.add(cause);
      continue;
    }
    const code = outline(result[0]);
    const found = locate(code, outline(result[1]), origins, (use) => blamed.has(functionOf(use)));
    for (const mismatch of found.length === 0 && byLine.size === 0 ? [origins] : found)
      add(quote(mismatch, modules));
    if (code.op === 'use') blamed.add(functionOf(code));
  }
  return [...byLine.values()];
}

/** Several modules have a definition of the same name. */
const functionOf = (use: Term): string => `${use.name} ${operands(use)[0].at?.().file}`;

function refusalAt(error: Error, origins: Mismatch): Mismatch {
  const at = error instanceof Refusal ? error.at : undefined;
  if (at?.().file.endsWith('.tla') === true) return { ...origins, spec: at };
  return { ...origins, code: at ?? origins.code, lacking: 'spec' };
}

function usedNames(terms: readonly Term[], names = new Set<Term['name']>()): ReadonlySet<Term['name']> {
  for (const { op, name, args } of terms) usedNames(args, op === 'use' ? names.add(name) : names);
  return names;
}
