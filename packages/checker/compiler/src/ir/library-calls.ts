import type { Span } from '../parse/syntax.js';
import { isLibrary } from './formula.js';
import type { Lowered } from './model.js';
import { subformulas } from './traverse.js';
import { reachableFormulas } from './used-formulas.js';

/** The calls in the user's text that lead to a formula of a bundled module. Empty for a formula of the user's own. */
export function libraryCallsTo(span: Pick<Span, 'file' | 'line'>, lowered: Lowered): readonly Span[] {
  const { next, invariants, constraints, actionConstraints, properties } = lowered;
  const roots = [
    ...(next === undefined ? [] : [next]),
    ...[...invariants, ...constraints, ...actionConstraints].map(({ body }) => body),
    ...properties.flatMap(({ always, steps, temporal }) => [
      ...always,
      ...steps.map(({ action }) => action),
      ...temporal,
    ]),
  ];
  const own = reachableFormulas(roots, (f) =>
    f.op === 'call' && isLibrary(f.definition) ? subformulas(f) : undefined,
  );
  const isAt = ({ file, line }: Span): boolean => file === span.file && line === span.line;
  if (own.some((f) => f.span.file === span.file)) return [];
  const calls = own.filter(
    (f) =>
      f.op === 'call' &&
      isLibrary(f.definition) &&
      reachableFormulas([f.definition]).some((part) => isAt(part.span)),
  );
  return calls.map((f) => f.span);
}
