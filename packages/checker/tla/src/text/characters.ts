/** The escape sequences that TLC writes in strings. */
export const escapes: Readonly<Record<string, string>> = {
  '"': '\\"',
  '\\': '\\\\',
  '\t': '\\t',
  '\n': '\\n',
  '\f': '\\f',
  '\r': '\\r',
};

/** Formats a string as a TLA+ string literal. */
export function quote(text: string): string {
  // This is on the hot path, and few strings need escaping.
  return /["\\\t\n\f\r]/.test(text)
    ? `"${text.replace(/["\\\t\n\f\r]/g, (c) => escapes[c] ?? c)}"`
    : `"${text}"`;
}

const unicodeSpace = /^[\p{Z}\f\v\u0085\u200b\u2060\ufeff]$/u;

const spaceNames: Readonly<Record<string, string>> = {
  '\f': 'a form feed',
  '\v': 'a vertical tab',
  '\u00a0': 'a no-break space',
  '\u202f': 'a narrow no-break space',
  '\u200b': 'a zero-width space',
  '\u3000': 'an ideographic space',
  '\ufeff': 'a byte-order mark',
};

/** Typographic characters that editors, chat programs and web pages substitute for ASCII. */
const lookalikes: readonly (readonly [RegExp, string, string])[] = [
  [/[\u201c-\u201f\u00ab\u00bb\uff02]/u, 'a curly quotation mark', '"'],
  [/[\u2018-\u201b\u00b4\u2032\uff07]/u, 'a curly apostrophe', "'"],
  [/[\u2010-\u2015\u2212\uff0d]/u, 'a dash', '-'],
];

/** Returns the error message for a character that is invalid in TLA+ source: its name and what to write instead. */
export function describeInvalidCharacter(character: string): string {
  const code = `U+${(character.codePointAt(0) as number).toString(16).toUpperCase().padStart(4, '0')}`;
  if (unicodeSpace.test(character)) {
    return `found ${spaceNames[character] ?? 'a non-ASCII space'} (${code}): use an ordinary space`;
  }
  const lookalike = lookalikes.find(([characters]) => characters.test(character));
  if (lookalike !== undefined) {
    const [, name, ascii] = lookalike;
    return `found ${name}, ${character} (${code}): use ${ascii}`;
  }
  // A terminal would hide or interpret these characters.
  const shown = /[\p{C}\p{M}\ufffd]/u.test(character) ? code : `${character} (${code})`;
  return `the character ${shown} is allowed only in strings and comments`;
}
