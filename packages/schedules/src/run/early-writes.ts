import type { Job } from './event-loop.js';
import { captureStack, framesOf, sourceOf, userLocationText } from './location.js';
import type { Sandbox } from './sandbox.js';

const writes = /([\w$]+)(?:\[[^\]]*\])*\s*(?:[-+]?=(?![=>])|\+\+|--|\.(?:set|add|push|delete)\()/g;
const declarations = /\b(?:const|let|var)\s+[\w$]+/g;

/**
 * Finds a mock that writes a variable before its pause, in the turn in which another has returned it after its own.
 * Both awaits take a turn, yet nothing can come between the read and the write.
 */
export class EarlyWrites {
  readonly places: Set<string> = new Set();
  readonly #calls = new WeakMap<Job, Error>();

  notePause(job: Job, { loop, isContended }: Sandbox): void {
    const next = captureStack();
    const completed = loop.current && this.#calls.get(loop.current);
    this.#calls.set(job, next);
    if (completed === undefined || !isContended) return;
    if (isEarlyWrite(completed, next)) this.places.add(userLocationText(next));
  }
}

/** Effects are invisible at run time, so this reads the source. */
function isEarlyWrite(completed: Error, next: Error): boolean {
  const [rest = ''] = textAround(completed).after.split(/\b(?:await|async|pause)\b/, 1);
  const [reply = ''] = /[;\n].*?\breturn\b[^;\n]*/s.exec(rest) ?? [];
  const reads = new Set(reply.replace(writes, '').match(/[\w$]+/g));
  const before = textAround(next).before.replace(/await[\s\w$.]*$/, '');
  const request = before.split(/\b(?:await|async|function)\b|=>/).at(-1) ?? '';
  return [...request.replace(declarations, ';').matchAll(writes)].some(([, name = '']) => reads.has(name));
}

/** The source on each side of a call. It looks through helpers such as `() => pause('io')`. */
function textAround(call: Error): { readonly before: string; readonly after: string } {
  for (const { file, line, column } of framesOf(call)) {
    const source = sourceOf(file);
    const offset = source.split('\n', Number(line) - 1).join('\n').length + Number(column);
    const before = source.slice(0, offset);
    if (!/=>[\s\w$.]*$/.test(before)) return { before, after: source.slice(source.indexOf('(', offset)) };
  }
  return { before: '', after: '' };
}
