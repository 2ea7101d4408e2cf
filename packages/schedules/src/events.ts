import type { NativeEvent, TraceHeader } from '@synod/state-space/internal';
import { encodeLine, rejectOptions } from '@synod/tla/internal';
import type { Trace, TraceEvent } from '@synod/trace-validation/internal';
import { TraceParser } from '@synod/trace-validation/schemas/internal';

export interface LoggedEvent {
  /** The event in the trace format. */
  readonly line: string;
  readonly parsed: TraceEvent;
}

/** A trie, because looking up a few short keys is several times faster than serializing an event. */
interface Entry {
  readonly children: Map<unknown, Entry>;
  event?: LoggedEvent;
}

const maxEntries = 20_000;

/** Parses each distinct event once. */
export class EventTable {
  readonly header: TraceHeader;
  readonly #fields: object;
  readonly #rawParameters: boolean;
  readonly #root: Entry = { children: new Map() };
  #size = 0;

  /** @param fields those of the header */
  constructor(fields: object, { rawParameters = false }: { readonly rawParameters?: boolean } = {}) {
    this.#rawParameters = rawParameters;
    const { json, dropped } = encodeLine({ trace: 1, ...fields });
    for (const { path, description } of dropped) rejectOptions(`${path} is ${description}.`);
    this.#fields = json;
    this.header = { ...this.#parse('{"action":"Idle"}').header, place: {} };
  }

  /** Returns the event, or why it is invalid. */
  intern(action: string, params?: object, state?: object): LoggedEvent | string {
    if (typeof action !== 'string') return 'log takes the name of an action';
    const source = { action, params, state };
    try {
      const entry = this.#entry(
        (state === undefined && flatKeys(action, params)) || [this.#serialize(source)],
      );
      if (entry.event !== undefined) return entry.event;
      const line = this.#serialize(source);
      const parsed = this.#parse(line).events[0] as TraceEvent;
      entry.event = { line, parsed: { ...parsed, place: {} } };
      return entry.event;
    } catch (error) {
      return `cannot log ${action}: ${(error as Error).message}`;
    }
  }

  /** The text of a trace file. */
  text(events: readonly Pick<LoggedEvent, 'line'>[], headerFields: object = {}): string {
    const header = JSON.stringify({ ...this.#fields, ...headerFields });
    return [header, ...events.map(({ line }) => line), ''].join('\n');
  }

  #serialize(source: object): string {
    const { json, dropped } = encodeLine(source);
    // An omitted field would match any value.
    for (const { path, description } of dropped) throw new TypeError(`${path} is ${description}`);
    return JSON.stringify(json);
  }

  #entry(keys: readonly unknown[]): Entry {
    if (this.#size > maxEntries) {
      this.#root.children.clear();
      this.#size = 0;
    }
    let entry = this.#root;
    for (const key of keys) entry = entry.children.get(key) ?? this.#addChild(entry, key);
    return entry;
  }

  #addChild(parent: Entry, key: unknown): Entry {
    const child: Entry = { children: new Map() };
    parent.children.set(key, child);
    this.#size += 1;
    return child;
  }

  #parse(line: string): Trace {
    const parser = new TraceParser({ file: 'log', rawParameters: this.#rawParameters });
    parser.push(this.text([{ line }]));
    return parser.finish();
  }
}

/** The action, names and values of an event whose parameters are all named primitives; otherwise undefined. */
function flatKeys(action: string, params: object = {}): readonly unknown[] | undefined {
  if (Object.getPrototypeOf(params) !== Object.prototype) return undefined;
  const keys: unknown[] = [action];
  for (const name of Object.keys(params)) {
    const value: unknown = Reflect.get(params, name);
    if (typeof value === 'object' || typeof value === 'function') return undefined;
    keys.push(name, value);
  }
  return keys;
}

/** A trace whose line numbers count the events from 1. */
export function traceOf(header: TraceHeader, events: readonly LoggedEvent[]): Trace {
  const numbered = events.map(({ parsed }, index) => ({
    ...parsed,
    place: { file: 'event', line: index + 1 },
  }));
  return { header, events: numbered, warnings: [] };
}

/** Without a model, the parameters keep their JSON form, and positional ones are numbered. */
export function plainEvents(events: readonly LoggedEvent[]): readonly NativeEvent[] {
  return events.map(({ line }) => {
    const { action, params } = JSON.parse(line) as { action: string; params?: { type?: unknown } };
    const { type, ...fields } = params ?? {};
    return { type: action, ...fields, ...(type !== undefined && { $type: type }) };
  });
}
