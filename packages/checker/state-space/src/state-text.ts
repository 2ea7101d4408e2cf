import { difference, key, TlaSet, type TlaValue } from '@synod/tla';
import pc from 'picocolors';
import type { Conjunct } from './conjunct.js';
import type { StateValues } from './state-values.js';

/** Formats a conjunct with its location, followed by the variable bindings for which it is false, one per line. */
export function conjunctText({ text, file, line, bindings, note }: Conjunct): string {
  const bound = Object.entries(bindings ?? {}).map(([name, value]) => `\n      ${name}: ${value}`);
  return `${text}${note === undefined ? '' : `  (${note})`}  at ${file}:${line}${bound.join('')}`;
}

/** A set whose text is longer than this is printed with one element per line. */
const maxInlineSetLength = 72;

/** Formats a state as TLC does, with one conjunct per line. */
export function stateText(state: StateValues): readonly string[] {
  return Object.entries(state).flatMap(([variable, value]) => {
    const head = `    /\\ ${variable} = `;
    if (!(value instanceof TlaSet) || value.key.length <= maxInlineSetLength) return [head + key(value)];
    const indent = ' '.repeat(head.length + 1);
    return value.keys.map((element, index) => {
      const end = index === value.keys.length - 1 ? '}' : ',';
      return (index === 0 ? `${head}{` : indent) + element + end;
    });
  });
}

/** Formats the variables that a step changes. For a large set, it shows only the added and removed elements. */
export function changesText(from: StateValues, to: StateValues): readonly string[] {
  const lines = Object.entries(to).flatMap(([variable, value]) => {
    const before = from[variable];
    if (before === undefined || key(before) === key(value)) return [];
    return [`    /\\ ${variable}' = ${changedValueText(variable, before, value)}`];
  });
  return lines.length === 0 ? ['    (unchanged)'] : lines;
}

function changedValueText(variable: string, before: TlaValue, after: TlaValue): string {
  if (!(before instanceof TlaSet) || !(after instanceof TlaSet) || after.key.length <= maxInlineSetLength)
    return key(after);
  const [added, removed] = [difference(after, before), difference(before, after)];
  return `${variable}${removed.size > 0 ? ` \\ ${removed.key}` : ''}${added.size > 0 ? ` \\cup ${added.key}` : ''}`;
}

/** The terminal colour functions that the formatters use. */
export type Colours = ReturnType<typeof pc.createColors>;

/** Disables colours. This is the default, and is used for file output. */
export const noColours: Colours = pc.createColors(false);
