import { key, parseValue } from '@synod/tla';
import type { Tlc } from '../../../tlc/src/index.js';
import { modelValuesInOrder, stringsInOrder } from './generate/leaf.js';
import type { Model } from './model.js';
import { type EvalResult, tlcError } from './result.js';
import { tlcRun } from './tlc/tlc.js';

/** The definitions that generated expressions may use. They also fix the order of strings and fields. */
export const helpers: readonly string[] = [
  'EXTENDS Integers, Sequences, FiniteSets, TLC',
  `CONSTANTS ${modelValuesInOrder.join(', ')}`,
  `Strings == <<${stringsInOrder.join(', ')}, [f1 |-> 1, f2 |-> 2]>>`,
  'Second(a, b) == b',
  'If(c, a, b) == IF c THEN a ELSE b',
  'Apply(F(_), a) == F(a)',
  'RECURSIVE Sum(_)',
  'Sum(S) == IF S = {} THEN 0 ELSE LET a == CHOOSE b \\in S : TRUE IN a + Sum(S \\ {a})',
  'Max(S) == CHOOSE a \\in S : \\A b \\in S : a >= b',
  'Pick(S) == CHOOSE a \\in S : TRUE',
  'Range(s) == {s[i] : i \\in DOMAIN s}',
  'Factorial[n \\in Nat] == IF n = 0 THEN 1 ELSE n * Factorial[n - 1]',
];

const preamble: readonly string[] = [...helpers, 'VARIABLE x', 'Init == x = 0', "Next == x' = x"];

const firstLine = preamble.length + 2;

function moduleOf(units: readonly string[]): string {
  return ['---- MODULE Expressions ----', ...preamble, ...units, '===='].join('\n');
}

const cfg = `CONSTANTS ${modelValuesInOrder.map((name) => `${name} = ${name}`).join(' ')}\nINIT Init\nNEXT Next\n`;

/** A module in which expression number n is the operator `E<n>`, and its cfg. */
export function expressionModel(expressions: readonly string[]): Model {
  const text = moduleOf(expressions.map((expression, index) => `E${index} == ${expression}`));
  return { root: 'Expressions', texts: { Expressions: text }, cfg };
}

const failedAssumption = /^Evaluating assumption line (\d+), .*failed\.\n(?<reason>.*)$/su;
const printedLine = /^<<(\d+), (.*)>>$/su;

/** TLC's results, from a single run: TLC continues after an ASSUME that it cannot evaluate. */
export async function tlcResults(tlc: Tlc, expressions: readonly string[]): Promise<readonly EvalResult[]> {
  const units = expressions.map((text, index) => `ASSUME PrintT(<<${index}, ${text}>>)`);
  const files = { 'Expressions.tla': moduleOf(units), 'Expressions.cfg': cfg };
  const { printed, outcome, text } = await tlcRun(tlc, 'Expressions', files, ['-deadlock']);
  const results = new Map<number, EvalResult>();
  for (const line of printed) {
    const match = printedLine.exec(line);
    if (match !== null) results.set(Number(match[1]), valueOf(match[2] as string));
  }
  for (const message of outcome.errors) {
    const match = failedAssumption.exec(message);
    if (match !== null) results.set(Number(match[1]) - firstLine, tlcError(match.groups?.['reason'] ?? ''));
  }
  return expressions.map((expression, index) => {
    const result = results.get(index);
    if (result === undefined)
      throw new Error(`TLC printed no result for ${expression}\n${text.slice(-2000)}`);
    return result;
  });
}

function valueOf(text: string): EvalResult {
  try {
    return { value: key(parseValue(text)) };
  } catch {
    // A function that is undefined for some argument is printed as its source.
    if (text.includes('<expression ')) return { error: 'unprinted', message: text };
    // TLC prints an infinite set, such as `Nat \cup {1}`, or a function on one, symbolically.
    return { error: 'not enumerable', message: text };
  }
}
