// The lines that explain a rejected step and a violated invariant alike.
import type { Conjunct } from '@synod/state-space/internal';
import { type Colours, conjunctText } from '@synod/state-space/text/internal';
import type { ReadReport } from '../report/report.js';
import { eventText, placeText } from './headline.js';
import { shorten, truncateList } from './layout.js';

/** The maximum length of a conjunct or of a bound variable's value. */
export const maxTextLength = 200;

/** Formats false conjuncts, and the values that they read. */
export function conjunctsText(
  {
    conjuncts,
    reads = [],
  }: { readonly conjuncts: readonly Conjunct[]; readonly reads?: readonly ReadReport[] },
  colours: Colours,
): readonly string[] {
  const lines = conjuncts.map(
    (conjunct) => `  ${colours.bold('false:')} ${conjunctText(shortened(conjunct))}`,
  );
  // Without a conjunct, these are all variables.
  const label = colours.bold(conjuncts.length === 0 ? 'variable:' : 'reads:');
  return [...truncateList(lines, 4, '  ', 'false conjuncts'), ...readsText(reads, label)];
}

export function readsText(reads: readonly ReadReport[], label: string): readonly string[] {
  return reads.map((read) => `  ${label} ${read.expression} = ${read.value}, ${lastChangeText(read)}`);
}

function shortened(conjunct: Conjunct): Conjunct {
  const bindings = Object.entries(conjunct.bindings ?? {}).map(
    ([name, value]) => [name, shorten(value, maxTextLength)] as const,
  );
  return { ...conjunct, text: shorten(conjunct.text, maxTextLength), bindings: Object.fromEntries(bindings) };
}

/** Says when a value last changed: `changed from 1 by Reserve(nut) at trace.ndjson:4`. */
export function lastChangeText({ changed, event, previous, difference }: ReadReport): string {
  if (changed === 'never') return 'unchanged since the initial state';
  if (event === undefined) return 'last change unknown';
  if (changed === 'unknown')
    return `unchanged from ${placeText(event)} on; earlier events were not kept or searched`;
  const actor = `${changed === 'by-hidden-step' ? 'a hidden step before ' : ''}${eventText(event)}`;
  const origin = previous === undefined ? '' : ` from ${previous}`;
  return `changed${origin} by ${actor} at ${placeText(event)}${difference === undefined ? '' : ` (${difference})`}`;
}
