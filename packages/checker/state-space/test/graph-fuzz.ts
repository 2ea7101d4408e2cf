import { formatError, InputError } from '@synod/tla';
import { mutate } from '../../tla/fuzz/mutate.js';
import { random } from '../../tla/fuzz/random.js';
import { readGraph } from '../src/graph/read/any-format.js';
import { readPrintedTraces } from '../src/graph/read/error-traces.js';
import { fixtureNames, fixtureText, json, ndjson, readFixture } from './graph-files.js';

const encoder = new TextEncoder();
const decoder = new TextDecoder();

/** The number of inputs that were read and that were rejected. */
export interface FuzzCounts {
  readonly read: number;
  readonly rejected: number;
}

/**
 * Checks that each mutated graph file either round-trips or is rejected with an InputError.
 *
 * @throws Error with the seed and run number, for any other result
 */
export async function fuzzFiles(runs: number, seed: number): Promise<FuzzCounts> {
  const exported = await Promise.all(['ConL-tlchead.dot', 'BadL.json'].map(readFixture));
  const texts = [
    ...exported.flatMap((graph) => [ndjson(graph), json(graph)]),
    ...fixtureNames.map(fixtureText),
  ];
  const corpus = texts.filter((text) => text.length < 6000).map((text) => encoder.encode(text));
  const counts = { read: 0, rejected: 0 };
  for (let run = 0; run < runs; run++) {
    const rng = random(seed, run);
    const input = mutate(rng.pick(corpus), rng.pick(corpus), rng);
    try {
      const lines = ndjson(await readGraph({ chunks: [input], file: 'x' }));
      const roundTripped = ndjson(await readGraph({ chunks: [lines] }));
      if (roundTripped !== lines) throw new Error('the round trip changed the graph');
      counts.read++;
    } catch (error) {
      if (!(error instanceof InputError) || formatError(error).includes('\n')) {
        throw new Error(`seed ${seed}, run ${run} of the graph files: ${String(error)}`, { cause: error });
      }
      counts.rejected++;
    }
  }
  return counts;
}

/** Checks that each mutated TLC error trace is either read or rejected with an InputError. */
export function fuzzTraces(runs: number, seed: number): FuzzCounts {
  const position = 'line 8, col 11 to line 8, col 62 of module Con';
  const states = [
    '1: <Initial predicate>\n/\\ x = 0\n/\\ o = {}',
    `2: <Add(p1) ${position}>\n/\\ x = 0\n/\\ o = {p1}`,
    `3: <Inc ${position}>\n/\\ x = 1\n/\\ o = {p1}`,
    `2: Back to state: <Reset ${position}>`,
    '3: Stuttering',
  ];
  const counts = { read: 0, rejected: 0 };
  for (let run = 0; run < runs; run++) {
    const rng = random(seed, run);
    const printed = states.map((state) => {
      if (rng.below(3) > 0) return state;
      return decoder.decode(mutate(encoder.encode(state), encoder.encode(rng.pick(states)), rng));
    });
    try {
      ndjson(readPrintedTraces(printed.slice(0, 1 + rng.below(5)), {}));
      counts.read++;
    } catch (error) {
      if (!(error instanceof InputError)) {
        throw new Error(`seed ${seed}, run ${run} of the traces: ${String(error)}`, { cause: error });
      }
      counts.rejected++;
    }
  }
  return counts;
}
