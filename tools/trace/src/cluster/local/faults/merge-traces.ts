import type { TraceHeader } from '@synod/roles/internal';

/**
 * Merges the nodes' traces of one Paxos instance. The constant `Value` becomes the set of values in 2a and 2b messages: no
 * node knows the proposals of the others, and a value that never reached phase 2 is irrelevant.
 *
 * @param texts one trace per node; a torn last line is dropped
 * @returns undefined if no node recorded an event
 */
export function mergeTraces(header: TraceHeader, texts: readonly string[]): string | undefined {
  const events = texts.flatMap((text) =>
    text
      .slice(0, text.lastIndexOf('\n') + 1)
      .split('\n')
      .slice(1, -1),
  );
  if (events.length === 0) return undefined;
  const lines = events.map((line) => ({ line, event: JSON.parse(line) as EventFields }));
  // Trace validation tries the events in file order first, so sort them causally, by the sum of their vector clocks.
  lines.sort((a, b) => clockSum(a.event) - clockSum(b.event));
  const values = new Set<string>();
  for (const { event } of lines) {
    const { params, state } = event;
    for (const value of [params?.v, ...Object.values(state?.maxVal ?? {})]) {
      if (value !== undefined && value !== 'None') values.add(value);
    }
  }
  const constants = { ...header.constants, Value: [...values].toSorted(), None: 'None' };
  return `${[JSON.stringify({ ...header, constants, order: 'clock' }), ...lines.map(({ line }) => line)].join('\n')}\n`;
}

function clockSum({ clock }: EventFields): number {
  return Object.values(clock).reduce((sum, count) => sum + count, 0);
}

/** The fields of an event that merging needs. */
interface EventFields {
  readonly clock: Readonly<Record<string, number>>;
  readonly params?: { readonly v?: string };
  readonly state?: { readonly maxVal?: Readonly<Record<string, string>> };
}
