import {
  equal,
  fromJson,
  key,
  parseActionLabel,
  parseConfig,
  parseErrorTrace,
  parseState,
  parseValue,
  readDot,
  readDump,
  readPrinted,
  readTransitions,
  resembles,
  splitTuple,
  stateReader,
  type TlaValue,
  toJson,
  tupleReader,
} from '../src/index.js';
import { parseJson } from '../src/text/json-scanner.js';

/** A fuzz target: a parser and its seed corpus. */
export interface Target {
  readonly name: string;
  /** Selects the seed files in `fixtures/` by name. */
  readonly fixturePattern: RegExp;
  readonly inlineSeeds: readonly string[];
  /** Parses an input. Any exception other than an InputError is a failure, including a violated round-trip property. */
  read(chunks: readonly (Uint8Array | string)[], text: string): Promise<void> | void;
}

/** Checks that a parsed value round-trips through its canonical string (`key`) and converts to JSON. Skips large values. */
function checkRoundTrip(value: TlaValue): void {
  const canonical = key(value);
  if (canonical.length > 5000) return;
  if (key(parseValue(canonical)) !== canonical) throw new Error(`value does not round-trip: ${canonical}`);
  if (typeof toJson(value) === 'undefined')
    throw new Error(`value cannot be converted to JSON: ${canonical}`);
}

const values = [
  '[type |-> "1b", bal |-> 0, acc |-> a1, mbal |-> -1, mval |-> None]',
  '{[a |-> 1], [a |-> 2, b |-> "x\\"\\\\\\n"]}',
  '(a1 :> {<<0, v1>>} @@ a2 :> {})',
  '<<SUBSET 1..3, [1..2 -> {a, b}], ({1} \\X {2, 3}), [a: {1}, b: 1..2], -3..-1, TRUE>>',
  '(1 :> "a" @@ 2 :> "b")',
  '123456789012345678901',
];

/** One target for each of the package's text parsers. */
export const targets: readonly Target[] = [
  {
    name: 'value',
    fixturePattern: /^$/u,
    inlineSeeds: values,
    read: (_, text) => checkRoundTrip(parseValue(text, { file: 'x', line: 3 })),
  },
  {
    name: 'state',
    fixturePattern: /^$/u,
    inlineSeeds: [
      `/\\ x = ${values[0]}\n/\\ y = ${values[1]}`,
      `x = ${values[2]}`,
      '/\\ m = { 1,\n  2 }\n/\\ s = "\\\\/"',
    ],
    read(_, text) {
      const components = parseState(text);
      const read = stateReader();
      const first = read(text);
      const second = read.entries(text);
      if (
        components.length !== first.length ||
        second.some(({ value }, i) => !equal(value, first[i] as TlaValue))
      ) {
        throw new Error('parsing the same input twice gave different results');
      }
    },
  },
  {
    name: 'dot',
    fixturePattern: /\.dot$/u,
    inlineSeeds: [],
    async read(chunks) {
      const read = stateReader();
      await readDot(
        chunks,
        {
          node: (_, text, __, { place }) => void read(text, place),
          edge: (_from, _to, label = 'A') => void parseActionLabel(label),
        },
        { alias: true },
      );
    },
  },
  {
    name: 'dump',
    fixturePattern: /\.dump$/u,
    inlineSeeds: [],
    async read(chunks) {
      const read = stateReader();
      await readDump(chunks, { state: (text, _, place) => void read(text, place) });
    },
  },
  {
    name: 'printed',
    fixturePattern: /\.out$/u,
    inlineSeeds: values.map((value) => `<<${value}, 1>>\n`),
    async read(chunks) {
      const read = tupleReader();
      const lines: [text: string, value: TlaValue][] = [];
      let text = '';
      await readPrinted(chunks, {
        text: (line) => void (text = line),
        value: (value) => void lines.push([text, value]),
      });
      for (const [line, value] of lines) {
        const elements = read(line).map((entry) => entry.value);
        if (splitTuple(line).length !== elements.length || !equal(value, elements)) {
          throw new Error(`parsing a tuple element by element gave a different value: ${line}`);
        }
      }
    },
  },
  {
    name: 'transitions',
    fixturePattern: /\.out$/u,
    inlineSeeds: [],
    async read(chunks) {
      await readTransitions(chunks, { state: () => undefined, step: () => undefined });
    },
  },
  {
    name: 'config',
    fixturePattern: /\.cfg$/u,
    inlineSeeds: [
      'CONSTANTS A = {a, "b"} B <- [M] C (* x (* y *) *)\nINVARIANTS I J \\* k\nCHECK_DEADLOCK FALSE SYMMETRY S',
    ],
    read: (_, text) => Object.values(parseConfig(text, 'x.cfg').constants).forEach(checkRoundTrip),
  },
  {
    name: 'error-trace',
    fixturePattern: /\.json$/u,
    inlineSeeds: [],
    read(_, text) {
      for (const { values: state } of parseErrorTrace(text).states) {
        for (const json of Object.values(state)) resembles([1, 'a', [true]], json);
      }
    },
  },
  {
    name: 'json',
    fixturePattern: /\.json$/u,
    inlineSeeds: values.map((value) => JSON.stringify(toJson(parseValue(value)))),
    read(_, text) {
      const value = fromJson(parseJson(text));
      checkRoundTrip(value);
      if (!equal(fromJson(toJson(value)), value)) throw new Error('value does not round-trip through JSON');
    },
  },
];
