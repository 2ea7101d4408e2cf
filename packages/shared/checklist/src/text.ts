import type { Check, Unchecked } from './check.js';

/** `invariant TypeOK`, `deadlock`, `SYMMETRY Perms` or `the assumption on line 4`. */
export function describeCheck({ kind, name }: Check): string {
  return kind === 'cfg' || name === kind || name.startsWith('the ') ? name : `${kind} ${name}`;
}

/** One `not checked:` line per distinct reason. Every front end prints these beside its verdict. */
export function uncheckedLines(unchecked: readonly Unchecked[]): readonly string[] {
  const byReason = new Map<string, Set<string>>();
  for (const check of unchecked)
    byReason.set(check.reason, (byReason.get(check.reason) ?? new Set<string>()).add(describeCheck(check)));
  return Array.from(byReason, ([reason, checks]) => `not checked: ${[...checks].join(', ')}: ${reason}`);
}
