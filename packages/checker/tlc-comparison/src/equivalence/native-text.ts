// Prints states and their differences in JavaScript syntax.
import { inspect } from 'node:util';
import { entriesOf, type ValueLayout } from '@synod/state-space/internal';
import { inOneLine } from '@synod/state-space/node/internal';
import { key, TlaSet, type TlaValue } from '@synod/tla';

export function stateLines(title: string, state: unknown): readonly string[] {
  const lines = inspect(state, { depth: 8, breakLength: 100, compact: 5 }).split('\n');
  return ['', `${title}:`, ...lines.map((line) => `  ${line}`)];
}

/** A differing value is split into its parts if it is longer than this. */
const maxInlineLength = 40;

/** A diff in the style of a test runner's, with `-` for the expected value and `+` for the actual one. */
export function diffLines(
  expected: TlaValue | undefined,
  actual: TlaValue | undefined,
  layout: ValueLayout,
  indent: string = '',
  prefix: string = '',
): readonly string[] {
  const end = indent === '' ? '' : ',';
  const line = (sign: string, value: TlaValue | undefined): readonly string[] =>
    value === undefined ? [] : [`${sign} ${indent}${prefix}${inOneLine(layout.toNative(value))}${end}`];
  const replaced = (): readonly string[] => [...line('-', expected), ...line('+', actual)];
  if (expected === undefined || actual === undefined) return replaced();
  if (key(expected) === key(actual)) return line(' ', expected);
  const isShort = indent !== '' && Math.max(key(expected).length, key(actual).length) <= maxInlineLength;
  const left = isShort ? undefined : split(expected, layout);
  const right = split(actual, layout);
  if (left === undefined || left.open !== right?.open) return replaced();
  const parts = [...new Map([...left.parts, ...right.parts])].flatMap(([name, part]) =>
    diffLines(
      left.parts.get(name)?.value,
      right.parts.get(name)?.value,
      part.layout,
      `${indent}  `,
      part.prefix,
    ),
  );
  return [`  ${indent}${prefix}${left.open}`, ...parts, `  ${indent}${left.open === '[' ? ']' : '}'}${end}`];
}

interface Part {
  readonly prefix: string;
  readonly value: TlaValue;
  readonly layout: ValueLayout;
}

function split(
  value: TlaValue,
  layout: ValueLayout,
): { readonly open: string; readonly parts: ReadonlyMap<string, Part> } | undefined {
  if (typeof value !== 'object') return undefined;
  if (value instanceof TlaSet) {
    const parts = value.elements.map((item): [string, Part] => [
      key(item),
      { prefix: '', value: item, layout: layout.elements },
    ]);
    return { open: 'Set {', parts: new Map(parts) };
  }
  const native = layout.toNative(value);
  const open = Array.isArray(native) ? '[' : native instanceof Map ? 'Map {' : '{';
  const { domain, values } = entriesOf(value);
  const parts = domain.map((argument, i): [string, Part] => {
    const name = inOneLine(layout.arguments.toNative(argument));
    const prefix = { '[': '', 'Map {': `${name} => `, '{': `${name.replace(/^'(\w+)'$/, '$1')}: ` }[open];
    return [key(argument), { prefix, value: values[i] as TlaValue, layout: layout.at(argument) }];
  });
  return { open, parts: new Map(parts) };
}
