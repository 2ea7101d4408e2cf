import type { Label } from '@synod/spec';
import { memoize, oneOf, type StateSpace } from '@synod/state-space/internal';
import type { Json } from '@synod/tla';
import { checkOptions } from '@synod/tla/internal';
import type { SpaceBehaviour } from '../behaviour/behaviour.js';
import { paramsJson, stateJson } from '../behaviour/to-trace.js';

/** Which variables each event records: all, those that its step changed, or none. */
export const observationModes = ['all', 'changed', 'none'] as const;

export type ObservationMode = (typeof observationModes)[number];

/** Options for writing behaviours as traces. */
export interface TraceTextOptions {
  /** The name of the module. */
  readonly spec: string;
  /** The name of the model, if it is one that ships with Synod. */
  readonly model?: string | undefined;
  /** Which variables each event records. Default: `all`. */
  readonly observe?: ObservationMode | undefined;
}

/**
 * Creates a serializer from behaviours to traces (docs/reference/trace-format.md). It caches the JSON of each state and label, so
 * it is fast for large suites. An unlabelled step, or a behaviour without steps, becomes a state-only event.
 *
 * @param space the state space of the behaviours
 * @returns a function that takes a behaviour and an optional `meta` header field, and returns the text of the trace
 */
export function traceTexts(
  space: StateSpace,
  options: TraceTextOptions,
): (behaviour: SpaceBehaviour, meta?: Json) => string {
  checkOptions(options, { spec: 'string', model: 'string', observe: oneOf(observationModes) }, 'traceTexts');
  const { spec, model, observe = 'all' } = options;
  const fieldsOf = memoize((state: number) =>
    Object.entries(stateJson(space, state)).map(
      ([name, value]) => `${JSON.stringify(name)}:${JSON.stringify(value)}`,
    ),
  );
  const stateText = memoize((state: number) => `{${fieldsOf(state).join()}}`);
  const labelText = memoize((label: Label) => {
    const params = paramsJson(space, label);
    const paramsField = Object.keys(params).length === 0 ? '' : `,"params":${JSON.stringify(params)}`;
    return `"action":${JSON.stringify(label.action)}${paramsField}`;
  });
  const eventLine = (from: number, label: Label, to: number): string => {
    if (label.action === '') return `{"state":${stateText(to)}}`;
    if (observe === 'all') return `{${labelText(label)},"state":${stateText(to)}}`;
    const before = observe === 'none' || from === to ? undefined : fieldsOf(from);
    const changed = before === undefined ? [] : fieldsOf(to).filter((field, i) => field !== before[i]);
    return changed.length === 0
      ? `{${labelText(label)}}`
      : `{${labelText(label)},"state":{${changed.join()}}}`;
  };
  return ({ start, steps }, meta) => {
    const header = { trace: 1, spec, ...(model === undefined ? {} : { model }) };
    const end = meta === undefined ? '' : `,"meta":${JSON.stringify(meta)}`;
    const lines = [`${JSON.stringify(header).slice(0, -1)},"init":${stateText(start)}${end}}`];
    let from = start;
    for (const { label, to } of steps) {
      lines.push(eventLine(from, label, to));
      from = to;
    }
    if (steps.length === 0) lines.push(`{"state":${stateText(start)}}`);
    return `${lines.join('\n')}\n`;
  };
}
