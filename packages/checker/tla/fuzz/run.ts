import { readdirSync, readFileSync } from 'node:fs';
import { InputError } from '../src/index.js';
import { mutate } from './mutate.js';
import { type Random, random } from './random.js';
import { type Target, targets } from './targets.js';

/** An input for which a parser threw something other than an InputError. */
export interface Failure {
  readonly target: string;
  readonly run: number;
  readonly input: Uint8Array;
  readonly error: unknown;
}

/** The result of a fuzzing session. */
export interface Outcome {
  readonly runs: number;
  readonly accepted: number;
  readonly rejected: number;
  readonly slowest: { readonly run: number; readonly milliseconds: number };
  readonly failure: Failure | undefined;
}

const fixtures = new URL('../fixtures/', import.meta.url);

/** Loads the seed corpus of each target. Large fixtures are skipped, because they would dominate the run time. */
function corpus(): ReadonlyMap<Target, readonly Uint8Array[]> {
  const files = readdirSync(fixtures).map((name) => ({
    name,
    bytes: new Uint8Array(readFileSync(new URL(name, fixtures))),
  }));
  const encoder = new TextEncoder();
  return new Map(
    targets.map((target) => {
      const samples = files.filter(({ name }) => target.fixturePattern.test(name)).map(({ bytes }) => bytes);
      return [
        target,
        [
          ...samples.filter((bytes) => bytes.length < 5000),
          ...target.inlineSeeds.map((text) => encoder.encode(text)),
        ],
      ];
    }),
  );
}

/** Returns a function that generates the input of a run, deterministically from the seed and the run number. */
export function inputs(seed: number): (run: number) => { target: Target; input: Uint8Array; rng: Random } {
  const samplesByTarget = corpus();
  const all = [...samplesByTarget.values()].flat();
  return (run) => {
    const rng = random(seed, run);
    const target = targets[run % targets.length] as Target;
    const samples = samplesByTarget.get(target) ?? [];
    const input = mutate(rng.pick(samples), rng.pick(rng.below(4) === 0 ? all : samples), rng);
    return { target, input, rng };
  };
}

/** Splits the input into chunks of bytes or text, as a stream might deliver it. */
function toChunks(input: Uint8Array, text: string, rng: Random): (Uint8Array | string)[] {
  const content: Uint8Array | string = rng.below(3) === 0 ? text : input;
  if (rng.below(2) === 0) return [content];
  const size = 1 + rng.below(rng.pick([100, 10_000]));
  const result: (Uint8Array | string)[] = [];
  for (let offset = 0; offset < content.length; offset += size)
    result.push(content.slice(offset, offset + size));
  return result;
}

/**
 * Executes the runs from `from` (inclusive) to `to` (exclusive), and stops at the first failure.
 *
 * @param onRunStart called before each run, so that a watchdog can tell which run hangs
 */
export async function fuzz(
  seed: number,
  from: number,
  to: number,
  onRunStart?: (run: number) => void,
): Promise<Outcome> {
  const generate = inputs(seed);
  const decoder = new TextDecoder();
  let [accepted, rejected] = [0, 0];
  let slowest = { run: from, milliseconds: 0 };
  for (let run = from; run < to; run++) {
    onRunStart?.(run);
    const { target, input, rng } = generate(run);
    const start = performance.now();
    try {
      const text = decoder.decode(input);
      await target.read(toChunks(input, text, rng), text);
      accepted += 1;
    } catch (error) {
      if (!(error instanceof InputError)) {
        return {
          runs: run - from + 1,
          accepted,
          rejected,
          slowest,
          failure: { target: target.name, run, input, error },
        };
      }
      rejected += 1;
    }
    const milliseconds = performance.now() - start;
    if (milliseconds > slowest.milliseconds) slowest = { run, milliseconds };
  }
  return { runs: to - from, accepted, rejected, slowest, failure: undefined };
}
