import {
  countAmbiguous,
  countArrays,
  entriesOf,
  integerKey,
  isArray,
  isEmptyObject,
  type Pattern,
  withIntegerKeys,
  zeroBased,
} from '@synod/state-space/core/internal';
import { InputError, isTuple, type Json, key, parseValue, set, TlaSet, type TlaValue } from '@synod/tla';
import {
  type CallGenerator,
  createDefinitions,
  type NameAllocator,
  type Test,
  typeTests,
} from './codegen.js';
import { isBuildable, type ModelValueNames, namesModelValue, stringText, valueText } from './value-text.js';

/** Generates the TLA+ formulas that test whether a value matches a pattern. */
export interface Matchers {
  /** The auxiliary definitions that the formulas use. */
  readonly lines: () => readonly string[];
  readonly of: (pattern: Pattern) => Test;
}

/**
 * TLC throws when it compares values of different types, but here a value of another type must simply not match. The
 * formulas therefore compare `ToString` results: equal strings mean equal values. If the strings differ, the values may
 * still match, because a logged string can denote a model value. They are then compared element by element.
 */
export function createMatchers(
  names: NameAllocator,
  call: CallGenerator,
  modelValues: ModelValueNames,
  allowsZeroBased = false,
): Matchers {
  const emitter = createTestEmitter(names, call, modelValues);
  const exact = exactTest(emitter);
  const matchErrorTraceJson = errorTraceJsonTest(emitter, exact);
  const lenient = lenientTest(emitter, exact, allowsZeroBased);
  const argumentTest = (argument: TlaValue): Test => {
    const integer = integerKey(argument);
    return integer === undefined ? lenient(argument) : anyOf([exact(argument), exact(integer)]);
  };
  const of = (pattern: Pattern): Test => {
    switch (pattern.type) {
      case 'whole':
        if (pattern.alternatives !== undefined)
          return emitter.define(anyOf([exact(pattern.value), ...pattern.alternatives.map(of)]));
        if (allowsZeroBased && pattern.hasArrays === true) return lenient(pattern.value);
        return ((pattern.hasEmptyObject ?? pattern.hasIntegerKeys) === true ? lenient : exact)(pattern.value);
      case 'at': {
        if (pattern.entries.length === 0) return anyOf([emitter.isFunction, exact(set([]))]);
        const sorted = pattern.entries.toSorted((a, b) => (a.key < b.key ? -1 : 1));
        const entries = sorted.map((entry) =>
          emitter.someArgument({ argument: argumentTest(entry.argument), value: of(entry.pattern) }),
        );
        return emitter.define(allOf([emitter.isFunction, ...entries]));
      }
      case 'contains':
        return emitter.define(
          allOf([emitter.isSet, ...pattern.elements.map((element) => emitter.someElement(of(element)))]),
        );
      case 'resembles':
        return matchErrorTraceJson(pattern.json);
    }
  };
  return { lines: emitter.lines, of };
}

/** Generates the test of whether TLC could have written a value as the given JSON in an error trace. */
function errorTraceJsonTest(emitter: TestEmitter, exact: ExactTest): (json: Json) => Test {
  const { isSet, isFunction, hasExactEntries, define } = emitter;
  const testFor = (json: Json): Test => {
    if (typeof json === 'string' || typeof json === 'boolean') return exact(json);
    if (typeof json === 'number' && Number.isInteger(json)) return exact(json);
    if (typeof json !== 'object' || json === null) return () => 'FALSE';
    if (isArray(json)) {
      const items = json.map(testFor);
      const elements = items.map(
        (value, i): EntryTest => ({ argument: exact(i + 1), value, expression: String(i + 1) }),
      );
      const asSet = allOf(multisetTests(json, items, emitter));
      const asSequence = allOf([isFunction, hasExactEntries(elements)]);
      return define((value) => `IF ${isSet(value)} THEN ${asSet(value)} ELSE ${asSequence(value)}`);
    }
    const fields = Object.entries(json);
    // The empty function is written as an array.
    if (fields.length === 0) return () => 'FALSE';
    // A function with domain 1..n is also written as an array, so such keys can only be strings.
    const areIndices = fields.every((_, i) => Object.hasOwn(json, String(i + 1)));
    const entries = fields.map(
      ([name, inner]): EntryTest => ({
        argument: areIndices ? exact(name) : printedAs(name, exact),
        value: testFor(inner),
      }),
    );
    return define(allOf([isFunction, hasExactEntries(entries)]));
  };
  return testFor;
}

/** Compares a set with an array as multisets, because two distinct elements may have the same JSON. */
function multisetTests(json: readonly Json[], items: readonly Test[], emitter: TestEmitter): readonly Test[] {
  const counts = new Map<string, { readonly test: Test; count: number }>();
  json.forEach((item, i) => {
    const canonical = JSON.stringify(sortDeep(item));
    const existing = counts.get(canonical);
    if (existing === undefined) counts.set(canonical, { test: items[i] as Test, count: 1 });
    else existing.count += 1;
  });
  const each = Array.from(counts.values(), ({ test, count }) => emitter.countAtLeast(test, count));
  return [emitter.hasSize('=', json.length), ...each];
}

