import { exactPattern, matches, type Pattern, type PatternEntry } from '@synod/state-space/core/internal';
import { type Json, set, toJson } from '@synod/tla';

/** Returns a pattern that matches exactly when both patterns do, or undefined if they contradict each other. */
export function mergePatterns(a: Pattern, b: Pattern): Pattern | undefined {
  if (a.type === 'resembles' && JSON.stringify(a.json) === JSON.stringify(b.json)) return a;
  if (a.type === 'whole') return matchesExact(b, a) ? a : undefined;
  if (b.type === 'whole') return matchesExact(a, b) ? b : undefined;
  if (a.type === 'at' && b.type === 'at') return mergeEntries(a.entries, b.entries);
  if (a.type === 'contains' && b.type === 'contains') {
    const elements = [...a.elements, ...b.elements];
    return { type: 'contains', elements, json: { '#contains': elements.map(({ json }) => json) } };
  }
  // The only value that can match both an object pattern (`at`) and a `#contains` pattern is the empty set.
  const emptySet = exactPattern(set([]), { '#set': [] });
  return matchesExact(a, emptySet) && matchesExact(b, emptySet) ? emptySet : undefined;
}

function matchesExact(pattern: Pattern, exact: Pattern & { readonly type: 'whole' }): boolean {
  return matches(pattern, exact.value);
}

function mergeEntries(a: readonly PatternEntry[], b: readonly PatternEntry[]): Pattern | undefined {
  const entries = new Map(a.map((entry) => [entry.key, entry]));
  for (const entry of b) {
    const existing = entries.get(entry.key);
    const pattern = existing === undefined ? entry.pattern : mergePatterns(existing.pattern, entry.pattern);
    if (pattern === undefined) return undefined;
    entries.set(entry.key, { ...entry, pattern });
  }
  const merged = [...entries.values()];
  return { type: 'at', entries: merged, json: jsonOf(merged) };
}

function jsonOf(entries: readonly PatternEntry[]): Json {
  const named = entries.flatMap(({ argument, pattern: { json } }) =>
    typeof argument === 'string' && !argument.startsWith('#') ? [[argument, json] as const] : [],
  );
  if (named.length === entries.length) return Object.fromEntries(named);
  return { '#map': entries.map(({ argument, pattern }) => [toJson(argument), pattern.json]) };
}
