import { HistoryError, type HistoryEvent, refuseUnknown } from '../client-history.js';
import type { Model } from '../history-model.js';
import { lock, mutex, tokenOf } from './lock-model.js';
import { isList } from './model-requests.js';
import { isRecord } from './model-values.js';
import { queue, unorderedQueue, valueSet } from './queue-model.js';
import { register } from './register-model.js';
import { store } from './store-model.js';

export type ModelName = 'register' | 'store' | 'lock' | 'mutex' | 'queue' | 'unordered-queue' | 'set';

const models: Readonly<Record<ModelName, (initial: unknown) => Model>> = {
  register,
  store,
  lock,
  mutex,
  queue,
  'unordered-queue': unorderedQueue,
  set: valueSet,
};

/** The names that Knossos has for some of them. */
const aliases: Readonly<Record<string, ModelName>> = {
  'cas-register': 'register',
  'multi-register': 'store',
  'fifo-queue': 'queue',
};

/** Finds a model by its name, here or in Knossos. */
export function modelNamed(name: string): ModelName | undefined {
  if (Object.hasOwn(models, name)) return name as ModelName;
  return Object.hasOwn(aliases, name) ? aliases[name] : undefined;
}

export const modelNames: readonly ModelName[] = Object.keys(models) as ModelName[];

export interface ModelOptions {
  /** The model; found by the names of the operations if it is not given. */
  readonly name?: ModelName | undefined;
  /** The value at first of a register, or of each key of a store. Where texts are appended it is the empty text, else null. */
  readonly initial?: unknown;
}

const optionNames: Record<keyof ModelOptions, true> = { name: true, initial: true };

/**
 * The model for a history.
 *
 * @throws HistoryError `model`, if none has its operations
 */
export function modelFor(history: readonly HistoryEvent[], options: ModelOptions = {}): Model {
  refuseUnknown(options, optionNames, 'modelFor');
  const { name = nameFor(history), initial } = options;
  const isText = history.some(
    ({ type, f, value }) => type === 'invoke' && f === 'append' && typeof textIn(value) === 'string',
  );
  return models[name](initial ?? (isText ? '' : null));
}

/** The value that is appended, beside a key or alone. */
function textIn(value: unknown): unknown {
  if (isRecord(value)) return value['value'];
  return Array.isArray(value) ? value[1] : value;
}

function nameFor(history: readonly HistoryEvent[]): ModelName {
  const events = history.filter(({ process }) => process !== 'nemesis');
  const names = new Set(events.filter(({ type }) => type === 'invoke').map(({ f }) => f));
  const has = (...known: readonly string[]): boolean => [...names].every((name) => known.includes(name));
  if (has('read', 'add', 'remove') && (names.has('add') || names.has('remove'))) return 'set';
  if (has('enqueue', 'dequeue', 'drain')) return 'queue';
  if (has('acquire', 'release', 'lock', 'unlock', 'holds')) {
    const answers = events.filter(({ type, f }) => type === 'ok' && (f === 'acquire' || f === 'lock'));
    return answers.some(({ value }) => tokenOf(value) !== undefined) ? 'lock' : 'mutex';
  }
  if (has('read', 'get', 'write', 'put', 'set', 'cas', 'append', 'delete')) {
    return events.some(isOnKeys) ? 'store' : 'register';
  }
  if (has('txn', 'transaction', 'read', 'get', 'write', 'put', 'append', 'delete')) return 'store';
  const list = [...names].map((name) => `"${name}"`).join(', ');
  throw new HistoryError(
    'model',
    `no model has the operations ${list}; there are ${modelNames.join(', ')}, or one of your own`,
  );
}

/** Whether an event shows that the arguments have keys in them, or the answers revisions. */
function isOnKeys({ type, f, key, value }: HistoryEvent): boolean {
  if (type === 'ok') return isRecord(value) && typeof value['revision'] === 'number';
  if (type !== 'invoke' || key !== undefined) return false;
  if (isList(value)) return true;
  return f === 'get'
    ? value !== undefined && value !== null
    : f === 'put' && isRecord(value) && 'key' in value;
}
