// Writes the operators that the compiler implements natively. What is not listed here is refused.
import type { Formula } from '@synod/compiler';
import { contains } from '@synod/compiler/internal';
import {
  as,
  asMapping,
  assuming,
  type Code,
  callText,
  expect,
  gap,
  items,
  list,
  not,
  operand,
  precedence,
  refusal,
  type Scope,
  typeArguments,
  write,
  writeCondition,
  writeNumber,
  writeSet,
  writeValue,
} from './code.js';
import { comparison, equality, membership } from './conditions.js';
import { arrow, lambda } from './definitions.js';
import type { Type } from './types.js';
import * as types from './types.js';

type Writer = (scope: Scope, first: Formula, second: Formula, formula: Formula<'builtin'>) => Code;
type Operand = (formula: Formula, scope: Scope) => Code;

const writeMapping: Operand = (formula, scope) => asMapping(write(formula, scope), scope);

const isSequence = (member: Type[number]): boolean => types.isMapping(member) && member.kind !== 'record';

const writeSequence: Operand = (formula, scope) => {
  const code = write(formula, scope);
  const sequence = expect(code, isSequence, types.sequenceOf(types.anyValue), scope);
  return types.isSubtype(types.domainOf(sequence.type), types.number)
    ? sequence
    : as(sequence, types.sequenceOf(types.rangeOf(sequence.type)), scope);
};

/** A function of `synod/tla` whose type TypeScript infers from the arguments. */
const helper =
  (name: string, operands: readonly Operand[], type: (...given: Type[]) => Type): Writer =>
  (scope, _, __, formula) => {
    const codes = operands.map((writeOperand, index) =>
      writeOperand(formula.arguments[index] as Formula, scope),
    );
    return {
      text: codes.length === 0 ? name : callText(name, codes),
      type: type(...codes.map((code) => code.type)),
    };
  };

/** A function with one type parameter, which is written out unless all of `parts` have that type. */
export function generic(
  name: string,
  operands: readonly (Code | string)[],
  parts: readonly Pick<Code, 'type' | 'isLiteral'>[],
  scope: Scope,
): { readonly text: string; readonly element: Type } {
  const element = types.join(...parts.map(({ type }) => type));
  const isInferred = parts.every(
    ({ type, isLiteral }) => isLiteral !== true && types.isSubtype(element, type),
  );
  return { text: callText(isInferred ? name : name + typeArguments([element], scope), operands), element };
}

const elements = ({ type }: Code): Pick<Code, 'type'> => ({ type: types.elementOf(type) });
const entries = ({ type, isLiteral }: Code): Pick<Code, 'type' | 'isLiteral'> => ({
  type: types.rangeOf(type),
  isLiteral: isLiteral === true || type.length !== 1 || type[0]?.kind !== 'sequence',
});

/** A function from sequences and other operands to a sequence. */
const ofSequence =
  (
    name: string,
    rest: (scope: Scope, formula: Formula<'builtin'>, element: Type) => readonly Code[] = () => [],
  ): Writer =>
  (scope, first, _, formula) => {
    const sequence = writeSequence(first, scope);
    const { text, element } = generic(
      name,
      [sequence, ...rest(scope, formula, types.rangeOf(sequence.type))],
      [entries(sequence)],
      scope,
    );
    return { text, type: name === 'Head' ? element : types.sequenceOf(element) };
  };

const test = (
  scope: Scope,
  { arguments: [, operator] }: Formula<'builtin'>,
  element: Type,
): readonly Code[] => [lambda(operator as Formula<'lambda'>, [element, element], scope, writeCondition)];

const arithmetic =
  (sign: string, own: number): Writer =>
  (scope, first, second) => ({
    text: `${operand(writeNumber(first, scope), own)} ${sign} ${operand(writeNumber(second, scope), own + 1)}`,
    type: types.number,
    precedence: own,
  });

const order =
  (...signs: [string, string]): Writer =>
  (scope, first, second) =>
    comparison(writeNumber(first, scope), signs, writeNumber(second, scope));

const singleton = (set: Formula): Formula | undefined =>
  set.op === 'set' && set.elements.length === 1 ? set.elements[0] : undefined;

const unionOperands = (set: Formula): readonly Formula[] =>
  set.op === 'builtin' && set.name === '\\cup' ? set.arguments.flatMap(unionOperands) : [set];

function unionOfAll(sets: readonly Formula[], scope: Scope): Code {
  const codes = sets.map((set) => writeSet(set, scope));
  const element = types.join(...codes.map(({ type }) => types.elementOf(type)));
  const texts = items(
    sets,
    codes.map(({ text }) => text),
    scope,
  );
  return { text: `UNION${typeArguments([element], scope)}([${texts}])`, type: types.setOf(element) };
}

