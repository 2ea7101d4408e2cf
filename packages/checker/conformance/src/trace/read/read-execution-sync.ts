import { InputError } from '@synod/tla';
import type { Trace } from '../trace.js';
import { TraceBytes } from './bytes/trace-bytes.js';
import { readItf, readTlcTrace } from './checker-traces.js';
import { glance, kindOf } from './read-execution.js';

/**
 * Reads an execution that is at hand as a whole: what {@link readExecution} does, without waiting.
 *
 * @param file what it is called in messages
 * @throws InputError with file and, where there are lines, the line
 */
export function readExecutionSync(content: Uint8Array | string, file: string): Trace {
  const head = typeof content === 'string' ? content : new TextDecoder().decode(content.subarray(0, glance));
  const kind = kindOf(head.slice(0, glance), { file });
  if (kind === 'trace') {
    const trace = new TraceBytes({ file });
    trace.push(content);
    return trace.finish();
  }
  const text = typeof content === 'string' ? content : decode(content, file);
  return kind === 'itf' ? readItf(text, file) : readTlcTrace(text, file);
}

function decode(content: Uint8Array, file: string): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(content);
  } catch (cause) {
    throw new InputError('encoding', 'this is not UTF-8 text.', { file }, { cause });
  }
}
