import { formulaText } from '../explain/one-line.js';
import { contains } from '../ir/analysis.js';
import type { Definition, Formula } from '../ir/formula.js';
import { subformulas } from '../ir/traverse.js';
import type { Lowering } from '../lower/environment.js';
import type { Span } from '../parse/syntax.js';

/** A conjunct of an action that does not read the next state. */
export interface Guard {
  /** The action and the guard's number in it, such as `Phase2a.2`, or `Phase2a.3.1` for a part of `Phase2a.3`. */
  readonly id: string;
  readonly action: string;
  /** Its source text, on one line. */
  readonly text: string;
  readonly span: Span;
}

/**
 * Lists the guards that can be removed from a next-state relation, in source order.
 *
 * @param properties a guard that these also use is omitted, because removing it would weaken them too
 */
export function guardsOf(
  next: Formula,
  properties: readonly Formula[],
  { facts }: Lowering,
): readonly Guard[] {
  const excluded = new Set<Span>();
  for (const property of properties) contains(property, ({ span }) => !excluded.add(span));
  const found: { readonly action: string; readonly formula: Formula }[] = [];
  const visited = new Set<Definition>();
  const isAction = (formula: Formula): boolean => facts.reads(formula).next.size > 0;
  const visit = (formula: Formula, action: string): void => {
    if (formula.op === 'call') {
      const { definition } = formula;
      if (visited.has(definition) || !isAction(definition.body)) return;
      visited.add(definition);
      visit(definition.body, definition.action ?? action);
    } else if (formula.op === 'and') {
      for (const item of formula.items) {
        const { span } = item;
        if (isAction(item) || hasConjuncts(item)) visit(item, action);
        else if (!excluded.has(span) && isRemovable(item)) {
          excluded.add(span);
          found.push({ action, formula: item });
        }
      }
    } else if (formula.op === 'exists' || formula.op === 'let') visit(formula.body, action);
    else if (['or', 'if', 'case'].includes(formula.op))
      for (const part of subformulas(formula).filter(isAction)) visit(part, action);
  };
  visit(next, 'Next');
  const counts = new Map<string, number>();
  return found
    .toSorted(
      ({ formula: { span: a } }, { formula: { span: b } }) =>
        a.file.localeCompare(b.file) || a.line - b.line || a.column - b.column,
    )
    .flatMap(({ action, formula }) => {
      counts.set(action, (counts.get(action) ?? 0) + 1);
      return [formula, ...innerGuards(formula)].map((part, index) => ({
        id: `${action}.${counts.get(action)}${index === 0 ? '' : `.${index}`}`,
        action,
        text: formulaText(part),
        span: part.span,
      }));
    });
}

/** The conjuncts of the disjuncts of a guard. Removing one weakens the guard. */
function innerGuards(formula: Formula, isConjunct = false): readonly Formula[] {
  if (formula.op === 'or' || formula.op === 'and')
    return formula.items.flatMap((item) => innerGuards(item, formula.op === 'and'));
  if (hasConjuncts(formula) && 'body' in formula) return innerGuards(formula.body);
  return isConjunct && isRemovable(formula) ? [formula] : [];
}

function hasConjuncts(formula: Formula): boolean {
  return formula.op === 'exists' || formula.op === 'let' ? hasConjuncts(formula.body) : formula.op === 'and';
}

/** The translation of PlusCal has many conjuncts that are just TRUE, and a mere parameter stands for its callers' guards. */
const isRemovable = (guard: Formula): boolean =>
  guard.span.text !== 'TRUE' && guard.op !== 'local' && !isTypeTest(guard);

/** Whether a guard is like `m.type = "2a"`. Without it, the rest of the action would read fields that do not exist. */
function isTypeTest(formula: Formula): boolean {
  const [left, right] = formula.op === 'builtin' && formula.name === '=' ? formula.arguments : [];
  const isField = left?.op === 'apply' && left.function.op === 'local' && left.argument.op === 'constant';
  return isField && right?.op === 'constant' && typeof right.value === 'string';
}

/** Replaces guards with TRUE in the text of their module. The rest keeps its lines and columns, on which bullets depend. */
export function withoutGuards(text: string, guards: readonly Guard[]): string {
  const lines = text.split(/\r\n?|\n/);
  const outermost = guards.filter(({ id }) => !guards.some((other) => id.startsWith(`${other.id}.`)));
  for (const { span } of outermost.toSorted((a, b) => b.span.column - a.span.column)) {
    for (let line = span.line; line <= span.endLine; line++) {
      const old = lines[line - 1] ?? '';
      const start = line === span.line ? span.column - 1 : 0;
      const end = line === span.endLine ? span.endColumn - 1 : old.length;
      const blank = old.slice(start, end).replaceAll(/[^\t]/g, ' ');
      const replacement = line === span.line ? `TRUE${blank.slice('TRUE'.length)}` : blank;
      lines[line - 1] = old.slice(0, start) + replacement + old.slice(end);
    }
  }
  return lines.join('\n');
}
