import { reportTrace } from '@synod/trace-validation/internal';
import { describe, expect, it } from 'vitest';
import { modelOfText, traceOfLines } from '../../trace-validation/test/text-model.js';
import { driveBehaviours } from '../src/drive/drive.js';
import { emptyObjectCases, shelfConfig, shelfModule } from './shelf.js';

const model = await modelOfText(shelfModule, shelfConfig);

describe.each([
  ['spec', model],
  ['graph', { ...model, onDemand: undefined }],
])('{} with the engine %s', (_, target) => {
  it.each(emptyObjectCases)('$title', ({ header, events, verdict, warning }) => {
    const trace = traceOfLines({ trace: 1, spec: 'Shelf', ...header }, events);
    const report = reportTrace(trace, target, ['run'], { allow: ['skipped-lines', 'no-steps'] });
    expect(report.verdict).toBe(verdict);
    expect(report.warnings.map((text) => text.split(': {} is a wildcard')[0])).toEqual(
      warning ? [warning] : [],
    );
    expect(reportTrace(trace, target, ['run']).verdict).toBe(warning ? 'could not tell' : verdict);
  });
});

it('resolves {} in a parameter from a set that is too large to enumerate', async () => {
  const large = await modelOfText(
    `---- MODULE Large ----
EXTENDS Naturals, Sequences
VARIABLE x
Init == x = 0
Take(s) == x' = s
Pair(p) == x' = p
Next == (\\E s \\in SUBSET (1..40) : Take(s)) \\/ (\\E p \\in (SUBSET (1..40)) \\X Seq(Nat) : Pair(p))
====`,
    'INIT Init NEXT Next',
  );
  for (const event of [
    { action: 'Take', params: [{}] },
    { action: 'Pair', params: [[{}, {}]] },
  ]) {
    const report = reportTrace(traceOfLines({ trace: 1, spec: 'Large' }, [event]), large, ['run']);
    expect(report).toMatchObject({ verdict: 'conforms', warnings: [] });
  }
});

describe('{} from an adapter', () => {
  const drive = (observed: object): ReturnType<typeof driveBehaviours> => {
    const adapter = { reset: () => {}, step: () => true, observe: () => observed as never };
    const behaviour = { start: model.space.initial[0] as number, steps: [] };
    return driveBehaviours(model, adapter, [behaviour], { refusals: false });
  };

  it('does not match a non-empty set', async () => {
    expect((await drive({ stock: { tags: {} } })).verdict).toBe('diverges');
  });

  it('is incomplete if it matches a non-empty function', async () => {
    const { failure } = await drive({ stock: {}, items: {}, queue: {}, last: {} });
    expect(failure?.message).toContain('stock is missing or incomplete');
  });
});
