// The way in which a run is logged must not change its verdict, except to inconclusive where information is lost.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { validateLock } from './lock.js';
import { type LoggedMessage, loggers, systems, writeLog } from './log-writers.js';

const correctRun = ['acquired a', 'idle a', 'released a', 'acquired b', 'idle a', 'released b'];
/** Without its third message, this run is correct, so losing that message would hide the violation. */
const violatingRun = ['acquired a', 'idle a', 'acquired b', 'released a'];

/** Lengths in bytes that put a split in the fields after the padding, or in the padding itself. */
const padding = fc
  .tuple(fc.constantFrom(0, 0, 8192, 16_384, 20_000), fc.nat(70), fc.constantFrom('x', 'é', '😀'))
  .map(([bytes, less, character]) =>
    character.repeat(Math.max(1, (bytes - less) / Buffer.byteLength(character))),
  );

function messages(run: readonly string[], isLossy: boolean): fc.Arbitrary<readonly LoggedMessage[]> {
  const harmless = [undefined, ['pad', false], ['msg', true], ['client', true]] as const;
  const harmful = [
    ['msg', false],
    ['client', false],
  ] as const;
  const message = (text: string, index: number): fc.Arbitrary<LoggedMessage> => {
    // A log without any event is an error, so the first message is always intact.
    const mayLose = isLossy && index > 0;
    return fc.record({
      msg: fc.constant(text.slice(0, -2)),
      client: fc.constant(text.slice(-1)),
      stream: fc.constantFrom('stdout', 'stderr'),
      padding,
      isColoured: fc.boolean(),
      repeat: fc.constantFrom(...harmless, ...(mayLose ? harmful : [])),
      isLost: fc.nat(5).map((n) => mayLose && n === 3),
      isLate: fc.boolean(),
    });
  };
  return fc.tuple(...run.map(message));
}

const combinations = Object.entries(systems).flatMap(([name, system]) =>
  Object.entries(loggers).map(([format, logger]) => ({ name, system, format, logger })),
);

describe.each(combinations)('$format messages through $name', ({ system, format, logger }) => {
  it.each([
    ['a violating run diverges', violatingRun, false, ['diverges']],
    ['a violating run never conforms, whatever is lost', violatingRun, true, ['diverges', 'could not tell']],
    ['a correct run conforms', correctRun, false, ['conforms']],
    ['a correct run never diverges, whatever is lost', correctRun, true, ['conforms', 'could not tell']],
  ])('%s', async (_, run, isLossy, verdicts) => {
    const inputs = fc.tuple(messages(run, isLossy), fc.constantFrom(...system.mappings), fc.nat(9));
    const property = fc.property(inputs, async ([logged, [fields, path], tenths]) => {
      const layout = path === '$' ? { format } : { ...fields, decode: { [path]: format } };
      const source = writeLog(logged, logger, system, tenths / 10);
      const { verdict, records } = await validateLock({ ...layout, lines: logger.rules(path) }, source);
      expect(verdicts).toContain(verdict);
      expect(records?.total).toBe(run.length);
    });
    await fc.assert(property, { seed: 1, numRuns: 10, endOnFailure: true });
  });
});