const union: Writer = (scope, first, second, formula) => {
  if (unionOperands(formula).length > 2) return unionOfAll(unionOperands(formula), scope);
  const [left, only] = [writeSet(first, scope), singleton(second)];
  const right = only === undefined ? writeSet(second, scope) : writeValue(only, scope);
  const space = gap(first.span, second.span, scope);
  const operands = [left, space.startsWith('\n') ? space + right.text : right];
  const isCovered =
    only !== undefined && right.isLiteral !== true && types.isSubtype(right.type, elements(left).type);
  const { text, element } = generic(
    only ? 'including' : 'union',
    operands,
    [elements(left), ...(isCovered ? [] : [only ? right : elements(right)])],
    scope,
  );
  return { text, type: types.setOf(types.join(element, only ? right.type : types.never)) };
};

const difference: Writer = (scope, first, second) => {
  const [left, only] = [writeSet(first, scope), singleton(second)];
  if (only === undefined)
    return { text: callText('difference', [left, writeSet(second, scope)]), type: left.type };
  const value = write(only, scope);
  const [{ name, isSingle } = { name: undefined, isSingle: false }] =
    only.op === 'call' && !only.definition.inner && value.type.length === 1 ? value.type : [];
  const kept = elements(left).type.filter(
    (member) => !(isSingle === true && member.isSingle === true && member.name === name),
  );
  return { text: callText('excluding', [left, value]), type: types.setOf(kept), declared: left.type };
};

const isLarge = (set: Formula): boolean =>
  ['functionSet', 'recordSet', 'product'].includes(set.op) ||
  (set.op === 'builtin' && ['Seq', 'SUBSET'].includes(set.name));

/** A set of sets would have to enumerate its elements, so those that may be infinite are passed in an array. */
const bigUnion: Writer = (scope, first) => {
  if (first.op === 'set') return unionOfAll(first.elements, scope);
  const sets = writeSet(first, scope);
  const type = types.setOf(types.elementOf(types.elementOf(sets.type)));
  const text =
    first.op === 'map' && isLarge(first.body)
      ? sets.text.replace(/^map/, 'Array.from')
      : as(sets, types.setOf(type), scope).text;
  return { text: callText('UNION', [text]), type };
};

const implication: Writer = (scope, first, body) => {
  const premise = writeCondition(first, scope);
  const inner = assuming(scope, premise, true);
  // TypeScript does not carry the variant that a premise selects into a callback.
  if (premise.facts?.[1].some(([, { isVisible }]) => isVisible) === true) {
    const conclusion = operand(writeCondition(body, inner), precedence.comparison);
    const text = `${operand(not(premise), precedence.comparison)}${gap(first.span, body.span, scope)}|| ${conclusion}`;
    return { text, type: types.boolean, precedence: precedence.or };
  }
  const conclusion = arrow('', { body, span: first.span }, inner, writeCondition, () => undefined);
  return { text: callText('implies', [premise, conclusion]), type: types.boolean };
};

const concatenation: Writer = (scope, first, second) => {
  const isText = [first, second].some((part) => types.isOnly(write(part, scope).type, 'string'));
  if (isText)
    return {
      text: callText(
        'concat',
        [first, second].map((part) =>
          expect(write(part, scope), ({ kind }) => kind === 'string', types.string, scope),
        ),
      ),
      type: types.string,
    };
  const parts = [first, second].map((part) => writeSequence(part, scope));
  const { text, element } = generic('concat', parts, parts.map(entries), scope);
  return {
    text,
    type: parts.every(({ type }) => type.length === 0) ? types.never : types.sequenceOf(element),
  };
};

function fold(name: string): Writer {
  return (scope, operator, base, formula) => {
    const start = writeValue(base, scope);
    const [collection, ...sets] = formula.arguments
      .slice(2)
      .map((part, index, all) => (index === all.length - 1 ? writeSet : writeMapping)(part, scope)) as [
      Code,
      ...Code[],
    ];
    const item = sets.length === 0 ? types.elementOf(collection.type) : types.rangeOf(collection.type);
    const step = lambda(
      operator as Formula<'lambda'>,
      [item, scope.file.flow(formula, 'result', start.type)],
      scope,
    );
    const type = scope.file.flow(formula, 'result', step.type);
    return {
      text: callText(name + typeArguments([item, type], scope), [step, start, collection, ...sets]),
      type,
    };
  };
}

const pair = (
  name: string,
  scope: Scope,
  operands: readonly (Code | string)[],
  domain: Type,
  range: Type,
): Code => ({
  text: callText(name + typeArguments([domain, range], scope), operands),
  type: types.functionOf(domain, range),
});

const failure =
  (message: (text: string) => string): Writer =>
  (scope, first) => ({ text: callText('fail', [message(write(first, scope).text)]), type: types.never });

const { boolean, number, setOf, elementOf } = types;
const numbers = [writeNumber, writeNumber];

