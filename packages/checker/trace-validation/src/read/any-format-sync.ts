import { lookaheadLength } from '@synod/state-space/core/internal';
import { InputError } from '@synod/tla';
import type { Trace } from '../trace.js';
import { detectFormat } from './any-format.js';
import { readItf, readTlcTrace } from './checker-traces.js';
import { readExploreResult } from './counterexample.js';
import { TraceParser } from './parser.js';

/**
 * The synchronous equivalent of `readExecution`, for content that is already in memory.
 *
 * @param file the file name, for messages
 * @throws InputError with the file name and, where available, the line number
 */
export function readExecutionSync(content: Uint8Array | string, file: string): Trace {
  const head =
    typeof content === 'string' ? content : new TextDecoder().decode(content.subarray(0, lookaheadLength));
  const kind = detectFormat(head.slice(0, lookaheadLength), { file });
  if (kind === 'trace') {
    const trace = new TraceParser({ file });
    trace.push(content);
    return trace.finish();
  }
  const text = typeof content === 'string' ? content : decode(content, file);
  if (kind === 'explore') return readExploreResult(text, file);
  return kind === 'itf' ? readItf(text, file) : readTlcTrace(text, file);
}

function decode(content: Uint8Array, file: string): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(content);
  } catch (cause) {
    throw new InputError('encoding', 'the file is not valid UTF-8.', { file }, { cause });
  }
}
