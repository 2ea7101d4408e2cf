import { checkOptionNames, HistoryError, type HistoryEvent } from '../history.js';
import type { Model } from '../model.js';
import { isRecord } from '../values.js';
import { queue, unorderedQueue, valueSet } from './collections.js';
import { lock, mutex, tokenOf } from './lock.js';
import { register } from './register.js';
import { store } from './store.js';
import { isMicroOpList } from './store-requests.js';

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

/** Knossos's names for some of the models. */
const aliases: Readonly<Record<string, ModelName>> = {
  'cas-register': 'register',
  'multi-register': 'store',
  'fifo-queue': 'queue',
};

/** Looks up a model by its name, or by its name in Knossos. */
export function modelNamed(name: string): ModelName | undefined {
  if (Object.hasOwn(models, name)) return name as ModelName;
  return Object.hasOwn(aliases, name) ? aliases[name] : undefined;
}

export const modelNames: readonly ModelName[] = Object.keys(models) as ModelName[];

export interface ModelOptions {
  /** The model (default: inferred from the names of the operations). */
  readonly name?: ModelName | undefined;
  /**
   * The initial value of a register, or of each key of a store (default: '' if strings are appended, otherwise null).
   */
  readonly initial?: unknown;
}

const optionNames: Record<keyof ModelOptions, true> = { name: true, initial: true };

/**
 * Creates the model for a history.
 *
 * @throws HistoryError `model` if no model supports its operations
 */
export function modelFor(history: readonly HistoryEvent[], options: ModelOptions = {}): Model {
  checkOptionNames(options, optionNames, 'modelFor');
  const { name = inferModelName(history), initial } = options;
  const isText = history.some(
    ({ type, f, value }) => type === 'invoke' && f === 'append' && typeof appendedValue(value) === 'string',
  );
  return models[name](initial ?? (isText ? '' : null));
}

/** The appended value, with or without a key. */
function appendedValue(value: unknown): unknown {
  if (isRecord(value)) return value['value'];
  return Array.isArray(value) ? value[1] : value;
}

function inferModelName(history: readonly HistoryEvent[]): ModelName {
  const events = history.filter(({ process }) => process !== 'nemesis');
  const names = new Set(events.filter(({ type }) => type === 'invoke').map(({ f }) => f));
  const hasOnly = (...supported: readonly string[]): boolean =>
    [...names].every((name) => supported.includes(name));
  if (hasOnly('read', 'add', 'remove') && (names.has('add') || names.has('remove'))) return 'set';
  if (hasOnly('enqueue', 'dequeue', 'drain')) return 'queue';
  if (hasOnly('acquire', 'release', 'lock', 'unlock', 'holds')) {
    const completions = events.filter(({ type, f }) => type === 'ok' && (f === 'acquire' || f === 'lock'));
    return completions.some(({ value }) => tokenOf(value) !== undefined) ? 'lock' : 'mutex';
  }
  if (hasOnly('read', 'get', 'write', 'put', 'set', 'cas', 'append', 'delete')) {
    return events.some(impliesStore) ? 'store' : 'register';
  }
  if (hasOnly('txn', 'transaction', 'read', 'get', 'write', 'put', 'append', 'delete')) return 'store';
  const list = [...names].map((name) => `"${name}"`).join(', ');
  throw new HistoryError(
    'model',
    `no built-in model supports the operations ${list}; use one of ${modelNames.join(', ')}, or a custom model`,
  );
}

/** Whether an event shows that arguments contain keys, or that results contain revisions. */
function impliesStore({ type, f, key, value }: HistoryEvent): boolean {
  if (type === 'ok') return isRecord(value) && typeof value['revision'] === 'number';
  if (type !== 'invoke' || key !== undefined) return false;
  if (isMicroOpList(value)) return true;
  return f === 'get'
    ? value !== undefined && value !== null
    : f === 'put' && isRecord(value) && 'key' in value;
}
