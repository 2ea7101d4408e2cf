import { JsonLogsSerializer, JsonTraceSerializer } from '@opentelemetry/otlp-transformer';
import { LoggerProvider, type ReadableLogRecord } from '@opentelemetry/sdk-logs';
import { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace';
import { describe, expect, it } from 'vitest';
import { correct, createShop, faulty } from './shop.js';

// The times are given, in the form that the SDK would choose, so that no result depends on the clock.
const seconds = 1_772_442_847;

/** Logs the messages within one millisecond. */
function records(messages: readonly string[], loggerOfPaid: string): Uint8Array {
  const emitted: ReadableLogRecord[] = [];
  const provider = new LoggerProvider({
    processors: [
      { onEmit: (record) => void emitted.push(record), async forceFlush() {}, async shutdown() {} },
    ],
  });
  for (const body of messages) {
    const logger = provider.getLogger(body === 'paid' ? loggerOfPaid : 'shop');
    logger.emit({ body, timestamp: [seconds, 0], attributes: { order: 17 } });
  }
  return JsonLogsSerializer.serializeRequest(emitted) as Uint8Array;
}

/** @param times the start and the end of each span, in microseconds */
function spans(names: readonly string[], times: (seq: number) => readonly [number, number]): Uint8Array {
  const exporter = new InMemorySpanExporter();
  const tracer = new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] }).getTracer(
    'shop',
  );
  for (const [seq, name] of names.entries()) {
    const [start, end] = times(seq);
    tracer
      .startSpan(name, { startTime: [seconds, start * 1000], attributes: { order: 17, seq } })
      .end([seconds, end * 1000]);
  }
  return JsonTraceSerializer.serializeRequest(exporter.getFinishedSpans()) as Uint8Array;
}

describe.each([{}, { partitionBy: '$.#attributes.order' }, { every: { process: 'shop' } }])(
  'with %j',
  (fields) => {
    async function validate(message: string, batch: Uint8Array, orderBy?: string): Promise<string> {
      const shop = createShop(message, { format: 'otlp', orderBy, ...fields });
      shop.write('otlp.json', batch);
      const { verdict, unchecked } = await shop.validate('otlp.json');
      return [verdict, ...unchecked.map(({ waiver }) => waiver)].join(', ');
    }

    it('equal timestamps keep their order only within a scope', async () => {
      expect(await validate('$.#body', records(correct, 'billing'))).toBe('could not tell, coarse-times');
      expect(await validate('$.#body', records(correct, 'shop'))).toBe('conforms');
      expect(await validate('$.#body', records(faulty, 'shop'))).toBe('diverges');
    });

    it.each<[string, Parameters<typeof spans>[1]]>([
      ['start in one millisecond', (seq) => [0, 30 - seq]],
      ['overlap by less than one', (seq) => [seq * 3000, seq * 3000 + 3200]],
    ])('doubts a pass that reordered spans that %s', async (_, times) => {
      expect(await validate('$.name', spans(correct, times))).toBe('conforms');
      expect(await validate('$.name', spans(faulty, times))).toBe('could not tell, coarse-times');
      expect(await validate('$.name', spans(faulty, times), '$.#attributes.seq')).toBe('diverges');
    });

    it.each<[string, Parameters<typeof spans>[1]]>([
      ['long', () => [0, 5000]],
      ['precise', (seq) => [seq + 1, 30]],
    ])('%s spans that overlap may take effect in any order', async (_, times) => {
      expect(await validate('$.name', spans(faulty, times))).toBe('conforms');
    });
  },
);
