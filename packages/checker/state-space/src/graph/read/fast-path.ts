import { key, type TlaSet, type TlaValue } from '@synod/tla';
import { hashOfKey, type RankedEntry, rankedSetOf } from '@synod/tla/internal';

/** A fast path for state graph lines in exactly the form that `graphLines` writes. It avoids a full JSON parse. */
export interface GraphLineReader {
  /** Reads the state with the expected ID. Returns undefined if the line needs a full parse. */
  state(
    text: string,
    expected: number,
  ): { readonly values: readonly TlaValue[]; readonly initial: boolean } | undefined;
  /** Reads a transition whose label is cached. Returns undefined if the line needs a full parse. */
  step(text: string): { readonly from: number; readonly label: number; readonly to: number } | undefined;
  /** Caches the label of the last transition that needed a full parse. */
  cacheLabel(label: number): void;
}

const stepLine = /^\{"from":(0|[1-9]\d{0,8}),(.*)"to":(0|[1-9]\d{0,8})\}$/;
/** Matches label text that could contain a second `from` or `to` key, which would override one of the two state IDs. */
const ambiguous = /\\|"from"|"to"/;

const initialMark = '"initial":true,';
const valuesOpen = '"values":{';

/** @param parse parses one value; returns undefined if its line needs a full parse */
export function createGraphLineReader(
  variables: readonly string[],
  parse: (text: string) => TlaValue | undefined,
): GraphLineReader {
  const valueReader = createValueReader(parse);
  const names = variables.map((name, i) => `${i === 0 ? '' : ','}${JSON.stringify(name)}:`);
  let last: readonly Slice[] = [];
  const labels = new Map<string, number>();
  let pendingLabelText: string | undefined;
  return {
    state(text, expected) {
      const start = `{"state":${expected},`;
      if (!text.startsWith(start)) return undefined;
      const initial = text.startsWith(initialMark, start.length);
      let offset = start.length + (initial ? initialMark.length : 0);
      if (!text.startsWith(valuesOpen, offset)) return undefined;
      offset += valuesOpen.length;
      const valueSlices: Slice[] = [];
      for (const [i, name] of names.entries()) {
        if (!text.startsWith(name, offset)) return undefined;
        const slice = valueReader.read(text, offset + name.length, last[i]);
        if (slice === undefined) return undefined;
        valueSlices.push(slice);
        offset = slice.end;
      }
      if (!text.startsWith('}}', offset) || offset + 2 !== text.length) return undefined;
      last = valueSlices;
      return { values: valueSlices.map(({ value }) => value), initial };
    },
    step(text) {
      pendingLabelText = undefined;
      if (!text.startsWith('{"from":')) return undefined;
      const [, from, middle, to] = stepLine.exec(text) ?? [];
      if (middle === undefined) return undefined;
      const label = labels.get(middle);
      if (label !== undefined) return { from: Number(from), label, to: Number(to) };
      if (!ambiguous.test(middle)) pendingLabelText = middle;
      return undefined;
    },
    cacheLabel(label) {
      if (pendingLabelText !== undefined) labels.set(detach(pendingLabelText), label);
      pendingLabelText = undefined;
    },
  };
}

/** Reads values in place from lines of JSON, parsing each distinct text only once. */
interface ValueReader {
  /**
   * Reads the value that starts at `offset`. Returns undefined if it needs a full parse.
   *
   * @param last the corresponding value of the previous line
   */
  read(text: string, offset: number, last?: Slice): Slice | undefined;
}

/** A value, its text, and its end offset. */
interface Slice {
  readonly value: TlaValue;
  readonly text: string;
  readonly end: number;
}

const setPrefix = '{"#set":[';

/** The maximum nesting of sets that are read element by element. */
const maxSetDepth = 20;

/** The value cache is cleared when its keys exceed this many characters in total. */
const maxCachedChars = 32_000_000;

const [quote, backslash, comma, openBracket, closeBracket, openBrace, closeBrace] = [
  34, 92, 44, 91, 93, 123, 125,
];

/** @param parse parses one value; returns undefined if it is invalid or needs a full parse */
function createValueReader(parse: (text: string) => TlaValue | undefined): ValueReader {
  const cache = new Map<string, RankedEntry>();
  let cachedChars = 0;
  const parseCached = (slice: string): RankedEntry | undefined => {
    const cached = cache.get(slice);
    if (cached !== undefined) return cached;
    const value = parse(slice);
    if (value === undefined) return undefined;
    const entry = entryOf(value);
    cachedChars += slice.length;
    if (cachedChars > maxCachedChars) {
      cache.clear();
      cachedChars = slice.length;
    }
    cache.set(detach(slice), entry);
    return entry;
  };
  let end = -1;
  const readValue = (text: string, offset: number): RankedEntry | undefined => {
    end = valueEnd(text, offset);
    return end < 0 ? undefined : parseCached(text.slice(offset, end));
  };
  const readElement = (text: string, offset: number, depth: number): RankedEntry | undefined => {
    if (!text.startsWith(setPrefix, offset)) return readValue(text, offset);
    const inner = readSet(text, offset + setPrefix.length, depth);
    return inner && entryOf(inner);
  };
  const readSet = (text: string, start: number, depth: number): TlaSet | undefined => {
    if (depth === 0) return undefined;
    const entries: RankedEntry[] = [];
    let offset = start;
    let isLast = text.charCodeAt(offset) === closeBracket;
    while (!isLast) {
      const entry = readElement(text, offset, depth - 1);
      if (entry === undefined) return undefined;
      entries.push(entry);
      isLast = text.charCodeAt(end) === closeBracket;
      if (!isLast && text.charCodeAt(end) !== comma) return undefined;
      offset = isLast ? end : end + 1;
    }
    if (text.charCodeAt(offset + 1) !== closeBrace) return undefined;
    end = offset + 2;
    return rankedSetOf(entries);
  };
  return {
    read(text, offset, last) {
      if (last !== undefined && text.startsWith(last.text, offset)) {
        const next = text.charCodeAt(offset + last.text.length);
        if (next === comma || next === closeBrace) return { ...last, end: offset + last.text.length };
      }
      const value = text.startsWith(setPrefix, offset)
        ? readSet(text, offset + setPrefix.length, maxSetDepth)
        : readValue(text, offset)?.value;
      return value === undefined ? undefined : { value, text: text.slice(offset, end), end };
    },
  };
}

/** Wraps a value with the key and hash that it needs as a set element. */
function entryOf(value: TlaValue): RankedEntry {
  const text = key(value);
  // Elements are written in key order, so no rank is needed.
  return { value, key: text, hash: hashOfKey(text), rank: Number.NaN };
}

/** Copies a substring, so that it does not retain the large string that it was sliced from. */
function detach(text: string): string {
  return JSON.parse(JSON.stringify(text)) as string;
}

/** Returns the end of the well-formed value at `offset`, or -1 if the line ends first. */
function valueEnd(text: string, offset: number): number {
  let depth = 0;
  for (let i = offset; i < text.length; i++) {
    const c = text.charCodeAt(i);
    if (c === quote) {
      i++;
      for (; i < text.length && text.charCodeAt(i) !== quote; i++) if (text.charCodeAt(i) === backslash) i++;
    } else if (c === openBrace || c === openBracket) depth++;
    else if (c === closeBrace || c === closeBracket) {
      if (depth === 0) return i;
      depth--;
    } else if (c === comma && depth === 0) return i;
  }
  return -1;
}
