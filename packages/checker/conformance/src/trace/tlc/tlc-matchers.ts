import { InputError, type Json, key, parseValue, set, TlaSet, type TlaValue } from '@synod/tla';
import { madeOnce } from '../../once.js';
import { countEmptyObjects, entriesOf, isEmptyObject, type Pattern } from '../pattern.js';
import { isArray } from '../read/scan-json.js';
import { type Call, definitionsBeside, kindsOf, type Names, type Test } from './module-parts.js';
import { isBuildable, type ModelValueNames, namesModelValue, stringText, valueText } from './value-text.js';

/** The formulas of a generated module that say whether a value is as a pattern says. */
export interface Matchers {
  /** The definitions that they use. */
  readonly lines: () => readonly string[];
  readonly of: (pattern: Pattern) => Test;
}

/**
 * Makes such formulas. TLC refuses to compare values of different types, where a value of another type than the observed
 * one is simply another value. So it is texts that are compared (`ToString`): equal texts are equal values. Where they
 * differ, be it only because a string stands for a model value, the parts are looked at.
 */
export function matchersOf(names: Names, call: Call, modelValues: ModelValueNames): Matchers {
  const writing = writingOf(names, call, modelValues);
  const whole = wholeTest(writing);
  const resembling = resemblingTest(writing, whole);
  const logged = loggedTest(writing, whole);
  const of = (pattern: Pattern): Test => {
    switch (pattern.type) {
      case 'whole':
        return (pattern.hasEmptyObject === true ? logged : whole)(pattern.value);
      case 'at': {
        if (pattern.entries.length === 0) return either([writing.isFunction, whole(set([]))]);
        const sorted = pattern.entries.toSorted((one, other) => (one.key < other.key ? -1 : 1));
        const entries = sorted.map((entry) =>
          writing.someArgument({ argument: logged(entry.argument), value: of(entry.pattern) }),
        );
        return writing.define(all([writing.isFunction, ...entries]));
      }
      case 'contains':
        return writing.define(
          all([writing.isSet, ...pattern.elements.map((element) => writing.someElement(of(element)))]),
        );
      case 'resembles':
        return resembling(pattern.json);
    }
  };
  return { lines: writing.lines, of };
}

/** Says whether TLC may have written a value as this JSON in an error trace. */
function resemblingTest(writing: Writing, whole: WholeTest): (json: Json) => Test {
  const { isSet, isFunction, exactly, define } = writing;
  const resembling = (json: Json): Test => {
    if (typeof json === 'string' || typeof json === 'boolean') return whole(json);
    if (typeof json === 'number' && Number.isInteger(json)) return whole(json);
    if (typeof json !== 'object' || json === null) return () => 'FALSE';
    if (isArray(json)) {
      const items = json.map(resembling);
      const places = items.map(
        (value, i): EntryTest => ({ argument: whole(i + 1), value, expression: String(i + 1) }),
      );
      const asSet = all(pairedOff(json, items, writing));
      const asSequence = all([isFunction, exactly(places)]);
      return define((value) => `IF ${isSet(value)} THEN ${asSet(value)} ELSE ${asSequence(value)}`);
    }
    const fields = Object.entries(json);
    // The empty function is written as an array.
    if (fields.length === 0) return () => 'FALSE';
    // So is a function on 1..n.
    const arePlaces = fields.every((_, i) => Object.hasOwn(json, String(i + 1)));
    const entries = fields.map(
      ([name, inner]): EntryTest => ({
        argument: arePlaces ? whole(name) : printedAs(name, whole),
        value: resembling(inner),
      }),
    );
    return define(all([isFunction, exactly(entries)]));
  };
  return resembling;
}

