import { lookaheadLength } from '@synod/state-space/core/internal';
import { decodeText, encodeText, validText } from '@synod/tla/internal';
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
  const bytes = typeof content === 'string' ? encodeText(content) : content;
  const kind = detectFormat(decodeText(bytes.subarray(0, lookaheadLength), { file }), { file });
  if (kind === 'trace') {
    const trace = new TraceParser({ file });
    trace.push(bytes);
    return trace.finish();
  }
  const text = validText(decodeText(bytes, { file }), { file });
  if (kind === 'explore') return readExploreResult(text, file);
  return kind === 'itf' ? readItf(text, file) : readTlcTrace(text, file);
}
