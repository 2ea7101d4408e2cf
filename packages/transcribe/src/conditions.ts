// Writes conditions, with what they show about the types of their operands.
import type { Formula } from '@synod/compiler';
import {
  assuming,
  type Code,
  callText,
  type Fact,
  gap,
  isIdentifier,
  operand,
  precedence,
  type Scope,
  write,
  writeCondition,
  writeNumber,
  writeSet,
} from './code.js';
import type { Type } from './types.js';
import * as types from './types.js';

export function junction({ op, items }: Formula<'and' | 'or'>, outer: Scope): Code {
  const isAnd = op === 'and';
  const [only] = items;
  if (only === undefined) return { text: String(isAnd), type: types.boolean };
  if (items.length === 1) return writeCondition(only, outer);
  let scope = outer;
  const facts: Fact[] = [];
  const texts = items.map((item, index) => {
    const code = writeCondition(item, scope);
    scope = assuming(scope, code, isAnd);
    facts.push(...(code.facts?.[isAnd ? 1 : 0] ?? []));
    const text = operand(code, precedence.comparison);
    return index === 0
      ? text
      : `${gap((items[index - 1] as Formula).span, item.span, scope)}${isAnd ? '&&' : '||'} ${text}`;
  });
  return {
    text: texts.join(''),
    type: types.boolean,
    precedence: precedence[op],
    facts: isAnd ? [[], facts] : [facts, []],
  };
}

export function comparison(left: Code, [operator, opposite]: readonly [string, string], right: Code): Code {
  const form = (sign: string): Pick<Code, 'text' | 'precedence'> => ({
    text: `${operand(left, precedence.sum)} ${sign} ${operand(right, precedence.sum)}`,
    precedence: precedence.comparison,
  });
  return { ...form(operator), negation: form(opposite), type: types.boolean };
}

/** An expression has a narrower type. So has its record, if that rules out some of its variants. */
function factsAbout({ text, of }: Code, type: Type, isVisible: boolean): readonly Fact[] {
  const own: Fact = [text, { type, isVisible: false }];
  if (of === undefined) return [own];
  const [record, field] = of;
  const variants = record.type.filter(
    (member) => types.restrict(types.fieldOf(member, field) ?? types.never, type).length > 0,
  );
  const isSeen =
    isVisible && isIdentifier(record) && record.declared === undefined && text.startsWith(record.text);
  return variants.length === record.type.length
    ? [own]
    : [own, [record.text, { type: variants, isVisible: isSeen }]];
}

/** What comparing an expression with one particular string or model value shows. */
function equalityFacts(subject: Code, { type: [value, another], text }: Code): Code['facts'] {
  if (value?.name === undefined || another !== undefined || types.isAnyValue(subject.type)) return undefined;
  // An expression that merely has such a type so far may turn out to have more values.
  if (!/^(?:'.*'|(?:k\.)?[\p{L}\w]+)$/u.test(text) || (value.kind === 'model' && value.isSingle !== true))
    return undefined;
  const others = subject.type.filter(({ kind, name }) => kind !== value.kind || name !== value.name);
  const isVisible =
    value.kind === 'string' &&
    subject.type.every(({ kind, name }) => kind === 'string' && name !== undefined);
  return [
    factsAbout(subject, others, isVisible),
    factsAbout(subject, types.restrict(subject.type, [value]), isVisible),
  ];
}

const isValue = (formula: Formula): boolean =>
  formula.op === 'constant' || (formula.op === 'call' && !formula.definition.inner);

const unseen = (all: readonly Fact[]): readonly Fact[] =>
  all.map(([text, { type }]) => [text, { type, isVisible: false }]);

export function equality(first: Formula, second: Formula, scope: Scope): Code {
  const [left, right] = [write(first, scope), write(second, scope)];
  const signs = ['===', '!=='] as const;
  if (second.op === 'set' && second.elements.length === 0 && types.isOnly(left.declared ?? left.type, 'set'))
    return comparison({ text: `${operand(left, precedence.call)}.size`, type: types.number }, signs, {
      text: '0',
      type: types.number,
    });
  const facts = isValue(second)
    ? equalityFacts(left, right)
    : isValue(first)
      ? equalityFacts(right, left)
      : undefined;
  const isScalar = [left, right].some(({ type }) => type.length > 0 && type.every(types.isScalar));
  // TypeScript rejects a comparison that cannot hold.
  const mayHold = [left, right].some((one) =>
    one.type.some(
      (member) => types.isScalar(member) && types.isSubtype([member], (one === left ? right : left).type),
    ),
  );
  const code =
    isScalar && mayHold
      ? comparison(left, signs, right)
      : { text: callText('equal', [left, right]), type: types.boolean };
  return facts === undefined
    ? code
    : { ...code, facts: isScalar && mayHold ? facts : [unseen(facts[0]), unseen(facts[1])] };
}

export function membership(element: Formula, set: Formula, scope: Scope): Code {
  const value = write(element, scope);
  if (set.op === 'builtin' && set.name === '..' && types.isOnly(value.declared ?? value.type, 'number')) {
    const [low, high] = set.arguments.map((bound) => writeNumber(bound, scope)) as [Code, Code];
    const bounds = [comparison(low, ['<=', '>'], value), comparison(value, ['<=', '>'], high)];
    return {
      text: bounds.map(({ text }) => text).join(' && '),
      type: types.boolean,
      precedence: precedence.and,
    };
  }
  const elements = writeSet(set, scope);
  const facts = factsAbout(value, types.restrict(value.type, types.elementOf(elements.type)), false);
  return {
    text: callText(`${operand(elements, precedence.call)}.has`, [value]),
    type: types.boolean,
    facts: [[], facts],
  };
}