/** As many elements as items, and as many of each kind: two elements may be written alike. */
function pairedOff(json: readonly Json[], items: readonly Test[], writing: Writing): readonly Test[] {
  const counts = new Map<string, { readonly test: Test; count: number }>();
  json.forEach((item, i) => {
    const kind = JSON.stringify(inOrder(item));
    const known = counts.get(kind);
    if (known === undefined) counts.set(kind, { test: items[i] as Test, count: 1 });
    else known.count += 1;
  });
  const each = Array.from(counts.values(), ({ test, count }) => writing.elementsLike(test, count));
  return [writing.hasSize('=', json.length), ...each];
}

/** An argument of a function that is written as an object: a string, or the text of anything else. */
function printedAs(name: string, whole: WholeTest): Test {
  const printed = parsed(name);
  if (printed === undefined || typeof printed === 'symbol') return whole(name);
  return either([whole(name), whole(printed)]);
}

function parsed(text: string): TlaValue | undefined {
  try {
    return parseValue(text);
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

/** The same with the elements of all arrays sorted: they may be sets. */
function inOrder(json: Json): Json {
  if (typeof json !== 'object' || json === null) return json;
  if (isArray(json)) {
    const sorted = json.map(inOrder).map((item) => [JSON.stringify(item), item] as const);
    return sorted.toSorted(([one], [other]) => (one < other ? -1 : 1)).map(([, item]) => item);
  }
  const fields = Object.entries(json).toSorted(([one], [other]) => (one < other ? -1 : 1));
  return Object.fromEntries(fields.map(([name, inner]) => [name, inOrder(inner)]));
}

/** Says whether a value is this one; strings in it stand for model values, too. */
type WholeTest = (value: TlaValue) => Test;

function wholeTest(writing: Writing): WholeTest {
  const known = new Map<string, Test>();
  const whole: WholeTest = (value) => madeOnce(known, key(value), () => make(value));
  const make = (value: TlaValue): Test => {
    const texts = scalarTexts(value, writing);
    if (texts !== undefined) return writing.hasText(texts);
    if (writing.expression(value) === undefined) return () => 'FALSE';
    const parts =
      value instanceof TlaSet
        ? setParts(value, whole, writing)
        : functionParts(value as Structure, whole, writing);
    const own = ownText(value, writing);
    return writing.define(own.length === 0 ? parts : either([writing.hasText(own), parts]));
  };
  return whole;
}

/** Like `whole`, but each `{}` in the value equals both the empty set and the empty function. */
function loggedTest(writing: Writing, whole: WholeTest): WholeTest {
  const logged: WholeTest = (value) => {
    if (countEmptyObjects(value) === 0 || writing.expression(value) === undefined) return whole(value);
    if (isEmptyObject(value)) return either([whole(set([])), whole([])]);
    return writing.define(
      value instanceof TlaSet
        ? setParts(value, logged, writing)
        : functionParts(value as Structure, logged, writing),
    );
  };
  return logged;
}

/** The text that a value has in TLC, if TLC can make it. */
function ownText(value: TlaValue, { expression, textOf, modelValues }: Writing): readonly string[] {
  return isBuildable(value, modelValues) ? [textOf(expression(value) as string)] : [];
}

type Structure = Parameters<typeof entriesOf>[0];

function setParts({ elements }: TlaSet, whole: WholeTest, writing: Writing): Test {
  const { isSet, hasSize, hasText, eachElement, someElement, modelValues } = writing;
  // A string and the model value of its name may both be in the set, and are one element of what is observed.
  const loose = elements.some((element) => namesModelValue(element, modelValues));
  const size = [isSet, hasSize(loose ? '>=' : '=', elements.length)];
  if (elements.length === 0) return all(size);
  const others = elements.filter((element) => scalarTexts(element, writing) === undefined);
  const texts = elements.flatMap((element) => scalarTexts(element, writing) ?? ownText(element, writing));
  const each = eachElement(either([...(texts.length === 0 ? [] : [hasText(texts)]), ...others.map(whole)]));
  return all([...size, each, ...(loose ? elements.map((element) => someElement(whole(element))) : [])]);
}

function functionParts(value: Structure, whole: WholeTest, writing: Writing): Test {
  const { domain, values } = entriesOf(value);
  const entries = domain.map(
    (argument, i): EntryTest => ({
      argument: whole(argument),
      value: whole(values[i] as TlaValue),
      expression: plainText(argument, writing),
    }),
  );
  return all([writing.isFunction, writing.exactly(entries)]);
}

/** The expression of a scalar that stands for nothing else. */
function plainText(argument: TlaValue, { expression, modelValues }: Writing): string | undefined {
  return typeof argument === 'object' || namesModelValue(argument, modelValues)
    ? undefined
    : expression(argument);
}

/** The texts that a scalar may have: a string stands for a model value, too. Undefined for what is not a scalar. */
function scalarTexts(
  value: TlaValue,
  { expression, textOf, modelValues }: Writing,
): readonly string[] | undefined {
  if (typeof value === 'object') return undefined;
  const said = typeof value === 'string' ? [stringText(value), modelValues.get(value)] : [expression(value)];
  return said.flatMap((text) => (text === undefined ? [] : [textOf(text)]));
}

/** How tests are written. */
type Writing = ReturnType<typeof writingOf>;

/** The conditions on an argument of a function and on the value there. */
interface EntryTest {
  readonly argument: Test;
  readonly value: Test;
  /** The argument as an expression, if it can be nothing else. */
  readonly expression?: string | undefined;
}

function all(tests: readonly Test[]): Test {
  return (value) => `(${tests.map((test) => test(value)).join(' /\\ ')})`;
}

function either(tests: readonly Test[]): Test {
  return (value) => `(${tests.map((test) => test(value)).join(' \\/ ')})`;
}

function writingOf(names: Names, call: Call, modelValues: ModelValueNames) {
  const kinds = kindsOf(names, call);
  const [parameter, e, d] = ['value', 'element', 'argument'].map(names.fresh) as [string, string, string];
  const definitions = definitionsBeside(names, 'Matches', 'Text');
  /** The name of a constant: the text of the value of an expression. */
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
    lines: () => [...kinds.definitions, ...definitions.lines],
    /** A test that is an operator of its own, with this body for its parameter; the same one for the same body. */
    define: (body: Test): Test => {
      const name = definitions.operator(parameter, body(parameter));
      return (value) => `${name}(${value})`;
    },
    modelValues,
    expression,
    textOf,
    hasText,
    isSet: (value: string): string => kinds.isSet(call('ToString', value)),
    isFunction: (value: string): string => kinds.isFunction(call('ToString', value)),
    hasSize,
    eachElement:
      (test: Test): Test =>
      (value) =>
        `(\\A ${e} \\in ${value} : ${test(e)})`,
    someElement:
      (test: Test): Test =>
      (value) =>
        `(\\E ${e} \\in ${value} : ${test(e)})`,
    /** So many elements at least. */
    elementsLike:
      (test: Test, count: number): Test =>
      (value) =>
        hasSize('>=', count)(`{${e} \\in ${value} : ${test(e)}}`),
    someArgument,
    /** A function has exactly these arguments. */
    exactly: (entries: readonly EntryTest[]): Test => {
      const size: Test = (value) => hasSize('=', entries.length)(`DOMAIN ${value}`);
      const plain = entries.flatMap((entry) => (entry.expression === undefined ? [] : [entry.expression]));
      if (entries.length === 0 || plain.length < entries.length) {
        return all([size, ...entries.map(someArgument)]);
      }
      const isArgument = hasText(plain.map(textOf));
      return all([
        size,
        (value) => `(\\A ${d} \\in DOMAIN ${value} : ${isArgument(d)})`,
        ...entries.map(
          (entry): Test =>
            (value) =>
              entry.value(`${value}[${entry.expression}]`),
        ),
      ]);
    },
  };
}
