// What the built-in models do with the results that harnesses record.

import type { ResultUse } from '../model.js';
import { exactKey, isRecord } from '../values.js';
import { isMicroOpList, keyToString, type MicroOp, parseRequest, responsesOf } from './store-requests.js';

/** For an operation whose result the model never reads. Jepsen repeats the arguments as the result. */
export function unreadResult(args: unknown, result: unknown): ResultUse {
  const isOk = typeof result === 'string' && /^(?::?ok)?$/i.test(result);
  return result === null || isOk || exactKey(result) === exactKey(args) ? 'acknowledgement' : 'ignored';
}

/** For an operation that succeeds in every state, so that `true` adds nothing. */
export function writeResult(args: unknown, result: unknown): ResultUse {
  return result === true ? 'acknowledgement' : unreadResult(args, result);
}

/** For an operation that failed if its result is `false`. A result such as 0 or "false" would be taken for success. */
export function conditionalResult(args: unknown, result: unknown): ResultUse {
  return result === false || writeResult(args, result) === 'acknowledgement' ? 'compared' : 'ignored';
}

export function storeResult(f: string, args: unknown, result: unknown): ResultUse {
  const request = parseRequest(f, args);
  const fields = isRecord(result) ? result : { succeeded: result };
  const isConditional = request.compare.length > 0;
  const branch = isConditional && fields['succeeded'] === false ? request.failure : request.success;
  const responses = responsesOf(request, result);
  const uses = new Set(branch.map((op, index) => responseUse(op, responses[index], args)));
  if (!request.isSingle) {
    const misnamed = otherField(result, ['succeeded', 'responses', 'revision']);
    if (misnamed !== undefined)
      return uses.has('ignored') && responses.length === 0 ? { misnamed } : 'ignored';
    const failsWithoutCondition = !isConditional && fields['succeeded'] === false;
    if (failsWithoutCondition || responses.length > branch.length) return 'ignored';
  }
  if (hasUnreadArguments(args, request.isSingle) || (!request.isSingle && echoesOtherKeys(branch, result)))
    return 'ignored';
  if (uses.has('ignored') || !hasNumbers(fields, ['revision'])) return 'ignored';
  return isConditional || 'revision' in fields || uses.has('compared') ? 'compared' : 'acknowledgement';
}

/** A misnamed field leaves its default in place: the value null, or the comparison `=`. */
function hasUnreadArguments(args: unknown, isSingle: boolean): boolean {
  if (!isRecord(args)) return false;
  if (isSingle)
    return otherField(args, ['type', 'key', 'value', 'target', 'result', 'lease', 'prevKv']) !== undefined;
  const parts = Object.values(args).flat();
  return (
    otherField(args, ['compare', 'success', 'failure']) !== undefined ||
    parts.some((part) => hasUnreadArguments(part, true))
  );
}

/** The responses of a transaction are matched with its operations by position, whichever keys they name. */
function echoesOtherKeys(ops: readonly MicroOp[], result: unknown): boolean {
  return (
    isMicroOpList(result) &&
    (result as readonly unknown[][]).some(([, key], index) => keyToString(key) !== ops[index]?.key)
  );
}

function responseUse({ type, value }: MicroOp, response: unknown, args: unknown): ResultUse {
  if (type === 'get') return isReadInFull(response) ? 'compared' : 'ignored';
  const deleted = isRecord(response) ? response['deleted'] : response;
  if (type === 'delete' && ['number', 'boolean'].includes(typeof deleted)) return 'compared';
  if (
    response === undefined ||
    [value, args].some((echo) => writeResult(echo, response) === 'acknowledgement')
  )
    return 'acknowledgement';
  if (
    type === 'delete' ||
    !isRecord(response) ||
    otherField(response, ['type', 'revision', 'prevKv']) !== undefined
  )
    return 'ignored';
  if (response['prevKv'] === undefined) return 'acknowledgement';
  return isKeyValueRead(response['prevKv']) ? 'compared' : 'ignored';
}

function isReadInFull(response: unknown): boolean {
  if (!isRecord(response)) return response !== undefined;
  const { kvs } = response;
  if (Array.isArray(kvs)) return kvs.length <= 1 && kvs.every(isKeyValueRead);
  return !('revision' in response) || otherField(response, ['revision', 'value']) === undefined;
}

const revisionFields = ['createRevision', 'modRevision', 'version'];

function isKeyValueRead(keyValue: unknown): boolean {
  return (
    isRecord(keyValue) &&
    'value' in keyValue &&
    hasNumbers(keyValue, revisionFields) &&
    otherField(keyValue, ['key', 'value', 'lease', ...revisionFields]) === undefined
  );
}

/** etcd's JSON gateway writes its numbers as strings, which the model skips. */
function hasNumbers(record: Readonly<Record<string, unknown>>, fields: readonly string[]): boolean {
  return fields.every((field) => typeof (record[field] ?? 0) === 'number');
}

function otherField(value: unknown, known: readonly string[]): string | undefined {
  return isRecord(value) ? Object.keys(value).find((field) => !known.includes(field)) : undefined;
}
