import type { Job } from './event-loop.js';
import { captureStack, framesOf, offsetOf, sourceOf, userLocationText } from './location.js';
import type { Sandbox } from './sandbox.js';

/** Of the source on each side of a pause. Mocks are short. */
const maxLength = 1000;
/** Captures the variable, as in `rows[id].total += 1` or `this.rows.set(`. */
const writes =
  /(?:this\.)?([\w$#]+)(?:\[[^\]]*\]|\.[\w$#]+)*\s*(?:[-+]?=(?![=>])|\+\+|--|\.(?:set|add|push|delete)\()/g;
const declarations = /(?<=\b(?:const|let|var)\s+)[\w$]+/g;
/** Captures the parameters of a function or a method. */
const functionStart =
  /(?<!\b(?:if|for|while|switch|catch)\s*)\(([^()]*)\)(?:\s*:[^(){};=]*)?\s*(?:=>|\{)|([\w$]+)\s*=>/g;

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
  const [reply = ''] = /[;\n].*?\breturn\b[^;\n]*|(?<=\.then\(\(\)\s*=>)\s*[^\s{][^;\n]*/s.exec(rest) ?? [];
  const reads = new Set(reply.replace(writes, '').match(/[\w$#]+/g));
  const { parameters, before } = textAround(next);
  const locals = new Set([parameters.match(/[\w$]+/g), before.match(declarations)].flat());
  const request = before.split(/\bawait\b/).at(-1) ?? '';
  return [...request.matchAll(writes)].some(([, name = '']) => reads.has(name) && !locals.has(name));
}

/** The source of a function on each side of a call. It looks through helpers that only pause. */
function textAround(call: Error): Readonly<Record<'parameters' | 'before' | 'after', string>> {
  for (const frame of framesOf(call)) {
    const source = sourceOf(frame.file);
    const offset = offsetOf(frame);
    const head = source.slice(Math.max(0, offset - maxLength), offset);
    const start = [...head.matchAll(functionStart)].at(-1);
    const before = head
      .slice(start && start.index + start[0].length)
      .replace(/(?:\b(?:await|return)\s+)?[\w$.]*$/, '');
    const after = source.slice(source.indexOf('(', offset), offset + maxLength);
    const isLastInBlock = /^\([^()]*\)[\s;]*\}/.test(after);
    const isWholeArrow =
      before.trim() === '' && start?.[0].endsWith('=>') === true && !/^\([^()]*\)\s*\./.test(after);
    const isHelper = isWholeArrow || (isLastInBlock && /^[\s{]*$/.test(before));
    if (!isHelper) return { parameters: start?.[1] ?? start?.[2] ?? '', before, after };
  }
  return { parameters: '', before: '', after: '' };
}
