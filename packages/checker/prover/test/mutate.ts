import { type Expression, parseModule, type Span } from '@synod/compiler';
import { subexpressions } from '@synod/compiler/internal';

export interface Mutant {
  /** The location and the replacement. */
  readonly name: string;
  readonly text: string;
}

/** Each replacement is as wide as the original, so that bulleted lists stay aligned. */
const replacements: Readonly<Record<string, readonly string[]>> = {
  '=': ['#'],
  '#': ['='],
  '>': ['≥', '<'],
  '<': ['≤', '>'],
  '>=': ['> ', '<='],
  '<=': ['< ', '>='],
  '=>': ['/\\'],
  '+': ['-'],
  '-': ['+'],
  '\\cup': ['\\cap'],
  '\\cap': ['\\cup'],
};

/** All first-order mutants (one change each) of a module's assumptions, definitions and theorems, except the temporal ones. */
export async function mutantsOf(module: string, text: string): Promise<readonly Mutant[]> {
  const { units } = await parseModule(text, `${module}.tla`);
  const starts = [0, ...[...text.matchAll(/\n/g)].map(({ index }) => index + 1)];
  const startOf = ({ line, column }: Span): number => (starts[line - 1] as number) + column - 1;
  const mutants: Mutant[] = [];
  const replace = (span: Span, change: string, from: number, length: number, inserted: string): void =>
    void mutants.push({
      name: `${module}.tla:${span.line}:${span.column} ${change}`,
      text: text.slice(0, from) + inserted + text.slice(from + length),
    });
  const mutateItem = ({ span }: Expression, unit: string): void => {
    const blank = span.text.replaceAll(/[^\n]/g, ' ');
    replace(
      span,
      `replace with ${unit}`,
      startOf(span),
      span.text.length,
      unit + blank.replace(/^ {0,5}/, ' '),
    );
    replace(span, 'negate', startOf(span), span.text.length, `~(${span.text.replaceAll('\n', '\n  ')})`);
  };
  const visit = (expression: Expression): void => {
    const { span } = expression;
    const parts = subexpressions(expression);
    const [left, right, third] = parts;
    if (expression.type === 'conjunction' || expression.type === 'disjunction') {
      for (const item of expression.items)
        mutateItem(item, expression.type === 'conjunction' ? 'TRUE' : 'FALSE');
    } else if (expression.type === 'all' || expression.type === 'exists') {
      const from = startOf(span) + span.text.indexOf('\\');
      replace(span, 'swap the quantifier', from, 2, expression.type === 'all' ? '\\E' : '\\A');
    } else if (left && right && !third) {
      const from = startOf(left.span) + left.span.text.length;
      const gap = text.slice(from, startOf(right.span));
      const operator = gap.replaceAll(/[\s()]/g, '');
      for (const other of replacements[operator] ?? [])
        replace(span, `${operator} to ${other.trim()}`, from + gap.indexOf(operator), operator.length, other);
    }
    parts.forEach(visit);
  };
  for (const unit of units) if ('body' in unit && !/Spec|\[\]|<>/.test(unit.body.span.text)) visit(unit.body);
  return mutants;
}
