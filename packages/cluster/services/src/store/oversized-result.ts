// A transaction's response is limited by what its reads find before it runs. Its own writes can make them find far more:
// thousands of reads of a value that it has just put add up to gigabytes. Failing to allocate those would stop every
// member, so a result that cannot be sent anyway is measured instead of kept.

import { encodeData } from '../protocol/data.js';
import { CommandRejectedError } from '../protocol/errors.js';
import { maxResultBytes, resultSizeProblem } from '../protocol/messages.js';
import { type Result, unsendableResult } from '../protocol/results.js';
import type { KeyValue, StoreResult } from './commands.js';

/** The command was executed in full, but its result is too large to send. */
export class OversizedResultError extends CommandRejectedError {}

/** The size of the key-value pairs that a transaction has read. */
export interface ReadSize {
  /** A lower bound on the encoded size of all pairs. */
  minBytes: number;
  /** The exact number of bytes that the omitted pairs would add to the encoded result. */
  omittedBytes: number;
}

/** The field names alone take more than this. */
const minOverheadBytes = 50;

/** @returns the pairs, or none if the result is already too large */
export function keepIfSendable(size: ReadSize, kvs: readonly KeyValue[]): readonly KeyValue[] {
  for (const { key, value } of kvs) size.minBytes += key.length + value.length + minOverheadBytes;
  if (size.minBytes <= maxResultBytes) return kvs;
  // A MessagePack array header has one, three or five bytes. The empty array keeps the first.
  size.omittedBytes += kvs.length < 16 ? 0 : kvs.length < 65_536 ? 2 : 4;
  for (const kv of kvs) size.omittedBytes += encodeData(kv).length;
  return [];
}

/** @throws OversizedResultError with the exact size, because members compare checksums of their results */
export function checkSendable({ omittedBytes }: ReadSize, answer: StoreResult): void {
  if (omittedBytes === 0) return;
  const bytes = encodeData({ answer } satisfies Result).length + omittedBytes;
  const { code, message } = unsendableResult(resultSizeProblem(bytes));
  throw new OversizedResultError(code, message);
}
