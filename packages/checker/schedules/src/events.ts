import type { TraceHeader } from '@synod/state-space/internal';
import { rejectEmptyJson } from '@synod/tla/internal';
import {
  encodeNative,
  isMap,
  type Trace,
  type TraceEvent,
  withExactMaps,
} from '@synod/trace-validation/internal';
import { readExecutionSync } from '@synod/trace-validation/schemas/internal';

export interface LoggedEvent {
  /** The event in the trace format. */
  readonly line: string;
  readonly parsed: TraceEvent;
}

const maxEntries = 20_000;

/** Parses each distinct event once. */
export class EventTable {
  readonly header: TraceHeader;
  readonly #headerLine: string;
  readonly #events = new Map<string, LoggedEvent>();

  constructor(spec: string) {
    this.#headerLine = JSON.stringify({ trace: 1, spec });
    this.header = { ...this.#parse('{"action":"Idle"}').header, place: {} };
  }

  /** Returns the event, or why it is invalid. */
  intern(action: string, params?: object, state?: object): LoggedEvent | string {
    if (typeof action !== 'string') return 'log takes the name of an action';
    const source = { action, params, state };
    try {
      const { line, key } = serialize(source);
      const known = this.#events.get(key);
      if (known !== undefined) return known;
      const parsed = withExactMaps(this.#parse(line).events[0] as TraceEvent, source);
      const event = { line, parsed: { ...parsed, place: {} } };
      if (this.#events.size === maxEntries) this.#events.clear();
      this.#events.set(key, event);
      return event;
    } catch (error) {
      return `cannot log ${action}: ${(error as Error).message}`;
    }
  }

  /** The text of a trace file. */
  text(events: readonly Pick<LoggedEvent, 'line'>[]): string {
    return [this.#headerLine, ...events.map(({ line }) => line), ''].join('\n');
  }

  #parse(line: string): Trace {
    return readExecutionSync(this.text([{ line }]), 'log');
  }
}

/** A Map has the same JSON as an object, but is compared in full, so the key also says which values are Maps. */
function serialize(source: { readonly params: unknown; readonly state: unknown }): {
  line: string;
  key: string;
} {
  if (source.state === undefined && isFlat(source.params)) {
    const line = JSON.stringify(source);
    return { line, key: line };
  }
  let maps = '';
  const line = JSON.stringify(source, function (this: unknown, name, value: unknown) {
    // JSON would omit the field, and an omitted field matches any value.
    if (value === undefined ? this !== source : typeof value === 'function' || typeof value === 'symbol')
      throw new TypeError(`"${name}" is ${value === undefined ? 'undefined' : `a ${typeof value}`}`);
    maps += isMap(value) ? '1' : '0';
    return rejectEmptyJson(encodeNative(value));
  });
  return { line, key: line + maps };
}

/** Most parameters need no replacer, which makes JSON.stringify several times slower. */
function isFlat(params: unknown): boolean {
  if (params === undefined) return true;
  return (
    params?.constructor === Object &&
    Object.values(params).every((value) => ['string', 'number', 'boolean'].includes(typeof value))
  );
}
