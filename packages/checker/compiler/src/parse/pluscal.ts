import type { Module } from './syntax.js';

/** Matches a block in braces, nested up to 30 deep. */
const blockPattern = Array.from({ length: 30 }).reduce<string>(
  (inner) => String.raw`\{(?:[^{}"]|"(?:\\.|[^"\\\n])*"|${inner})*\}`,
  '(?!)',
);

/** Matches a PlusCal algorithm, in C syntax or P syntax. */
const algorithmPattern = new RegExp(
  String.raw`--(?:fair\s+)?algorithm\s+\w+\s*(${blockPattern}|[^]*?(?=\bend\s+algorithm\b|$))`,
);

/** Matches a translation, and captures its checksum and its text. */
const translationPattern =
  /BEGIN TRANSLATION(?: \(chksum\(pcal\) = "[\da-f]+" \/\\ chksum\(tla\) = "([\da-f]+)")?.*([^]*?)\n.*END TRANSLATION/;

/** Whether a module has a PlusCal algorithm but no translation. */
export function isUntranslated({ lines }: Pick<Module, 'lines'>): boolean {
  const text = lines.join('\n');
  return /--(?:fair\s+)?algorithm\b/.test(text) && !translationPattern.test(text);
}

/**
 * Returns a warning if the algorithm or its translation was edited after translating, because then the checked
 * algorithm is not the one that the user reads. As in TLC, a translation without checksums may be edited freely.
 *
 * An edited translation is detected by its checksum. The algorithm's checksum covers the translator's internal syntax
 * tree, which is not available here. So an edited algorithm is detected by counting the tokens that the translator
 * copies verbatim.
 */
export function staleTranslationWarning({ name, lines }: Pick<Module, 'name' | 'lines'>): string | undefined {
  const text = lines.join('\n');
  const start = text.search(/--(?:fair\s+)?algorithm\b/);
  const [, checksum, translated = ''] = translationPattern.exec(text) ?? [];
  if (start < 0 || checksum === undefined) return undefined;
  if (crc32(translated.replaceAll('\n', '')).toString(16) !== checksum) {
    return `the TLA+ translation of the PlusCal algorithm in ${name} was edited after it was generated`;
  }
  const [, algorithm = ''] = algorithmPattern.exec(stripComments(text.slice(start))) ?? [];
  if (!isInconsistent(algorithm, stripComments(translated))) return undefined;
  return `the PlusCal algorithm in ${name} has changed since it was last translated, so the old version was checked: translate it again`;
}

/** Strips comments from a text that starts inside a comment, and stops where that comment ends. */
function stripComments(text: string): string {
  let [depth, result] = [0, ''];
  for (const [token] of text.matchAll(/\(\*|\*\)|\\\*.*|"(?:\\.|[^"\\\n])*"|[^]/g)) {
    if (token === '(*') depth += 1;
    else if (token === '*)') depth -= 1;
    else if (depth === 0 && !token.startsWith('\\*')) result += token;
    if (depth < 0) break;
  }
  return result;
}

const macroPattern = new RegExp(
  String.raw`\bmacro\s+(\w+)[^{]*?(?:${blockPattern}|\bbegin\b[^]*?\bend\s+macro\b)`,
  'g',
);

/** Matches procedure and process headers, which the translator may copy several times: per process, into Init, and into calls. */
const repeatablePattern =
  /\bprocedure\b[^]*?(?=\bbegin\b|[);]\s*\{)|\bprocess\b[^]*?(?=\bvariables?\b|\bbegin\b|\)\s*\{)/g;

const tokenPattern =
  /"(?:\\.|[^"\\\n])*"|\w+|\\[A-Za-z]+|<<|>>|<>|\|->|->|<-|<=>|[=<>]=|=[<>]|==|:=|\/\\|\\\/|\.\.|[^\s\w]/g;

/** The tokens that the translator copies verbatim and never generates. */
const verbatimToken = /^(?:\d+|"[^]*"|[-+*<>%#]|<=|=<|>=|\.\.|\\(?:div|notin|subseteq|cap|intersect))$/;

const keywords =
  /^(?:assert|await|begin|call|define|do|either|else|elsif|end|fair|goto|if|or|print|procedure|process|return|skip|then|variables?|when|while|with|TRUE)$/;

/** Whether the token counts of an algorithm and its translation are inconsistent. */
function isInconsistent(algorithm: string, translation: string): boolean {
  // The signs in `fair+` and after labels are not operators.
  const plain = algorithm.replaceAll(/\bfair\s*\+|:\s*[+-]/g, ' : ');
  const macros = [...plain.matchAll(macroPattern)];
  const body = plain.replaceAll(macroPattern, ' ');
  // Macros are expanded once for each use, so an unused macro does not appear in the translation.
  const repeatable = countTokens(
    [...macros, ...body.matchAll(repeatablePattern)].map(([part]) => part).join(';'),
  );
  const [inAlgorithm, inTranslation] = [countTokens(body), countTokens(translation)];
  const macroNames = new Set(macros.map(([, name]) => name));
  // Skip labels, which the translation may drop.
  const identifiers = body.match(/\b[A-Za-z]\w*\b(?!\s*:(?!=))/g) ?? [];
  return (
    [...inAlgorithm].some(([token, count]) => (inTranslation.get(token) ?? 0) < count) ||
    // Ignore extra strings, because the translator generates them for labels and messages.
    [...inTranslation].some(
      ([token, count]) =>
        count > (inAlgorithm.get(token) ?? 0) && !repeatable.has(token) && !token.startsWith('"'),
    ) ||
    identifiers.some(
      (identifier) =>
        !keywords.test(identifier) &&
        !macroNames.has(identifier) &&
        !new RegExp(`\\b${identifier}`).test(translation),
    )
  );
}

function countTokens(text: string): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const [token] of text.matchAll(tokenPattern))
    if (verbatimToken.test(token)) counts.set(token, (counts.get(token) ?? 0) + 1);
  return counts;
}

/** The CRC-32 of zlib, implemented here because browsers have no zlib. */
function crc32(text: string): number {
  let checksum = -1;
  for (const byte of new TextEncoder().encode(text)) {
    checksum ^= byte;
    for (let bit = 0; bit < 8; bit++) checksum = (checksum >>> 1) ^ (checksum & 1 ? 0xedb88320 : 0);
  }
  return ~checksum >>> 0;
}
