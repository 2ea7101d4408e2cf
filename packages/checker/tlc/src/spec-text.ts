import { endOfComment } from '@synod/tla';

/**
 * Replaces the comments of a `.tla` or `.cfg` text, and optionally its strings, with spaces. Offsets and line numbers
 * are preserved.
 */
export function withoutComments(text: string, options: { readonly strings?: 'keep' | 'blank' } = {}): string {
  const marks = /\\\*[^\r\n]*|"(?:[^"\\\n]|\\.)*"?|\(\*/g;
  let result = '';
  let from = 0;
  for (let match = marks.exec(text); match !== null; match = marks.exec(text)) {
    const { 0: mark, index } = match;
    const end = mark === '(*' ? (endOfComment(text, index) ?? text.length) : marks.lastIndex;
    const part = text.slice(index, end);
    const isKept = mark.startsWith('"') && options.strings !== 'blank';
    result += text.slice(from, index) + (isKept ? part : part.replace(/[^\r\n]/g, ' '));
    from = end;
    marks.lastIndex = end;
  }
  return result + text.slice(from);
}

const unusualWhitespace = /[^\S \t\r\n]/g;

/** Replaces unusual whitespace in a cfg file with spaces, because TLC silently stops reading at it. */
export function normalizeWhitespace(text: string): string {
  if (text.search(unusualWhitespace) < 0) return text;
  return withoutComments(text).replace(/"(?:[^"\\\r\n]|\\.)*"|[^"]+/g, (part) =>
    part.startsWith('"') ? part : part.replace(unusualWhitespace, ' '),
  );
}

/** The possible identifiers in a `.tla` or `.cfg` text, outside comments and strings. */
export function identifiers(text: string): ReadonlySet<string> {
  return new Set(withoutComments(text, { strings: 'blank' }).match(/\w*[A-Za-z]\w*/g) ?? []);
}
