import { endOfComment } from '@synod/tla';

/**
 * A `.tla` or `.cfg` text with its comments, and if asked for its strings, blanked out. Every other character
 * stays at its offset and on its line.
 */
export function withoutComments(text: string, options: { readonly strings?: 'keep' | 'blank' } = {}): string {
  const marks = /\\\*[^\r\n]*|"(?:[^"\\\n]|\\.)*"?|\(\*/g;
  let result = '';
  let from = 0;
  for (let found = marks.exec(text); found !== null; found = marks.exec(text)) {
    const { 0: mark, index } = found;
    const end = mark === '(*' ? (endOfComment(text, index) ?? text.length) : marks.lastIndex;
    const part = text.slice(index, end);
    const isKept = mark.startsWith('"') && options.strings !== 'blank';
    result += text.slice(from, index) + (isKept ? part : part.replace(/[^\r\n]/g, ' '));
    from = end;
    marks.lastIndex = end;
  }
  return result + text.slice(from);
}

const unusualBlanks = /[^\S \t\r\n]/g;

/** A cfg file's text with ordinary blanks. At any other, TLC stops reading and says nothing. */
export function withPlainBlanks(text: string): string {
  if (text.search(unusualBlanks) < 0) return text;
  return withoutComments(text).replace(/"(?:[^"\\\r\n]|\\.)*"|[^"]+/g, (part) =>
    part.startsWith('"') ? part : part.replace(unusualBlanks, ' '),
  );
}

/** The words of a `.tla` or `.cfg` text, outside comments and strings, that may be identifiers. */
export function identifiers(text: string): ReadonlySet<string> {
  return new Set(withoutComments(text, { strings: 'blank' }).match(/\w*[A-Za-z]\w*/g) ?? []);
}
