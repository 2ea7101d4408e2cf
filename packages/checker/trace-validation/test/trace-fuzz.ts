import { type Chunks, formatError, InputError } from '@synod/tla';
import { fixtureText } from '../../state-space/test/graph-files.js';
import type { FuzzCounts } from '../../state-space/test/graph-fuzz.js';
import { mutate } from '../../tla/fuzz/mutate.js';
import { type Random, random } from '../../tla/fuzz/random.js';
import { readExecution } from '../src/read/any-format.js';
import { joinTraces } from '../src/read/join.js';
import { readTrace } from '../src/read/parser.js';
import type { Trace } from '../src/trace.js';
import { mutateJson, nestedText } from './mutate-json.js';

const encoder = new TextEncoder();

const clocks = [
  '{"trace":1,"spec":"P","order":"clock","hidden":["H"],"constants":{"A":["a","b"]},"init":{"m":{"a":0},"s":{"#contains":[1]}}}',
  '{"process":"a","seq":0,"clock":{"a":1},"action":"A","params":{"x":1},"state":{"m":{"#map":[[1,{"b":"ä€"}]]}}}',
  '{"process":"b","seq":0,"clock":{"b":1,"a":1},"action":"A","params":["x",{"#set":[1,2]}]}',
  '{"process":"a","seq":1,"clock":{"a":2,"b":1},"derived":{"chosen":{"#contains":["v"]}},"meta":[1]}',
];
const intervals = [
  '{"trace":1,"spec":"P","order":"interval"}',
  '{"process":"a","seq":1,"start":2.5,"end":3,"state":{"x":{"#bigint":"12345678901234567890"}}}',
  '{"process":"a","seq":0,"start":0,"end":2,"action":"A"}',
];
const totals = [
  '{"trace":1,"spec":"P"}',
  '{"action":"A","seq":0}',
  '{"state":{"x":[1,{"#tup":[]}]},"seq":1}',
];
const itf = {
  '#meta': { format: 'ITF', source: 'P.tla' },
  params: ['N'],
  vars: ['x', 'y'],
  states: [
    { '#meta': { index: 0 }, N: 3, x: { '#bigint': '1' }, y: { '#map': [[1, { '#set': ['a'] }]] } },
    { '#meta': { index: 1 }, x: 2, y: { '#tup': [{ a: 1 }] } },
  ],
  loop: 0,
};

/** The seed traces, as lines of JSON. A mutation may also pretty-print a line across several lines. */
const corpus: readonly (readonly string[])[] = [
  clocks,
  intervals,
  totals,
  [JSON.stringify(itf)],
  ...['BadA.json', 'BadL.json', 'BadP.json'].map((name) => [fixtureText(name).trim()]),
];

/** A slightly mutated trace. */
function mutatedTrace(rng: Random): Uint8Array {
  const lines = [...rng.pick(corpus)];
  const strategy = rng.below(4);
  if (strategy === 0) {
    const text = (fileLines: readonly string[]): Uint8Array => encoder.encode(`${fileLines.join('\n')}\n`);
    return mutate(text(lines), text(rng.pick(corpus)), rng);
  }
  const index = rng.below(lines.length);
  if (strategy === 1) {
    // Delete, duplicate or reorder lines.
    lines.splice(rng.below(lines.length), rng.below(2), ...lines.slice(index, index + 1 + rng.below(2)));
  } else {
    const mutated = JSON.stringify(
      mutateJson(JSON.parse(lines[index] as string), rng),
      undefined,
      rng.below(2),
    );
    lines[index] = rng.below(5) === 0 ? mutated.replace(/:1\b/, () => `:${nestedText(rng)}`) : mutated;
  }
  return encoder.encode(lines.join('\n') + rng.pick(['\n', '', '\n{"act', '\n\n \n']));
}

/** The result of reading: the trace or the error message. */
async function readOrMessage(chunks: Chunks, read: typeof readExecution): Promise<Trace | string> {
  try {
    return await read({ chunks, file: 'x' });
  } catch (error) {
    if (error instanceof InputError && !formatError(error).includes('\n') && formatError(error).length < 500)
      return formatError(error);
    throw error;
  }
}

/**
 * Checks that each mutated trace is either read or rejected with a one-line InputError, regardless of chunk boundaries,
 * and that joining an accepted trace with another either succeeds or fails with such an error.
 *
 * @throws Error that names the run, for any other result
 */
export async function fuzzExecutions(runs: number, seed: number): Promise<FuzzCounts> {
  const counts = { read: 0, rejected: 0 };
  const reference = await readTrace({ chunks: [clocks.join('\n')], file: 'whole' });
  for (let run = 0; run < runs; run++) {
    const rng = random(seed, run);
    const input = mutatedTrace(rng);
    try {
      const result = await readOrMessage([input], readExecution);
      const cut = rng.below(input.length + 1);
      const rechunked = await readOrMessage([input.subarray(0, cut), input.subarray(cut)], readExecution);
      if (JSON.stringify(plain(result)) !== JSON.stringify(plain(rechunked)))
        throw new Error(
          `the result differs when read in two chunks: ${JSON.stringify(plain(result)).slice(0, 300)} ### ${JSON.stringify(plain(rechunked)).slice(0, 300)}`,
        );
      if (typeof result === 'string') counts.rejected += 1;
      else {
        counts.read += 1;
        await readOrMessage([], async () => joinTraces([reference, result]));
      }
      await readOrMessage([input], (source) => readTrace({ ...source, part: true }));
    } catch (error) {
      throw new Error(`seed ${seed}, trace fuzzing run ${run}: ${String(error).slice(0, 500)}`, {
        cause: error,
      });
    }
  }
  return counts;
}

/** Converts a trace to something that JSON can represent. */
function plain(value: unknown): unknown {
  if (value instanceof Map) return [...value].map(plain);
  if (typeof value === 'bigint') return String(value);
  if (Array.isArray(value)) return value.map(plain);
  if (typeof value !== 'object' || value === null) return value;
  return Object.entries(value).map(([name, inner]) => (name === 'value' ? name : [name, plain(inner)]));
}