/** Matches a function argument that was written as an object key: a string, or the text of any other value. */
function printedAs(name: string, exact: ExactTest): Test {
  const printed = tryParse(name);
  if (printed === undefined || typeof printed === 'symbol') return exact(name);
  return anyOf([exact(name), exact(printed)]);
}

function tryParse(text: string): TlaValue | undefined {
  try {
    return parseValue(text);
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

/** Sorts all arrays recursively, because they may be sets. */
function sortDeep(json: Json): Json {
  if (typeof json !== 'object' || json === null) return json;
  if (isArray(json)) {
    const sorted = json.map(sortDeep).map((item) => [JSON.stringify(item), item] as const);
    return sorted.toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([, item]) => item);
  }
  const fields = Object.entries(json).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(fields.map(([name, inner]) => [name, sortDeep(inner)]));
}

/** Tests for equality with a value whose strings may also denote model values. */
type ExactTest = (value: TlaValue) => Test;

function exactTest(emitter: TestEmitter): ExactTest {
  const cache = new Map<string, Test>();
  const exact: ExactTest = (value) => cache.getOrInsertComputed(key(value), () => create(value));
  const create = (value: TlaValue): Test => {
    const texts = scalarTexts(value, emitter);
    if (texts !== undefined) return emitter.hasText(texts);
    if (emitter.expression(value) === undefined) return () => 'FALSE';
    const parts =
      value instanceof TlaSet
        ? elementwiseSetTest(value, exact, emitter)
        : entrywiseFunctionTest(value as Structure, exact, emitter);
    const constructed = constructedText(value, emitter);
    return emitter.define(constructed.length === 0 ? parts : anyOf([emitter.hasText(constructed), parts]));
  };
  return exact;
}

/**
 * Like `exactTest`, but each `{}` in the value matches both the empty set and the empty function, and keys may be
 * integers.
 *
 * @param allowsZeroBased whether an array also matches a function on 0..N-1
 */
function lenientTest(emitter: TestEmitter, exact: ExactTest, allowsZeroBased: boolean): ExactTest {
  const lenient: ExactTest = (value) => {
    const isAmbiguous = countAmbiguous(value) > 0 || (allowsZeroBased && countArrays(value) > 0);
    if (!isAmbiguous || emitter.expression(value) === undefined) return exact(value);
    if (isEmptyObject(value)) return anyOf([exact(set([])), exact([])]);
    if (value instanceof TlaSet) return emitter.define(elementwiseSetTest(value, lenient, emitter));
    const asLogged = entrywiseFunctionTest(value as Structure, lenient, emitter);
    const onIntegers = allowsZeroBased && isTuple(value) ? zeroBased(value) : withIntegerKeys(value);
    return emitter.define(onIntegers === undefined ? asLogged : anyOf([asLogged, lenient(onIntegers)]));
  };
  return lenient;
}

/** The expression for a value's `ToString`, if TLC can construct the value. */
function constructedText(
  value: TlaValue,
  { expression, textOf, modelValues }: TestEmitter,
): readonly string[] {
  return isBuildable(value, modelValues) ? [textOf(expression(value) as string)] : [];
}

type Structure = Parameters<typeof entriesOf>[0];

function elementwiseSetTest({ elements }: TlaSet, exact: ExactTest, emitter: TestEmitter): Test {
  const { isSet, hasSize, hasText, eachElement, someElement, modelValues } = emitter;
  // A set may contain both a string and the model value with that name. The trace logs the two as one element.
  const hasAmbiguousStrings = elements.some((element) => namesModelValue(element, modelValues));
  const size = [isSet, hasSize(hasAmbiguousStrings ? '>=' : '=', elements.length)];
  if (elements.length === 0) return allOf(size);
  const compound = elements.filter((element) => scalarTexts(element, emitter) === undefined);
  const texts = elements.flatMap(
    (element) => scalarTexts(element, emitter) ?? constructedText(element, emitter),
  );
  const each = eachElement(anyOf([...(texts.length === 0 ? [] : [hasText(texts)]), ...compound.map(exact)]));
  return allOf([
    ...size,
    each,
    ...(hasAmbiguousStrings ? elements.map((element) => someElement(exact(element))) : []),
  ]);
}

function entrywiseFunctionTest(value: Structure, exact: ExactTest, emitter: TestEmitter): Test {
  const { domain, values } = entriesOf(value);
  const entries = domain.map(
    (argument, i): EntryTest => ({
      argument: exact(argument),
      value: exact(values[i] as TlaValue),
      expression: scalarExpression(argument, emitter),
    }),
  );
  return allOf([emitter.isFunction, emitter.hasExactEntries(entries)]);
}

/** The TLA+ expression for a scalar. Undefined for a compound value, or a string that may denote a model value. */
function scalarExpression(argument: TlaValue, { expression, modelValues }: TestEmitter): string | undefined {
  return typeof argument === 'object' || namesModelValue(argument, modelValues)
    ? undefined
    : expression(argument);
}

/**
 * The possible `ToString` results of a scalar: there are two if a string may also denote a model value. Undefined for
 * compound values.
 */
function scalarTexts(
  value: TlaValue,
  { expression, textOf, modelValues }: TestEmitter,
): readonly string[] | undefined {
  if (typeof value === 'object') return undefined;
  const expressions =
    typeof value === 'string' ? [stringText(value), modelValues.get(value)] : [expression(value)];
  return expressions.flatMap((text) => (text === undefined ? [] : [textOf(text)]));
}

/** The primitives from which tests are generated. */
type TestEmitter = ReturnType<typeof createTestEmitter>;

/** The conditions on one argument of a function and on its value. */
interface EntryTest {
  readonly argument: Test;
  readonly value: Test;
  /** The argument as an expression, if it is unambiguous. */
  readonly expression?: string | undefined;
}

function allOf(tests: readonly Test[]): Test {
  return (value) => `(${tests.map((test) => test(value)).join(' /\\ ')})`;
}

function anyOf(tests: readonly Test[]): Test {
  return (value) => `(${tests.map((test) => test(value)).join(' \\/ ')})`;
}

function createTestEmitter(names: NameAllocator, call: CallGenerator, modelValues: ModelValueNames) {
  const typeChecks = typeTests(names, call);
  const [parameter, e, d] = ['value', 'element', 'argument'].map(names.fresh) as [string, string, string];
  const definitions = createDefinitions(names, 'Matches', 'Text');
  /** Returns the name of a constant that holds the `ToString` of an expression. */
  const textOf = (expression: string): string => definitions.constant(call('ToString', expression));
  const expression = (value: TlaValue): string | undefined => valueText(value, modelValues, call);
  const hasText = (texts: readonly string[]): Test => {
    const [only, second] = texts;
    if (only === undefined) return () => 'FALSE';
    if (second === undefined) return (value) => `${call('ToString', value)} = ${only}`;
    const name = definitions.constant(`{${[...new Set(texts)].toSorted().join(', ')}}`);
    return (value) => `${call('ToString', value)} \\in ${name}`;
  };
  const hasSize = (compare: '=' | '>=', size: number): Test =>
    compare === '='
      ? (value) => `${call('Cardinality', value)} = ${size}`
      : (value) => call('>=', call('Cardinality', value), String(size));
  const someArgument =
    ({ argument, value }: EntryTest): Test =>
    (of) =>
      `(\\E ${d} \\in DOMAIN ${of} : ${argument(d)} /\\ ${value(`${of}[${d}]`)})`;
  return {
    lines: () => [...typeChecks.definitions, ...definitions.lines],
    /** Defines a test as a named operator. Equal bodies share one definition. */
    define: (body: Test): Test => {
      const name = definitions.operator(parameter, body(parameter));
      return (value) => `${name}(${value})`;
    },
    modelValues,
    expression,
    textOf,
    hasText,
    isSet: (value: string): string => typeChecks.isSet(call('ToString', value)),
    isFunction: (value: string): string => typeChecks.isFunction(call('ToString', value)),
    hasSize,
    eachElement:
      (test: Test): Test =>
      (value) =>
        `(\\A ${e} \\in ${value} : ${test(e)})`,
    someElement:
      (test: Test): Test =>
      (value) =>
        `(\\E ${e} \\in ${value} : ${test(e)})`,
    /** At least this many elements pass the test. */
    countAtLeast:
      (test: Test, count: number): Test =>
      (value) =>
        hasSize('>=', count)(`{${e} \\in ${value} : ${test(e)}}`),
    someArgument,
    /** The function has exactly these entries. */
    hasExactEntries: (entries: readonly EntryTest[]): Test => {
      const size: Test = (value) => hasSize('=', entries.length)(`DOMAIN ${value}`);
      const expressions = entries.flatMap((entry) =>
        entry.expression === undefined ? [] : [entry.expression],
      );
      if (entries.length === 0 || expressions.length < entries.length)
        return allOf([size, ...entries.map(someArgument)]);
      const isArgument = hasText(expressions.map(textOf));
      const domain: Test = (value) => `(\\A ${d} \\in DOMAIN ${value} : ${isArgument(d)})`;
      const valueTest =
        (entry: EntryTest): Test =>
        (value) =>
          entry.value(`${value}[${entry.expression}]`);
      return allOf([size, domain, ...entries.map(valueTest)]);
    },
  };
}
