import { endOfComment } from '@synod/tla/internal';

/**
 * Replaces the comments of a `.tla` or `.cfg` text, and optionally its strings, with spaces. Offsets and line numbers
 * are preserved.
 */
export function withoutComments(text: string, options: { readonly strings?: 'keep' | 'blank' } = {}): string {
  const tokenPattern = /\\\*[^\r\n]*|"(?:[^"\\\n]|\\.)*"?|\(\*/g;
  let result = '';
  let from = 0;
  for (let match = tokenPattern.exec(text); match !== null; match = tokenPattern.exec(text)) {
    const { 0: token, index } = match;
    const end = token === '(*' ? (endOfComment(text, index) ?? text.length) : tokenPattern.lastIndex;
    const part = text.slice(index, end);
    const isKept = token.startsWith('"') && options.strings !== 'blank';
    result += text.slice(from, index) + (isKept ? part : part.replace(/[^\r\n]/g, ' '));
    from = end;
    tokenPattern.lastIndex = end;
  }
  return result + text.slice(from);
}

const unusualWhitespace = /[^\S \t\r\n]|[\u0085\u200b\u2060]/g;

/** Replaces characters such as no-break spaces in a cfg file with plain spaces, because TLC silently stops reading at them. */
export function normalizeWhitespace(text: string): string {
  if (text.search(unusualWhitespace) < 0) return text;
  return withoutComments(text).replace(/"(?:[^"\\\r\n]|\\.)*"|[^"]+/g, (part) =>
    part.startsWith('"') ? part : part.replace(unusualWhitespace, ' '),
  );
}

/** The identifier-like tokens in a `.tla` or `.cfg` text, outside comments and strings. */
export function identifiers(text: string): ReadonlySet<string> {
  return new Set(withoutComments(text, { strings: 'blank' }).match(/\w*[A-Za-z]\w*/g) ?? []);
}