export const builtins: ReadonlyMap<string, Writer> = new Map<string, Writer>(
  Object.entries<Writer>({
    '=': (scope, first, second) => equality(first, second, scope),
    '#': (scope, first, second) => not(equality(first, second, scope)),
    '\\in': (scope, first, second) => membership(first, second, scope),
    '\\notin': (scope, first, second) => not(membership(first, second, scope)),
    '~': (scope, first) => not(writeCondition(first, scope)),
    '<=>': (scope, first, second) => ({
      text: callText(
        'equal',
        [first, second].map((side) => writeCondition(side, scope)),
      ),
      type: boolean,
    }),
    '=>': implication,
    '<': order('<', '>='),
    '>': order('>', '<='),
    '<=': order('<=', '>'),
    '>=': order('>=', '<'),
    '+': arithmetic('+', precedence.sum),
    '-': arithmetic('-', precedence.sum),
    '*': arithmetic('*', precedence.product),
    '-.': (scope, first) => ({
      text: `0 - ${operand(writeNumber(first, scope), precedence.product)}`,
      type: number,
      precedence: precedence.sum,
    }),
    '&': (scope, ...sides) => ({
      text: [sides[0], sides[1]]
        .map((side) => operand(writeNumber(side, scope), precedence.call))
        .join(' & '),
      type: number,
      precedence: precedence.cast,
    }),
    '\\div': helper('div', numbers, () => number),
    '%': helper('mod', numbers, () => number),
    '^': helper('power', numbers, () => number),
    '..': helper('interval', numbers, () => setOf(number)),
    Nat: helper('Nat', [], () => setOf(number)),
    Int: helper('Int', [], () => setOf(number)),
    BOOLEAN: helper('BOOLEAN', [], () => setOf(boolean)),
    STRING: helper('STRING', [], () => setOf(types.string)),
    '\\subseteq': helper('isSubset', [writeSet, writeSet], () => boolean),
    '\\cup': union,
    '\\cap': helper('intersection', [writeSet, writeSet], (left) => left),
    '\\': difference,
    SUBSET: helper('SUBSET', [writeSet], setOf),
    kSubset: helper('kSubset', [writeNumber, writeSet], (_, set) => setOf(set)),
    UNION: bigUnion,
    Cardinality: (scope, first) => ({
      text: `${operand(writeSet(first, scope), precedence.call)}.size`,
      type: number,
    }),
    IsFiniteSet: helper('IsFiniteSet', [writeSet], () => boolean),
    Permutations: helper('Permutations', [writeSet], (set) =>
      setOf(types.functionOf(elementOf(set), elementOf(set))),
    ),
    SetToSeq: helper('SetToSeq', [writeSet], (set) => types.sequenceOf(elementOf(set))),
    FoldSet: fold('FoldSet'),
    FoldFunctionOnSet: fold('FoldFunctionOnSet'),
    DOMAIN(scope, first) {
      const f = writeMapping(first, scope);
      const domain = types.domainOf(f.type);
      const isInferred = f.type.length === 1 && domain.length > 0;
      return {
        text: callText(isInferred ? 'DOMAIN' : `DOMAIN${typeArguments([domain], scope)}`, [f]),
        type: setOf(domain),
      };
    },
    ':>'(scope, first, second) {
      const [argument, value] = [writeValue(first, scope), writeValue(second, scope)];
      return pair('mapping', scope, [`[[${list([argument.text, value.text])}]]`], argument.type, value.type);
    },
    '@@'(scope, first, second) {
      const operands = [writeMapping(first, scope), writeMapping(second, scope)];
      const both = types.join(...operands.map(({ type }) => type));
      return pair('merge', scope, operands, types.domainOf(both), types.rangeOf(both));
    },
    IsABag: helper('IsABag', [writeMapping], () => boolean),
    Seq: helper('Seq', [writeSet], (set) => setOf(types.sequenceOf(elementOf(set)))),
    Len: helper(
      'Len',
      [
        (formula, scope) =>
          (types.isOnly(write(formula, scope).type, 'string') ? writeValue : writeSequence)(formula, scope),
      ],
      () => number,
    ),
    Head: ofSequence('Head'),
    Tail: ofSequence('Tail'),
    SubSeq: ofSequence('SubSeq', (scope, formula) =>
      formula.arguments.slice(1).map((end) => writeNumber(end, scope)),
    ),
    SelectSeq: ofSequence('SelectSeq', test),
    SortSeq: ofSequence('SortSeq', test),
    Append(scope, first, second) {
      const [sequence, item] = [writeSequence(first, scope), writeValue(second, scope)];
      const isCovered = item.isLiteral !== true && types.isSubtype(item.type, entries(sequence).type);
      const { text, element } = generic(
        'Append',
        [sequence, item],
        [entries(sequence), ...(isCovered ? [] : [item])],
        scope,
      );
      return { text, type: types.sequenceOf(types.join(element, item.type)) };
    },
    '\\o': concatenation,
    ToString(scope, first, _, { span }) {
      // TLC prints an interval as it is written.
      if (
        contains(first, (part) => part.op === 'builtin' && part.name === '..') &&
        !write(first, scope).type.every(types.isScalar)
      )
        throw refusal('`ToString` of a value that may contain an interval', span);
      return { text: callText('ToString', [write(first, scope)]), type: types.string };
    },
    Assert: helper('Assert', [writeCondition, write], () => boolean),
    // Printing is no part of the meaning.
    PrintT: () => ({ text: 'true', type: boolean }),
    Print: (scope, _, second) => write(second, scope),
    TLCEval: (scope, first) => write(first, scope),
    fail: failure((text) => text),
    'unassigned variable': failure((name) => `${name.slice(0, -1)} is used before it is assigned'`),
  }),
);
