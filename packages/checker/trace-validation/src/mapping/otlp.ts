// OpenTelemetry's JSON encoding of spans and log records, as its file exporter writes it.
import { isArray } from '@synod/state-space/core/internal';
import type { Json } from '@synod/tla';
import { parseExactly } from '../read/exact-numbers.js';
import { fromBase64 } from './characters.js';
import { type Fields, isFields } from './envelope.js';
import { otlpBatches } from './format-advice.js';
import { droppedAttributes, withField, withMissingFields } from './path.js';
import { oneOf, type Reading, repeatedReason, stored, Unreadable } from './unreadable.js';

/** Returns the spans and log records of a batch. A batch of metrics is a single record. */
export function otlpRecords(batch: Json): readonly Json[] {
  const signals = isFields(batch) ? otlpBatches.filter(([name]) => batch[name] !== undefined) : [];
  if (signals.length === 0) {
    const isKnown = isFields(batch) && Object.keys(batch).every((name) => name === 'resourceMetrics');
    return [isKnown ? batch : notOtlp('it has neither resourceSpans nor resourceLogs')];
  }
  return signals.flatMap(([resources, scopes, records]) =>
    children(batch, resources, (resource) => {
      const resourceAttributes = attributesOf(resource['resource']);
      return children(resource, scopes, (scope) =>
        children(scope, records, (record) => {
          withField(record, '#attributes', stored(attributesOf(record)));
          withField(record, '#resource', stored(resourceAttributes));
          return [
            record['body'] === undefined
              ? record
              : withField(record, '#body', stored(anyValue(record['body']))),
          ];
        }),
      );
    }),
  );
}

const scopeNames = new WeakMap<Fields, string>();

/** Identifies the resource and the instrumentation scope of a record, if it is from an OTLP batch. */
export function scopeOf(record: Json): string | undefined {
  const parent = isFields(record) ? record['#parent'] : undefined;
  if (!isFields(parent)) return undefined;
  if (otlpBatches.every(([, , records]) => parent[records] === undefined)) return scopeOf(parent);
  const resource = (parent['#parent'] as Fields | undefined)?.['resource'];
  return scopeNames.getOrInsertComputed(parent, () => JSON.stringify([resource, parent['scope']]));
}

function notOtlp(reason: string): Json {
  return stored(new Unreadable(`the line is not an OTLP batch: ${reason}`));
}

function children(parent: Json, name: string, read: (child: Fields) => readonly Json[]): readonly Json[] {
  const fields = parent as Fields;
  const list = fields[name] ?? undefined;
  if (list instanceof Unreadable) return [list];
  if (list === undefined) {
    // An empty list is omitted, but a list under another name, as in old versions, would be lost.
    const other = Object.keys(fields).find(
      (field) => isArray(fields[field] as Json) && !field.startsWith('resource'),
    );
    return other === undefined ? [] : [notOtlp(`expected ${name}, but found ${other}`)];
  }
  if (!isArray(list) || !list.every(isFields)) return [notOtlp(`${name} is not an array of objects`)];
  return list.flatMap((child) => read(withField(child, '#parent', parent) as Fields));
}

function attributesOf(owner: Json | undefined): Reading {
  if (owner instanceof Unreadable) return owner.map((candidate) => attributesOf(stored(candidate)));
  if (!isFields(owner)) return {};
  const attributes = keyValues(owner['attributes']);
  const dropped = droppedAttributes(owner);
  return dropped !== undefined && isFields(attributes) ? withMissingFields(attributes, dropped) : attributes;
}

function keyValues(list: Json | undefined): Reading {
  if (list instanceof Unreadable) return new Unreadable(list.reason);
  const values = new Map<string, Reading[]>();
  for (const pair of list !== undefined && isArray(list) ? list : []) {
    const { key = '', value = null } = isFields(pair) ? pair : {};
    if (typeof key !== 'string') return new Unreadable('the key of an attribute is not a string');
    values.getOrInsertComputed(key, () => []).push(anyValue(value));
  }
  return Object.fromEntries(
    Array.from(values, ([key, all]) => [key, stored(oneOf(all, repeatedReason(key)))]),
  );
}

/** Converts an AnyValue, such as `{"intValue": "7"}`, to the JSON value that it stands for. */
function anyValue(json: Json): Reading {
  if (json instanceof Unreadable) return json.map((candidate) => anyValue(stored(candidate)));
  const [entry, ...others] = isFields(json) ? Object.entries(json) : [];
  if (entry === undefined) return isFields(json) ? null : json;
  const [type, value] = entry;
  if (value instanceof Unreadable) return value.map((candidate) => anyValue({ [type]: stored(candidate) }));
  const converted = others.length === 0 ? convertValue(type, value) : undefined;
  return (
    converted ??
    new Unreadable(`a value with ${Object.keys(json as Fields).join(' and ')} is not valid in OTLP`, {
      isPresent: true,
    })
  );
}

function convertValue(type: string, value: Json): Reading {
  const values = isFields(value) ? (value['values'] ?? []) : undefined;
  switch (type) {
    case 'stringValue':
    case 'boolValue':
    case 'doubleValue':
      return value;
    case 'intValue':
      if (typeof value !== 'string') return value;
      return /^(?:0|-?[1-9]\d{0,18})$/.test(value) ? parseExactly(value) : undefined;
    case 'bytesValue':
      return typeof value === 'string' ? fromBase64(value) : undefined;
    case 'arrayValue':
      return values !== undefined && isArray(values)
        ? values.map((element) => stored(anyValue(element)))
        : undefined;
    case 'kvlistValue':
      return keyValues(values);
    default:
      return undefined;
  }
}
