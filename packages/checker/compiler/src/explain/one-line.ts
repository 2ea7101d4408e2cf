import type { Formula } from '../ir/formula.js';
import { subformulas } from '../ir/traverse.js';
import type { Span } from '../parse/syntax.js';

/** Removes comments, and collapses whitespace outside strings. */
export function oneLine(text: string): string {
  return text
    .replace(/("(?:[^"\\\n]|\\.)*")|(?:\\\*.*|\(\*[\s\S]*?\*\)|\s)+/g, (_, quoted?: string) => quoted ?? ' ')
    .trim();
}

const texts = new WeakMap<Formula, string>();

/** The source of a formula on one line, with parentheses where the columns of its bullets gave the grouping. */
export const formulaText = (formula: Formula): string =>
  texts.getOrInsertComputed(formula, () => groupedText(formula, subformulas));

const bullet = /^(?:\/\\|\\\/|[∧∨])/;
/** Operators that bind no tighter than a bullet, or that extend as far as they can. */
const looseOperator = /\/\\|\\\/|=>|~>|[∧∨⇒⇔≡∀∃]|\\(?:[AE]|equiv|land|lor)\b|\b(?:IF|LET|CASE|CHOOSE)\b/;

/** Like `formulaText`, for any syntax tree. */
export function groupedText<Node extends { readonly span: Span }>(
  root: Node,
  childrenOf: (node: Node) => readonly Node[],
): string {
  const { file, line, column, text } = root.span;
  if (!text.includes('\n')) return oneLine(text);
  const lineStarts = [1 - column, ...Array.from(text.matchAll(/\n/g), ({ index }) => index + 1)];
  const characters = text.split('');
  const grouped = new Set([root.span]);
  const visit = (node: Node, isItem: boolean): void => {
    const { span } = node;
    const start = (lineStarts[span.line - line] ?? -Infinity) + span.column - 1;
    // A substituted argument comes from elsewhere.
    if (span.file !== file || start < 0 || !text.startsWith(span.text, start)) return;
    const isList = bullet.test(span.text);
    if (!grouped.has(span) && (isList || (isItem && isLoose(span.text)))) {
      grouped.add(span);
      characters[start] = `(${characters[start]}`;
      characters[start + span.text.length - 1] += ')';
    }
    for (const child of childrenOf(node)) visit(child, bullet.test(span.text.replace(/^[(\s]+/, '')));
  };
  visit(root, false);
  return oneLine(characters.join(''));
}

/** Whether a text has a loose operator outside its strings and brackets. */
function isLoose(text: string): boolean {
  const shorter = oneLine(text).replaceAll(/"(?:[^"\\]|\\.)*"|[([{][^"()[\]{}]*[)\]}]/g, '_');
  return shorter === text ? looseOperator.test(text) : isLoose(shorter);
}
